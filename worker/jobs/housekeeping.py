"""The short periodic tasks that look after the database and Redis."""

import asyncio
import logging
import time

from common.redis.client import RedisUnavailableError
from common.settings import settings
from worker.app import app
from worker.jobs import masters, redis_files
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_AT_ONCE = 500
"""The maximum number of rows that `tidy` deletes per query."""
_ACCESS_AT_ONCE = 2
"""The items of each kind in one turn of `sweep_access`. Their walkers are locked until it ends."""
_ACCESS_TURNS = 25
_DELETING_S = 30
"""The time that one run of `tidy` spends on deleted accounts and walks."""


@app.task(name="sweep_access")
def sweep_access() -> None:
    """Send the notices about access that have waited, reset codes, and ask contacts to confirm."""
    for _ in range(_ACCESS_TURNS):
        database.call_retrying("sweep_access", None, _ACCESS_AT_ONCE)


@app.task(name="sweep_reports")
def sweep_reports() -> None:
    """Requeue the reports that no worker is generating."""
    database.call("sweep_reports")


@app.task(name="tidy")
def tidy() -> None:
    """Delete rows whose retention period has ended, and then those that people have deleted."""
    while database.call("tidy", _AT_ONCE) >= _AT_ONCE:
        pass
    deadline = time.monotonic() + _DELETING_S
    while database.call("continue_deletions") and time.monotonic() < deadline:
        pass


@app.task(name="note_counters")
def note_counters() -> None:
    """Read the transaction ids and sequences, so that `ops.counters` can forecast their end."""
    database.call("note_counters")


@app.task(name="spread_masters")
def spread_masters() -> None:
    """Rebalance the masters of Redis Cluster after a host has come back."""
    try:
        moved = asyncio.run(masters.spread(settings()))
    except RedisUnavailableError as error:
        _LOG.warning("[redis.rebalance_failed] Could not rebalance Redis (%s). Will retry.", error)
    else:
        if moved:
            _LOG.info(
                "[redis.rebalanced] Promoting Redis at %s, to spread masters over hosts.", moved
            )


@app.task(name="rewrite_redis_files")
def rewrite_redis_files() -> None:
    """Remove deleted and expired data from the files of Redis, unless somebody else runs it."""
    if not settings().own_servers:
        for problem in redis_files.rewrite(settings()):
            _LOG.warning(
                "[redis.rewrite_failed] Could not purge deleted data from the files of Redis (%s). "
                "Will retry tomorrow.",
                problem,
            )
