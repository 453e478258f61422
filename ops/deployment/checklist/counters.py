"""Checks of the counters that can run out: transaction ids and sequences."""

from collections.abc import Iterator

from common.settings import Settings
from common.system.findings import Finding
from ops.deployment.checklist.context import connect

# An unreadable sequence is worth a warning only if it is small enough ever to run out.
_COUNTERS = """
select kind, counter, state, used_percent, days_left from ops.counters
where state in ('yellow', 'red') or (state = 'unknown' and capacity <= 2 ^ 32)
order by kind, counter
"""
_REMEDIES = {
    "transaction ids": "Without them, every write fails. Find out what holds vacuum back",
    "sequences": "At its end, inserts fail. Widen it and its column",
}


def counters(_: Settings) -> Iterator[Finding]:
    """Report each counter that `ops.counters` does not find healthy."""
    with connect() as connection:
        rows = connection.execute(_COUNTERS).fetchall()
    for kind, name, state, percent, days in rows:
        if state == "unknown":
            text = f"{name} cannot be read: grant select on it to saferoute_owner"
        else:
            pace = "" if days is None else f", and the rest lasts {days:,} days at this pace"
            remedy = f"{_REMEDIES[kind]}: see docs/how-to/watch-the-alarm.md#renew-what-runs-out"
            text = f"{name}: {percent} % are used{pace}. {remedy}"
        yield Finding(kind, "problem" if state == "red" else "warning", text)
    for kind in sorted(_REMEDIES.keys() - {row[0] for row in rows}):
        yield Finding(kind, "ok", "more than half of their values are left")
