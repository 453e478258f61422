"""A load of a calibration causes only the work that it counts, whatever load came before it."""

from datetime import UTC, datetime, timedelta
from uuid import UUID, uuid4

import psycopg
import pytest
from psycopg.types.json import Json

from ops.plan.walkers import PREFIX, Walk, Walkers
from tests.support.queries import scalar

WALKS = 12


@pytest.fixture
def walkers(db: psycopg.Connection) -> Walkers:
    """Start watched walks like those of a calibration."""
    db.autocommit = True
    walks, now = [], datetime.now(UTC)
    for number in range(WALKS):
        user, journey = UUID(f"{PREFIX}{number:024x}"), uuid4()
        with db.transaction():
            db.execute("select tests.authenticate_as(%s)", [user])
            db.execute("select api.start_journey(%s, from_lon => 8.6, from_lat => 41.1)", [journey])
            db.execute(
                "select api.watch_journey(%s, expected_at => %s, silence_after => null)",
                [journey, now + timedelta(hours=2)],
            )
        walks.append(Walk(str(journey), "", "", 0, 0, 0))
    return Walkers(walks, [], [])


def checked_after(db: psycopg.Connection, seconds: float) -> int:
    """Sweep as if so many seconds had passed, and return the number of watches checked."""
    query = "select (tasks.sweep_journeys(now() + make_interval(secs => %s)) ->> 'looked')::integer"
    return int(scalar(db, query, [seconds]))


def test_the_walks_that_a_load_leaves_out_are_not_checked(db, walkers):
    walkers.under_way(db, 4)
    checked = scalar(db, "select (tasks.sweep_journeys() ->> 'looked')::integer")
    assert checked + checked_after(db, 31) == 4
    walkers.under_way(db, WALKS)
    assert checked_after(db, 8) == WALKS / 2


def test_the_drills_of_one_load_do_not_collect_the_positions_of_the_next(db, walkers):
    simulated, real = UUID(f"{PREFIX}{0:024x}"), uuid4()
    for user in (simulated, real):
        with db.transaction():
            db.execute("select tests.authenticate_as(%s)", [user])
            db.execute("select api.raise_drill(lon => 8.6, lat => 41.1)")
    walkers.under_way(db, WALKS)
    for user, journey in ((simulated, walkers.walks[0].journey_id), (real, uuid4())):
        points = [{"recorded_at": datetime.now(UTC).isoformat(), "lon": 8.6001, "lat": 41.1}]
        with db.transaction():
            db.execute("select tests.authenticate_as(%s)", [user])
            db.execute("select api.start_journey(%s, from_lon => 8.6, from_lat => 41.1)", [journey])
            db.execute("select api.record_points(%s, %s)", [journey, Json(points)])
    followed = "select array_agg(user_id) from core.alert_positions where st_x(geom) > 8.60005"
    assert scalar(db, followed) == [real]
