"""Walkers who write positions in the background while regions are split or merged."""

import json
import random
import threading
import time
import uuid
from datetime import UTC, datetime, timedelta

import psycopg

from tests.support.postgres import conninfo
from tests.support.queries import authenticate
from tests.support.threads import in_background

WALKER = "00000000-0000-4000-8000-00000000000a"
# An SQL expression for a random position in the region whose geohash is the parameter. Random
# positions spread the rows over the subpartitions and keep the statistics realistic.
POSITION = """
st_setsrid(st_translate(st_centroid(st_geomfromgeohash(%s)),
    (random() - 0.5) * 0.3, (random() - 0.5) * 0.15), 4326)
"""
TODAY = "core.make_period('core.journey_points', now())"
ROWS = f"""
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select gen_random_uuid(), now(), st_geohash(p, 5), gen_random_uuid(), p
from (select {POSITION} from generate_series(1, %s)) as t (p)
"""


class Walkers:
    """Background sessions that insert and delete points in these regions, and remember which points
    must exist afterwards.
    """

    def __init__(self, db: psycopg.Connection, regions: tuple[str, ...], sessions: int = 2) -> None:
        self.db, self.regions = db, regions
        self.places = [
            db.execute(f"select st_x(p), st_y(p) from (select {POSITION}) as t (p)", [r]).fetchone()
            for r in regions
            for _ in range(40)
        ]
        self.stored: set[tuple[uuid.UUID, datetime]] = set()
        self.slowest = 0.0
        self._stop = threading.Event()
        self._running = in_background([self._connect_and_walk] * sessions, self._stop)

    def __enter__(self) -> Walkers:
        self._running.__enter__()
        return self

    def __exit__(self, *error: object) -> None:
        self._running.__exit__(*error)

    def _connect_and_walk(self) -> None:
        with psycopg.connect(conninfo(self.db), autocommit=True) as session:
            self._walk(session)

    def _walk(self, session: psycopg.Connection) -> None:
        authenticate(session, WALKER)
        now = datetime.now(UTC)
        midnight = now.replace(hour=0, minute=0, second=0, microsecond=0)
        journey, at = uuid.uuid4(), max(now - timedelta(hours=1), midnight)
        session.execute(
            "select api.start_journey(%s, %s, %s, started_at => %s)",
            [journey, *self.places[0], at],
        )
        while not self._stop.is_set():
            times = [at + timedelta(milliseconds=n) for n in range(100)]
            at += timedelta(milliseconds=100)
            began = time.monotonic()
            self._record(session, journey, times)
            self.slowest = max(self.slowest, time.monotonic() - began)
            self.stored.update((journey, moment) for moment in times)
            if random.random() < 0.2:
                self._delete(session, journey, times[:10])

    def _record(
        self, session: psycopg.Connection, journey: uuid.UUID, times: list[datetime]
    ) -> None:
        places = random.choices(self.places, k=len(times))
        points = [
            {"recorded_at": moment.isoformat(), "lon": lon, "lat": lat}
            for moment, (lon, lat) in zip(times, places, strict=True)
        ]
        row = session.execute(
            "select api.record_points(%s, %s)", [journey, json.dumps(points)]
        ).fetchone()
        assert row[0] == {"accepted": len(times), "duplicates": 0, "quarantined": []}

    def _delete(
        self, session: psycopg.Connection, journey: uuid.UUID, times: list[datetime]
    ) -> None:
        session.execute("reset role")
        session.execute(
            "delete from core.journey_points where journey_id = %s and recorded_at = any(%s)",
            [journey, times],
        )
        session.execute("set role authenticated")
        self.stored.difference_update((journey, moment) for moment in times)

    def check(self) -> None:
        """Assert that every acknowledged point exists exactly once, and no deleted one does."""
        rows = self.db.execute(
            "select journey_id, recorded_at from core.journey_points where user_id = %s", [WALKER]
        ).fetchall()
        assert len(rows) == len(self.stored) == len(set(rows) & self.stored)
