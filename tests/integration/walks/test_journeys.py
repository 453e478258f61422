"""Tests the journey endpoints with real walks and traces, and with concurrent callers."""

import csv
import datetime
import gzip
import itertools
import uuid
from collections.abc import Iterator
from typing import Any

import psycopg
import pytest
from geographiclib.geodesic import Geodesic

from tests.support.queries import authenticate
from tests.support.shared import shared
from tests.support.threads import run_together
from tests.support.traces import WALKS, Position, fixes_of, point
from tests.support.walks import record

WALKER = "00000000-0000-4000-8000-000000000001"
NOW = datetime.datetime.now(datetime.UTC).replace(microsecond=0)


@pytest.fixture
def walker(db: psycopg.Connection) -> psycopg.Connection:
    """A connection that calls as a signed-in person, one transaction for each call."""
    return sign_in(db)


def sign_in(connection: psycopg.Connection) -> psycopg.Connection:
    connection.autocommit = True
    authenticate(connection, WALKER)
    return connection


def start(connection: psycopg.Connection, origin: Position) -> uuid.UUID:
    journey_id = uuid.uuid4()
    connection.execute(
        "select api.start_journey(%s, %s, %s, started_at => %s)",
        [journey_id, *origin, NOW - datetime.timedelta(hours=12)],
    )
    return journey_id


def track(connection: psycopg.Connection, journey_id: uuid.UUID) -> Any:
    return connection.execute("select api.journey_track(%s)", [journey_id]).fetchone()[0]


def geodesic_length(line: list[Position]) -> float:
    """Return the length in metres by Karney's algorithm, independently of PostGIS."""
    return sum(
        Geodesic.WGS84.Inverse(a[1], a[0], b[1], b[0])["s12"] for a, b in itertools.pairwise(line)
    )


def berlin_traces() -> Iterator[list[Position]]:
    with gzip.open(shared("data/gps/berlin_gps_traces_osrm.csv.gz"), "rt") as stream:
        rows = csv.DictReader(stream)
        for _, group in itertools.groupby(rows, key=lambda row: row["TrackID"]):
            yield [(float(row["Longitude"]), float(row["Latitude"])) for row in group]


@pytest.mark.parametrize("name", WALKS)
def test_a_walk_is_stored_and_returned_whole(walker: psycopg.Connection, name: str) -> None:
    walk = fixes_of(name)
    shift = NOW - datetime.timedelta(hours=1) - walk[-1][0]
    points = [point(at + shift, position) for at, position in walk]
    distinct_points = {tuple(p.values()) for p in points}
    journey_id = start(walker, walk[0][1])

    answer = record(walker, journey_id, points)
    assert answer["quarantined"] == []
    assert answer["accepted"] + answer["duplicates"] == len(points)
    # Compare with the distinct points, not the distinct times: the second file has up to eight
    # positions in one second.
    assert answer["accepted"] == len(distinct_points)
    assert record(walker, journey_id, points) == {
        "accepted": 0,
        "duplicates": len(points),
        "quarantined": [],
    }

    feature = track(walker, journey_id)
    line = feature["geometry"]["coordinates"]
    assert len(line) == answer["accepted"] == len(feature["properties"]["times"])
    assert feature["properties"]["length_m"] == pytest.approx(geodesic_length(line), abs=0.1)
    assert feature["properties"]["left_out"] == []
    duration = (walk[-1][0] - walk[0][0]).total_seconds()
    assert feature["properties"]["duration_s"] == pytest.approx(duration, abs=0.01)
    # The average speed must be plausible for a trace recorded on foot or in a car.
    assert feature["properties"]["length_m"] / duration < 15


@pytest.mark.outside
def test_berlin_traces_keep_every_position(walker: psycopg.Connection) -> None:
    for trace in itertools.islice(berlin_traces(), 15):
        journey_id = start(walker, trace[0])
        began = NOW - datetime.timedelta(minutes=len(trace) + 1)
        times = [began + datetime.timedelta(minutes=nth) for nth in range(len(trace))]
        points = [point(at, position) for at, position in zip(times, trace, strict=True)]
        answer = record(walker, journey_id, points)
        assert answer == {"accepted": len(trace), "duplicates": 0, "quarantined": []}
        feature = track(walker, journey_id)
        # Two of the traces contain GPS errors, in which the position briefly jumps by kilometres.
        errors = set(map(datetime.datetime.fromisoformat, feature["properties"]["left_out"]))
        line = [position for at, position in zip(times, trace, strict=True) if at not in errors]
        assert [tuple(position) for position in feature["geometry"]["coordinates"]] == line
        assert len(errors) <= 3
        assert feature["properties"]["length_m"] == pytest.approx(geodesic_length(line), abs=0.1)


def test_a_track_may_cross_midnight_and_cells(walker: psycopg.Connection) -> None:
    midnight = (NOW - datetime.timedelta(hours=1)).replace(hour=0, minute=0, second=0)
    # Add one point a minute earlier and one a minute later, each in an adjacent geohash cell, so
    # that the journey spans more days and cells.
    line = [(13.40, 52.50), (13.45, 52.50), (13.50, 52.50)]
    times = [midnight - datetime.timedelta(days=1, seconds=60), midnight, NOW]
    journey_id = start(walker, line[0])
    for at, position in zip(times, line, strict=True):
        assert record(walker, journey_id, [point(at, position)])["accepted"] == 1
    feature = track(walker, journey_id)
    assert [tuple(position) for position in feature["geometry"]["coordinates"]] == line


def test_reading_a_track_locks_only_the_partitions_of_its_days_and_regions(
    walker: psycopg.Connection,
) -> None:
    journey_id = start(walker, (13.40, 52.50))
    record(walker, journey_id, [point(NOW, (13.40, 52.50))])
    with walker.transaction():
        track(walker, journey_id)
        walker.execute("reset role")
        leaves = walker.execute(
            """select count(*) from pg_locks as l inner join pg_class as c on c.oid = l.relation
            where l.pid = pg_backend_pid() and c.relname like 'journey_points_p%'
                and c.relkind = 'r'"""
        ).fetchone()[0]
    assert leaves == 1


def test_concurrent_batches_store_each_point_once(walker: psycopg.Connection) -> None:
    """Four clients each send the shared points and some of their own. Each point is stored once."""
    journey_id = start(walker, (13.40, 52.50))

    def upload(number: int) -> None:
        with psycopg.connect(walker.info.dsn, password=walker.info.password) as connection:
            sign_in(connection)
            for batch in range(10):
                both = [
                    point(NOW - datetime.timedelta(seconds=60 * batch + s), (13.40, 52.50))
                    for s in range(30)
                ]
                own = point(
                    NOW - datetime.timedelta(days=number + 1, hours=batch),
                    (13.4 + batch / 20, 52.50),
                )
                answers.append(record(connection, journey_id, [*both, own]))

    answers: list[Any] = []
    run_together([lambda number=number: upload(number) for number in range(4)])
    assert sum(answer["accepted"] for answer in answers) == 10 * 30 + 4 * 10
    assert track(walker, journey_id)["properties"]["points"] == 10 * 30 + 4 * 10


def test_concurrent_starts_create_one_journey(walker: psycopg.Connection) -> None:
    journey_id = uuid.uuid4()

    def begin() -> None:
        with psycopg.connect(walker.info.dsn, password=walker.info.password) as connection:
            sign_in(connection)
            query = "select api.start_journey(%s, 13.4, 52.5)"
            answers.append(connection.execute(query, [journey_id]).fetchone()[0])

    answers: list[Any] = []
    run_together([begin] * 8)
    assert len(answers) == 8
    assert all(answer == answers[0] for answer in answers)
