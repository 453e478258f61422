"""Run the examples of the README and of docs/decisions.md on the shared local installation."""

import os
import re
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest

from common.system.paths import REPOSITORY
from tests.support.command import saferoute
from tests.support.stack import Stack
from tests.support.tutorials import assert_shows, run

README = (REPOSITORY / "README.md").read_text()


def output_of(stack: Stack, command: str) -> str:
    """Run a `saferoute` command line that must succeed."""
    done = saferoute(*shlex.split(command)[1:], **stack.environment)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def readme(stack: Stack, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The README with the installation's own port. Meanwhile the demo city is loaded."""
    output_of(stack, f"saferoute demo --directory {tmp_path_factory.mktemp('demo')}")
    stack.wait_for_standbys()
    yield README.replace(":18000", f":{stack.ports[3]}")
    output_of(stack, "saferoute cities remove Wexbourne --yes")


def test_the_app_prints_what_its_comments_say(stack: Stack, readme: str, tmp_path: Path) -> None:
    [get_token] = re.findall(r"^export TOKEN=.+", readme, re.M)
    [program] = re.findall(r"```python\n([^`]+)", readme)
    (tmp_path / "walk.py").write_text(program)
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    printed = run(f"{get_token}\npython walk.py", tmp_path, PATH=path, **stack.environment)
    assert printed.splitlines() == re.findall(r"^print\(.+  # (.+)", program, re.M)


def test_the_dba_and_the_analyst_see_the_sample_output(stack: Stack, readme: str) -> None:
    examples = re.findall(r"^\$ (.+)\n([^$`]+)", readme, re.M)
    assert len(examples) == 2
    for command, sample in examples:
        assert_shows(" ".join(output_of(stack, command).split()), [" ".join(sample.split())])


@pytest.mark.usefixtures("readme")
def test_the_commands_in_the_scaling_table_work(stack: Stack) -> None:
    decisions = (REPOSITORY / "docs/decisions.md").read_text()
    commands = re.findall(r"\| `(saferoute .+)` \|$", decisions, re.M)
    assert len(commands) == 9
    # test_up.py plays the demo walk, which takes a while.
    for command in sorted(set(commands) - {"saferoute demo walk"}):
        assert output_of(stack, command), command
