"""The import graph has no cycles, and the packages stay independent of each other.

Every import counts, including those inside functions and under `if TYPE_CHECKING`.
"""

import ast
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from importlib.util import find_spec
from inspect import getsource
from pathlib import Path
from pkgutil import resolve_name

import pytest

from common.system.paths import REPOSITORY

PACKAGES = {
    **dict.fromkeys(("api", "common", "ops", "routing", "worker"), REPOSITORY),
    "saferoute_client": REPOSITORY / "clients" / "python",
}
MAY_IMPORT = {
    "api": {"common"},
    "common": set(),
    "ops": {"common", "saferoute_client"},
    "routing": {"common"},
    "saferoute_client": set(),
    "worker": {"common"},
}
LAYERS = {
    "api": "shared schemas database catalogue http callers rpc streams backend endpoints openapi"
    " monitoring live app __main__",
    "common": "system repair json_depth browser_libraries languages settings security redis"
    " http_client heartbeat providers graphs manual markdown node_order",
    "ops": "shared servers database people site loading deployment ai plan numbering cli command",
    "worker": "runtime app outside channels models analyses reports jobs monitoring crime_names"
    " __main__",
}
"""The entries of each package, from the bottom up. Each may import only those before it."""


@pytest.fixture(scope="module")
def graph() -> dict[str, set[str]]:
    """Map each of our modules to the modules of ours that it imports."""
    paths = {
        ".".join(path.relative_to(root).with_suffix("").parts).removesuffix(".__init__"): path
        for package, root in PACKAGES.items()
        for path in (root / package).rglob("*.py")
    }
    return {
        module: {name if name in paths else name.rpartition(".")[0] for name in imports(path)}
        & paths.keys() - {module}
        for module, path in paths.items()
    }


def imports(path: Path) -> Iterator[str]:
    """Yield the dotted name of each module, class or function that the file imports."""
    for node in ast.walk(ast.parse(path.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, f"{path}:{node.lineno}: use an absolute import"
            yield from (f"{node.module}.{alias.name}" for alias in node.names)


def test_there_are_no_import_cycles(graph: dict[str, set[str]]) -> None:
    try:
        TopologicalSorter(graph).prepare()
    except CycleError as error:
        pytest.fail(" imports ".join(reversed(error.args[1])))


def test_packages_import_only_what_they_may(graph: dict[str, set[str]]) -> None:
    forbidden = [
        f"{module} imports {name}"
        for module, names in graph.items()
        for name in names
        if package_of(name) not in {package_of(module), *MAY_IMPORT[package_of(module)]}
    ]
    assert not forbidden, "move the shared code to common, or edit MAY_IMPORT in this file"


@pytest.mark.parametrize("package", LAYERS)
def test_no_import_points_upward(graph: dict[str, set[str]], package: str) -> None:
    order = LAYERS[package].split()
    layer = {n: order.index(n.split(".")[1]) for n in graph if n.startswith(f"{package}.")}
    imported = {module: graph[module] & layer.keys() for module in layer}
    upward = [(low, high) for low in layer for high in imported[low] if layer[high] > layer[low]]
    assert not upward, "move the shared code down, or edit LAYERS in this file"
    # Within a layer, the folders must not form a cycle either.
    folder = {name: tuple(name.split(".")[:3]) for name in layer}
    folders = TopologicalSorter[tuple[str, ...]]()
    for module, names in imported.items():
        folders.add(folder[module], *{folder[name] for name in names} - {folder[module]})
    folders.prepare()


def test_the_released_programs_keep_their_names() -> None:
    """Installed scripts, supervisord's configuration and running workers contain these names."""
    assert callable(resolve_name("ops.command:main"))
    for name in ("ops.ai.stand_in", "ops.numbering", "common.node_order", "worker.crime_names"):
        assert 'if __name__ == "__main__":' in getsource(resolve_name(name))
    for package in ("api", "api.live", "api.openapi", "routing", "worker"):
        assert find_spec(f"{package}.__main__")


def package_of(module: str) -> str:
    return module.partition(".")[0]
