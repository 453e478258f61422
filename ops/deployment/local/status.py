"""`saferoute stack status`: the address and state of each program of a local installation."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from pathlib import Path

import psycopg
import typer
from rich.table import Table

from ops.deployment.local.profile import Profile
from ops.servers.processes import answers
from ops.shared import database_errors, logins, public_address
from ops.shared.console import print_table

_SILENT = "does not answer"
_NOT_STREAMING = "not streaming"
_NOT_READY = "not ready"
_FROZEN = "frozen: send it SIGCONT"
_DOWN = (_SILENT, _NOT_STREAMING, _NOT_READY, _FROZEN)


def show(profile: Profile) -> list[str]:
    """Print each program's state, and the paths of the logs and data.

    Return the names of the programs that are down.
    """
    processes = profile.supervisor.processes() if profile.supervisor.runs else []
    found = {process.name: process for process in processes}
    behind = _standby_lags(profile) if found else {}
    notes = (behind | _redis_roles(profile) | _not_ready(profile)) if found else {}
    notes |= {each.name: _FROZEN for each in processes if each.pid and _is_frozen(each.pid)}
    table = Table("", "state", "address", "process", "up", "role or lag", box=None)
    for name in profile.programs:
        process, port = found.get(name), profile.ports.get(name)
        address = f"127.0.0.1:{port}" if port else "-"
        if name == "gateway":
            address = profile.public.url if profile.public else profile.url
        if process and process.pid:
            up_for = str(timedelta(seconds=process.seconds))
            pid = str(process.pid)
            said = notes.get(name)
            table.add_row(name, process.state.lower(), address, pid, up_for, said)
        else:
            table.add_row(name, process.state.lower() if process else "stopped", address)
    print_table(table)
    admin = " ".join(
        f"{process.name} {process.admin_port}"
        for process in profile.processes
        if process.admin_port
    )
    typer.echo(f"Admin ports (/ready, /metrics): {admin}")
    typer.echo(f"Access log: {profile.gateway.access_log}")
    typer.echo(
        f"The data are in {profile.servers}. Settings and passwords are in "
        f"{profile.folder}/saferoute.env"
    )
    if behind and (sentence := public_address.warning(("127.0.0.1", profile.primary.server.port))):
        typer.echo(sentence)
    return [
        name
        for name in profile.programs
        if name not in found or not found[name].pid or notes.get(name) in _DOWN
    ]


def _is_frozen(pid: int) -> bool:
    """Return whether a signal has stopped the process. No queue shows that while a peer works."""
    try:
        return "\nState:\tT" in Path(f"/proc/{pid}/status").read_text()
    except OSError:
        return False


def _not_ready(profile: Profile) -> dict[str, str]:
    """Return the status text "not ready" for each process that fails its readiness check."""
    urls = {process.name: process.ready_url for process in profile.processes}
    return {name: _NOT_READY for name, url in urls.items() if url and not answers(url)}


def _redis_roles(profile: Profile) -> dict[str, str]:
    """Return a status text for each Redis node: its role, or that it does not respond."""
    password = logins.password("redis_password")
    with ThreadPoolExecutor() as pool:
        states = dict(pool.map(lambda node: (node.name, node.state(password)), profile.redis))
    return {
        name: _SILENT if state is None else f"{state.role}{'' if state.is_whole else ', not whole'}"
        for name, state in states.items()
    }


def _standby_lags(profile: Profile) -> dict[str, str]:
    """Return each standby's replication lag as text."""
    primary = logins.server_conninfo(profile.primary.server.port)
    if not logins.answers(primary):
        return {profile.primary.name: _SILENT}
    try:
        lags = {standby.name: standby.lag(primary) for standby in profile.standbys}
    except psycopg.OperationalError as error:
        return {profile.primary.name: database_errors.reason(error)}
    return {profile.primary.name: "primary"} | {
        name: f"{lag.size / 1e6:,.1f} MB, {lag.seconds:.1f} s" if lag else _NOT_STREAMING
        for name, lag in lags.items()
    }
