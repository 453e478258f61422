"""Simulates one walker's evening against the real SQL, with a clock that the test advances."""

import uuid
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
from psycopg.types.json import Json

LENGTH_M = 2400
_DEGREES = (1 / 86_540, 1 / 111_195)  # Degrees per metre east and north, in Washington.
_ROUND = ((0, 0), (600, 0), (600, 600), (0, 600), (0, 0))


@dataclass
class Contact:
    """An emergency contact who has accepted the invitation and gets alerts by e-mail and in their
    own account.
    """

    contact_id: uuid.UUID
    account: uuid.UUID
    invitation: str
    has_consent: bool = True
    links: list[str] = field(default_factory=list)
    """The link tokens from the messages that the contact received."""
    newest_known: datetime | None = None
    """The simulated time at which the contact's consent ended, or None.

    The contact must never see a position that is newer than this.
    """


def degrees(x: float, y: float) -> tuple[float, float]:
    """Return the longitude and latitude of the point x metres east and y north of the start."""
    return -77.03 + x * _DEGREES[0], 38.9 + y * _DEGREES[1]


class Evening:
    """A watched journey of 2.4 km with the default watch settings.

    The route leads around a square block if `is_round` is true, and straight east if not.
    """

    def __init__(self, db: psycopg.Connection, is_round: bool, expected_min: int | None) -> None:
        self.db = db
        self.is_round = is_round
        self.walker, self.journey = uuid.uuid4(), uuid.uuid4()
        self.now = datetime.now(UTC) - timedelta(hours=12)
        self.expected_at = self.now + timedelta(minutes=expected_min) if expected_min else None
        self.walked_m = 0.0
        self.contacts: list[Contact] = []
        corners = _ROUND if is_round else ((0, 0), (LENGTH_M, 0))
        route = {"type": "LineString", "coordinates": [degrees(*corner) for corner in corners]}
        self.door = corners[-1]
        ends = *degrees(0, 0), *degrees(*self.door)
        self.call(
            self.walker, "start_journey(%s, %s, %s, %s, %s, %s)", self.journey, *ends, self.now
        )
        self.one(
            """select core.watch_journey(%s, %s, %s, %s, null, '10 minutes', '5 minutes', 15,
                %s::text, 100, %s)""",
            *(self.walker, self.journey, self.now, self.expected_at, Json(route), self.now),
        )

    def one(self, query: str, *values: Any) -> Any:
        """Return the first value of a query, run as the superuser."""
        row = self.db.execute(query, values or None).fetchone()
        return row[0] if row else None

    def call(self, person: uuid.UUID | None, function: str, *values: Any) -> Any:
        """Call an API function as this person. Return its result, or None if it is refused."""
        try:
            with self.db.transaction():
                if person is None:
                    self.one("select tests.call_anonymously()")
                else:
                    self.one("select tests.authenticate_as(%s)", person)
                answer = self.one(f"select api.{function}", *values)
                # Reset the role and settings, as the end of a request's transaction would.
                self.db.execute("reset role; reset all")
                return answer
        except psycopg.DatabaseError as error:
            if not (error.sqlstate or "").startswith("SR"):
                raise
            return None

    def place(self) -> tuple[float, float]:
        """Return the walker's position, in metres from the start."""
        if not self.is_round:
            return self.walked_m, 0
        side, rest = divmod(self.walked_m % LENGTH_M, 600)
        (x1, y1), (x2, y2) = _ROUND[int(side)], _ROUND[int(side) + 1]
        return x1 + (x2 - x1) * rest / 600, y1 + (y2 - y1) * rest / 600

    def send(
        self, x: float, y: float, accuracy_m: float = 8, ahead_s: float = 0, **more: Any
    ) -> None:
        """Advance the clock by five seconds, and record a position x metres east and y metres north
        of the start.
        """
        lon, lat = degrees(x, y)
        self.now += timedelta(seconds=5)
        at = (self.now + timedelta(seconds=ahead_s)).isoformat()
        point = {"recorded_at": at, "lon": lon, "lat": lat, "accuracy_m": accuracy_m, **more}
        query = "select core.record_points(%s, %s, %s, %s)"
        self.one(query, self.walker, self.journey, Json([point]), self.now)

    def wait(self, minutes: float) -> None:
        """Advance the clock, then run the workers' periodic tasks that check the journey, raise and
        escalate alerts, and send messages.
        """
        self.now += timedelta(minutes=minutes)
        self.one("select tasks.sweep_journeys(%s)", self.now)
        self.one("select tasks.sound_alarm(%s)", self.now)
        if self.open_alerts():
            self.one("select tests.pass(%s), tasks.escalate()", timedelta(minutes=minutes))
            self._deliver()

    def _deliver(self) -> None:
        claims = self.db.execute(
            """select d.contact_id, tasks.claim_delivery(d.delivery_id)
            from core.alert_deliveries as d where d.channel = 'email' and d.state = 'queued'"""
        ).fetchall()
        for contact_id, message in claims:
            if message is not None:
                contact = next(c for c in self.contacts if c.contact_id == contact_id)
                if link := message["parameters"].get("link"):
                    contact.links.append(link.partition("#")[2])
        self.one("select tests.send_due()")

    def add_contact(self) -> None:
        """Add an emergency contact, accept the invitation for them, and link their own account."""
        contact_id, address = uuid.uuid4(), f"contact-{len(self.contacts)}@mail.example"
        assert self.call(
            self.walker, "add_contact(%s, 'Sam', 'email', %s, 'Zoe')", contact_id, address
        )
        link = self.one("select tests.sent(%s) ->> 'link'", address)
        contact = Contact(contact_id, uuid.uuid4(), link.partition("#")[2])
        assert self.call(None, "accept_contact(%s)", contact.invitation)
        assert self.call(contact.account, "connect_contact(%s)", contact.invitation)
        self.contacts.append(contact)

    def state(self) -> tuple[str, str]:
        """Return the `state` and `reason` columns of the journey's row in `core.watches`."""
        state, reason = self.one("select array[state, reason] from core.watches")
        return state, reason

    def open_alerts(self) -> list[uuid.UUID]:
        query = "select array(select alert_id from core.alerts where ended_at is null order by 1)"
        alerts: list[uuid.UUID] = self.one(query)
        return alerts

    def alarms(self) -> int:
        """Count the alerts that were raised automatically, which excludes SOS alerts."""
        count: int = self.one("select count(*) from core.alerts where cause <> 'sos'")
        return count
