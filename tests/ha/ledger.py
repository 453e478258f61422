"""The data that the platform stored, read from the primary after the faults."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field

import psycopg

from tests.ha.outcome import inboxes

# Finds alerts with a contact who was not notified on one of their channels.
_UNTOLD = """
select distinct a.alert_id::text
from core.alerts as a
cross join lateral core.recipient_addresses(a.alert_id) as w
where w.channel = any((select channels from core.escalation_steps where cause = '*')::text[])
    and a.user_id is distinct from core.self_test_user()
    and not exists (
        select from core.alert_deliveries as d
        where d.alert_id = a.alert_id and d.contact_id = w.contact_id and d.channel = w.channel
            and d.address is not distinct from w.address
            and d.state in ('sent', 'delivered', 'read')
    )
"""
_ALERTS = """
select alert_id::text from core.alerts where user_id is distinct from core.self_test_user()
"""
_DELIVERIES = "select alert_id::text, count(*) from core.alert_deliveries group by alert_id"
_RAISED = """
select alert_id::text, max(times)
from (
    select alert_id, user_id, count(*) as times
    from core.inbox_entries where event = 'raised'
    group by alert_id, user_id
) as told
group by alert_id
"""
_POINTS = """
select journey_id || ' ' || (extract(epoch from recorded_at) * 1000000)::bigint
from core.journey_points
"""


@dataclass
class Ledger:
    """The stored data, under the same keys as in the history."""

    alerts: set[str] = field(default_factory=set)
    deliveries: Mapping[str, int] = field(default_factory=Counter)
    """The number of deliveries of each alert."""
    untold: set[str] = field(default_factory=set)
    """The alerts for which some contact was not notified on every channel."""
    raised: Mapping[str, int] = field(default_factory=Counter)
    """For each alert, the highest number of `raised` entries in any one inbox."""
    journeys: set[str] = field(default_factory=set)
    points: set[str] = field(default_factory=set)
    direct: set[str] = field(default_factory=set)
    inboxes: Mapping[str, list[int]] = field(default_factory=lambda: defaultdict(list))
    """The sequence numbers in each account's inbox."""
    broken_chains: int = 0

    def forget(self, alerts: set[str]) -> None:
        """Remove these alerts, which an earlier scenario raised, from the ledger."""
        self.alerts -= alerts
        self.raised = {key: times for key, times in self.raised.items() if key not in alerts}


def ledger_of(db: psycopg.Connection) -> Ledger:
    """Read the ledger. `db` is a superuser's connection to the primary."""
    row = db.execute("select count(*) from ops.verify_alert_chain()").fetchone()
    assert row is not None
    return Ledger(
        alerts=_keys(db, _ALERTS),
        deliveries=_counts(db, _DELIVERIES),
        untold=_keys(db, _UNTOLD),
        raised=_counts(db, _RAISED),
        journeys=_keys(db, "select journey_id::text from core.journeys"),
        points=_keys(db, _POINTS),
        direct=_keys(db, "select id::text from faults.direct_writes"),
        inboxes=inboxes(db),
        broken_chains=int(row[0]),
    )


def _keys(db: psycopg.Connection, query: str) -> set[str]:
    return {key for (key,) in db.execute(query)}


def _counts(db: psycopg.Connection, query: str) -> Counter[str]:
    return Counter(dict(db.execute(query).fetchall()))
