"""Compare the calls that apps make, with turn-by-turn guidance, with Valhalla's directions."""

import socket
from collections import defaultdict
from collections.abc import Iterator, Sequence
from statistics import median

from bench.harness.calls import CONSOLE_OPTIONS
from bench.harness.figures import median_round
from bench.harness.processes import Process, temporary_folder
from bench.report import Result
from bench.routing import services
from bench.routing.peer import PEER, ask_valhalla, valhalla_peer
from bench.routing.trips import AT, GOAL_DISTANCE_M, Trip, choose_trips, porto

ROUNDS = 3
ONE_WALK = "/route/v1, one walk with steps"
CONSOLE = "the console's call, all walks, the safest with guidance"
GOALS = {ONE_WALK: "<= 1.5", CONSOLE: "<= 2.5"}
WITH_VOICE = {"format": "osrm", "voice_instructions": True}
SAME_WORK = {
    ONE_WALK: (f"{PEER}, with voice and banners", WITH_VOICE | {"banner_instructions": True}),
    CONSOLE: (f"{PEER}, with voice and alternatives", WITH_VOICE | {"alternates": 2}),
}
"""For each call, the name and the options of the request that asks Valhalla for as much."""


def measure() -> list[Result]:
    """Time both calls over HTTP for trips of 2 km at night."""
    with (
        porto() as (server, connection),
        temporary_folder() as folder,
        valhalla_peer(folder) as peer,
        services.api(server, folder) as api,
    ):
        return list(compare(api, peer, list(choose_trips(connection, GOAL_DISTANCE_M))))


def compare(api: socket.socket, peer: Process, trips: Sequence[Trip]) -> Iterator[Result]:
    """Yield, for each call, the median round against Valhalla's plain walk and its same work."""
    # A closed gate can leave a pair without a walk, and a refusal must not count as a fast answer.
    walkable = [trip for trip in trips if services.ask(api, requests(trip)[CONSOLE])[1]]
    _warm_up, *rounds = (one_round(api, peer, walkable) for _ in range(ROUNDS + 1))
    for name, goal in GOALS.items():
        own, other = median_round(rounds, name, PEER)
        against = f"{PEER}, one walk with directions: {other:.2f} ms"
        yield Result(f"2 km, {name}, p50", own, "ms", against, own / other, goal, ROUNDS)
        same, _ = SAME_WORK[name]
        own, other = median_round(rounds, name, same)
        against = f"{same}: {other:.2f} ms"
        yield Result(
            f"same work at 2 km, {name}, p50", own, "ms", against, own / other, None, ROUNDS
        )


def one_round(api: socket.socket, peer: Process, trips: Sequence[Trip]) -> dict[str, float]:
    """Ask Valhalla and make both calls for each trip in turn. Returns the medians in ms."""
    times: dict[str, list[float]] = defaultdict(list)
    for trip in trips:
        times[PEER].append(ask_valhalla(peer, trip)[0])
        for name, request in requests(trip).items():
            times[name].append(services.ask(api, request)[0])
        for name, options in SAME_WORK.values():
            times[name].append(ask_valhalla(peer, trip, **options)[0])
    return {name: median(each) for name, each in times.items()}


def requests(trip: Trip) -> dict[str, bytes]:
    """Return the HTTP request of each call."""
    ends = ";".join(f"{lon},{lat}" for lon, lat in (trip.start, trip.end))
    query = f"steps=true&depart_at={AT:%Y-%m-%dT%H:%M:%SZ}"
    return {
        ONE_WALK: services.get(f"/route/v1/safest/{ends}?{query}"),
        CONSOLE: services.rpc(trip.arguments() | CONSOLE_OPTIONS),
    }
