"""A pytest plugin that divides the main suite into the tests of `make test`, and the others."""

from collections import Counter
from collections.abc import Generator

import pytest

FIRST = {
    "unit and SQL tests": ("unit/", "sql/"),
}
"""The first tier, by subject. Each entry is the beginning of a test's id below `tests/`."""
_PREFIXES = tuple(f"tests/{entry}" for entries in FIRST.values() for entry in entries)
_left_out: dict[str, int] = {}


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if (tier := config.getoption("tier")) is None:
        return
    first = [item for item in items if item.nodeid.startswith(_PREFIXES)]
    second = [item for item in items if not item.nodeid.startswith(_PREFIXES)]
    items[:], others = (first, second) if tier == "first" else (second, first)
    config.hook.pytest_deselected(items=others)
    if tier == "first":
        _left_out.update(Counter(item.nodeid.split("/")[1] for item in others).most_common())
        getattr(config, "workeroutput", {})["left_out"] = _left_out


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: object) -> None:
    """Take the counts from a worker, because xdist's main process collects no tests."""
    _left_out.update(getattr(node, "workeroutput", {}).get("left_out", {}))


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_sessionfinish(session: pytest.Session) -> Generator[None]:
    yield
    terminal = session.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and _left_out:
        counts = ", ".join(f"{count:,} in tests/{folder}" for folder, count in _left_out.items())
        terminal.write_line(f"Left out {sum(_left_out.values()):,} tests: {counts}.")
        terminal.write_line(
            "`make test-all` runs them too. `make test-servers` runs the tests that kill servers."
        )
