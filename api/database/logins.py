"""Connection parameters for a PostgreSQL server, or for the pooler in front of it."""

from contextlib import suppress
from typing import Any

import asyncpg

from common.security import tls
from common.settings import Settings, environment_file, file, sessions

APPLICATION = "saferoute_api"
"""The name of our sessions in pg_stat_activity and in the server's log."""
FIRST = "_first"
"""The suffix that is added to the database name for priority calls, so that the pooler (PgBouncer)
serves them from a separate pool.
"""


async def connect(where: dict[str, Any]) -> asyncpg.Connection:
    """Open a connection. If the password is rejected, try the one that the settings file has now.

    After a change of the password, a process must take calls for help until it is replaced.
    """
    try:
        return await asyncpg.connect(**where)
    except asyncpg.InvalidPasswordError:
        password = None
        with suppress(OSError):
            in_file = {part.name: part.value for part in file.parts(environment_file())}
            password = in_file.get("SAFEROUTE_AUTHENTICATOR_PASSWORD")
        if password in (None, where["password"]):
            raise
    return await asyncpg.connect(**{**where, "password": password})


def direct(settings: Settings, address: tuple[str, int]) -> dict[str, Any]:
    """Return the arguments of asyncpg.connect for the server at this address."""
    host, port = address
    password = settings.authenticator_password
    return {
        "host": host,
        "port": port,
        "user": "authenticator",
        "password": password.get_secret_value() if password else None,
        "database": settings.database,
        "ssl": tls.for_database(settings),
        "server_settings": {"application_name": APPLICATION, **sessions.API},
    }


def for_calls(settings: Settings, address: tuple[str, int], *, is_priority: bool) -> dict[str, Any]:
    """Return the arguments of asyncpg.connect for API calls, through the pooler if there is one.

    The pooler makes the session settings itself, except for the few that it keeps for each client.
    """
    known = direct(settings, address)
    if settings.pooler_port is None:
        return known
    tracked = {name: sessions.API[name] for name in sessions.TRACKED_BY_PGBOUNCER}
    return {
        **known,
        "port": settings.pooler_port,
        "database": f"{settings.database}{FIRST if is_priority else ''}",
        "server_settings": {"application_name": APPLICATION, **tracked},
    }
