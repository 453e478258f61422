"""A made-up town for the tests of layers, with an underpass and two ways round it."""

import json
from pathlib import Path
from typing import Any

import psycopg

from ops.loading.streets import command as osm
from tests.support.route_engine import by_postgresql
from tests.support.sketch import Point, Sketch, degrees

NIGHT = "2027-01-08T23:30:00Z"
"""This is a Friday."""
WEST, EAST = (0, 0), (400, 0)
SOUTH, NORTH = (200, -300), (200, 300)
ALLEY_LAMPS = [(x, 104) for x in range(5, 400, 30)]


def sketch() -> Sketch:
    """Draw the town. High Road passes above the Underpass at (200, 0)."""
    town = Sketch()
    street = "highway=residential|name="
    town.way(f"{street}West Street", (0, -300), WEST, (0, 100), (0, 300))
    town.way(f"{street}East Street", (400, -300), EAST, (400, 100), (400, 300))
    town.way(f"{street}North Street", (0, 300), NORTH, (400, 300))
    town.way(f"{street}South Street", (0, -300), SOUTH, (400, -300))
    town.way(f"{street}High Road", SOUTH, NORTH)
    town.way("highway=footway|footway=sidewalk", SOUTH, (207, -290), (207, 290), NORTH)
    town.way(f"{street}West Ramp", WEST, (180, 0))
    town.way("highway=footway|tunnel=yes|layer=-1|name=Underpass", (180, 0), (220, 0))
    town.way(f"{street}East Ramp", (220, 0), EAST)
    town.way("highway=service|name=Alley", (0, 100), (400, 100))
    return town


def load_town(conninfo: str, folder: Path, town: Sketch | None = None) -> osm.Loaded:
    """Import the town, or another edition of its map."""
    path = (town or sketch()).write(folder / "town.osm")
    return osm.load(conninfo, path, "Town", "Europe/London")


def shape(*points: Point) -> str:
    """Return the WKT of a point, a line or, if it is closed, an area that is drawn in metres."""
    text = ", ".join("{} {}".format(*degrees(point)) for point in points)
    if len(points) == 1:
        return f"POINT({text})"
    return f"POLYGON(({text}))" if points[0] == points[-1] else f"LINESTRING({text})"


def replace(db: psycopg.Connection, layer: str, kind: str, *features: dict[str, Any]) -> Any:
    """Replace a layer in SQL. Return how many features it has, are unmatched, and its ways."""
    query = "select features, unmatched, ways from ops.replace_layer('Town', %s, %s, %s)"
    return db.execute(query, [layer, kind, json.dumps(features)]).fetchone()


def trip(start: Point, end: Point, at: str = NIGHT) -> dict[str, Any]:
    """Return the arguments of safe_routes."""
    names = ("from_lon", "from_lat", "to_lon", "to_lat")
    return dict(zip(names, (*degrees(start), *degrees(end)), strict=True)) | {"depart_at": at}


def length(db: psycopg.Connection, start: Point, end: Point, at: str = NIGHT) -> float:
    """Return the length of the shortest walk, to the nearest 10 m."""
    shortest = by_postgresql(db, trip(start, end, at))["features"][0]
    return float(round(shortest["properties"]["length_m"], -1))
