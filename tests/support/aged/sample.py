"""One person's sign-up, walk and alert, played through the entry points for the filler to copy."""

import asyncio
import json
import re
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from typing import Any
from uuid import UUID, uuid4

import psycopg

from api.endpoints.accounts.passwords import Passwords

PASSWORD = "a made-up password"
_EMAIL = "sample@people.example"
_CONTACTS = ("+447400000001", "+447400000002", "+447400000003")
_UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-(\d)[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}")
_QUEUED_MESSAGES = """
select message_id, parameters from core.outbound_messages where address = %s and status = 'queued'
"""
_QUEUED_DELIVERIES = """
select delivery_id from core.alert_deliveries where alert_id = %s and state = 'queued'
"""


def record(db: psycopg.Connection, tables: Iterable[str], lon: float, lat: float) -> None:
    """Store what the product writes to `core.TABLE` in `aged.TABLE`, and leave `core` unchanged.

    `db` must bind values on the client, and be in a transaction, whose start is the rows' time.
    """
    with db.transaction(force_rollback=True):
        person = _Person(db, lon, lat)
        person.add_contacts_and_devices()
        person.walk()
        person.call_for_help()
        # Only the rows of this transaction have no age.
        query = "select array_agg(t)::text from core.{} as t where age(t.xmin) <= 0"
        rows = {table: person.one(query.format(table)) for table in tables}
    ids: dict[str, str] = {}

    def numbered(found: re.Match[str]) -> str:
        """Replace a random id with one of the same version, so that every fill is the same."""
        return ids.setdefault(found[0], f"00000000-0000-{found[1]}000-8000-{len(ids):012}")

    for table, text in rows.items():
        assert text, f"the sample has no row in core.{table}"
        query = f"select * from unnest(%s::core.{table}[]) with ordinality"
        db.execute(f"create table aged.{table} as {query}", [_UUID.sub(numbered, text)])


class _Person:
    """Somebody who has signed up and signed in."""

    def __init__(self, db: psycopg.Connection, lon: float, lat: float) -> None:
        self._db, self._home = db, (lon, lat)
        for channel in ("sms", "email", "voice", "web_push"):
            self._call("tasks.offer_channel", channel, [""])
        # A sender's rate would hold back the second SMS.
        db.execute("update core.senders set per_second = null")
        self._call("auth.request_code", "sign_up", "email", _EMAIL, "en", None)
        code = self._receive(_EMAIL)["code"]
        with ThreadPoolExecutor() as pool:  # The caller may be inside an event loop.
            password_hash = pool.submit(asyncio.run, Passwords().hash(PASSWORD)).result()
        sign_up = "select user_id from auth.sign_up('email', %s, %s, %s, 'en')"
        user_id = self.one(sign_up, _EMAIL, code, password_hash)
        self._call("auth.note_sign_in", _EMAIL, password_hash)
        self._receive(_EMAIL)
        claims = json.dumps({"role": "authenticated", "sub": str(user_id)})
        self._call("set_config", "request.jwt.claims", claims, True)

    def one(self, query: str, *values: object) -> Any:
        [[value]] = self._db.execute(query, values).fetchall()
        return value

    def add_contacts_and_devices(self) -> None:
        for number in _CONTACTS:
            self._call("api.add_contact", uuid4(), "Sam", "sms", number, "Robin")
            self._call("api.accept_contact", self._receive(number)["link"].partition("#")[2])
        self._call("api.save_place", uuid4(), "Home", *self._home)
        self._call("api.set_alert_settings", 0)
        self._call("api.add_tracker", uuid4(), "Phone")

    def walk(self) -> None:
        """Walk east on a route of 60 segments, watched and shared."""
        walk, (lon, lat), now = uuid4(), self._home, datetime.now(UTC)
        route = [(round(lon + n * 23e-5, 6), round(lat + n * n % 37 * 7e-6, 6)) for n in range(61)]
        line = json.dumps({"type": "LineString", "coordinates": route})
        self._call("api.start_journey", walk, *route[0], *route[-1])
        self.one("select api.watch_journey(%s, now() + '30 min', route => %s)", walk, line)
        self._call("api.share_journey", walk)
        self._call("api.add_geofence", walk, uuid4(), "enter", "Park", None, lon, lat + 0.003, 100)
        point = {"lon": lon, "lat": lat, "accuracy_m": 8, "recorded_at": now.isoformat()}
        self._call("api.record_points", walk, json.dumps([point]))
        self._db.execute(
            "update core.watches set next_look_at = now() where journey_id = %s", [walk]
        )
        self._call("tasks.sweep_journeys")
        self._call("api.check_in", walk)
        self._call("api.end_journey", walk)

    def call_for_help(self) -> None:
        """Raise an alert that a contact answers by SMS, and end it."""
        alert = uuid4()
        self._call("api.raise_sos", alert, None, *self._home)
        self._deliver(alert)
        self._call("tasks.note_reply", "twilio", _CONTACTS[0], "OK", None, uuid4().hex)
        self._deliver(alert)
        self._call("api.resolve_alert", alert)
        self._deliver(alert)

    def _call(self, function: str, *values: object) -> Any:
        return self.one(f"select {function}({', '.join(['%s'] * len(values))})", *values)

    def _receive(self, address: str) -> dict[str, str]:
        """Send the one message that waits for `address`, and return its parameters."""
        [(message, parameters)] = self._db.execute(_QUEUED_MESSAGES, [address]).fetchall()
        claim = self._call("tasks.claim_message", message)
        self._call("tasks.note_message_sent", claim["claim_id"], "twilio", uuid4().hex)
        return dict(parameters)

    def _deliver(self, alert: UUID) -> None:
        self._call("tasks.escalate")
        for (delivery,) in self._db.execute(_QUEUED_DELIVERIES, [alert]).fetchall():
            for claim in self._call("tasks.claim_deliveries", delivery) or []:
                receipt = uuid4().hex
                self._call("tasks.note_sent", claim["claim_id"], "twilio", receipt, 2)
                self._call("tasks.note_provider_status", "twilio", receipt, "delivered")
