"""The root of the command tree, which imports a subcommand only when it is used."""

from collections import UserDict
from copy import copy
from typing import Any

import typer
from typer.core import TyperCommand, TyperGroup

from ops.cli.command_groups import COMMANDS, TASKS


class Root(TyperGroup):
    """Lists and completes the top-level commands from `TASKS`, without importing any."""

    def __init__(self, **options: Any) -> None:
        super().__init__(**options)
        self.commands = _OnDemand(dict.fromkeys(COMMANDS))

    def format_help(self, ctx: Any, formatter: Any) -> None:
        """Print one panel for each task."""
        outline = self._outline()
        _hide_flag_types(outline)
        TyperGroup.format_help(outline, ctx, formatter)

    def shell_complete(self, ctx: Any, incomplete: str) -> list[Any]:
        """Return the commands and options that begin with `incomplete`."""
        context = copy(ctx)
        context.command = self._outline()
        return super().shell_complete(context, incomplete)

    def _outline(self) -> TyperGroup:
        """Return a copy whose commands have only a name and a summary."""
        outline = copy(self)
        outline.commands = {
            name: TyperCommand(name, help=entry.summary, rich_help_panel=task)
            for task, entries in TASKS.items()
            for name, entry in entries.items()
        }
        return outline


class _OnDemand(UserDict[str, Any]):
    """Maps names to commands, and builds each command when it is first looked up."""

    def __getitem__(self, name: str) -> Any:
        if self.data[name] is None:
            from ops.cli.subcommands import load

            self.data[name] = load(name)
            _hide_flag_types(self.data[name])
        return self.data[name]

    def get(self, key: str, default: Any = None) -> Any:
        # Mapping.get would take a KeyError during the import for an unknown command.
        return self[key] if key in self.data else default


def _hide_flag_types(command: Any) -> None:
    """Remove the `<bool>` that Typer's help shows after a flag, as if the flag took a value."""
    for parameter in command.get_params(typer.Context(command)):
        if getattr(parameter, "is_flag", False):
            parameter.metavar = ""
    for child in getattr(command, "commands", {}).values():
        _hide_flag_types(child)
