"""Measure the walks that api.safe_routes returns by default on a Friday at 23:30.

Several figures are reported together, because each can be improved at the cost of the others: the
number of crimes near the walk, its length, its metres on isolated ways (see yardstick.py), and the
traffic that it meets (see street_map.py). The same trips at 13:00 show how often an answer warns.
"""

import csv
from collections.abc import Callable, Sequence
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import numpy as np
import psycopg
import shapely

from bench.harness.cities import map_of
from bench.report import Result
from bench.risk import answers
from bench.risk.answers import BALTIMORE, DAY, NIGHT, PORTO, WASHINGTON, Answer, City, Pair
from bench.risk.detours import Network
from bench.risk.street_map import StreetMap, projected
from bench.risk.washington import midnight
from bench.risk.yardstick import Yardstick

SHORTEST = "the shortest walk"
PAIRS = Path(__file__).with_name("pairs.csv")
# The centre of Porto, and the whole map of Baltimore.
BOXES = {PORTO: (-8.69, 41.14, -8.56, 41.185), BALTIMORE: (-77, 39.1, -76, 39.5)}
# The goals for length and for isolated metres, as ratios to the shortest walk.
SHAPE_GOALS = {WASHINGTON: (1.15, 0.5), PORTO: (1.04, 0.4), BALTIMORE: (1.15, 0.5)}
DRAWN_PAIRS = 300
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
    where e.component = 1 and e.name is not null and e.estate is null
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
    """Measure walks in Washington with the crimes up to 2016, and in two cities without crimes."""
    results = []
    for city in (WASHINGTON, PORTO, BALTIMORE):
        answers.load(connection, conninfo, city)
        pairs = random_pairs(connection, BOXES[city]) if city in BOXES else washington_pairs()
        found = answers.ask(connection, city, pairs)
        walks = walks_of(found[NIGHT], city)
        if city == WASHINGTON:
            results += crime_passed(connection, walks)
        results += shape_of(walks, Yardstick(connection, city.name, map_of(city.name)), city)
        results += [*ways_taken(walks, city), warnings_by_day(found[DAY], city)]
    return results


def washington_pairs() -> list[Pair]:
    """Return 300 pairs of places on named streets, 0.8 to 3 km apart."""
    with PAIRS.open() as file:
        return [tuple(map(float, row[1:])) for row in islice(csv.reader(file), 1, None)]


def random_pairs(connection: psycopg.Connection, box: Sequence[float]) -> list[Pair]:
    """Draw pairs of corners of named streets that are 0.8 to 3 km apart."""
    places = np.array(connection.execute(_PLACES, box).fetchall())
    random, pairs = np.random.default_rng(1), []
    while len(pairs) < DRAWN_PAIRS:
        one, other = random.choice(places, 2)
        if APART_M[0] <= np.hypot(*(one[2:] - other[2:])) <= APART_M[1]:
            pairs.append((*one[:2].tolist(), *other[:2].tolist()))
    return pairs


def walks_of(found: Sequence[Answer], city: City) -> list[Walks]:
    """Return the first and the last walk of each answer."""

    def lines(index: int) -> Sequence[shapely.LineString]:
        shapes = [shapely.geometry.shape(each["features"][index]["geometry"]) for each in found]
        return projected(shapes, city.srid)

    return list(map(Walks, lines(0), lines(-1)))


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
        *compared(measure, "crimes/walk", SHORTEST, _both(walks, passed), 0.66),
        *compared(measure, "crimes/walk", "random detours of equal length", with_detours, 1),
    ]


def shape_of(walks: Sequence[Walks], yardstick: Yardstick, city: City) -> list[Result]:
    """Compare the safest walks with the shortest walks, by length and by isolated metres."""
    longest, most_isolated = SHAPE_GOALS[city]
    isolated, walk = _both(walks, yardstick.isolated_m), _last_walk(city)
    before, after = 100 * (np.array(isolated) > 500).mean(axis=0)
    return [
        *compared(f"length of {walk}", "m", SHORTEST, _both(walks, shapely.length), longest),
        *compared(f"isolated metres of {walk}", "m", SHORTEST, isolated, most_isolated),
        Result(
            f"trips with more than 500 isolated metres on {walk}",
            after,
            "%",
            f"{SHORTEST}: {before:.1f} %",
            goal="<= 4",
            rounds=len(walks),
        ),
    ]


def ways_taken(walks: Sequence[Walks], city: City) -> list[Result]:
    """Compare the safest walks with the shortest, by the map's tags."""
    street_map, walk = StreetMap(map_of(city.name), city.srid), _last_walk(city)
    both = [(street_map.examine(each.shortest), street_map.examine(each.safest)) for each in walks]
    fast = [(a.fast_m, b.fast_m) for a, b in both]
    crossings = [(a.unmarked_crossings, b.unmarked_crossings) for a, b in both]
    off_street = [(a.off_street_m, b.off_street_m) for a, b in both]
    return [
        *compared(f"metres of fast road on {walk}", "m", SHORTEST, fast, 1),
        *compared(f"unmarked crossings on {walk}", "crossings/walk", SHORTEST, crossings, 1),
        *compared(f"off-street metres of {walk}", "m", SHORTEST, off_street, 0.5),
    ]


def warnings_by_day(found: Sequence[Answer], city: City) -> Result:
    """Return the share of answers whose notice says that any of their walks is isolated."""
    share = 100 * np.mean(["is isolated" in (answer["notice"] or "") for answer in found])
    measure = f"answers at 13:00 with a warning of isolation in {city.name}"
    return Result(measure, share, "%", goal="<= 10", rounds=len(found))


def compared(
    measure: str, unit: str, peer: str, figures: Sequence[tuple[float, float]], most: float
) -> list[Result]:
    """Return the ratio of our mean to the peer's mean, and its 95 % confidence interval.

    `figures` holds one (peer's value, our value) pair per walk. The interval comes from a paired
    bootstrap. It omits the resamples in which the peer's sum is zero, because they have no ratio.
    """
    table = np.array(figures, float)
    theirs, ours = table.mean(axis=0)
    drawn = table[np.random.default_rng(0).integers(len(table), size=(RESAMPLES, len(table)))]
    sums = drawn.sum(axis=1)
    sums = sums[sums[:, 0] > 0]
    low, high = np.percentile(sums[:, 1] / sums[:, 0], [2.5, 97.5])
    interval = f"upper end of the 95 % interval: {measure}, against {peer}"
    against = f"{peer}: {theirs:,.0f}" if theirs > 10 else f"{peer}: {theirs:.2f}"
    return [
        Result(measure, ours, unit, against, ours / theirs, f"<= {most}", len(table)),
        Result(interval, high, "times", f"lower end: {low:.2f}", rounds=len(sums)),
    ]


def _last_walk(city: City) -> str:
    return f"the {'safest' if city == WASHINGTON else 'cautious'} walk in {city.name}"


def _both(
    walks: Sequence[Walks], figure: Callable[[shapely.LineString], float]
) -> list[tuple[float, float]]:
    return [(figure(walk.shortest), figure(walk.safest)) for walk in walks]
