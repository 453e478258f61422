"""Let a test call external services as a worker does, including the rate limits that are stored in
the database.
"""

import os
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg
import pytest

from common.settings import settings
from tests.support.postgres import Primary
from worker.runtime import database


def workers_environment(primary: Primary, dbname: str) -> dict[str, str]:
    """Return the environment of a worker on this database."""
    return {
        "SAFEROUTE_ENV_FILE": os.devnull,
        "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary.port}",
        "SAFEROUTE_DATABASE": dbname,
        "SAFEROUTE_WORKER_PASSWORD": primary.password,
    }


@contextmanager
def as_worker(primary: Primary, dbname: str) -> Iterator[None]:
    """Connect this process to the database as a worker, until the block ends."""
    primary.let_in("worker")
    with pytest.MonkeyPatch.context() as patch:
        for name, value in workers_environment(primary, dbname).items():
            patch.setenv(name, value)
        _clear_caches()
        yield
        database._pool().close()
    _clear_caches()


def _clear_caches() -> None:
    settings.cache_clear()
    database._opened.cache_clear()


def forget_calls(db: psycopg.Connection) -> None:
    """Reset all circuit breakers and rate limits."""
    db.execute("truncate core.outbound_services, core.outbound_turns, core.outbound_calls")
