"""Count the violence that later happened along our walks and along those of other routers."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import psycopg
import shapely

from bench.report import Result
from bench.risk import worst_trips
from bench.risk.answers import Answer, Walks
from bench.risk.cities import BALTIMORE, City
from bench.risk.police import is_outdoors
from bench.risk.rivals import Rivals, passed
from bench.risk.yardstick import Floats

RESAMPLES = 2000
SHORTEST = "the shortest walk"
EQUAL_PEER = "the peer with our penalties"


class Bootstrap:
    """Resamples of the trips and of the places of attacks.

    Many walks pass the same few places, so resampling the trips alone would overstate certainty.
    """

    def __init__(self, trips: int, attacks: Floats) -> None:
        self._places, counts = np.unique(attacks, axis=0, return_counts=True)
        draws = np.random.default_rng(0).poisson(1, (trips + len(counts), 1 + RESAMPLES))
        draws[:, 0] = 1
        self._trips, self._attacks = draws[:trips], draws[trips:] * counts[:, None]

    def totals(self, walks: Sequence[shapely.Geometry]) -> Floats:
        """Return how many attacks the walks pass: first as observed, and then in each resample."""
        return (passed(walks, self._places) @ self._attacks * self._trips).sum(axis=0)


def of_safest(city: City, walks: Sequence[Walks], is_trial: bool) -> Result:
    """Compare the safest walks with the shortest."""
    totals = Bootstrap(len(walks), _later_attacks(city, is_trial)).totals
    shortest, safest = zip(*walks, strict=True)
    ratios = totals(safest) / totals(shortest)
    return _result(city, "the safest walk", SHORTEST, ratios, len(walks), city.violence_goal)


def of_rivals(
    connection: psycopg.Connection, city: City, walks: Sequence[Walks], is_trial: bool
) -> list[Result]:
    """Compare rivals' walks of equal mean length with the shortest, and with the safest walks."""
    period, file = city.period(is_trial), city.crimes
    later = _later_attacks(city, is_trial)
    rivals, totals = Rivals(connection, walks), Bootstrap(len(walks), later).totals
    shortest, safest = zip(*walks, strict=True)
    length = shapely.length(safest).sum() / shapely.length(shortest).sum()
    density = rivals.density(file.attacks(city.known_rows(period), city.srid))
    dangers = {
        "the peer": density,
        EQUAL_PEER: rivals.with_penalties(density),
        "the oracle": rivals.oracle(later),
    }
    ours = totals(safest) / totals(shortest)
    theirs = {
        name: totals(rivals.walks(danger, length)) / totals(rivals.shortest)
        for name, danger in dangers.items()
    }
    if city == BALTIMORE and not is_trial:
        worst_trips.draw(walks, rivals.lines, later, Path(__file__).with_name("worst-trips.png"))
    return [
        *(_result(city, name, SHORTEST, ratios, len(walks)) for name, ratios in theirs.items()),
        _result(
            city, "ours against the peer's", EQUAL_PEER, ours / theirs[EQUAL_PEER], len(walks), 1
        ),
    ]


def _later_attacks(city: City, is_trial: bool) -> Floats:
    rows = city.crimes.rows(city.period(is_trial))
    return city.crimes.attacks(list(filter(is_outdoors, rows)), city.srid)


def _result(
    city: City, what: str, against: str, ratios: Floats, trips: int, most: float | None = None
) -> Result:
    low, high = np.percentile(ratios[1:], [2.5, 97.5])
    measure = f"later violence in {city.title}: {what}"
    against += f": 95 % interval {low:.2f} to {high:.2f}"
    return Result(measure, ratios[0], "times", against, ratios[0], most and f"<= {most}", trips)


def trades(found: Sequence[Answer], city: City) -> list[Result]:
    """Return how many safest walks have more exposure than the shortest, and do not say so."""
    safest = [answer["features"][-1]["properties"] for answer in found]
    worse = [walk for walk in safest if walk["exposure_diff"] > 0]
    silent = [walk for walk in worse if "more reported crime" not in (walk["warning"] or "")]
    measure, count = f"safest walks with more exposure in {city.title}", len(safest)
    return [
        Result(measure, 100 * len(worse) / count, "%", rounds=count),
        Result(f"unannounced {measure}", 100 * len(silent) / count, "%", goal="<= 0", rounds=count),
    ]
