"""Give an earlier commit's code those of its libraries that are too new in this environment."""

import re
import subprocess
import sys
import tempfile
import tomllib
from importlib.metadata import distributions
from pathlib import Path

from packaging.requirements import Requirement

_CACHE = Path(sys.prefix, "earlier-libraries")


def link_libraries(code: Path) -> list[Path]:
    """Link them into the folder `code`, which must lead the module path. Return the links."""
    installed = {each.name.lower(): each.version for each in distributions()}
    project = tomllib.loads((code / "pyproject.toml").read_text())["project"]
    lock = (code / "requirements/runtime.lock").read_text()
    links = []
    for wanted in map(Requirement, project["dependencies"]):
        if wanted.name in installed and installed[wanted.name] not in wanted.specifier:
            [version] = re.findall(rf"^{wanted.name}(?:\[.*\])?==(\S+)", lock, re.MULTILINE)
            for module in _download(f"{wanted.name}=={version}").glob("*/__init__.py"):
                links.append(link := code / module.parent.name)
                link.unlink(missing_ok=True)
                link.symlink_to(module.parent)
    return links


def _download(pin: str) -> Path:
    if not (_CACHE / pin).exists():
        _CACHE.mkdir(exist_ok=True)
        with tempfile.TemporaryDirectory(dir=_CACHE) as folder:
            install = (sys.executable, "-m", "pip", "install", "--quiet", "--no-deps")
            subprocess.run([*install, "--target", f"{folder}/new", pin], check=True)
            Path(folder, "new").rename(_CACHE / pin)
    return _CACHE / pin
