"""`saferoute` lists its commands by task, completes them, and imports only those that it runs."""

import os
import re
import subprocess
import sys

import pytest

from ops.cli.command_groups import COMMANDS, TASKS
from tests.support.command import saferoute_here

LISTS_MODULES = """
import atexit, sys
from ops.command import app
atexit.register(lambda: print(*sys.modules, file=sys.stderr))
app(prog_name="saferoute")
"""


def run_fresh(*words: str, **environment: str) -> tuple[str, set[str]]:
    """Run the command in a new interpreter, and return its output and its imported modules."""
    line = [sys.executable, "-c", LISTS_MODULES, *words]
    done = subprocess.run(line, env=os.environ | environment, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return done.stdout, set(done.stderr.split())


def complete(line: str) -> tuple[str, set[str]]:
    position = str(line.count(" "))
    return run_fresh(_SAFEROUTE_COMPLETE="complete_bash", COMP_WORDS=line, COMP_CWORD=position)


def test_help_has_the_groups_of_the_manual_and_lists_every_command() -> None:
    printed = saferoute_here("--help").stdout
    assert re.findall(r"^╭─ (.+?) ─", printed, re.M) == ["Options", *TASKS]
    assert re.findall(r"^│ ([a-z][\w-]*) ", printed, re.M) == list(COMMANDS)
    assert "--install-completion" in printed


@pytest.mark.parametrize("path", ["", "check", "migrate", "stack up", "partitions regions list"])
def test_flags_are_shown_without_a_type(path: str) -> None:
    printed = saferoute_here(*path.split(), "--help").stdout
    assert "--help" in printed
    assert "<bool>" not in printed


@pytest.mark.parametrize("flag", ["--version", "--help"])
def test_the_version_and_the_help_import_no_subcommand(flag: str) -> None:
    printed, modules = run_fresh(flag)
    assert "saferoute" in printed
    assert not modules & {"psycopg", "common.settings", "common.languages"}


def test_the_shell_completes_a_command_without_importing_it() -> None:
    printed, modules = complete("saferoute rep")
    assert printed.split() == ["repair", "replicas"]
    assert "common.settings" not in modules


def test_the_shell_completes_an_option_without_importing_other_commands() -> None:
    printed, modules = complete("saferoute --on nowhere replicas status --j")
    assert printed.split() == ["--json"]
    assert not modules & {"numpy", "redis", "httpx", "ops.loading", "ops.plan"}


@pytest.mark.parametrize(("words", "value"), [("--on se", "server"), ("psql co", "copy")])
def test_the_shell_completes_platforms_and_servers(words: str, value: str) -> None:
    assert complete(f"saferoute {words}")[0].split() == [value]


def test_a_mistyped_command_gets_a_suggestion() -> None:
    done = saferoute_here("replica")
    assert done.returncode == 2
    assert "Did you mean 'replicas'" in done.stderr
