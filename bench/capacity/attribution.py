"""Attributes PostgreSQL's work during a load step to its processes and its statements."""

import re
from collections import Counter
from contextlib import suppress
from dataclasses import dataclass

import psutil
import psycopg

_PROCESSES = """
select pid, case
    when application_name = 'saferoute queues' then 'backends of the task queues'
    when backend_type = 'client backend' then 'backends of ' || usename
    else backend_type
end
from pg_stat_activity
"""
# An API call is a tagged statement inside core.call. The time of a queue's poll is mostly sleep,
# so only the CPU of its backends says what it costs.
_STATEMENTS = r"""
select query, calls, total_exec_time / 1000 from pg_stat_statements
where case when toplevel then query !~ 'core\.call(_once)?\(|read_with_poll|wait_for_task'
    else query ~ '/\*action=' end
"""
_FUNCTION = re.compile(
    r"\b(?:api|auth|live|ops|pgmq|routing|tasks|tiles|core)\.(?!endpoints|gate)\w+"
)
_SHOWN = 60


@dataclass(frozen=True)
class Counters:
    """The running totals of a server, in seconds and calls."""

    cpu_s: dict[tuple[int, str], float]
    """CPU by process id and kind of process."""
    calls: Counter[str]
    executing_s: Counter[str]


def read(db: psycopg.Connection) -> Counters:
    """Read the totals. A statement is named after the first function or table in its text."""
    found = Counters({}, Counter(), Counter())
    for pid, kind in db.execute(_PROCESSES):
        with suppress(psutil.NoSuchProcess):
            found.cpu_s[pid, kind] = sum(psutil.Process(pid).cpu_times()[:4])
    for query, calls, seconds in db.execute(_STATEMENTS):
        named = _FUNCTION.search(query.replace('"', ""))
        name = named[0] if named else "other statements"
        found.calls[name] += calls
        found.executing_s[name] += seconds
    return found


def between(
    before: Counters, after: Counters, seconds: float, all_cores: float
) -> dict[str, list[dict[str, str | float]]]:
    """Return the cores of each kind of process, and the statements that took the most time.

    `all_cores` is the CPU of the whole server. A statement's time includes its waits for a core.
    """
    cores: dict[str, float] = {}
    for (pid, kind), used in after.cpu_s.items():
        cores[kind] = cores.get(kind, 0) + (used - before.cpu_s.get((pid, kind), 0)) / seconds
    cores["processes that ended, such as autovacuum"] = all_cores - sum(cores.values())
    calls = after.calls - before.calls
    return {
        "processes": [
            {"name": kind, "cores": round(used, 3)}
            for kind, used in sorted(cores.items(), key=lambda item: -item[1])
        ],
        "statements": [
            {
                "name": name,
                "calls_a_second": round(calls[name] / seconds, 2),
                "ms_a_second": round(1000 * took / seconds, 1),
            }
            for name, took in (after.executing_s - before.executing_s).most_common(_SHOWN)
        ],
    }
