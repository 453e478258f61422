"""A town of 700 m with named streets: `1st` to `8th Street` lead east, `A` to `H Avenue` north.

Crimes are reported around the middle of `4th Street`. The town's time zone is Asia/Tokyo.
"""

from datetime import UTC, datetime
from pathlib import Path

import psycopg

from ops.loading.streets import command as streets
from tests.support import small_city
from tests.support.small_map import write_map

WEST, SOUTH = -77.034, 38.9
STREETS = ("1st", "2nd", "3rd", "4th", "5th", "6th", "7th", "8th")


def build(database: psycopg.Connection, owner: str, folder: Path) -> None:
    """Import the town's streets and add its crimes. `owner` is a connection string for the role
    `saferoute_owner`.
    """
    streets.load(owner, write(folder), "Town")
    add_crimes(database)


def write(folder: Path) -> Path:
    """Write the town's streets to an OSM file in the folder, and return its path."""
    ways = []
    for i, name in enumerate(STREETS):
        east = {"highway": "residential", "name": f"{name} Street"}
        north = {"highway": "residential", "name": f"{'ABCDEFGH'[i]} Avenue"}
        ways.append(([column * 10 + i for column in range(8)], east))
        ways.append(([i * 10 + row for row in range(8)], north))
    return write_map(folder / "town.osm.pbf", ways, east=WEST, north=SOUTH)


def add_crimes(database: psycopg.Connection) -> None:
    """Set the imported town's time zone, insert 100 crimes, and compute the risk of its streets."""
    database.execute(
        "update core.cities set time_zone = 'Asia/Tokyo',"
        " walkable_bounds = st_makeenvelope(-77.2, 38.8, -76.9, 39, 4326)"
    )
    database.cursor().executemany(
        "insert into core.crime_categories values (%s, %s, %s, %s)", small_city.CATEGORIES
    )
    row = database.execute("select city_id from core.cities").fetchone()
    assert row is not None
    small_city.cover(database, row[0])
    crimes: list[small_city.Row] = []
    for n in range(100):
        at = datetime(2017, 1 + n % 12, 1 + n % 28, n % 24, tzinfo=UTC)
        lon = WEST + 0.0025 + 0.00002 * n
        crimes.append((f"crime {n}", at, "exact", "small assault", lon, SOUTH + 0.003))
    small_city.commit_crimes(database, crimes)
    database.execute("select core.refresh_risk()")
