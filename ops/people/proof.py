"""Verify an erasure: check that none of the person's rows remain on the primary or a replica."""

import time
from collections.abc import Callable
from typing import Any
from uuid import UUID

import psycopg

from common.settings import settings
from ops.shared import maintenance, standbys

_TABLES = "select leaf::text, user_column, relation::text from core.user_tables()"
_COUNT = "select core.count_user_rows(%s::regclass, %s, variadic %s::uuid[])"
_PAUSE = 0.05

Watch = Callable[[], object]
"""A progress callback, called after each table."""


def tables(connection: psycopg.Connection) -> list[tuple[str, str, str]]:
    """Return (table, user id column, parent table) for each table with personal data."""
    return connection.execute(_TABLES).fetchall()


def count(
    connection: psycopg.Connection, user_ids: list[UUID], watch: Watch = bool
) -> dict[str, tuple[str, int]]:
    """Count these people's rows in every table with personal data.

    Return a dict from each table that has such rows to its parent table and its row count.
    """
    found = {}
    for leaf, column, relation in tables(connection):
        row = connection.execute(_COUNT, [leaf, column, user_ids]).fetchone()
        assert row is not None
        if row[0]:
            found[leaf] = (relation, row[0])
        watch()
    return found


def replicas(
    connection: psycopg.Connection, user_ids: list[UUID], lsn: str, seconds: float
) -> tuple[dict[str, Any], list[str]]:
    """Wait until the replicas have replayed the WAL up to `lsn`, and check the erasure on them.

    Return the evidence for the receipt, and a list of problems. Replicas in
    SAFEROUTE_DATABASE_HOSTS are searched for their rows. For other standbys it is enough that
    they have replayed the erasure, because they then have the same rows as the primary.
    """
    deadline = time.monotonic() + seconds
    rows_by_standby: dict[str, int] = {}
    problems = []
    for host, port in settings().hosts:
        name = f"{host}:{port}"
        try:
            rows = _count_on_replica(host, port, user_ids, lsn, deadline)
        except psycopg.OperationalError as error:
            problems.append(
                f"the standby {name} does not answer ({str(error).strip().splitlines()[0]})"
            )
            continue
        if rows is None:
            continue
        rows_by_standby[name] = max(rows, 0)
        if rows:
            problems.append(
                f"the standby {name} has not replayed the erasure ({lsn}) yet"
                if rows < 0
                else f"the standby {name} still has {rows} rows"
            )
    streaming = standbys.replayed(connection, lsn, deadline)
    problems += [
        f"replica {name} has only replayed up to {at}"
        for name, at, is_there in streaming
        if not is_there
    ]
    evidence: dict[str, Any] = {
        "asked": rows_by_standby,
        "replayed": {name: at for name, at, _ in streaming},
    }
    if unchecked := standbys.subscribers(connection):
        evidence["unchecked_subscribers"] = unchecked
    return evidence, problems


def _count_on_replica(
    host: str, port: int, user_ids: list[UUID], lsn: str, deadline: float
) -> int | None:
    """Count these people's rows on a replica, once it has replayed the WAL up to `lsn`.

    Return None if the server is the primary, and -1 if it has not reached `lsn` by the deadline.
    """
    with maintenance.connect((host, port)) as replica:
        query = "select pg_is_in_recovery(), pg_last_wal_replay_lsn() >= %s::pg_lsn"
        while True:
            is_replica, is_there = replica.execute(query, [lsn]).fetchone()  # type: ignore[misc]
            if not is_replica:
                return None
            if is_there:
                return sum(rows for _, rows in count(replica, user_ids).values())
            if time.monotonic() > deadline:
                return -1
            time.sleep(_PAUSE)
