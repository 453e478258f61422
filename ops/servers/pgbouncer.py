"""Generate PgBouncer's configuration, for deployments with hundreds of API processes.

Transaction pooling needs PgBouncer 1.21, because older versions mix up the clients' prepared
statements. With Debian 12's 1.18, 102 of 300 requests failed.
"""

import re
import subprocess
from pathlib import Path
from typing import Annotated

import typer

from common.settings import Settings, sessions, settings
from common.settings.addresses import host_and_port
from common.system.paths import FILES
from ops.servers import private, templates
from ops.servers.postgres import postgres_user
from ops.shared.errors import OperatorError

FIRST = "_first"
"""Clients append this suffix to the database name to select the pool for priority requests, such as
SOS calls.
"""
_OLDEST = (1, 21)
_RESERVED = 8
"""One in this many connections is reserved for priority requests.

The API's own connection pools reserve the same share.
"""
_CLIENTS_PER_PROCESS = 16


def pooler(
    server: Annotated[
        str, typer.Argument(help="The PostgreSQL server, one of SAFEROUTE_DATABASE_HOSTS.")
    ],
    folder: Annotated[Path, typer.Argument(help="Where to write pgbouncer.ini and userlist.txt.")],
    program: Annotated[
        str, typer.Option(help="The PgBouncer that will read them: 1.21 or newer.")
    ] = "pgbouncer",
) -> None:
    """Write PgBouncer's configuration for a server.

    The command fails if PgBouncer is older than 1.21. PgBouncer listens at the server's address, on
    SAFEROUTE_POOLER_PORT. Run this command with the same SAFEROUTE_DATABASE_CONNECTIONS,
    SAFEROUTE_API_PROCESSES and SAFEROUTE_AUTHENTICATOR_PASSWORD as the API. Each API process keeps
    one of those connections for monitoring the server, and PgBouncer's pool gets the rest.
    """
    known = settings()
    check(program)
    if known.pooler_port is None:
        raise OperatorError(
            "SAFEROUTE_POOLER_PORT is not set. Set it to the port on which PgBouncer should listen."
        )
    place = host_and_port(server)
    if place not in known.hosts:
        raise OperatorError(
            f"{server} is not in SAFEROUTE_DATABASE_HOSTS. Choose one of {known.database_hosts}."
        )
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in render(known, place, folder.absolute()).items():
        private.write(folder / name, text, "postgres")  # Debian runs PgBouncer as postgres.
    typer.echo(
        f"Wrote the configuration. As the user {postgres_user()}, run `pgbouncer "
        f"{folder}/pgbouncer.ini`."
    )


def check(program: str) -> None:
    """Raise OperatorError if this PgBouncer is too old to support prepared statements."""
    try:
        answered = subprocess.run(
            [program, "--version"], capture_output=True, text=True, check=True
        )
    except (OSError, subprocess.CalledProcessError) as error:
        raise OperatorError(
            f"Cannot run PgBouncer ({program}): {error}. Check that it is installed."
        ) from error
    found = re.match(r"PgBouncer (\d+)\.(\d+)", answered.stdout)
    if found is None:
        raise OperatorError(
            f"`{program} --version` printed no PgBouncer version. Check the program's path."
        )
    version = int(found[1]), int(found[2])
    if version < _OLDEST:
        raise OperatorError(
            f"PgBouncer {version[0]}.{version[1]} breaks prepared statements in transaction mode. "
            f"Install {_OLDEST[0]}.{_OLDEST[1]} or newer (Debian 13, or apt.postgresql.org)."
        )


def render(settings: Settings, server: tuple[str, int], folder: Path) -> dict[str, str]:
    """Return PgBouncer's configuration files, as a dict of file name to text.

    The paths in the configuration assume that the files are written to `folder`.
    """
    if settings.authenticator_password is None:
        raise OperatorError(
            "SAFEROUTE_AUTHENTICATOR_PASSWORD is not set. Copy it from the API's settings."
        )
    connections = settings.pooled_connections
    if connections < 2:
        raise OperatorError(
            f"{settings.database_connections} connections are too few for PgBouncer, because each "
            f"of the {settings.api_processes} API processes reserves one for monitoring. Raise "
            "SAFEROUTE_DATABASE_CONNECTIONS."
        )
    first = max(1, connections // _RESERVED)
    password = settings.authenticator_password.get_secret_value().replace('"', '""')
    return {
        "pgbouncer.ini": templates.render(
            FILES / "deploy" / "ha" / "pgbouncer.ini.j2",
            pools={
                settings.database: connections - first,
                f"{settings.database}{FIRST}": first,
            },
            database=settings.database,
            server=server,
            connect_query=connect_query(),
            settings=settings,
            folder=folder,
            clients=settings.api_processes * _CLIENTS_PER_PROCESS + 100,
        ),
        "userlist.txt": f'"authenticator" "{password}"\n',
    }


def connect_query() -> str:
    """Return the statements that give a new server connection the API's session settings.

    They are written tersely, because PgBouncer opens no connection if they exceed 506 bytes.
    """
    return ";".join(
        f"set {name}={value}" if re.fullmatch("[a-z0-9_]+", value) else f'set {name}="{value}"'
        for name, value in sessions.API.items()
        if name not in sessions.TRACKED_BY_PGBOUNCER
    )
