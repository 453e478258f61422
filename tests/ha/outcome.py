"""Compare the deliveries recorded in the database with what the providers and watchers actually
received after many SOS requests.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

import psycopg

from tests.support.waiting import wait_for

# Counts the contacts' channels for which no delivery was recorded as made.
_MISSING = """
select count(*)
from core.alerts as a
cross join lateral core.recipient_addresses(a.alert_id) as w
where w.channel = any((select channels from core.escalation_steps where cause = '*')::text[])
    and a.user_id is distinct from core.self_test_user()
    and not exists (
        select from core.alert_deliveries as d
        where d.alert_id = a.alert_id and d.contact_id = w.contact_id and d.channel = w.channel
            and d.address is not distinct from w.address and d.state in ('sent', 'delivered')
    )
"""
_DELIVERIES = """
select d.delivery_id::text, d.alert_id || d.channel || d.address as told
from core.alert_deliveries as d
where d.channel <> 'live'
"""


@dataclass(frozen=True)
class Outcome:
    """The results of comparing the database with what providers and watchers received.

    In a correct run, all counts except `alerts` and `sent_again` are 0.
    """

    alerts: int
    missing: int
    """The number of contact channels for which the database records no completed delivery."""
    unsent: int
    """Deliveries that no provider received."""
    other_keys: int
    """Messages to one address about one alert that were sent under several idempotency keys."""
    unknown: int
    """Messages that a provider received but that match no delivery."""
    not_shown: int
    """Inbox entries that a watcher was not shown."""
    shown_again: int
    """Inbox entries that a watcher was shown twice or out of order."""
    broken_chains: int
    sent_again: int
    """Messages that a provider received twice with the same key, so it can deduplicate them."""

    @property
    def problems(self) -> dict[str, int]:
        """The counts that should be 0 but are not."""
        allowed = ("alerts", "sent_again")
        return {name: n for name, n in vars(self).items() if n and name not in allowed}


def outcome(
    db: psycopg.Connection,
    records: Iterable[Mapping[str, Any]],
    shown: Mapping[str, Sequence[int]],
) -> Outcome:
    """Compare the deliveries of all alerts in the database with what was actually received.

    `records` are the requests that the provider stand-ins recorded. `shown` maps each account to
    the sequence numbers of the inbox entries that it was shown.
    """
    keys = Counter(key for record in records if (key := key_of(record)) is not None)
    told = dict(db.execute(_DELIVERIES).fetchall())
    keys_of: dict[str, set[str]] = defaultdict(set)
    for key in keys:
        if key in told:
            keys_of[told[key]].add(key)
    not_shown, again = 0, 0
    for account, sequences in inboxes(db).items():
        if account in shown:
            seen = shown[account]
            not_shown += len(set(sequences) - set(seen))
            again += sum(later <= earlier for earlier, later in pairwise(seen))
    return Outcome(
        alerts=count(db, "select count(*) from core.alerts"),
        missing=count(db, _MISSING),
        unsent=len(told.keys() - keys.keys()),
        other_keys=sum(len(found) - 1 for found in keys_of.values()),
        unknown=len(keys.keys() - told.keys()),
        not_shown=not_shown,
        shown_again=again,
        broken_chains=count(db, "select count(*) from ops.verify_alert_chain()"),
        sent_again=sum(number - 1 for number in keys.values()),
    )


def key_of(record: Mapping[str, Any]) -> str | None:
    """Return the idempotency key of a stand-in's record, or None if it is not a message."""
    service = record["service"]
    if service in ("sms", "voice", "webhook"):
        return str(record["key"])
    if service == "email":
        return str(record["message_id"]).strip("<>").partition("@")[0]
    if service == "web_push":
        return str(record["content"]["id"])
    return None


def inboxes(db: psycopg.Connection) -> dict[str, list[int]]:
    """Return the sequence numbers in each account's inbox."""
    found: dict[str, list[int]] = defaultdict(list)
    for account, sequence in db.execute(
        "select user_id::text, sequence from core.inbox_entries "
        "where user_id <> core.self_test_user() order by user_id, sequence"
    ):
        found[account].append(sequence)
    return found


def unsent(db: psycopg.Connection) -> int:
    """Count the deliveries that are waiting to be sent."""
    return count(db, "select count(*) from core.alert_deliveries where state = 'queued'")


def wait_until_sent(db: psycopg.Connection, seconds: float, pause_s: float = 0.1) -> None:
    """Wait until no delivery is queued. The error tells a backlog from a stuck delivery."""
    at_first = unsent(db)
    left = """select attempts, error, count(*) from core.alert_deliveries
        where state = 'queued' group by 1, 2"""
    wait_for(
        lambda: unsent(db) == 0,
        lambda: f"all of {at_first} deliveries made; left: {db.execute(left).fetchall()}",
        seconds,
        pause_s,
    )


def count(db: psycopg.Connection, query: str) -> int:
    row = db.execute(query).fetchone()
    assert row is not None
    return int(row[0])
