"""Any copy of the sources passes its tests, but a missing file or release never goes unnoticed."""

import subprocess
import sys
from pathlib import Path

import pytest

from common.system.paths import REPOSITORY
from tests.migration import releases
from tests.support import shared

SKIP, FAIL = pytest.skip.Exception, pytest.fail.Exception


@pytest.mark.parametrize(
    ("folder", "ci", "outcome"), [("absent", "true", SKIP), (".", "", SKIP), (".", "true", FAIL)]
)
def test_a_missing_file_fails_only_in_ci_and_if_its_folder_exists(
    folder, ci, outcome, tmp_path, monkeypatch, request
) -> None:
    request.applymarker("outside")
    monkeypatch.setenv("CI", ci)
    monkeypatch.setattr(shared, "SHARED", tmp_path / folder)
    with pytest.raises((SKIP, FAIL), match="absent") as caught:
        shared.shared("absent")
    assert caught.type is outcome


@pytest.mark.parametrize(
    ("copy", "outcome"), [("whole", FAIL), ("shallow", SKIP), ("whole/archive", SKIP)]
)
def test_a_missing_release_fails_only_in_a_clone_with_the_whole_history(
    copy: str, outcome: type, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    script = """
        git init whole
        git -C whole -c user.name=A -c user.email=a@mail.example commit --allow-empty -m First
        git clone --depth 1 "file://$PWD/whole" shallow
        mkdir whole/archive
    """
    subprocess.run(["sh", "-ec", script], cwd=tmp_path, check=True, env={"PATH": "/usr/bin"})
    monkeypatch.setattr(releases, "REPOSITORY", tmp_path / copy)
    with pytest.raises((SKIP, FAIL), match="history") as caught:
        releases._unpacked.__wrapped__(releases.PREVIOUS)
    assert caught.type is outcome


@pytest.mark.parametrize("need", [shared.shared, releases.code_of])
def test_a_test_that_needs_more_than_the_sources_must_say_so(need) -> None:
    with pytest.raises(FAIL, match="Add @pytest"):
        need(releases.PREVIOUS)


def test_the_last_line_of_a_run_counts_the_skipped_tests_by_reason(tmp_path: Path) -> None:
    (tmp_path / "test_some.py").write_text(
        "import pytest\n"
        "def test_a(): pytest.skip('no git')\n"
        "def test_b(): pytest.skip('no map')\n"
        "@pytest.mark.skip(reason='no map')\n"
        "def test_c(): pass\n"
        "def test_d(): pass\n"
    )
    printed = subprocess.check_output(
        [sys.executable, "-m", "pytest", "-p", "tests.support.skips"],
        cwd=tmp_path,
        env={"PYTHONPATH": str(REPOSITORY), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"},
        text=True,
    )
    assert printed.splitlines()[-1] == "Skipped 3 of 4 tests: 2 (no map), 1 (no git)."
