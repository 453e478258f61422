"""`saferoute --help` lists the commands by task."""

import re

from ops.cli.command_groups import TASKS, by_task
from ops.command import app
from tests.support.command import get_command, saferoute_here


def test_help_has_the_groups_of_the_manual_and_begins_with_the_everyday_commands() -> None:
    printed = saferoute_here("--help").stdout
    assert re.findall(r"^╭─ (.+?) ─", printed, re.M) == ["Options", *TASKS]
    assert re.findall(r"^│ ([a-z][\w-]*) ", printed, re.M)[:2] == ["status", "check"]


def test_every_command_belongs_to_a_task() -> None:
    assert by_task(get_command(app))["More"] == []
