"""Tests that a route starts and ends at the nearest point of a street, and that its reported length
matches its geometry.
"""

import math
import random
from typing import Any

import psycopg
import pytest
from psycopg.types.json import Json

from ops.loading.streets.command import utm_srid

STREETS = 120
Position = tuple[float, float]


def bent_street(dice: random.Random) -> list[Position]:
    """Return a random line anywhere between the polar circles, with segments of 1 m to 1 km."""
    lon, lat = dice.uniform(-175, 175), dice.uniform(-66, 66)
    line, heading = [(lon, lat)], dice.uniform(0, 2 * math.pi)
    for _ in range(dice.randint(2, 7)):
        metres = 10 ** dice.uniform(0, 3)
        lon += metres * math.sin(heading) / (111_320 * math.cos(math.radians(lat)))
        lat += metres * math.cos(heading) / 111_000
        line.append((lon, lat))
        heading += dice.gauss(0, 0.6)
    return line


def add_city(connection: psycopg.Connection, name: str, line: list[Position], east: float) -> None:
    """Store the line as a street of two edges, in a city whose centre is offset to the east."""
    text = "SRID=4326;LINESTRING({})"
    middle = len(line) // 2
    parts = [
        text.format(",".join(f"{x} {y}" for x, y in part))
        for part in (line[: middle + 1], line[middle:][::-1])
    ]  # The second edge is drawn backwards.
    connection.execute(
        """
        with city as (
            insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
            values (%s, 'UTC', %s, st_expand(st_envelope(
                st_collect(%s::geometry, %s::geometry)), 0.1))
            returning *
        ), edges as (
            insert into core.road_edges (edge_id, city_id, osm_way_id, source, target, highway,
                walkable_direction, length_m, is_connected, geom)
            select city_id * 1000000000::bigint + n, city_id, n, n * 2 - 1, 2, 'footway', 0,
                st_length(part::geography), true, part
            from city, unnest(array[%s, %s]::geometry[]) with ordinality as u (part, n)
            returning *
        )
        insert into core.road_links (edge_id, city_id, source, target, walkable_direction, length_m,
            bounds, source_at, target_at)
        select edge_id, city_id, source, target, 0, length_m, box(u),
            st_startpoint(u)::point, st_endpoint(u)::point
        from edges join city using (city_id) cross join lateral st_transform(geom, utm_srid) as u
        """,
        [name, utm_srid(min(179.0, max(-179.0, line[0][0] + east)), line[0][1]), *parts, *parts],
    )


def beside(dice: random.Random, line: list[Position]) -> Position:
    """Return a random position up to about 80 m from the line."""
    n, share = dice.randrange(len(line) - 1), dice.random()
    (x1, y1), (x2, y2) = line[n], line[n + 1]
    metres = dice.uniform(-80, 80), dice.uniform(-80, 80)
    east = metres[0] / (111_320 * math.cos(math.radians(y1)))
    return x1 + share * (x2 - x1) + east, y1 + share * (y2 - y1) + metres[1] / 111_000


def test_a_walk_starts_and_ends_at_the_nearest_points_of_the_street(db: psycopg.Connection) -> None:
    dice = random.Random(48)
    for number in range(STREETS):
        line = bent_street(dice)
        add_city(db, f"Street {number}", line, dice.uniform(-2, 2))
        start, end = beside(dice, line), beside(dice, line)
        row = db.execute(
            "select api.safe_routes(%s, %s, %s, %s, aversions => '{0}')", [*start, *end]
        ).fetchone()
        assert row is not None
        answer: dict[str, Any] = row[0]
        walk = answer["features"][0]
        drawn = walk["geometry"]["coordinates"]
        told = walk["properties"]
        measured = db.execute(
            """
            with street as (
                select st_collect(geom)::geography as street from core.road_edges
                where city_id = (select city_id from core.cities where name = %s)
            ),
            place as (
                select st_point(%s, %s)::geography as start, st_point(%s, %s)::geography as finish,
                    st_point(%s, %s)::geography as first, st_point(%s, %s)::geography as last
            )
            select st_distance(start, street), st_distance(start, first),
                st_distance(finish, street), st_distance(finish, last),
                st_length(st_setsrid(st_geomfromgeojson(%s), 4326)::geography)
            from street, place
            """,
            [
                f"Street {number}",
                *start,
                *end,
                *drawn[0],
                *drawn[-1],
                Json(walk["geometry"]),
            ],
        ).fetchone()
        assert measured is not None
        to_street, to_first, from_street, from_last, length = measured
        assert to_first == pytest.approx(to_street, abs=0.25), line
        assert from_last == pytest.approx(from_street, abs=0.25), line
        assert answer["start_distance_m"] == pytest.approx(to_street, abs=0.25, rel=2e-3)
        assert answer["end_distance_m"] == pytest.approx(from_street, abs=0.25, rel=2e-3)
        assert told["length_m"] == pytest.approx(length, abs=0.25, rel=1e-4), line
        assert round(sum(step["metres"] for step in told["steps"]), 1) == told["length_m"]
