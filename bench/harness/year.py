"""The aged database from which the benchmarks of capacity start."""

import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
from psycopg.rows import dict_row

from ops.servers import postgres
from tests.support import aged

TRIAL_FOLDER = Path("/var/tmp/saferoute-trial")
"""Where a run with `--trial` keeps its data and results, which say nothing about capacity."""
TRIAL_USERS = 3000
END_WATCHES = """
update core.watches set state = 'ended', ended_at = now(), next_look_at = null, is_alarm_due = false
where next_look_at is not null
"""
END_ALERTS = """
select set_config('request.jwt.claims', json_build_object('sub', user_id)::text, true),
    api.resolve_alert(alert_id)
from core.alerts
where state in ('active', 'acknowledged')
"""
END_ALL = f"""
{END_ALERTS}; {END_WATCHES}; update core.journeys set ended_at = now() where ended_at is null
"""
_LOADING = {
    "wal_level": "minimal",
    "max_wal_senders": "0",
    "archive_mode": "off",
    "fsync": "off",
    "full_page_writes": "off",
    "autovacuum": "off",
    "max_wal_size": "4GB",
    "work_mem": "512MB",
    "maintenance_work_mem": "512MB",
}
_SIZES = """
with tables as (
    select coalesce(pg_partition_root(oid), oid::regclass) as root,
        pg_total_relation_size(oid)::float8 as bytes, greatest(reltuples, 0)::float8 as tuples
    from pg_class where relkind = 'r'
), sizes as (
    select relname, sum(bytes) as bytes, sum(tuples) as tuples
    from tables join pg_class on oid = root
    where root in (select unnest(relations) from core.retentions)
    group by relname
)
select json_object_agg(relname, bytes) as bytes, json_object_agg(relname, tuples) as rows
from sizes where tuples > 0
"""
# No push service has a stand-in here.
_SIMPLIFY = """
set session_replication_role = replica;
delete from core.notification_endpoints;
with removed as (
    delete from core.contacts where priority > 1 and user_id = any(%s::uuid[]) returning contact_id
)
delete from core.contact_links where contact_id in (table removed)
"""


def callers(users: int) -> range:
    """Return the numbers of the people who call for help as a probe. They have one contact."""
    return range(3, users, 4)


def extras(users: int) -> range:
    """Return the numbers of the people whom the load leaves alone, so that they can be deleted."""
    return range(10, users, 20)


def walkers(users: int) -> list[int]:
    """Return the numbers of all other people."""
    return sorted({*range(users)} - {*callers(users), *extras(users)})


@contextmanager
def loading(server: postgres.Server) -> Iterator[None]:
    """Run a stopped server with settings for loading data quickly."""
    options = " ".join(f"-c {name}={value}" for name, value in _LOADING.items())
    postgres.run("pg_ctl", "-D", server.data, "-l", server.log, "-o", options, "-w", "start")
    try:
        yield
    finally:
        postgres.run("pg_ctl", "-D", server.data, "-t", "900", "-w", "stop")
        os.sync()  # The kernel would otherwise write the data out during the measurement.


def fill(conninfo: str, users: int, positions: int) -> dict[str, object]:
    """Fill a year, with this many positions in each watched walk.

    Return the time that it took, and the bytes and rows of each table of personal data.
    """
    began, cores = time.monotonic(), len(os.sched_getaffinity(0))
    aged.fill(conninfo, users, heavy_walks=1000, positions=lambda _: positions, sessions=cores)
    with psycopg.connect(
        conninfo, autocommit=True, cursor_factory=psycopg.ClientCursor, row_factory=dict_row
    ) as db:
        [sizes] = db.execute(_SIZES).fetchall()
        db.execute(_SIMPLIFY, [[aged.user_id(number) for number in callers(users)]])
        db.execute("vacuum analyze core.notification_endpoints, core.contacts, core.contact_links")
    seconds, gigabytes = round(time.monotonic() - began), sum(sizes["bytes"].values()) / 1e9
    print(f"A year of {users:,} users took {seconds} s and {gigabytes:.1f} GB.", flush=True)
    return {"users": users, "seconds": seconds, **sizes}
