"""The committed files that `make clients` writes are up to date."""

import runpy
import subprocess

from common.system.paths import REPOSITORY
from tests.support.node import node_modules


def test_the_python_types_match_openapi() -> None:
    files = runpy.run_path(str(REPOSITORY / "clients/python/generate.py"))["files"]()
    stale = [file for file, text in files.items() if file.read_text() != text]
    assert not stale, "run `make generate`"


def test_the_console_has_the_current_typescript_client() -> None:
    node_modules()
    bundle = subprocess.check_output(("npm", "run", "--silent", "bundle"), cwd=REPOSITORY)
    is_current = bundle == (REPOSITORY / "web/console/shared/client.js").read_bytes()
    assert is_current, "run `make generate`"
