"""Measure the walks that api.safe_routes returns by default on a Friday at 23:30.

Three figures are reported together, because each can be improved at the cost of the others: the
number of crimes near the walk, its length, and its metres on isolated ways (see yardstick.py).
"""

import csv
import json
from collections.abc import Callable, Sequence
from itertools import islice
from typing import Any, NamedTuple

import numpy as np
import psycopg
import shapely
from rich.progress import track

from bench.report import Result
from bench.risk.detours import Network
from bench.risk.washington import SHARED, STREETS, import_crimes, know_until, midnight
from bench.risk.yardstick import Yardstick
from ops.streets import command as osm

Pair = tuple[float, float, float, float]
PAIRS = SHARED / "reviews" / "night-walks" / "pairs.csv"
PORTO = SHARED / "data" / "osm" / "porto.osm.pbf"
CENTRE_OF_PORTO = (-8.69, 41.14, -8.56, 41.185)
NIGHT_IN_WASHINGTON, NIGHT_IN_PORTO = "2026-12-25T23:30-05:00", "2026-12-25T23:30+00:00"
APART_M = (800, 3000)
REACH_M = 50
DETOURS = 3
RESAMPLES = 5000

_LATER_VIOLENCE = """
    select st_asbinary(st_transform(h.geom, 32618))
    from held_back as h inner join core.crime_categories as k using (category)
    where k.is_street_violence and h.occurred_at >= %s
"""
_PLACES = """
    select st_x(v.geom), st_y(v.geom), v.x_m, v.y_m
    from core.road_edges as e inner join core.road_vertices as v on v.vertex_id = e.source
    where e.component = 1 and e.name is not null
        and core.way_class(e.highway) in ('residential', 'street')
        and v.geom && st_makeenvelope(%s, %s, %s, %s, 4326)
    order by e.edge_id
"""


class Walks(NamedTuple):
    """The shortest and the safest walk, which come first and last in a `safe_routes` response.

    Coordinates are in metres, in the city's UTM zone.
    """

    shortest: shapely.LineString
    safest: shapely.LineString


def run(connection: psycopg.Connection, conninfo: str) -> list[Result]:
    """Measure walks in Washington with the crimes up to 2016, and in Porto without crime data."""
    osm.load(conninfo, STREETS, "Washington")
    import_crimes(connection, conninfo, "Washington", lambda _: True)
    know_until(connection, midnight(2017, 1))
    connection.execute("analyze")
    walks = ask(connection, washington_pairs(), NIGHT_IN_WASHINGTON, 32618)
    results = crime_passed(connection, walks)
    results += shape_of(walks, Yardstick(connection, "Washington", STREETS), "safest", 1.17, 0.6)
    osm.load(conninfo, PORTO, "Porto")
    walks = ask(connection, random_pairs(connection, CENTRE_OF_PORTO), NIGHT_IN_PORTO, 32629)
    return results + shape_of(walks, Yardstick(connection, "Porto", PORTO), "cautious", 1.04, 0.4)


def washington_pairs() -> list[Pair]:
    """Return 300 pairs of places on named streets, 0.8 to 3 km apart."""
    with PAIRS.open() as file:
        return [tuple(map(float, row[1:])) for row in islice(csv.reader(file), 1, None)]


def random_pairs(
    connection: psycopg.Connection, box: Sequence[float], count: int = 300
) -> list[Pair]:
    """Draw pairs of corners of named streets that are 0.8 to 3 km apart."""
    places = np.array(connection.execute(_PLACES, box).fetchall())
    random, pairs = np.random.default_rng(1), []
    while len(pairs) < count:
        one, other = random.choice(places, 2)
        if APART_M[0] <= np.hypot(*(one[2:] - other[2:])) <= APART_M[1]:
            pairs.append((*one[:2].tolist(), *other[:2].tolist()))
    return pairs


def ask(connection: psycopg.Connection, pairs: Sequence[Pair], at: str, srid: int) -> list[Walks]:
    """Call api.safe_routes for each pair at the time `at`, with default options."""

    def line(feature: dict[str, Any]) -> shapely.LineString:
        query = "select st_asbinary(st_transform(st_geomfromgeojson(%s::text), %s::integer))"
        (wkb,) = connection.execute(query, [json.dumps(feature["geometry"]), srid]).fetchone()
        return shapely.from_wkb(wkb)

    found = []
    for pair in track(pairs, "Walking"):
        query = "select api.safe_routes(%s, %s, %s, %s, %s)"
        (answer,) = connection.execute(query, [*pair, at]).fetchone()
        found.append(Walks(line(answer["features"][0]), line(answer["features"][-1])))
    return found


def crime_passed(connection: psycopg.Connection, walks: Sequence[Walks]) -> list[Result]:
    """Count the violent street crimes of 2017 near each safest walk.

    The count is compared with that of the shortest walk, and of random detours of equal length.
    """
    rows = connection.execute(_LATER_VIOLENCE, [midnight(2017, 1)]).fetchall()
    crimes = shapely.STRtree(shapely.from_wkb([wkb for (wkb,) in rows]))
    network, random = Network(connection), np.random.default_rng(2)

    def passed(line: shapely.Geometry) -> int:
        return len(crimes.query(line, "dwithin", distance=REACH_M))

    with_detours = []
    for walk in walks:
        if detours := [
            passed(each) for each in islice(network.detours(walk.safest, random), DETOURS)
        ]:
            with_detours.append((float(np.mean(detours)), passed(walk.safest)))
    measure = f"later street violence within {REACH_M} m of the safest walk"
    return [
        *compared(measure, "crimes/walk", "the shortest walk", _both(walks, passed), 0.7),
        *compared(measure, "crimes/walk", "random detours of equal length", with_detours, 1),
    ]


def shape_of(
    walks: Sequence[Walks], yardstick: Yardstick, label: str, longest: float, most_isolated: float
) -> list[Result]:
    """Compare the safest walks with the shortest walks, by length and by isolated metres."""
    isolated, peer = _both(walks, yardstick.isolated_m), "the shortest walk"
    before, after = 100 * (np.array(isolated) > 500).mean(axis=0)
    return [
        *compared(f"length of the {label} walk", "m", peer, _both(walks, shapely.length), longest),
        *compared(f"isolated metres of the {label} walk", "m", peer, isolated, most_isolated),
        Result(
            f"{label} walks with more than 500 isolated metres",
            after,
            "%",
            f"{peer}: {before:.1f} %",
            goal="<= 4",
            rounds=len(walks),
        ),
    ]


def compared(
    measure: str, unit: str, peer: str, figures: Sequence[tuple[float, float]], most: float
) -> list[Result]:
    """Return the ratio of our mean to the peer's mean, and its 95 % confidence interval.

    `figures` holds one (peer's value, our value) pair per walk. The interval comes from a paired
    bootstrap.
    """
    table = np.array(figures, float)
    theirs, ours = table.mean(axis=0)
    drawn = table[np.random.default_rng(0).integers(len(table), size=(RESAMPLES, len(table)))]
    low, high = np.percentile(drawn[..., 1].sum(axis=1) / drawn[..., 0].sum(axis=1), [2.5, 97.5])
    against = f"{peer}: {theirs:,.0f}" if theirs > 10 else f"{peer}: {theirs:.2f}"
    return [
        Result(measure, ours, unit, against, ours / theirs, f"<= {most}", len(table)),
        Result(f"95 % interval of that ratio: {low:.2f} to", high, "times", rounds=RESAMPLES),
    ]


def _both(
    walks: Sequence[Walks], figure: Callable[[shapely.LineString], float]
) -> list[tuple[float, float]]:
    return [(figure(walk.shortest), figure(walk.safest)) for walk in walks]
