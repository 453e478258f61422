"""`saferoute psql`: open psql on a platform's database, with the address and password filled in."""

import os
import shutil
from typing import Annotated, NoReturn

import psycopg
import typer
from psycopg.conninfo import conninfo_to_dict

from common.settings import settings
from common.settings.addresses import host_and_port
from ops.database.backups import beside
from ops.deployment import replicas
from ops.shared.errors import OperatorError

_SERVERS = ("primary", "standby", "analysts")


def psql(
    arguments: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[SERVER] [OPTIONS OF PSQL]",
            autocompletion=lambda: [*_SERVERS, "copy"],
            help="`primary` (the default), `standby`, `analysts`, `copy` or a name from "
            "`saferoute replicas status`, and then any options of psql.",
        ),
    ] = None,
    username: Annotated[
        str | None,
        typer.Option(
            "--username",
            "-U",
            metavar="ROLE",
            help="The role. Default: `saferoute_owner`, or `analyst` on the analysts' server.",
        ),
    ] = None,
) -> NoReturn:
    """Open psql on the primary, a standby or the analysts' server.

    The passwords of the platform's own roles come from its settings. For another role, psql asks.
    """
    words = arguments or []
    server = words.pop(0) if words and not words[0].startswith("-") else "primary"
    program = shutil.which("psql")
    if program is None:
        raise OperatorError("psql is not installed: install the Debian package postgresql-client")
    role = username or ("analyst" if server == "analysts" else "saferoute_owner")
    # These two variables would override PGHOST, and lead to another server.
    inherited = {k: v for k, v in os.environ.items() if k not in ("PGHOSTADDR", "PGSERVICE")}
    os.execve(program, ["psql", *words], inherited | _variables(server, role))  # noqa: S606


def _variables(server: str, role: str) -> dict[str, str]:
    """Return libpq's environment variables for this server and role.

    A connection string on the command line would show the password to every user of the machine.
    """
    values = settings()
    passwords = {
        values.admin_user: values.admin_password,
        "saferoute_owner": values.owner_password,
        "analyst": values.analyst_password,
    }
    parts = conninfo_to_dict(values.conninfo(role, passwords.get(role)))
    del parts["options"]  # This is the DBA's session, so their defaults apply.
    named = {} if server in _SERVERS else _named_servers()
    if server in named or server == "analysts":
        host, port = named.get(server) or values.analyst_host
        parts |= {"host": host, "port": port, "target_session_attrs": "any"}
    elif server in ("standby", "replica"):
        if len(values.hosts) == 1:
            raise OperatorError("this platform has no standby: use `saferoute psql primary`")
        parts["target_session_attrs"] = "standby"
    elif server == "copy":
        parts |= beside.running().address
    elif server != "primary":
        known = ", ".join(dict.fromkeys([*_SERVERS, *named]))
        raise OperatorError(f"{server} is not a server: choose one of {known}")
    names = {each.keyword: each.envvar for each in psycopg.pq.Conninfo.get_defaults()}
    return {(names[key.encode()] or b"").decode(): str(value) for key, value in parts.items()}


def _named_servers() -> dict[str, tuple[str, int]]:
    """Return each server's host and port by the name that `saferoute replicas status` shows."""
    try:
        return {name: host_and_port(address) for address, name in replicas.names().items()}
    except OperatorError:  # The servers of your own database have no names.
        return {}
