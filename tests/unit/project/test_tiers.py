"""The parts of `.ci/run` together run each test once."""

import os
import re
import shutil
import subprocess
import sys

import pytest

from common.system.paths import REPOSITORY
from tests.tiers import FIRST, SLOW


def test_the_first_tier_names_no_test_that_has_been_moved_or_renamed():
    for entry in (entry for entries in (*FIRST.values(), SLOW) for entry in entries):
        name, _, test = entry.partition("::")
        path = REPOSITORY / "tests" / name
        assert path.exists(), entry
        assert not test or f"def {test.partition('[')[0]}" in path.read_text(), entry


@pytest.mark.parametrize(
    ("tier", "folders"),
    [("first", "unit"), ("second", "new pages"), ("browser", "pages"), ("rest", "new")],
)
def test_a_tier_runs_only_its_tests_and_the_first_says_what_it_left_out(tmp_path, tier, folders):
    shutil.copy(REPOSITORY / "tests/tiers.py", tmp_path)
    (tmp_path / "conftest.py").write_text(
        "import pytest\n"
        "def pytest_addoption(parser): parser.addoption('--tier')\n"
        "@pytest.fixture\n"
        "def page(): pass"
    )
    for name, fixture in ("unit", "page"), ("new", ""), ("pages", "page"):
        (tmp_path / "tests" / name).mkdir(parents=True)
        (tmp_path / "tests" / name / f"test_{name}.py").write_text(f"def test_a({fixture}): pass")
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
    assert sorted(re.findall(r"PASSED tests/(\w+)/", printed)) == folders.split()
    assert ("1 in tests/new" in printed.splitlines()[-2]) == (tier == "first")


def run_ci(tmp_path, *parts):
    """Run `.ci/run` in a project whose `make test` fails, and whose other checks only print."""
    (tmp_path / ".ci").mkdir()
    shutil.copy(REPOSITORY / ".ci/run", tmp_path / ".ci")
    (tmp_path / "Makefile").write_text(
        "lint docs test-rest:\n\t@echo ran $@ $(TIER)\ntest:\n\t@echo ran $@; false\n"
    )
    (tmp_path / ".venv/bin").mkdir(parents=True)
    (tmp_path / ".venv/bin/pytest").write_text("#!/bin/sh\necho ran $2")
    (tmp_path / ".venv/bin/pytest").chmod(0o755)
    command, env = ["bash", tmp_path / ".ci/run", *parts], {"PATH": os.environ["PATH"]}
    return subprocess.run(command, capture_output=True, text=True, env=env, check=False)


def test_ci_goes_on_after_a_failure_and_ends_with_the_result_of_each_part(tmp_path):
    done = run_ci(tmp_path)
    assert re.findall(r"ran (.*)", done.stdout) == [
        "lint", "docs", "test", "test-rest --tier=browser", "test-rest --tier=rest", "core",
    ]  # fmt: skip
    results = [line.split()[:2] for line in done.stdout.splitlines()[-4:]]
    assert dict(results) == {
        "lint": "passed", "test": "FAILED", "browser": "passed", "rest": "passed",
    }  # fmt: skip
    assert done.returncode == 1


@pytest.mark.parametrize(("part", "status", "checks"), [("lint", 0, 2), ("lnit", 2, 0)])
def test_a_part_of_ci_runs_alone_and_a_misspelt_one_is_refused(tmp_path, part, status, checks):
    done = run_ci(tmp_path, part)
    assert (done.returncode, done.stdout.count("ran ")) == (status, checks)
