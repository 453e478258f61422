"""Fit the processes of one server, and their database connections, to the machine."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

import typer

from common.settings import Settings
from ops.servers import counts, postgres, sizing
from ops.servers.counts import Budget, Counts
from ops.servers.nodes import OPTIONS
from ops.shared.errors import OperatorError

APPLIED = "SAFEROUTE_APPLIED_PROCESSES"
"""The saved counts. Commands read them, so that all agree on which programs should be running."""
SUGGESTED = "SAFEROUTE_SUGGESTED_CONNECTIONS"
"""The connections that were computed for them. If the setting differs, the operator has set it."""
_SHARING, _CONNECTIONS = "SAFEROUTE_API_PROCESSES", "SAFEROUTE_DATABASE_CONNECTIONS"
_LARGEST_POOL = 16

SMALL = Counts(api=2)
"""One API process answers while the other restarts. Watchers reconnect, and alarms can wait."""
_FULL_SIZE = Counts(api=2, live=2, alarm_workers=2)


def least(values: Settings) -> Counts:
    """Return what this installation runs by default on even the smallest machine."""
    return _FULL_SIZE if "," in values.redis_hosts else SMALL


def applied(known: Mapping[str, str], values: Settings) -> Counts:
    """Return the counts with which the installation was last started."""
    return least(values).with_setting(known.get(APPLIED, ""))


def refit(known: Mapping[str, str], values: Settings, *, is_server: bool) -> dict[str, str]:
    """Return the settings that must change for this machine and for SAFEROUTE_PROCESSES.

    Only a server grows by itself, because a workstation has other work. Raises OperatorError if
    PostgreSQL cannot carry the processes.
    """
    servers = Path(known["SAFEROUTE_SERVERS"])
    machine, before = sizing.this_machine(servers), applied(known, values)
    fitting = counts.fitting(machine.cores, machine.memory_mb, has_database=True)
    usual = fitting.at_least(least(values)) if is_server else least(values)
    wanted = usual.with_setting(values.processes)
    own = postgres.own_setting(servers, "max_connections")
    # The operator may have left room for processes that they start themselves.
    spare = max(0, values.api_processes - before.sharing) if _SHARING in known else 0
    budget = Budget([wanted], 1, int(own or OPTIONS["max_connections"]), spare)
    is_ours = known.get(_CONNECTIONS) == known.get(SUGGESTED)
    if wanted != least(values) and values.pooler_port is None:
        budget.check(f"in {servers / postgres.OWN_SETTINGS}")
    # On a small server, a large pool only makes a surge worse: each new backend first spends CPU
    # time on filling its caches.
    pool = min(_LARGEST_POOL, 2 * machine.cores + 2) if is_server else _LARGEST_POOL
    changes = {APPLIED: str(wanted), _SHARING: str(budget.processes)}
    if is_ours or _CONNECTIONS not in known:
        changes[_CONNECTIONS] = changes[SUGGESTED] = str(budget.connections(pool))
    elif wanted != before and values.pooler_port is None:
        changes[_CONNECTIONS] = str(budget.connections(values.connections_per_process))
    return changes | ({"SAFEROUTE_PROCESSES": values.processes} if values.processes else {})


def beside_own_database(values: Settings, folder: Path) -> Counts:
    """Return the counts of `saferoute run all` on the operator's own PostgreSQL.

    They grow only as far as SAFEROUTE_DATABASE_CONNECTIONS allows. They do not grow by themselves
    if SAFEROUTE_API_PROCESSES shows that other machines share those connections.
    """
    machine, found = sizing.this_machine(folder), SMALL
    if values.api_processes <= SMALL.sharing:
        for cores in range(1, machine.cores + 1):
            more = counts.fitting(cores, machine.memory_mb, has_database=False).at_least(SMALL)
            if more.sharing * (counts.LEAST_POOL + 1) < values.database_connections:
                found = replace(SMALL, api=more.api, live=more.live)
    try:
        return found.with_setting(values.processes)
    except OperatorError as error:
        typer.echo(f"saferoute: SAFEROUTE_PROCESSES is ignored. {error}", err=True)
        return found
