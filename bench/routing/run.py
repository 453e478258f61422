"""Benchmark routing in Porto.

The route engine and `safe_routes` are compared with Valhalla for speed and length, and with
pgRouting's Dijkstra to check that the walks are optimal.
"""

import argparse
import json
import math
import random
from collections.abc import Iterator, Sequence
from pathlib import Path
from statistics import mean, median
from typing import Any

import numpy as np
import psycopg
from rich.console import Console
from rich.progress import track

from bench.harness.figures import p50_and_p95, seconds_of
from bench.harness.postgres import one
from bench.harness.processes import Process, temporary_folder
from bench.report import Result, update_result
from bench.routing import dusk, guided, large, large_map, services
from bench.routing.oracle import least_cost
from bench.routing.peer import PEER, ask_valhalla, valhalla_peer
from bench.routing.trips import (
    AT,
    GOAL_DISTANCE_M,
    GOAL_PAIRS,
    PAIRS,
    PORTO,
    SEED,
    Trip,
    choose_trips,
    porto,
)
from routing import reader
from routing.engine import UNKNOWN, Engine
from routing.network import Network

HERE = Path(__file__).parent
DISTANCES_M = (500, 1000, 2000, 5000, 10_000)
ROUNDS = 5
IMPORT_ROUNDS, PORTOS_IN_A_ROW = 3, 5
AVERSIONS = (0, 3, 12)
SEARCH, WHOLE = "search, aversion", "three described walks over HTTP"
PROGRESS = Console(stderr=True)


def walks() -> list[Result]:
    """Measure the speed and quality of route searches, and their speed in a larger city."""
    with porto() as (server, connection), temporary_folder() as folder:
        trips = [trip for d in DISTANCES_M for trip in choose_trips(connection, d)]
        network = read_network(connection, trips)
        engine = Engine(2**30)
        engine.put(network)
        with valhalla_peer(folder) as peer, services.api(server, folder) as api:
            measure(engine, api, peer, trips)
        optimal = [
            is_optimal(connection, engine, trip, number)
            for number, trip in enumerate(track(trips, "Whole graph", console=PROGRESS))
        ]
        places = np.array(
            connection.execute(
                "select x_m, y_m from core.road_vertices where vertex_id in ("
                "select source from core.road_links union select target from core.road_links) "
                "order by vertex_id"
            ).fetchall()
        )
    return [
        *(result for d in DISTANCES_M for result in times(trips, d)),
        lengths(trips),
        Result(
            "answers equal to the optimum of the whole graph",
            100 * sum(optimal) / len(optimal),
            "%",
            f"pgr_dijkstra over all links, {len(optimal)} pairs",
            goal=">= 100",
        ),
        *sizes(network, places),
    ]


def read_network(connection: psycopg.Connection, trips: Sequence[Trip]) -> Network:
    """Fill in each trip's `questions` (requests to the engine), and return the network."""
    for trip in trips:
        for aversion in AVERSIONS:
            asked = json.dumps(trip.arguments(aversion))
            question = one(connection, "select routing.plan_walks(%s)::text", asked)
            trip.questions[aversion] = question.encode()
    [city_id] = reader.versions(connection)
    network = reader.read(connection, city_id)
    assert network is not None
    return network


def measure(engine: Engine, api: Any, peer: Process, trips: Sequence[Trip]) -> None:
    """Time each trip with Valhalla, the route engine and the API, one after the other."""
    for round_number in range(ROUNDS + 1):
        for trip in track(trips, f"Round {round_number} of {ROUNDS}", console=PROGRESS):
            valhalla_ms, trip.valhalla_m = ask_valhalla(peer, trip)
            ours = {
                f"{SEARCH} {a}": 1000 * seconds_of(engine.answer, trip.questions[a])
                for a in AVERSIONS
            }
            ours[WHOLE], answer = services.ask(api, services.rpc(trip.arguments(*AVERSIONS)))
            if round_number == 0:  # warm-up
                trip.ours_m = answer and answer["features"][0]["properties"]["length_m"]
                continue
            trip.valhalla_ms.append(valhalla_ms)
            for name, milliseconds in ours.items():
                trip.ours_ms.setdefault(name, []).append(milliseconds)


def is_optimal(connection: psycopg.Connection, engine: Engine, trip: Trip, number: int) -> bool:
    """Return whether the engine's walk costs the same as the best walk that pgRouting finds.

    The costs may differ by half a millimetre per link, because the engine rounds them. `number` is
    the trip's index, which selects one of AVERSIONS.
    """
    aversion = AVERSIONS[number % len(AVERSIONS)]
    question = json.loads(trip.questions[aversion])
    ends = list(zip(question["edge_ids"], question["fractions"], strict=True))
    is_dark = bool(question.get("is_dark"))
    best = least_cost(connection, question["city_id"], ends[0], ends[1], AT, aversion, is_dark)
    answer = engine.answer(trip.questions[aversion])
    if answer == UNKNOWN or best is None:
        return (answer == UNKNOWN) == (best is None)
    [walk] = [each for each in json.loads(answer) if each["aversion"] == aversion]
    row = connection.execute(
        """
        select sum(abs(u.until - u.since) * core.link_cost(
            l, core.search_risk(l, r.all_factors, r.street_factors, r.mean_risk,
                core.risk_verdict(l.city_id)), %s, %s
        )), count(*)
        from json_populate_record(null::core.found_walk, %s) as w
        cross join unnest(w.edge_ids, w.from_fractions, w.to_fractions) as u (edge_id, since, until)
        inner join core.road_links as l using (edge_id)
        cross join core.risk_terms(%s, %s) as r
        """,
        [aversion, is_dark, json.dumps(walk), question["city_id"], AT],
    ).fetchone()
    assert row is not None
    return math.isclose(row[0], best, abs_tol=0.0005 * row[1])


def times(trips: Sequence[Trip], distance_m: int) -> Iterator[Result]:
    """Yield the median and the 95th percentile of the times for the trips of one distance.

    A trip's time is its median over all rounds.
    """
    chosen = [trip for trip in trips if trip.distance_m == distance_m]
    peers = p50_and_p95([median(trip.valhalla_ms) for trip in chosen])
    for measured in chosen[0].ours_ms:
        ours = p50_and_p95([median(trip.ours_ms[measured]) for trip in chosen])
        goals: tuple[str | None, ...] = ("<= 0.1", "<= 0.1")
        if measured == WHOLE:
            goals = (None, "<= 2") if distance_m == GOAL_DISTANCE_M else (None, None)
        for name, own, other, goal in zip(("p50", "p95"), ours, peers, goals, strict=True):
            yield Result(
                f"{distance_m / 1000:g} km, {measured}, {name}",
                own,
                "ms",
                f"{PEER}, one described walk: {other:.2f} ms",
                own / other,
                goal,
                ROUNDS,
            )


def lengths(trips: Sequence[Trip]) -> Result:
    """Compare the length of our shortest walks with Valhalla's."""
    differences = [
        trip.ours_m / trip.valhalla_m - 1 for trip in trips if trip.ours_m and trip.valhalla_m
    ]
    return Result(
        "length of the shortest walk, median difference",
        100 * abs(median(differences)),
        "%",
        f"{PEER}, {len(differences)} pairs",
        goal="<= 0.2",
    )


def sizes(network: Network, places: Any) -> Iterator[Result]:
    """Compare the engine's times in a city ten times as large with those in Porto."""
    dice = random.Random(SEED)
    near = [
        (start, end)
        for start, end in (dice.sample(range(len(places)), 2) for _ in range(20_000))
        if abs(math.dist(places[start], places[end]) / GOAL_DISTANCE_M - 1) < 0.05
    ]
    single, ten = (large.measure(network, *places.T, copies, near) for copies in (1, large.COPIES))
    against = f"Porto alone, {single.links:,} links"
    for measured, own, other, unit, goal in (
        ("search at 2 km, p50", median(ten.search_us), median(single.search_us), "us", "<= 2"),
        ("order of crossings and hierarchy", ten.import_s, single.import_s, "s", None),
        ("new costs", ten.costs_ms, single.costs_ms, "ms", None),
    ):
        title = f"city of {ten.links:,} links: {measured}"
        yield Result(title, own, unit, f"{against}: {other:.3g} {unit}", own / other, goal)


def imports() -> list[Result]:
    """Compare the mean import time of a map ten times Porto's size with that of Porto.

    The two imports alternate, because the speed of a shared host varies by a quarter within
    minutes. The long import averages out that variation. To do the same for Porto's short import,
    it is repeated until it has run for a similar time.
    """
    with temporary_folder() as folder:
        path = folder / "large.osm.pbf"
        large_map.write(PORTO, path, large.COPIES)
        portos = [PORTO] * PORTOS_IN_A_ROW
        seconds: dict[int, list[float]] = {}
        for turn in track([*portos, *[path, *portos] * IMPORT_ROUNDS], "Imports", console=PROGRESS):
            taken, links = large_map.imported(turn)
            seconds.setdefault(links, []).append(taken)
    few, many = sorted(seconds)
    own, other = mean(seconds[many]), mean(seconds[few])
    spread = f"{min(seconds[few]):.2g} to {max(seconds[few]):.2g}"
    against = f"Porto alone, {few:,} links: {other:.3g} s ({spread})"
    title = f"city of {many:,} links: whole import"
    return [Result(title, own, "s", against, own / other, f"<= {large.COPIES}", IMPORT_ROUNDS)]


def main() -> None:
    """Run the chosen measurements, and update their figures in result.json."""
    parts = {"guided": guided.measure, "dusk": dusk.measure, "walks": walks, "imports": imports}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--part", choices=parts, action="append", help="default: all")
    results = [each for part in parser.parse_args().part or parts for each in parts[part]()]
    pairs = f"{PAIRS} pairs per distance ({GOAL_PAIRS} at 2 km)"
    update_result(HERE, f"Walks in Porto: {pairs}", results)


if __name__ == "__main__":
    main()
