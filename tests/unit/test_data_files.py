"""A missing data file or a missing release never goes unnoticed."""

import subprocess
from pathlib import Path

import pytest

from tests.migration import releases
from tests.support.shared import shared


@pytest.mark.parametrize(
    ("ci", "outcome"), [("", pytest.skip.Exception), ("true", pytest.fail.Exception)]
)
def test_a_missing_file_skips_a_test_but_fails_it_in_ci(ci, outcome, monkeypatch) -> None:
    monkeypatch.setenv("CI", ci)
    with pytest.raises((pytest.skip.Exception, pytest.fail.Exception), match="absent") as caught:
        shared("absent")
    assert caught.type is outcome


def test_a_clone_without_the_previous_release_fails_with_a_hint_to_fetch_the_history(
    tmp_path: Path, monkeypatch
) -> None:
    subprocess.run(["git", "init", "--quiet", tmp_path], check=True)
    monkeypatch.setattr(releases, "REPOSITORY", tmp_path)
    with pytest.raises(pytest.fail.Exception, match="git fetch --unshallow"):
        releases.code_of.__wrapped__(releases.PREVIOUS)
