"""Check the configured PostgreSQL addresses.

Each address must lead to a single server, and exactly one of these servers must be the primary.
"""

from collections.abc import Iterator
from contextlib import ExitStack
from ipaddress import ip_address

import psycopg
from psycopg.conninfo import make_conninfo

from common.settings import Settings
from common.system.findings import Finding
from ops.database.schema import sources
from ops.shared import database_errors

_SESSIONS = 6
"""The number of sessions opened to each address, to detect load balancing over several servers.

So few sessions may all reach the same server and miss a load balancer. That is harmless, because
the API also checks every connection that it opens.
"""
_IDENTITY = """
select pg_postmaster_start_time(), pg_is_in_recovery(), pg_backend_pid(),
    (select system_identifier from pg_control_system())
"""


def check(settings: Settings) -> Iterator[Finding]:
    """Connect to every PostgreSQL address, and yield any problems and warnings."""
    primaries, systems, is_complete = [], set(), True
    for host, port in settings.hosts:
        name = f"{host}:{port}"
        where = make_conninfo(
            settings.admin_conninfo, host=host, port=port, target_session_attrs="any"
        )
        try:
            with ExitStack() as stack:
                first = stack.enter_context(sources.connect_to_server(where, settings.database))
                sessions = [first] + [
                    stack.enter_context(psycopg.connect(where, dbname=first.info.dbname))
                    for _ in range(_SESSIONS - 1)
                ]
                seen = [session.execute(_IDENTITY).fetchall()[0] for session in sessions]
                is_pooled = first.info.backend_pid != seen[0][2]
                is_encrypted = first.pgconn.ssl_in_use
        except psycopg.Error as error:
            is_complete = False
            yield Finding("PostgreSQL", "problem", f"{name} cannot be used: {reason(error)}")
            continue
        if len({started for started, *_ in seen}) > 1:
            is_complete = False
            text = (
                f"{name} leads to several servers, as a reader endpoint does, so a read could miss "
                "a write: list each replica by its own address, or leave them out"
            )
            yield Finding("PostgreSQL", "problem", text)
            continue
        _, is_standby, _, system = seen[0]
        systems.add(system)
        if not is_standby:
            primaries.append(name)
        if is_pooled:
            text = (
                f"{name} is a pooler or a proxy: unless it keeps whole sessions, use the server's "
                "direct address, because Safe Route needs LISTEN and advisory locks"
            )
            yield Finding("PostgreSQL", "warning", text)
        if not _is_local(host) and "sslrootcert" not in settings.libpq_tls:
            lack = "does not verify the server" if is_encrypted else "is not encrypted"
            text = f"the connection to {name} {lack}: add ?sslmode=verify-full to the URL"
            yield Finding("PostgreSQL", "warning", text)
    if len(systems) > 1 or len(primaries) > 1:
        text = (
            "the database URL must list one primary and its replicas, each only once: correct its "
            "addresses"
        )
        yield Finding("PostgreSQL", "problem", text)
    elif is_complete and not primaries:
        text = f"{settings.database_hosts} is read-only: add the address of the primary"
        yield Finding("PostgreSQL", "problem", text)


def reason(error: psycopg.Error) -> str:
    """Return the cause of an error in one line, without libpq's repetition of the address."""
    line = error.diag.message_primary or database_errors.reason(error)
    return database_errors.without_address(line)


def _is_local(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost" or host.startswith("/")
