"""`make test` and the second tier together run each test once."""

import shutil
import subprocess
import sys

import pytest

from common.system.paths import REPOSITORY
from tests.tiers import FIRST


def test_the_first_tier_names_no_test_that_has_been_moved_or_renamed():
    for entry in (entry for entries in FIRST.values() for entry in entries):
        name, _, test = entry.partition("::")
        path = REPOSITORY / "tests" / name
        assert path.exists(), entry
        assert not test or f"def {test.partition('[')[0]}" in path.read_text(), entry


@pytest.mark.parametrize(("tier", "folder"), [("first", "unit"), ("second", "new")])
def test_a_tier_runs_only_its_tests_and_the_first_says_what_it_left_out(tmp_path, tier, folder):
    shutil.copy(REPOSITORY / "tests/tiers.py", tmp_path)
    (tmp_path / "conftest.py").write_text(
        "def pytest_addoption(parser): parser.addoption('--tier')"
    )
    for name in ("unit", "new"):
        (tmp_path / "tests" / name).mkdir(parents=True)
        (tmp_path / "tests" / name / f"test_{name}.py").write_text("def test_a(): pass")
    printed = subprocess.check_output(
        [
            sys.executable,
            "-m",
            "pytest",
            "-pxdist.plugin",
            "-ptiers",
            "-v",
            "-n1",
            f"--tier={tier}",
        ],
        cwd=tmp_path,
        env={"PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        text=True,
    )
    assert printed.count("PASSED") == printed.count(f"PASSED tests/{folder}/") == 1
    assert ("1 in tests/new" in printed.splitlines()[-2]) == (tier == "first")
