"""Make commands that manage servers refuse to run if a provider or DBA manages those servers."""

from collections.abc import Callable
from functools import wraps
from typing import Any

import typer

from common.settings import settings
from ops.shared.errors import OperatorError

_PAGE = "docs/how-to/use-your-own-database.md"
_ADVICE = {
    "backup": "backups are the job of your provider or DBA: switch on point-in-time recovery there",
    "restore": (
        "a restore is the job of your provider or DBA. It brings back people who were erased "
        f"after the backup, so follow {_PAGE} before you start it"
    ),
    "replicas": (
        "replicas and failover are the job of your provider or DBA. The API's /ready shows each "
        "server. To change the list of servers, run `saferoute install` again"
    ),
}


def guard(app: typer.Typer) -> None:
    """Make `backup`, `restore` and `replicas` refuse to run if a provider or DBA runs PostgreSQL.

    Call this before `target.guard`, which wraps each command so that it selects the settings file.
    That wrapper must be the outer one, because our check reads the selected settings.
    """
    for command in app.registered_commands:
        assert command.callback is not None
        if advice := _ADVICE.get(command.name or command.callback.__name__):
            command.callback = _guarded(command.callback, advice)
    for group in app.registered_groups:
        below = group.typer_instance
        if below is not None and (advice := _ADVICE.get(str(group.name))):
            for entry in (*below.registered_commands, below.registered_callback):
                if entry is not None and entry.callback is not None:
                    entry.callback = _guarded(entry.callback, advice)


def _guarded(function: Callable[..., Any], advice: str) -> Callable[..., Any]:
    @wraps(function)
    def guarded(**given: Any) -> Any:
        # Skip the check in a command group's callback if a subcommand follows. The settings file
        # has not been selected at that point, and the subcommand has its own check.
        is_final = getattr(given.get("context"), "invoked_subcommand", None) is None
        carries_over = given.get("save") or given.get("apply")
        if is_final and not carries_over and settings().own_servers:
            raise OperatorError(f"You use your own database, so {advice}.")
        return function(**given)

    return guarded
