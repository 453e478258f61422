"""Walks and their positions, as phones send them."""

import datetime
import itertools
import json
import uuid
from dataclasses import dataclass, field
from typing import Any

import psycopg

from tests.support.serving import bearer

LON, LAT = -77.03, 38.9


ALONE = b" " * 2048
"""Padding for a request body. It makes the request too large for group commit, so the API writes it
in its own transaction.
"""


_MOMENTS = itertools.count()


@dataclass
class Walk:
    """A journey and its walker."""

    journey_id: str = field(default_factory=lambda: str(uuid.uuid4()))
    person: str = field(default_factory=lambda: str(uuid.uuid4()))

    @property
    def headers(self) -> dict[str, str]:
        return {**bearer(sub=self.person), "Content-Type": "application/json"}

    def body(self, points: str) -> bytes:
        return f'{{"journey_id":"{self.journey_id}","points":{points}}}'.encode()


def at(**back: float) -> str:
    """Return a unique ISO timestamp in the past.

    The keyword arguments say how long ago, as for `timedelta`. The default is two hours.
    """
    back = back or {"hours": 2}
    moment = datetime.datetime.now(datetime.UTC) - datetime.timedelta(**back)
    moment += datetime.timedelta(milliseconds=next(_MOMENTS))
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def point(recorded_at: str | None = None, **more: object) -> dict[str, object]:
    return {"recorded_at": recorded_at or at(), "lon": LON, "lat": LAT, **more}


def start(database: psycopg.Connection, walks: list[Walk], ended_at: str | None = None) -> None:
    database.cursor().executemany(
        "insert into core.journeys (journey_id, user_id, cell, started_at, origin, ended_at)"
        " select %s, %s, st_geohash(p, 5), now() - interval '28 days', p, %s"
        " from st_point(%s, %s, 4326) as p",
        [(walk.journey_id, walk.person, ended_at, LON, LAT) for walk in walks],
    )


def record(connection: psycopg.Connection, journey_id: uuid.UUID, points: list[Any]) -> Any:
    query = "select api.record_points(%s, %s)"
    return connection.execute(query, [journey_id, json.dumps(points)]).fetchone()[0]
