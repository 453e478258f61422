"""Tests that a later file can add crimes that were reported late without deleting earlier ones.

The import's summary says how many crimes were kept although the later file lacks them.
"""

from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes.loading import Request, load
from ops.loading.crimes.summary import Summary
from tests.support.postgres import conninfo

HEADER = "Ref,When,Offence,Lon,Lat"
# Vary the times and positions, because the importer treats many identical values as placeholders
# for unknown data.
MARCH = [
    f"{day},2024-03-{day:02} 21:{day:02},Robbery,-115.5,{35.1 + day / 5000}" for day in range(1, 32)
]
ADDED = [
    "40,2024-03-05 23:00,Robbery,-115.5,35.1",
    "41,2025-01-08 21:00,Robbery,-115.5,35.1",
]


@pytest.fixture
def town(db: psycopg.Connection) -> psycopg.Connection:
    db.execute(
        """
        insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values
        ('Town', 'America/Los_Angeles', 32611, st_makeenvelope(-115.6, 35, -115.4, 35.2, 4326))
        """
    )
    db.commit()
    return db


def bring(town: psycopg.Connection, path: Path, rows: list[str]) -> Summary:
    path.write_text("\n".join([HEADER, *rows, ""]))
    columns = "id=Ref,time=When,lon=Lon,lat=Lat,category=Offence"
    return load(conninfo(town), path, Request("Town", mapping=columns, source="test"))


def in_march(town: psycopg.Connection) -> int:
    town.rollback()
    query = """
        select count(*) from core.crime_data
        where occurred_at >= '2024-03-01 00:00-08' and occurred_at < '2024-04-01 00:00-07'"""
    return town.execute(query).fetchone()[0]


def test_a_file_of_late_additions_deletes_nothing(town: psycopg.Connection, tmp_path: Path) -> None:
    assert bring(town, tmp_path / "march.csv", MARCH).notes == []
    summary = bring(town, tmp_path / "added-in-january.csv", ADDED)
    assert (summary.read, summary.loaded, summary.removed) == (2, 2, 0)
    assert in_march(town) == 32
    assert summary.notes == [
        "27 crimes of March 2024 are not in this file and were kept. "
        "If the file has all crimes of its period, run `saferoute import crime` with --replace"
    ]


def test_a_corrected_month_deletes_withdrawn_crimes(
    town: psycopg.Connection, tmp_path: Path
) -> None:
    bring(town, tmp_path / "march.csv", MARCH)
    summary = bring(town, tmp_path / "march-corrected.csv", [*MARCH[:11], *MARCH[12:]])
    assert (summary.loaded, summary.unchanged, summary.removed) == (0, 30, 1)
    assert in_march(town) == 30
    assert summary.notes == []
