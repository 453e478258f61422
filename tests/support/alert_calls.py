"""Helpers that raise alerts as an app does, and read their deliveries and ledger events."""

import uuid
from typing import Any

import psycopg

from tests.support.queries import call_as, scalar

ZOE = "00000000-0000-4000-8000-000000000001"
MUM = "+442079460123"


def add_contact(db: psycopg.Connection, address: str, channel: str = "sms") -> None:
    """Add a contact of Zoë's, and accept the invitation."""
    call(db, "add_contact", uuid.uuid4(), "Mum", channel, address, "Zoë")
    link = db.execute("select tests.sent(%s) ->> 'link'", [address]).fetchone()[0]
    db.execute("select api.accept_contact(%s)", [link.partition("#")[2]])
    # These tests are not about the invitation, so mark it as sent.
    db.execute("update core.outbound_messages set status = 'sent'")
    db.execute("select pgmq.purge_queue('default')")


def raise_sos(db: psycopg.Connection, message: str = "by the river") -> str:
    """Raise a separate alert for Zoë, even if one is open, and return its id."""
    db.execute("update core.site set sos_joins_within = '0', usual_alerts_a_day = 1000000")
    alert_id = str(uuid.uuid4())
    call(db, "raise_sos", alert_id, None, -77.03, 38.9, message)
    return alert_id


def call(db: psycopg.Connection, function: str, *arguments: Any) -> Any:
    """Call an API function as Zoë, and return its result."""
    return call_as(ZOE, db, function, *arguments)


def deliveries(db: psycopg.Connection, alert_id: str, tier: int = 1) -> list[tuple[Any, ...]]:
    """Return (channel, state, attempts) for each delivery in one escalation tier of the alert."""
    query = (
        "select channel, state, attempts from core.alert_deliveries"
        " where alert_id = %s and tier = %s order by channel, address"
    )
    return db.execute(query, [alert_id, tier]).fetchall()


def deliveries_read(db: psycopg.Connection) -> int:
    """Return PostgreSQL's count of deliveries read. Compare two counts within one transaction."""
    query = (
        "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables"
        " where relname = 'alert_deliveries'"
    )
    return scalar(db, query)


def events(db: psycopg.Connection, alert_id: str) -> list[str]:
    """Return the alert's ledger events in order."""
    query = "select event from core.alert_events where alert_id = %s order by number"
    return [event for (event,) in db.execute(query, [alert_id])]
