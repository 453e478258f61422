"""Measure the walks that api.safe_routes returns by default on a Friday at 23:30.

Several figures are reported together, because each can be improved at the cost of the others: the
number of crimes near the walk, its length, its metres on isolated ways (see yardstick.py), and the
traffic that it meets (see street_map.py). The same trips at 13:00 show how often an answer warns.
"""

from collections.abc import Callable, Iterator, Sequence

import numpy as np
import shapely

from bench.harness.cities import map_of
from bench.harness.postgres import BenchServer
from bench.report import Result
from bench.risk import lamps, later_violence
from bench.risk.answers import DAY, NIGHT, Answer, Walks, ask, walks_of
from bench.risk.cities import City
from bench.risk.later_violence import SHORTEST
from bench.risk.street_map import StreetMap
from bench.risk.yardstick import Yardstick

RESAMPLES = 5000


def run(server: BenchServer, city: City, is_trial: bool, is_brief: bool) -> Iterator[Result]:
    """Import a city into an empty database, and measure its walks.

    A brief run leaves out the rivals, the traffic and the walks by day.
    """
    city.load(server, city.period(is_trial))
    with server.connect() as connection:
        found = ask(connection, city, NIGHT)
        walks = walks_of(found, city)
        yardstick = Yardstick(connection, city.name, map_of(city.name))
        if city.crimes:
            yield later_violence.of_safest(city, walks, is_trial)
            yield from later_violence.trades(found, city)
        yield from shape_of(walks, yardstick, city)
        if not is_brief:
            if city.crimes:
                yield from later_violence.of_rivals(connection, city, walks, is_trial)
            yield from ways_taken(walks, city)
            yield warnings_by_day(ask(connection, city, DAY), city)
    if city.lamps:
        yield from lamps.run(server, city, walks, yardstick, is_trial)


def shape_of(walks: Sequence[Walks], yardstick: Yardstick, city: City) -> list[Result]:
    """Compare the safest walks with the shortest walks, by length and by isolated metres."""
    longest, most_isolated = city.length_goal, city.isolation_goal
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
    measure = f"answers at 13:00 with a warning of isolation in {city.title}"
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
    return f"the {'safest' if city.crimes else 'cautious'} walk in {city.title}"


def _both(
    walks: Sequence[Walks], figure: Callable[[shapely.LineString], float]
) -> list[tuple[float, float]]:
    return [(figure(walk.shortest), figure(walk.safest)) for walk in walks]
