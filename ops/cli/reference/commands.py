"""Generate commands.md, which lists every command with its arguments and options."""

import re
from collections.abc import Iterator
from typing import Any

from ops.cli.command_groups import by_task
from ops.cli.reference.markdown import table

_HEAD = """\
# Commands

`saferoute reference` generates this page. `saferoute COMMAND --help` describes a command in more
detail. In a clone, the command is `.venv/bin/saferoute`.

To choose the [platform](../how-to/run-it-on-one-machine.md#which-platform-a-command-acts-on) that
a command acts on, put `--on local`, `--on server`, `--on cluster`, `--on host` or `--on FILE`
directly after `saferoute`.

The exit code is 0 on success, 1 if a check found a problem, and 2 on an error.
"""


def page(command: Any) -> str:
    """Return the page for the root `saferoute` command and all its subcommands."""
    tasks = by_task(command).items()
    return _HEAD + "".join(_task_section(command, task, names) for task, names in tasks)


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


def _task_section(command: Any, task: str, names: list[str]) -> str:
    sections = [
        _command_section(path, leaf)
        for name in names
        for path, leaf in leaves(command.commands[name], f"saferoute {name}")
    ]
    return f"\n## {task}\n" + "".join(sections) if sections else ""


def _command_section(path: str, command: Any) -> str:
    text = f"\n### {path}\n\n{command.get_short_help_str(200)}\n"
    rows = [
        (_usage(parameter), _default(parameter), parameter.help)
        for parameter in command.params
        if not getattr(parameter, "hidden", False)
    ]
    return text + "\n" + table(("argument or option", "default", "meaning"), rows) if rows else text


def _usage(parameter: Any) -> str:
    """Return the spellings of an option, or the placeholder of an argument."""
    if parameter.param_type_name == "option":
        return ", ".join(f"`{name}`" for name in (*parameter.opts, *parameter.secondary_opts))
    placeholder = re.sub(r"[\[\]]", "", parameter.metavar or parameter.name)
    return f"`{placeholder.upper()}`"


def _default(parameter: Any) -> str:
    """Return the text for a parameter's default: "required", or the default value.

    Only numbers and strings are shown. Other defaults are left out: a path, for example, differs
    from one machine to the next.
    """
    if parameter.required:
        return "required"
    default = getattr(parameter.default, "value", parameter.default)  # Unwrap an enum.
    return f"`{default}`" if type(default) in (int, float, str) and default != "" else ""
