"""If an external program fails, the operator gets its reason in one line."""

import os

import pytest

from ops.servers.programs import run
from ops.shared.errors import OperatorError


@pytest.mark.parametrize(
    ("script", "reason"),
    [
        ("echo begun; echo 'no such host' >&2; echo 'see the manual' >&2; exit 2", "no such host"),
        ("echo begun; echo 'node 3 is not empty'; exit 1", "node 3 is not empty"),
        ("exit 3", "exit code 3"),
    ],
)
def test_the_reason_is_one_line(script: str, reason: str) -> None:
    with pytest.raises(OperatorError, match=f"^the cluster was not made: {reason}$"):
        run(["sh", "-c", script], "the cluster was not made")


def test_stdin_is_passed_and_stdout_is_returned() -> None:
    assert run(["cat"], "it failed", stdin="a word", env={"PATH": os.environ["PATH"]}) == "a word"
