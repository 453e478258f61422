"""The console's texts are defined, and its vendored libraries are unmodified."""

import json
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from api.endpoints.pages.console import CONSOLE, texts
from api.endpoints.pages.files import FOLDER

VENDOR = FOLDER / "vendor"


@pytest.mark.parametrize("name", CONSOLE)
def test_every_text_that_a_page_uses_is_defined(name: str) -> None:
    known = set(texts(name)["en"])
    page = "".join((FOLDER / f"{file}.html").read_text() for file in (name, "console", "help"))
    named = set(re.findall(r'data-(?:t|placeholder|aria-label)="(\w+)"', page))
    scripts, seen = [f"{name}.js"], set()
    while scripts:
        if (script := scripts.pop()) not in seen:
            seen.add(script)
            text = (FOLDER / "console" / script).read_text()
            scripts += re.findall(r'from "\./([\w-]+\.js)"', text)
            named |= set(re.findall(r'\bt\("(\w+)"', text))
    assert named
    # Texts for moderators and operators are English only, and are written in the scripts.
    assert named - known == set()


def test_vendored_libraries_match_npm(tmp_path: Path) -> None:
    """`npm ci` in `web/vendor` reproduces the committed files."""
    locked = json.loads((VENDOR / "package-lock.json").read_text())["packages"]
    version = locked["node_modules/maplibre-gl"]["version"]
    assert f"v{version}" in (VENDOR / "maplibre-gl" / "maplibre-gl.mjs").read_text()[:400]
    if shutil.which("npm") is None:
        pytest.skip("npm is not there to fetch it again")
    for name in ("package.json", "package-lock.json"):
        shutil.copy(VENDOR / name, tmp_path)
    command = ["npm", "ci", "--prefer-offline", "--no-audit", "--no-fund"]
    made = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    if re.search("ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT", made.stderr):
        pytest.skip("there is no npm registry to fetch it from")
    assert made.returncode == 0, made.stderr
    for file in (*(VENDOR / "maplibre-gl").iterdir(), *(VENDOR / "uqr").iterdir()):
        assert file.read_bytes() == (tmp_path / file.relative_to(VENDOR)).read_bytes(), file.name
