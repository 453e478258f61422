"""Load Porto with synthetic crimes, and draw the trips that are timed in it."""

import math
import random
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import psycopg

from bench.harness.calls import trip_between
from bench.harness.cities import load_porto, map_of
from bench.harness.postgres import BenchServer, bench_server
from tests.support.serving import raise_limits

PORTO = map_of("Porto")
GOAL_DISTANCE_M = 2000
PAIRS, SEED = 40, 20141205
# Use more pairs at GOAL_DISTANCE_M. With only 40, the 95th percentile would be just the third
# slowest pair.
GOAL_PAIRS = 100
AT = datetime(2014, 12, 5, 22, tzinfo=UTC)
Position = tuple[float, float]


@dataclass
class Trip:
    """A pair of positions and its measurements, in milliseconds and metres."""

    start: Position
    end: Position
    distance_m: int
    questions: dict[int, bytes] = field(default_factory=dict)
    """The request to the route engine for each aversion (the weight of risk against length)."""
    valhalla_ms: list[float] = field(default_factory=list)
    ours_ms: dict[str, list[float]] = field(default_factory=dict)
    valhalla_m: float | None = None
    ours_m: float | None = None

    def arguments(self, *aversions: float) -> dict[str, Any]:
        """Return the arguments of `safe_routes`. Without aversions, its defaults apply."""
        ends = trip_between((*self.start, *self.end))
        chosen = {"aversions": aversions} if aversions else {}
        return {**ends, "depart_at": AT.isoformat(), **chosen}


@contextmanager
def porto() -> Iterator[tuple[BenchServer, psycopg.Connection]]:
    """Start a server that has Porto, 100,000 crimes and rate limits that are never reached."""
    with bench_server() as server, server.connect() as connection:
        load_porto(server, 100_000, SEED)
        raise_limits(connection)
        connection.execute("vacuum analyze")  # Autovacuum would do this during the first round.
        yield server, connection


def choose_trips(connection: psycopg.Connection, distance_m: int) -> Iterator[Trip]:
    """Yield trips between random vertices that are `distance_m` apart, within 5 %.

    All vertices belong to the largest connected component of the street network.
    """
    vertices = connection.execute("""
        select x_m, y_m, st_x(geom), st_y(geom) from core.road_vertices
        where vertex_id in (select source from core.road_links where component = 1)
        order by vertex_id
    """).fetchall()
    dice = random.Random(SEED + distance_m)
    for _ in range(GOAL_PAIRS if distance_m == GOAL_DISTANCE_M else PAIRS):
        while True:
            x, y, *start = dice.choice(vertices)
            ends = [
                (lon, lat)
                for x2, y2, lon, lat in dice.sample(vertices, 2000)
                if abs(math.hypot(x2 - x, y2 - y) / distance_m - 1) < 0.05
            ]
            if ends:
                yield Trip((start[0], start[1]), ends[0], distance_m)
                break
