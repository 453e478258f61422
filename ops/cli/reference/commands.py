"""Generate commands.md, which lists every command with its arguments and options."""

import re
from collections.abc import Iterator
from typing import Any

from common.markdown import table
from ops.cli.command_groups import TASKS

_HEAD = """\
# Commands

`saferoute reference` generates this page. `saferoute COMMAND --help` explains each
option; a value after `=` is its default. In a clone, the command is `.venv/bin/saferoute`.

To choose the [platform](../how-to/run-it-on-one-machine.md#which-platform-a-command-acts-on) that
a command acts on, put `--on local`, `--on server`, `--on cluster`, `--on host` or `--on FILE`
directly after `saferoute`.

`saferoute --install-completion` makes your shell complete commands and options with the Tab key.
For that, `saferoute` must be on your `PATH`.

The exit code is 0 on success, 1 if a check found a problem, and 2 on an error.

A command that deletes something asks first. Without a terminal, as in a script or through
`ssh host saferoute ...`, it changes nothing and exits with 2, unless you add `--yes`. Nobody is
asked about data whose retention has passed, or that an import replaces.
"""


def page(command: Any) -> str:
    """Return the page for the root `saferoute` command and all its subcommands."""
    return _HEAD + "".join(_task_section(command, task) for task in TASKS)


def leaves(command: Any, path: str = "saferoute") -> Iterator[tuple[str, Any]]:
    """Yield (full name, command) for each command that can be run and is not hidden.

    A group of commands is included only if it can be run without a subcommand.
    """
    below = getattr(command, "commands", {})
    if not below or getattr(command, "invoke_without_command", False):
        yield path, command
    for name, child in below.items():
        if not child.hidden:
            yield from leaves(child, f"{path} {name}")


def _task_section(command: Any, task: str) -> str:
    rows = [
        (
            f"`{path}`",
            leaf.get_short_help_str(200),
            " ".join(_usage(each) for each in leaf.params if not getattr(each, "hidden", False)),
        )
        for name in TASKS[task]
        for path, leaf in leaves(command.commands[name], f"saferoute {name}")
    ]
    return f"\n## {task}\n\n{table(('command', 'purpose', 'arguments'), rows)}" if rows else ""


def _usage(parameter: Any) -> str:
    """Return the placeholder of an argument, or the spellings of an option with its default.

    Only numbers and strings are shown as defaults, because a path differs between machines.
    """
    if parameter.param_type_name != "option":
        placeholder = re.sub(r"[\[\]]", "", parameter.metavar or parameter.name).upper()
        return f"`{placeholder}`" if parameter.required else f"`[{placeholder}]`"
    names = "/".join(f"`{name}`" for name in (*parameter.opts, *parameter.secondary_opts))
    if parameter.required:
        return f"{names} (required)"
    default = getattr(parameter.default, "value", parameter.default)  # Unwrap an enum.
    return f"{names}=`{default}`" if type(default) in (int, float, str) and default != "" else names
