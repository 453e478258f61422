"""The workers' database access: calls to the functions of schema `tasks`, on the primary."""

import atexit
import os
import select
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from threading import Lock
from typing import Any

import psycopg
from psycopg import sql
from psycopg_pool import ConnectionPool
from tenacity import (
    retry,
    retry_if_exception_type,
    stop_after_delay,
    wait_random_exponential,
)

from common.settings import settings

_CONNECTIONS = 4
"""Pool size per process. It can be small because no thread holds a connection while it sends."""
_GATE = b"with gate as (select from tasks.gate) "
"""Makes a statement wait for a migration before it looks up its function or locks any table.

PostgreSQL locks what an unused WITH query names, but neither runs it nor checks privileges on it.
"""
_LOCK = Lock()
# The bulk worker may fork while its heartbeat holds the lock, which the child would never get.
os.register_at_fork(
    before=_LOCK.acquire, after_in_parent=_LOCK.release, after_in_child=_LOCK.release
)
_CONNECTION_ERRORS = (
    psycopg.OperationalError,
    psycopg.InterfaceError,
    psycopg.errors.ReadOnlySqlTransaction,
)


retry_on_disconnect = retry(
    retry=retry_if_exception_type(_CONNECTION_ERRORS),
    # Retry for 30 s, because a failover takes 2 to 5 s, or 20 s if the host died. The remaining
    # time is needed to replace the connections to a dead host, each of which fails once when it is
    # next used.
    stop=stop_after_delay(30),
    wait=wait_random_exponential(0.1, max=2),
    reraise=True,
)
"""Decorator that retries for 30 s while there is no primary. Use it only on idempotent calls."""


def call(function: str, *arguments: object) -> Any:
    """Call `tasks.<function>` once and return its result. Raises psycopg.Error."""
    statement = _statement(function, len(arguments))
    with _connection() as connection:
        row = connection.execute(_GATE + statement, arguments).fetchone()
    return None if row is None else row[0]


@cache
def _statement(function: str, arguments: int) -> bytes:
    places = sql.SQL(", ").join([sql.Placeholder()] * arguments)
    return sql.SQL("select tasks.{}({})").format(sql.Identifier(function), places).as_bytes()


call_retrying = retry_on_disconnect(call)
"""Call `tasks.<function>`, and retry for 30 s while there is no primary. The SQL function must be
idempotent.
"""


def queued(queue: str, limit: int) -> list[dict[str, Any]]:
    """Remove the `limit` most urgent tasks from a PostgreSQL queue, and return them."""
    statement = sql.SQL(
        "with taken as (delete from pgmq.{table} where msg_id = any(array("
        " select msg_id from pgmq.{table} where vt <= clock_timestamp()"
        " order by message #> '{{properties,priority}}', msg_id limit %s for update skip locked"
        ")) returning msg_id, message)"
        " select message from taken order by message #> '{{properties,priority}}', msg_id"
    ).format(table=sql.Identifier(f"q_{queue}"))
    with _connection() as connection:
        rows = connection.execute(statement, [limit])
        return [message for (message,) in rows]


def discard_expired(queue: str) -> None:
    """Delete the expired tasks that Celery beat queued while no worker was running.

    A day without workers leaves 86,000 of them. If the worker discarded them one by one, alarms
    would be delayed by minutes.
    """
    statement = sql.SQL(
        "delete from pgmq.{} where (message -> 'headers' ->> 'expires')::timestamptz < now()"
    )
    with psycopg.connect(settings().worker_conninfo, autocommit=True) as connection:
        connection.execute(statement.format(sql.Identifier(f"q_{queue}")))


def has_ended(connection: psycopg.Connection[Any]) -> bool:
    """Return whether the server has closed this idle connection, which makes it readable."""
    unread = select.poll()
    unread.register(connection, select.POLLIN)
    return bool(unread.poll(0))


def full_pool() -> ConnectionPool[psycopg.Connection[Any]]:
    """Make this process's pool keep all its connections open, and return it."""
    pool = _pool()
    pool.resize(_CONNECTIONS)
    return pool


@contextmanager
def _connection() -> Iterator[psycopg.Connection[Any]]:
    """Lend a connection, after replacing those that a restart or a switchover has closed.

    The pool's own `check` option would cost every call a round trip, and would sleep a second after
    each broken connection.
    """
    pool = _pool()
    with pool.connection() as connection:
        if not has_ended(connection):
            yield connection
            return
    pool.check()
    with pool.connection() as connection:
        yield connection


def _pool() -> ConnectionPool[psycopg.Connection[Any]]:
    """Return this process's connection pool. The pool is cached by process id, so that a forked
    bulk worker neither uses nor closes its parent's connections.
    """
    with _LOCK:
        return _opened(os.getpid())


@cache
def _opened(process: int) -> ConnectionPool[psycopg.Connection[Any]]:
    pool = ConnectionPool(
        settings().worker_conninfo,
        min_size=1,
        max_size=_CONNECTIONS,
        timeout=5,
        reconnect_timeout=5,
        open=True,
        name="tasks",
        kwargs={"autocommit": True, "application_name": "saferoute worker"},
    )

    @atexit.register
    def close() -> None:
        """Close the pool now, because Python cannot join its threads when it finalizes it."""
        if os.getpid() == process:
            # Idle threads end at once. The limit is for one that is connecting to a frozen server.
            pool.close(timeout=1)

    return pool
