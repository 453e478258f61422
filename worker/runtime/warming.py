"""Keep an alarm worker's database connections open and warm."""

import threading
import time
from typing import Any

import psycopg
from psycopg_pool import ConnectionPool

from common.settings import settings
from common.system.rehearsals import PAUSE_S, RECONNECT_S, TIMEOUT_S, Rehearsals
from worker.runtime import database

_REHEARSE = f"set local statement_timeout = '{TIMEOUT_S}s'; select tasks.rehearse_alarm()".encode()


def start(**_: object) -> None:
    """Start the thread that rehearses for as long as the process runs."""
    threading.Thread(target=_keep_warm, name="rehearsals", daemon=True).start()


def _keep_warm() -> None:
    pool, rehearsals = database.full_pool(), Rehearsals()
    while True:
        time.sleep(PAUSE_S)
        try:
            if not _visit_next(pool, rehearsals):
                # Refill the pool only once the primary accepts connections. Otherwise the pool
                # would back off, and the first alarm after the outage would wait for its next try.
                psycopg.connect(settings().worker_conninfo).close()
                pool.check()
        except psycopg.Error:
            time.sleep(RECONNECT_S)


def _visit_next(pool: ConnectionPool[psycopg.Connection[Any]], rehearsals: Rehearsals) -> bool:
    """Let the longest idle connection rehearse if it is due. Return whether the pool is intact."""
    counts = pool.get_stats()
    if counts["pool_available"] >= pool.max_size - 1:  # Otherwise tasks need the connections.
        with pool.connection(PAUSE_S) as connection:
            if database.has_ended(connection):
                return False
            if rehearsals.is_due(connection):
                rehearsals.note(connection, _rehearse(connection))
    return counts["pool_size"] == pool.max_size


def _rehearse(connection: psycopg.Connection[Any]) -> str:
    try:
        cursor = connection.execute(_REHEARSE, prepare=False)
    except psycopg.Error as error:
        if connection.closed:
            raise
        return f"SQLSTATE {error.sqlstate}"
    cursor.nextset()
    [[outcome]] = cursor
    return str(outcome)
