"""Time the calls that read a wide area, in turns with calls that read a small one."""

import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import median

import httpx

from bench.harness.calls import CONSOLE_OPTIONS, tile_at
from bench.harness.figures import median_round
from bench.report import Result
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
        own, other = median_round(rounds, name, base)
        against = f"{base}: {other:.1f} ms"
        yield Result(f"{name}, p50", own, "ms", against, own / other, goal, ROUNDS)


def one_round(client: httpx.Client, trips: Sequence[Trip]) -> dict[str, float]:
    """Make the calls at the start of each trip in turn. Returns the medians in ms."""
    times: dict[str, list[float]] = defaultdict(list)

    def call(name: str, url: httpx.URL | str, body: object = None) -> None:
        begun = time.perf_counter()
        client.request("POST" if body else "GET", url, json=body).raise_for_status()
        times[name].append(1000 * (time.perf_counter() - begun))

    def tiles(layer: str, position: Position, *zooms: int) -> None:
        for z in zooms:
            x, y = tile_at(*position, z)
            path = f"/tiles/{layer}/{z}/{x}/{y}.mvt?hour=119"
            call(f"{layer} tile at zoom {z}", client.base_url.join(path))

    for number, trip in enumerate(trips):
        here = {"lon": trip.start[0], "lat": trip.start[1], "at": AT.isoformat()}
        call(WALK, "safe_routes", trip.arguments() | CONSOLE_OPTIONS)
        call("help_nearby", "help_nearby", here)
        tiles("risk", trip.start, 14, 12, 10)
        if number < SLOW_PLACES:
            tiles("streets", trip.start, 14, 10)
            tiles("incidents", trip.start, 14, 10)
            for minutes in (15, 60):
                name = f"reachable_safely, {minutes} minutes"
                call(name, "reachable_safely", here | {"minutes": minutes})
    return {name: median(each) for name, each in times.items()}
