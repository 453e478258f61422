"""Time the calls that read a wide area, in turns with calls that read a small one."""

import math
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import median

import httpx

from bench.report import Result
from bench.routing.guided import CONSOLE_OPTIONS
from bench.routing.trips import AT, Position, Trip

ROUNDS, PLACES, SLOW_PLACES = 3, 15, 3
WALK = "a guided walk of 2 km"
COMPARISONS = (
    ("help_nearby", WALK, "<= 2"),
    ("reachable_safely, 15 minutes", WALK, None),
    ("reachable_safely, 60 minutes", WALK, None),
    ("risk tile at zoom 10", "risk tile at zoom 14", "<= 10"),
    ("risk tile at zoom 12", "risk tile at zoom 14", None),
    ("streets tile at zoom 10", "streets tile at zoom 14", None),
    ("incidents tile at zoom 10", "incidents tile at zoom 14", None),
)


def compare(client: httpx.Client, trips: Sequence[Trip]) -> Iterator[Result]:
    """Yield, for each comparison, the round whose ratio is the median."""
    _warm_up, *rounds = (one_round(client, trips[:PLACES]) for _ in range(ROUNDS + 1))
    for name, base, goal in COMPARISONS:
        ranked = sorted((each[name] / each[base], each[name], each[base]) for each in rounds)
        ratio, own, other = ranked[ROUNDS // 2]
        yield Result(f"{name}, p50", own, "ms", f"{base}: {other:.1f} ms", ratio, goal, ROUNDS)


def one_round(client: httpx.Client, trips: Sequence[Trip]) -> dict[str, float]:
    """Make the calls at the start of each trip in turn. Returns the medians in ms."""
    times: dict[str, list[float]] = defaultdict(list)

    def call(name: str, url: httpx.URL | str, body: object = None) -> None:
        begun = time.perf_counter()
        client.request("POST" if body else "GET", url, json=body).raise_for_status()
        times[name].append(1000 * (time.perf_counter() - begun))

    def tiles(layer: str, position: Position, *zooms: int) -> None:
        x = (position[0] + 180) / 360
        y = (1 - math.asinh(math.tan(math.radians(position[1]))) / math.pi) / 2
        for z in zooms:
            path = f"/tiles/{layer}/{z}/{int(x * 2**z)}/{int(y * 2**z)}.mvt?hour=119"
            call(f"{layer} tile at zoom {z}", client.base_url.join(path))

    for number, trip in enumerate(trips):
        here = {"lon": trip.start[0], "lat": trip.start[1], "at": AT.isoformat()}
        call(WALK, "safe_routes", trip.arguments() | {"guidance": CONSOLE_OPTIONS})
        call("help_nearby", "help_nearby", here)
        tiles("risk", trip.start, 14, 12, 10)
        if number < SLOW_PLACES:
            tiles("streets", trip.start, 14, 10)
            tiles("incidents", trip.start, 14, 10)
            for minutes in (15, 60):
                name = f"reachable_safely, {minutes} minutes"
                call(name, "reachable_safely", here | {"minutes": minutes})
    return {name: median(each) for name, each in times.items()}
