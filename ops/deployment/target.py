"""Choose the platform (an installation of Safe Route) that a command acts on.

The platform is taken from the first of these sources that is present: `saferoute --on`,
SAFEROUTE_ENV_FILE, database settings in the environment (as in a systemd unit), and a search of
this machine.

If the search finds several platforms, commands that change something are refused, and read-only
commands use the first platform and print its name. The search also finds stopped platforms, so that
an outage does not redirect commands to another platform.
"""

import os
import sys
from collections.abc import Callable
from dataclasses import dataclass
from enum import StrEnum
from functools import wraps
from pathlib import Path
from typing import Any

import typer

from common.settings import environment_file, settings
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import inventory
from ops.deployment.ha.inventory import POSTGRES_PORT, Inventory
from ops.deployment.local import service
from ops.shared import settings_file
from ops.shared.errors import OperatorError

INVENTORY = Path("/etc/saferoute/inventory.toml")
"""The inventory file on a host of a real cluster. The host's configuration was
generated from it.
"""
_USE_SERVERS_FILES = (
    *("backup", "check", "keys", "partitions", "replicas", "restore", "roll", "stack"),
    "users erase",
)
"""Commands that read or write the files of a public server (`Kind.SERVER`), and so must switch to
the system user that owns those files. All other commands keep running as the operator, because they
may write files that the operator should own.
"""


class Kind(StrEnum):
    """The kinds of platform that `--on` accepts, in the order in which they are looked for."""

    LOCAL = "local"
    SERVER = "server"
    CLUSTER = "cluster"
    HOST = "host"

    @property
    def words(self) -> str:
        """The phrase that names this kind of platform in messages, such as "the public server"."""
        return _TITLES[self]


_TITLES = {
    Kind.LOCAL: "the local profile",
    Kind.SERVER: "the public server",
    Kind.CLUSTER: "the simulated cluster",
    Kind.HOST: "the cluster of this host",
}


@dataclass(frozen=True)
class Target:
    """The platform that this process's settings point to."""

    kind: Kind | None
    """The kind of platform, or None if the configured database hosts do not belong to any platform
    that is installed on this machine.
    """
    where: str

    def __str__(self) -> str:
        return f"{self.kind.words if self.kind else 'the platform'} ({self.where})"


def name(on: str, *, is_new: bool = False) -> None:
    """Select the platform that `--on` names, either by its kind or by its settings file's path.

    If `is_new` is true, the platform need not exist, because the command may create it.
    """
    os.environ.pop("SAFEROUTE_ENV_FILE", None)
    if on in list(Kind):
        kind = Kind(on)
        if kind not in (found := _platforms_here()) and not is_new:
            there = _list(found) or "no platform"
            raise OperatorError(
                f"Cannot find {kind.words} on this machine, which has {there}. Check --on."
            )
        settings_file.read_from(_settings_of(kind))
        return
    file = Path(on).expanduser().absolute()
    settings_file.read_from(file)
    if not is_new and not any(key.startswith("SAFEROUTE_") for key in settings_file.known(file)):
        raise OperatorError(
            f"--on takes local, server, cluster, host or an existing settings file, not {on}."
        )


def settle(*, changes: bool) -> None:
    """Choose a platform unless the operator has named it, and print the platform's name.

    `changes` says whether the command modifies anything. The name is printed to standard error, but
    only if there were several platforms to choose from, or if standard error is a terminal.
    Printing it always would make cron send mail, and monitoring would mistake the output for a
    failure.
    """
    others: list[Kind] = []
    if "SAFEROUTE_ENV_FILE" in os.environ:
        # Fail if the settings file is missing and the environment has no settings either. Otherwise
        # the default settings would apply, and they could point to another platform on this
        # machine.
        if not settings_file.is_anything_known():
            raise OperatorError(
                f"SAFEROUTE_ENV_FILE names {environment_file()}, which does not exist. Correct or "
                "unset it."
            )
        if settings_file.is_contradicted(environment_file()):
            settings_file.read_from(environment_file())
    elif not settings_file.is_in_environment():
        found = _platforms_here()
        if len(found) > 1 and changes:
            raise OperatorError(
                f"This machine has {_list(found)}, so nothing was changed. Choose one with "
                f"{_options(found)} right after `saferoute`."
            )
        if found:
            settings_file.read_from(_settings_of(found[0]))
            others = found[1:]
        elif not settings_file.is_anything_known():
            raise OperatorError(
                "Safe Route is not set up in this clone or on this machine. Run `saferoute stack "
                "up`, or name a settings file with `saferoute --on FILE`."
            )
    if others or sys.stderr.isatty():
        more = f"; for {_list(others)}: {_options(others)}" if others else ""
        typer.echo(f"Acting on {current()}{more}", err=True)


def current() -> Target:
    """Return the platform that this process's settings point to."""
    servers, file = settings().database_hosts, environment_file()
    known = settings_file.known(file)
    is_files = known.get("SAFEROUTE_DATABASE_HOSTS") == servers
    if is_files and "SAFEROUTE_SERVERS" in known:
        return Target(Kind.SERVER if service.is_meant() else Kind.LOCAL, str(file))
    if os.access(INVENTORY, os.R_OK) and _servers(inventory.read(INVENTORY)) == servers:
        return Target(Kind.HOST, str(INVENTORY))
    simulated = clusters.of(inventory.DEFAULT)
    if simulated.state.exists() and _servers(simulated.inventory) == servers:
        return Target(Kind.CLUSTER, str(simulated.settings_file))
    return Target(None, str(file) if is_files else servers)


def guard(app: typer.Typer, reads: frozenset[str], own: frozenset[str], above: str = "") -> None:
    """Wrap every command so that it chooses its platform before it runs.

    `reads` names the read-only commands. `own` names the commands and groups that are not wrapped,
    because they choose their platform themselves or need none.
    """
    for command in app.registered_commands:
        function = command.callback
        assert function is not None
        path = above + (command.name or function.__name__.replace("_", "-"))
        if path not in own:
            command.callback = _with_platform(function, path, changes=path not in reads)
    for group in app.registered_groups:
        path = f"{above}{group.name}"
        below = group.typer_instance
        assert below is not None
        if path not in own:
            guard(below, reads, own, f"{path} ")
            alone = below.registered_callback
            if alone is not None and alone.callback is not None:
                alone.callback = _with_platform(alone.callback, path, changes=path not in reads)


def _with_platform(function: Callable[..., Any], path: str, *, changes: bool) -> Callable[..., Any]:
    @wraps(function)
    def settled(**given: Any) -> Any:
        # Do not choose a platform in a group's callback if a subcommand follows, because the
        # subcommand's own wrapper will choose it.
        if getattr(given.get("context"), "invoked_subcommand", None) is None:
            settle(changes=changes)
            if changes:
                settings_file.refuse_unsafe_maintenance()
            if path == "restore" and given["yes"] and service.is_meant() and os.geteuid() == 0:
                service.start()
            if path.startswith(_USE_SERVERS_FILES):
                service.continue_as_user()
        return function(**given)

    return settled


def _platforms_here() -> list[Kind]:
    """Return the kinds of platform that exist in this Git checkout or on this machine, whether they
    are running or not.
    """
    return [kind for kind in Kind if _is_here(kind)]


def _is_here(kind: Kind) -> bool:
    if kind is Kind.HOST:
        return os.access(INVENTORY, os.F_OK)
    file = _settings_of(kind)
    if kind is Kind.CLUSTER and clusters.is_anothers(file.parent):
        return False
    return os.access(file, os.F_OK)


def _settings_of(kind: Kind) -> Path:
    """Return the path of the settings file for this kind of platform.

    The caller must unset SAFEROUTE_ENV_FILE first, because it would override the local profile's
    path.
    """
    match kind:
        case Kind.LOCAL:
            return environment_file()
        case Kind.SERVER:
            return service.SETTINGS
        case Kind.CLUSTER:
            return clusters.of(inventory.DEFAULT).settings_file
        case Kind.HOST:
            return INVENTORY.with_name("saferoute.env")


def _servers(known: Inventory) -> str:
    return ",".join(host.at(POSTGRES_PORT) for host in known.hosts)


def _list(kinds: list[Kind]) -> str:
    return " and ".join(kind.words for kind in kinds)


def _options(kinds: list[Kind]) -> str:
    return " or ".join(f"--on {kind}" for kind in kinds)
