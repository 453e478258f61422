"""`make test` names only tests that exist, and `.ci/run` reports a failure in any part."""

import os
import re
import shutil
import subprocess

from common.system.paths import REPOSITORY
from tests.tiers import DRIFT, FIRST, SLOW


def test_the_tiers_name_no_test_that_has_been_moved_or_renamed():
    for entry in (entry for entries in (*FIRST.values(), SLOW, DRIFT) for entry in entries):
        name, _, test = entry.partition("::")
        path = REPOSITORY / "tests" / name
        remedy = f"edit {entry} in tests/tiers.py"
        assert path.exists(), remedy
        assert not test or f"def {test.partition('[')[0]}" in path.read_text(), remedy


def run_ci(tmp_path):
    """Run `.ci/run` in a project whose `make test` fails, and whose other checks only print."""
    (tmp_path / ".ci").mkdir()
    shutil.copy(REPOSITORY / ".ci/run", tmp_path / ".ci")
    (tmp_path / "Makefile").write_text(
        "drift lint docs test-rest:\n\t@echo ran $@ $(TIER)\ntest:\n\t@echo ran $@; false\n"
    )
    (tmp_path / ".venv/bin").mkdir(parents=True)
    (tmp_path / ".venv/bin/pytest").write_text("#!/bin/sh\necho ran $2")
    (tmp_path / ".venv/bin/pytest").chmod(0o755)
    command, env = ["bash", tmp_path / ".ci/run"], {"PATH": os.environ["PATH"]}
    return subprocess.run(command, capture_output=True, text=True, env=env, check=False)


def test_ci_goes_on_after_a_failure_and_ends_with_the_result_of_each_part(tmp_path):
    done = run_ci(tmp_path)
    assert re.findall(r"ran (.*)", done.stdout) == [
        "drift", "lint", "docs", "test",
        "test-rest --tier=browser", "test-rest --tier=rest", "core",
    ]  # fmt: skip
    results = [line.split()[:2] for line in done.stdout.splitlines()[-5:]]
    assert dict(results) == {
        "drift": "passed", "lint": "passed", "test": "FAILED",
        "browser": "passed", "rest": "passed",
    }  # fmt: skip
    assert done.returncode == 1
