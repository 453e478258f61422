"""Measure the local installation's resource use: CPU from /proc, WAL and disk from PostgreSQL."""

import os
import re
import subprocess
import time
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

import psycopg
from psycopg import sql

from common.settings import settings
from ops.deployment.local.profile import Profile
from ops.servers import postgres as cluster
from ops.shared import logins
from ops.shared.errors import OperatorError

_KEYS = 100
_TICKS = os.sysconf("SC_CLK_TCK")
# Maps the prefix of a supervised program's name to the component ("part") under which its CPU time
# is reported. The analysts' standby counts as "replay", because during a run it only replays WAL
# and serves no reads.
_PARTS = {
    "gateway": "gateway",
    "api": "api",
    "sos": "api",
    "live": "live",
    "routing": "routing",
    "worker": "worker",
    "redis": "redis",
    "analysts": "replay",
}
# Measure the disk space per position in a fresh copy of the table. The real table's growth would be
# misleading, because it may reuse the space of erased rows. The copy has the same indexes and is
# filled in the same order. The rows are inserted repeatedly, until the table's fixed overhead is
# negligible.
_COPY = """
create temporary table plan_copy (like core.journey_points including all excluding generated);
create temporary table plan_points as
select p.* from core.journey_points as p
where p.recorded_at >= to_timestamp({since}) and p.recorded_at < to_timestamp({until});
"""
_MIN_ROWS = 50_000
_REPEAT_ROWS = """
update plan_points set recorded_at = recorded_at + make_interval(secs => {seconds});
insert into plan_copy overriding system value select * from plan_points order by recorded_at;
"""


@dataclass(frozen=True)
class State:
    """The CPU counters and the WAL position at one moment."""

    cpu_s: Mapping[str, float]
    wal_at: str


@dataclass(frozen=True)
class Used:
    """The resources used between two moments."""

    cpu_s: Mapping[str, float]
    """CPU seconds by component: gateway, api, live, routing, worker, redis, primary, standby,
    replay.
    """
    wal_bytes: float
    """The bytes of WAL written.

    Full-page images are excluded, because their number depends on when checkpoints happen.
    """


def roots(profile: Profile) -> dict[int, str]:
    """Map the process id of each measured program to its component, such as `api` or `primary`."""
    if not profile.supervisor.runs:
        raise OperatorError("Safe Route is not running on this machine: run `saferoute stack up`")
    servers = {node.name: "standby" for node in profile.replicas}
    servers[profile.primary.name] = "primary"
    found = {}
    for process in profile.supervisor.processes():
        part = servers.get(process.name) or _PARTS.get(process.name.partition("-")[0])
        if part is None:
            continue  # Skip programs that are not measured, such as the fake language model.
        if process.pid == 0:
            raise OperatorError(f"{process.name} is not running: see `saferoute status`")
        found[process.pid] = part
    return found


def settle(connection: psycopg.Connection) -> None:
    """Vacuum changed tables now, so that autovacuum's work is not attributed to the load."""
    query = "select schemaname, relname from pg_stat_all_tables where n_mod_since_analyze > 50"
    for name in connection.execute(query).fetchall():
        connection.execute(sql.SQL("vacuum (analyze) {}").format(sql.Identifier(*name)))


def read(programs: Mapping[int, str], connection: psycopg.Connection) -> State:
    """Read the current CPU counters and WAL position."""
    (wal,) = connection.execute("select pg_current_wal_flush_lsn()::text").fetchone()  # type: ignore[misc]
    return State(_cpu(programs), wal)


def between(profile: Profile, before: State, after: State) -> Used:
    """Return the resources used between two states."""
    return Used(
        {part: used - before.cpu_s[part] for part, used in after.cpu_s.items()},
        wal_record_bytes(profile.primary.server.data, before.wal_at, after.wal_at),
    )


def bytes_a_position(connection: psycopg.Connection, since: float, until: float) -> float:
    """Return the mean disk space, including indexes, of the positions recorded between two Unix
    times. Return 0 if there are none.
    """
    connection.execute(sql.SQL(_COPY).format(since=since, until=until))
    (positions,) = connection.execute("select count(*) from plan_points").fetchone()  # type: ignore[misc]
    times = -(-_MIN_ROWS // positions) if positions else 0
    for _ in range(times):
        connection.execute(sql.SQL(_REPEAT_ROWS).format(seconds=until - since))
    query = "select pg_total_relation_size('plan_copy')::float8"
    (size,) = connection.execute(query).fetchone()  # type: ignore[misc]
    connection.execute("drop table plan_copy, plan_points")
    return float(size / (times * positions)) if times else 0.0


def redis_bytes_a_walk(profile: Profile) -> float:
    """Return the mean bytes that Redis uses to store a walk's newest position, with its key."""
    password, sizes = logins.password("redis_password"), []
    for node in profile.redis:
        state = node.state(password)
        if state is None or state.role != "master":
            continue
        with node.connect(password) as redis:
            keys = islice(redis.scan_iter(match="last:*", count=1000), _KEYS)
            sizes += [redis.memory_usage(key) or 0 for key in keys]
    if not sizes:
        raise OperatorError(
            "cannot measure Redis's memory per walk, because no position of the load test reached "
            "Redis: see `saferoute status`"
        )
    return sum(sizes) / len(sizes)


def connect(profile: Profile) -> psycopg.Connection:
    """Connect to the primary as the superuser, in autocommit."""
    where = psycopg.conninfo.make_conninfo(
        logins.server_conninfo(profile.primary.server.port), dbname=settings().database
    )
    return psycopg.connect(where, autocommit=True)


def _cpu(programs: Mapping[int, str]) -> dict[str, float]:
    """Return the CPU seconds of each component, including its running and exited child
    processes.
    """
    seconds: dict[int, float] = {}
    parents: dict[int, int] = {}
    for path in Path("/proc").glob("[0-9]*/stat"):
        pid = int(path.parent.name)
        try:
            fields = path.read_text().rpartition(")")[2].split()
            # Read the process's CPU-time clock rather than /proc, whose ticks of 10 ms are too
            # coarse for an almost idle process. The expression computes the clock id that
            # clock_getcpuclockid(3) would return.
            own = time.clock_gettime(~pid << 3 | 2)
        except OSError:  # The process has just exited.
            continue
        parents[pid] = int(fields[1])
        seconds[pid] = own + sum(map(int, fields[13:15])) / _TICKS
    used: defaultdict[str, float] = defaultdict(float)
    for pid, its in seconds.items():
        ancestor = pid
        while ancestor not in programs and ancestor in parents:
            ancestor = parents[ancestor]
        if ancestor in programs:
            used[programs[ancestor]] += its
    return dict(used)


def wal_record_bytes(data: Path, since: str, until: str) -> float:
    """Return the bytes of WAL records between two LSNs, without full-page images."""
    if since == until:
        return 0.0
    folder = data / "pg_wal"
    # Each switchover begins a timeline, and pg_waldump would read the first.
    timeline = max(int(path.name[:8], 16) for path in folder.glob("[0-9A-F]" * 24))
    command: list[str | Path] = [
        cluster.bin_directory() / "pg_waldump",
        *("--stats", "--path", folder, "--timeline", str(timeline)),
    ]
    found = subprocess.run(
        [*command, "--start", since, "--end", until], capture_output=True, text=True, check=False
    )
    if "could not find a valid record" in found.stderr:
        return 0.0  # No WAL was written.
    total = re.search(r"^Total +[0-9]+ +([0-9]+) ", found.stdout, re.MULTILINE)
    if total is None:
        raise OperatorError(
            f"cannot measure the size of the WAL, because pg_waldump failed: {found.stderr.strip()}"
        )
    return float(total[1])
