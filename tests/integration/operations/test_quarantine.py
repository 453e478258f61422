"""Tests the quarantine: no rejected row is dropped silently, and corrected rows are stored."""

import datetime
import json
import random
import re
import uuid
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import conninfo
from tests.support.walks import record

WALKER = "00000000-0000-4000-8000-000000000001"
ORIGIN = (-77.03, 38.9)
NOW = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
CRIMES = """id,time,lon,lat,category
1,2016-03-01,-77.05,38.85,theft
2,2016-03-04,-77.06
3,2016-03-05,38.86,-77.06,theft
4,2016-03-06,,,theft
5,2016-03-25,-77.05,38.85,theft
"""
MAP = "id=id,time=time,lon=lon,lat=lat,category=category"


def start(connection: psycopg.Connection, days: int = 25) -> uuid.UUID:
    """Start a journey, and make the connection act as its walker, with one transaction for each
    later call.
    """
    connection.rollback()
    connection.autocommit = True
    claims = json.dumps({"role": "authenticated", "sub": WALKER})
    connection.execute("select set_config('request.jwt.claims', %s, false)", [claims])
    journey_id = uuid.uuid4()
    began = NOW - datetime.timedelta(days=days)
    connection.execute(
        "select api.start_journey(%s, %s, %s, started_at => %s)", [journey_id, *ORIGIN, began]
    )
    return journey_id


def point(age: datetime.timedelta, lon: object = ORIGIN[0], lat: object = ORIGIN[1]) -> Any:
    return {"recorded_at": (NOW - age).isoformat(), "lon": lon, "lat": lat}


def minutes(number: int) -> datetime.timedelta:
    return datetime.timedelta(minutes=number)


def remove_periods(connection: psycopg.Connection, days: range) -> None:
    """Drop the partitions of these days, as if maintenance had not created them."""
    for (period,) in connection.execute(
        """select p.period::text from core.periods('core.journey_points') as p
        where date_trunc('day', now(), 'UTC') - p.lower_bound = any(%s)""",
        [[datetime.timedelta(days=day) for day in days]],
    ).fetchall():
        connection.execute(f"drop table {period}")


def value(connection: psycopg.Connection, query: str, *parameters: object) -> Any:
    return connection.execute(query, parameters).fetchone()[0]


def test_every_point_of_every_batch_is_accounted_for(db: psycopg.Connection) -> None:
    chance = random.Random(3)
    journey_id = start(db)
    remove_periods(db, range(4, 8))
    makers = (
        lambda: point(minutes(chance.randrange(3000))),
        # Some of these days have no partition.
        lambda: point(minutes(chance.randrange(1440 * 10))),
        lambda: point(minutes(chance.randrange(100)), *reversed(ORIGIN)),
        lambda: point(minutes(chance.randrange(100)), "NaN"),
        lambda: point(minutes(chance.randrange(100)), "west"),
        lambda: point(minutes(60_000)),
        lambda: chance.choice([7, None, [], {}, {"recorded_at": "2026-13-45T00:00:00Z"}]),
    )
    accepted = 0
    quarantined: set[str] = set()
    for _ in range(60):
        chosen = chance.sample(makers, chance.randint(1, len(makers)))
        batch = [chance.choice(chosen)() for _ in range(chance.randint(1, 40))]
        answer = record(db, journey_id, batch)
        sent = answer["accepted"] + answer["duplicates"] + len(answer["quarantined"])
        assert sent == len(batch)
        accepted += answer["accepted"]
        quarantined |= {json.dumps(batch[entry["index"]]) for entry in answer["quarantined"]}
    assert value(db, "select count(*) from core.journey_points") == accepted > 100
    assert value(db, "select count(*) from core.point_quarantine") == len(quarantined) > 100
    reasons = value(db, "select array_agg(distinct reason) from core.point_quarantine")
    assert reasons == ["far", "period", "position", "time", "unreadable"]


def test_points_wait_in_quarantine_until_their_partition_is_created(db: psycopg.Connection) -> None:
    """Points for a day without a partition wait in quarantine. Once the partition exists, they are
    stored in the subpartition of their region.
    """
    journey_id = start(db)
    points = [point(minutes(number * 20)) for number in range(1000)]  # two weeks
    remove_periods(db, range(-9, 9))
    answers = [record(db, journey_id, points[at : at + 100]) for at in range(0, 1000, 100)]
    accepted = sum(answer["accepted"] for answer in answers)
    waiting = sum(len(answer["quarantined"]) for answer in answers)
    assert accepted + waiting == 1000
    assert accepted > 0
    assert waiting > 500
    environment = owners_environment(db)

    nothing = saferoute_here(
        "quarantine", "replay", "--reason", "period", "--points", **environment
    )
    assert nothing.stdout == f"0 points replayed, {waiting} still in quarantine\n"
    db.execute("select core.ensure_partitions()")
    replayed = saferoute_here(
        "quarantine", "replay", "--reason", "period", "--points", **environment
    )
    assert replayed.stdout == f"{waiting} points replayed, 0 still in quarantine\n"
    # A phone that got no response sends the points again. None of them may be stored twice.
    assert record(db, journey_id, points) == {
        "accepted": 0,
        "duplicates": 1000,
        "quarantined": [],
    }
    assert value(db, "select api.journey_track(%s) #>> '{properties,points}'", journey_id) == "1000"


def test_eight_replays_at_once_store_each_point_once(db: psycopg.Connection) -> None:
    journeys = [start(db) for _ in range(5)]
    remove_periods(db, range(3, 6))
    points = [point(datetime.timedelta(days=4) + minutes(number)) for number in range(60)]
    # Repeat each point with another speed. The quarantine keeps both rows, but only one point per
    # time may be stored.
    points += [entry | {"speed_mps": 1} for entry in points]
    random.Random(3).shuffle(points)
    for at in range(0, 120, 5):  # Interleave, so that each replay has points of every journey.
        for journey_id in journeys:
            record(db, journey_id, points[at : at + 5])
    assert value(db, "select count(*) from core.point_quarantine") == 5 * 120
    db.execute("select core.ensure_partitions()")

    def replay(_: int) -> int:
        done = 0
        with psycopg.connect(conninfo(db), autocommit=True) as session:
            while step := value(session, "select core.replay_points('period', 10)"):
                done += step
        return done

    with ThreadPoolExecutor(8) as pool:
        assert sum(pool.map(replay, range(8))) == 5 * 120
    assert value(db, "select count(*) from core.point_quarantine") == 0
    assert value(db, "select count(*) from core.journey_points") == 5 * 60


def test_the_command_fixes_points_with_swapped_coordinates(db: psycopg.Connection) -> None:
    journey_id = start(db)
    swapped = [point(minutes(number), *reversed(ORIGIN)) for number in range(3)]
    record(db, journey_id, [*swapped, point(minutes(9), 10, 10), 7])
    environment = owners_environment(db)
    rows = json.loads(saferoute_here("quarantine", "list", "--json", **environment).stdout)
    assert [row["reason"] for row in rows] == ["far"] * 4 + ["unreadable"]
    assert str(ORIGIN[0]) not in json.dumps(rows), "a list shows no position"
    ids = [row["id"] for row in rows]

    explained = saferoute_here("quarantine", "explain", ids[0], ids[4], **environment).stdout
    said = re.fullmatch(
        rf"{ids[0]} It is 14,\d\d\d km from where its journey began; about 300 km are accepted\."
        rf" Its longitude and latitude look swapped\.\n    (.+)\n{ids[4]} It is no object .+\n",
        explained,
    )
    assert said is not None, explained
    dry = saferoute_here(
        "quarantine", "fix", "--reason", "far", "--swap", "--dry-run", **environment
    )
    assert dry.stdout == "3 points fixed (dry run: nothing was changed)\n"
    assert value(db, "select count(fixed) from core.point_quarantine") == 0
    # The fix command that `explain` suggests must work as printed.
    fixed = saferoute_here(*said[1].split()[1:], **environment)
    assert fixed.stdout == f"{ids[0]} It can be stored now.\n"
    group = saferoute_here("quarantine", "fix", "--reason", "far", "--swap", **environment)
    assert group.stdout == "2 points fixed\n"

    dry = saferoute_here("quarantine", "replay", "--dry-run", "--points", **environment)
    assert dry.stdout == "3 points replayed, 2 still in quarantine (dry run: nothing was changed)\n"
    assert value(db, "select count(*) from core.journey_points") == 0
    some = saferoute_here("quarantine", "replay", ids[0], ids[4], **environment)
    assert some.stdout.startswith(
        f"1 point replayed, 4 still in quarantine\n{ids[4]} stays in quarantine: It is no object"
    )
    rest = saferoute_here("quarantine", "replay", "--json", **environment)
    assert json.loads(rest.stdout) == [
        {"kind": "point", "replayed": 2, "waiting": 2},
        {"kind": "crime", "replayed": 0, "waiting": 0},
    ]
    track = value(db, "select api.journey_track(%s) -> 'geometry' -> 'coordinates'", journey_id)
    assert track == [list(ORIGIN)] * 3

    unanswered = saferoute_here("quarantine", "discard", ids[3], **environment)
    assert unanswered.returncode != 0
    assert value(db, "select count(*) from core.point_quarantine") == 2
    dry = saferoute_here("quarantine", "discard", "--reason", "far", "--dry-run", **environment)
    assert dry.stdout == "1 point discarded (dry run: nothing was changed)\n"
    gone = saferoute_here("quarantine", "discard", ids[3], ids[4], "--yes", **environment)
    assert gone.stdout == "2 points discarded\n"
    assert value(db, "select count(*) from core.point_quarantine") == 0


@pytest.fixture
def crimes(db: psycopg.Connection, tmp_path: Path) -> dict[str, str]:
    """Import a city's crimes with three rejected rows, and return the command's environment."""
    db.execute(
        """insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values
        ('Washington', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -76.9, 39, 4326))"""
    )
    environment = owners_environment(db)
    import_file(tmp_path, CRIMES, environment)
    return environment


def import_file(folder: Path, text: str, environment: dict[str, str]) -> str:
    path = folder / "crimes.csv"
    path.write_text(text)
    options = ("--city", "Washington", "--map", MAP, "--source", "test")
    done = saferoute_here("import", "crime", path, *options, **environment)
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout


def test_a_row_that_the_publisher_has_corrected_does_not_count_as_replayed(
    crimes: dict[str, str], tmp_path: Path
) -> None:
    import_file(tmp_path, CRIMES.replace("38.86,-77.06", "-77.07,38.86"), crimes)
    listed = saferoute_here("quarantine", "list", "--reason", "outside", "--json", **crimes)
    [row] = json.loads(listed.stdout)
    assert "you can discard" in saferoute_here("quarantine", "explain", row["id"], **crimes).stdout
    saferoute_here("quarantine", "fix", "--reason", "outside", "--swap", "--crimes", **crimes)
    assert saferoute_here("quarantine", "replay", "--crimes", **crimes).stdout == (
        "0 crimes replayed, 1 discarded as outdated by a later file, 2 still in quarantine\n"
    )


def test_the_command_lists_fixes_and_replays_rejected_crimes(
    db: psycopg.Connection, crimes: dict[str, str], tmp_path: Path
) -> None:
    rows = json.loads(saferoute_here("quarantine", "list", "--crimes", "--json", **crimes).stdout)
    assert [(row["reason"], row["origin"]) for row in rows] == [
        ("fields", "crimes.csv, line 3"),
        ("outside", "crimes.csv, line 4"),
        ("position", "crimes.csv, line 5"),
    ]
    short, swapped, nowhere = (row["id"] for row in rows)
    explained = saferoute_here("quarantine", "explain", swapped, **crimes).stdout
    command = f"saferoute quarantine fix {swapped} --set lat=38.86 --set lon=-77.06"
    assert explained.endswith(f"Exchanged, its coordinates would do.\n    {command}\n")
    assert (
        saferoute_here(*command.split()[1:], **crimes).stdout
        == f"{swapped} It can be loaded now.\n"
    )
    values = ("--set", "lat=38.87", "--set", "category=robbery")
    saferoute_here("quarantine", "fix", short, *values, "--dry-run", **crimes)
    assert value(db, "select count(fixed) from core.crime_rejects") == 1
    saferoute_here("quarantine", "fix", short, *values, **crimes)

    known = "select count(*) from core.crime_data"
    assert saferoute_here("quarantine", "replay", "--dry-run", "--crimes", **crimes).stdout == (
        "2 crimes replayed, 1 still in quarantine (dry run: nothing was changed)\n"
    )
    assert value(db, known) == 2
    replayed = saferoute_here("quarantine", "replay", "--crimes", **crimes)
    assert (replayed.stdout, replayed.stderr) == ("2 crimes replayed, 1 still in quarantine\n", "")
    assert value(db, known) == 4
    assert value(db, "select count(*) from core.crime_changes") == 0, "the risk is refreshed"
    categories = "select array_agg(published_category order by occurred_at) from core.crime_data"
    assert value(db, categories) == ["theft", "robbery", "theft", "theft"]

    import_file(tmp_path, CRIMES, crimes)
    assert value(db, known) == 4
    discarded = saferoute_here("quarantine", "discard", nowhere, "--yes", **crimes)
    assert discarded.stdout == "1 crime discarded\n"
    longer = CRIMES + "6,2016-03-26,-77.05,38.85,theft\n"
    import_file(tmp_path, longer, crimes)
    assert value(db, known) == 5
    assert saferoute_here("quarantine", "list", **crimes).stdout == "There are none.\n"
    # The publisher corrects the file.
    corrected = longer.replace("-77.06\n", "-77.06,38.87,robbery\n").replace(
        "38.86,-77.06", "-77.06,38.86"
    )
    import_file(tmp_path, corrected, crimes)
    assert value(db, known) == 5
    assert value(db, "select count(*) from core.crime_data where source_id like '%%fixed%%'") == 0


MISTAKES = {
    (
        "explain",
        "12",
    ): "12 is not an id such as point:12 or crime:7: see `saferoute quarantine list`",
    ("explain",): "give the ids of the rows to explain: see `saferoute quarantine list`",
    ("explain", "crime:999"): "crime:999 is not in the quarantine: "
    "see `saferoute quarantine list`; nothing was changed",
    ("fix", "crime:1"): "say what to change: give either IDs with --set KEY=VALUE, or --reason",
    ("fix", "crime:1", "--set", "lat"): "--set lat is not valid: write KEY=VALUE",
    ("fix", "crime:1", "crime:2", "--set", "latitude=1"): (
        "crime:1 has no column latitude; its columns are: id, time, lon, lat, category;"
    ),
    ("replay", "point:1"): "point:1 is not in the quarantine: "
    "see `saferoute quarantine list`; nothing was changed",
    (
        "replay",
        "crime:1",
        "--reason",
        "far",
    ): "say which rows to replay: give either IDs or --reason",
    ("replay", "--reason", "late"): "late is not a reason: choose one of unreadable, time, ended, ",
    ("fix", "--reason", "far", "--swap", "--crimes"): "far is not a reason: choose one of fields, ",
    ("discard", "--yes"): "say which rows to discard: give either IDs or --reason",
    ("discard", "crime:1", "crime:999", "--yes"): "crime:999 is not in the quarantine",
}


def test_a_mistake_gives_a_one_line_error_and_changes_nothing(
    db: psycopg.Connection, crimes: dict[str, str]
) -> None:
    rows = "select xmin, * from core.crime_rejects order by 2"
    before = db.execute(rows).fetchall()
    db.rollback()
    for words, message in MISTAKES.items():
        refused = saferoute_here("quarantine", *words, **crimes)
        assert (refused.returncode, refused.stdout) == (2, "")
        assert refused.stderr.startswith(f"saferoute: {message}")
        assert refused.stderr.count("\n") == 1
    assert db.execute(rows).fetchall() == before


def test_an_invalid_fix_of_quarantined_points_changes_nothing(db: psycopg.Connection) -> None:
    journey_id = start(db)
    record(db, journey_id, [7, 8])
    environment = owners_environment(db)
    ids = [
        row["id"]
        for row in json.loads(saferoute_here("quarantine", "list", "--json", **environment).stdout)
    ]
    for change, message in (
        (
            "lon=west",
            f"{ids[0]} cannot be read with these values. Give an ISO 8601 time for "
            "recorded_at, and numbers for the other fields; nothing was changed",
        ),
        ("longitude=1", "A position has no field longitude. Use recorded_at, lon, lat"),
    ):
        refused = saferoute_here("quarantine", "fix", *ids, "--set", change, **environment)
        assert refused.returncode == 2
        assert refused.stderr.startswith(f"saferoute: {message}")
        assert value(db, "select count(fixed) from core.point_quarantine") == 0
