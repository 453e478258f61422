"""Choose a city's trips, and collect the answers of api.safe_routes."""

import csv
from collections.abc import Sequence
from datetime import datetime
from itertools import islice
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import psycopg
import shapely
from rich.progress import track

from bench.harness.postgres import one
from bench.risk.cities import WASHINGTON, City
from bench.risk.street_map import projected

Pair = tuple[float, float, float, float]
Answer = dict[str, Any]
NIGHT, DAY = "2026-12-25T23:30", "2026-12-22T13:00"
DRAWN_PAIRS = 300
APART_M = (800, 3000)

_PLACES = """
    select st_x(v.geom), st_y(v.geom), v.x_m, v.y_m
    from core.road_edges as e
    inner join core.road_links as l using (edge_id)
    inner join core.road_vertices as v on v.vertex_id = e.source
    where e.component = 1 and e.name is not null and e.estate is null
        and core.way_class(e.highway) in ('residential', 'street')
        and v.geom && st_makeenvelope(%s, %s, %s, %s, 4326) and (l.all_density is not null) = %s
    order by e.edge_id
"""


class Walks(NamedTuple):
    """The shortest and the safest walk of an answer, in the city's UTM zone."""

    shortest: shapely.LineString
    safest: shapely.LineString


def pairs_of(connection: psycopg.Connection, city: City) -> list[Pair]:
    """Return 300 pairs of places on named streets, 0.8 to 3 km apart."""
    if city == WASHINGTON:
        with Path(__file__).with_name("pairs.csv").open() as file:
            return [tuple(map(float, row[1:])) for row in islice(csv.reader(file), 1, None)]
    places = np.array(connection.execute(_PLACES, [*city.box, bool(city.crimes)]).fetchall())
    random, pairs = np.random.default_rng(1), []
    while len(pairs) < DRAWN_PAIRS:
        start, end = random.choice(places, 2)
        if APART_M[0] <= np.hypot(*(start[2:] - end[2:])) <= APART_M[1]:
            pairs.append((*start[:2].tolist(), *end[:2].tolist()))
    return pairs


def moment(connection: psycopg.Connection, local_time: str) -> datetime:
    """Return the moment at which the clocks of the database's only city show `local_time`."""
    query = "select %s::timestamp at time zone time_zone from core.cities"
    return one(connection, query, local_time)


def ask(connection: psycopg.Connection, city: City, local_time: str) -> list[Answer]:
    """Call api.safe_routes with its defaults for each of a city's pairs."""
    at = moment(connection, local_time)
    return [
        one(connection, "select api.safe_routes(%s, %s, %s, %s, %s)", *pair, at)
        for pair in track(pairs_of(connection, city), f"Walking in {city.title}")
    ]


def walks_of(found: Sequence[Answer], city: City) -> list[Walks]:
    """Return the first and the last walk of each answer."""

    def lines(index: int) -> Sequence[shapely.LineString]:
        shapes = [shapely.geometry.shape(each["features"][index]["geometry"]) for each in found]
        return projected(shapes, city.srid)

    return list(map(Walks, lines(0), lines(-1), strict=False))
