"""A filled database survives pg_dump and a restore."""

import datetime
import json
import re
import uuid
from pathlib import Path
from typing import Any

import psycopg

from tests.migration.dump import dump, psql
from tests.support import small_city
from tests.support.postgres import Primary

WALKER = uuid.UUID("00000000-0000-4000-8000-000000000001")
WALK = uuid.UUID("00000000-0000-7000-8000-000000000001")
NOW = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
LON, LAT = small_city.WEST + 0.01, small_city.SOUTH + 0.01


def test_a_dump_restores_into_an_empty_database(
    new: psycopg.Connection, primary: Primary, tmp_path: Path
) -> None:
    fill(new)
    text = dump(new)
    (tmp_path / "dump.sql").write_text(text)
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as admin:
        admin.execute("create database restored")
        try:
            with psycopg.connect(primary.conninfo("restored")) as restored:
                result = psql(restored, tmp_path / "dump.sql")
                assert (result.returncode, result.stderr) == (0, "")
                assert _comparable(dump(restored)) == _comparable(text)
                guarded = "select core.is_part_config_guarded()"
                assert restored.execute(guarded).fetchone() == (True,)
                track = _call(restored, "api.journey_track(%s)", WALK)
                assert len(track["geometry"]["coordinates"]) == 5
                assert restored.execute("select core.ensure_partitions()").fetchone() == (0,)
        finally:
            admin.execute("drop database restored with (force)")


def fill(connection: psycopg.Connection) -> None:
    """Add a city with regions, a crime, and a walk with five points and a quarantined one."""
    city_id = small_city.build(connection)
    connection.execute("select core.add_city_regions(%s)", [city_id])
    at = datetime.datetime(2017, 5, 1, 22, tzinfo=datetime.UTC)
    small_city.commit_crimes(connection, [("1", at, "exact", "small assault", LON, LAT)])
    connection.execute("select core.refresh_risk()")
    connection.commit()
    started = NOW - datetime.timedelta(hours=2)
    _call(connection, "api.start_journey(%s, %s, %s, started_at => %s)", WALK, LON, LAT, started)
    connection.commit()
    _call(connection, "api.record_points(%s, %s)", WALK, _points(0, 5, {"lon": 500}))
    connection.commit()


def _points(begin: int, end: int, *others: dict[str, Any]) -> str:
    points = [
        {
            "recorded_at": (NOW - datetime.timedelta(minutes=60 - minute)).isoformat(),
            "lon": LON,
            "lat": LAT + minute * 1e-4,
        }
        for minute in range(begin, end)
    ]
    return json.dumps([*points, *({**points[0], **other} for other in others)])


def _call(connection: psycopg.Connection, call: str, *arguments: object) -> Any:
    """Call a function as the signed-in walker, and return its result."""
    claims = json.dumps({"role": "authenticated", "sub": str(WALKER)})
    with connection.transaction():
        connection.execute("select set_config('request.jwt.claims', %s, true)", [claims])
        connection.execute("set local role authenticated")
        row = connection.execute(f"select {call}", arguments).fetchone()
        connection.execute("reset role")
    assert row is not None
    return row[0]


def _comparable(text: str) -> list[str]:
    """Sort the lines, because COPY may put a short row into a gap on an earlier page."""
    return sorted(line for line in text.splitlines() if not re.match(r"\\(un)?restrict ", line))
