"""Measure the accuracy and speed of place search, and what places add to an import and an alert."""

import argparse
import http.client
import json
import os
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path
from random import Random
from statistics import median, quantiles
from typing import Any

import psycopg

from bench.harness.cities import load_map, map_of
from bench.harness.figures import seconds_of
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import SAFEROUTE
from bench.harness.servers import api, bench_redis, pair, settings_for
from bench.places import alerts, doors, large_city, spellings
from bench.places.queries import Case, cases
from bench.report import Result, update_result

HERE = Path(__file__).parent
NUMBER_FIRST = {"Helsinki": False, "Baltimore": True, "Monaco": True}
DRAWN, ROUNDS, SEED, MILLION = 500, 3, 40, 1_000_000
Call = Callable[[], Any]


def load(server: BenchServer, city: str) -> list[Case]:
    """Import a city, and generate search queries from its OSM file."""
    load_map(server.owner, city)
    query = "select core.bounds_array(walkable_bounds)::float8[] from core.cities where name = %s"
    with server.connect() as connection:
        connection.execute("vacuum analyze")
        [(bounds,)] = connection.execute(query, [city])
    return cases(map_of(city), bounds, DRAWN, NUMBER_FIRST[city], Random(SEED))


def accuracy(city: str, drawn: Sequence[Case], answers: Sequence[Any]) -> Iterator[Result]:
    for rank, label, goal in ((1, "first", ">= 90"), (5, "among the first five", ">= 97")):
        pairs = zip(drawn, answers, strict=True)
        right = sum(any(map(case.is_right, answer[:rank])) for case, answer in pairs)
        yield Result(
            f"{city}: the right result is {label}", 100 * right / len(drawn), "%", goal=goal
        )


def p95(calls: Mapping[str, Sequence[Call]]) -> dict[str, float]:
    """Run all calls several times, alternating between the named groups.

    For each group, return the 95th percentile of its calls' fastest times, in ms.
    """
    times: dict[str, list[float]] = defaultdict(list)
    turns = list(zip(*calls.values(), strict=True))
    for _ in range(ROUNDS):
        for turn in turns:
            for name, call in zip(calls, turn, strict=True):
                times[name].append(1000 * seconds_of(call))
    return {
        name: quantiles([min(each[n :: len(turns)]) for n in range(len(turns))], n=20)[18]
        for name, each in times.items()
    }


def search() -> Iterator[Result]:
    """Search three cities over HTTP, through one API process on a standby."""
    with pair() as servers, bench_redis() as redis:
        drawn = {city: load(servers.primary, city) for city in NUMBER_FIRST}
        with psycopg.connect(servers.primary.conninfo()) as connection:
            connection.execute("delete from core.rate_limits")
        with api(servers, redis) as port:
            client = http.client.HTTPConnection("127.0.0.1", port)

            def post(function: str, **arguments: object) -> Any:
                headers = {"Content-Type": "application/json"}
                client.request("POST", f"/rpc/{function}", json.dumps(arguments), headers)
                answer = client.getresponse()
                body = answer.read()
                assert answer.status == 200, body
                return json.loads(body)

            def searching(case: Case, length: int | None = None) -> Call:
                query = case.query[:length]
                return partial(post, "search_places", query=query, lon=case.lon, lat=case.lat)

            answers = {city: [searching(case)() for case in drawn[city]] for city in drawn}
            for city in drawn:
                yield from accuracy(city, drawn[city], answers[city])
            rng, timed = Random(SEED), drawn["Helsinki"] + drawn["Baltimore"]
            on_street = [
                {"lon": street["lon"], "lat": street["lat"]}
                for city in ("Helsinki", "Baltimore")
                for letter in "aeks"
                for street in post("search_streets", query=letter, city=city)
            ]
            found = p95(
                {
                    "whole queries": [searching(case) for case in timed],
                    "while typing": [searching(c, rng.randint(1, len(c.query))) for c in timed],
                    "risk_at": [partial(post, "risk_at", **rng.choice(on_street)) for _ in timed],
                }
            )
    peer = found.pop("risk_at")
    for name, own in found.items():
        measure, against = f"search over HTTP, {name}, p95", f"risk_at: {peer:.2f} ms"
        yield Result(measure, own, "ms", against, own / peer, "<= 3", ROUNDS)


def addresses() -> Iterator[Result]:
    """Search one database of three cities for addresses as people write them."""
    with bench_server() as server:
        drawn = {city: load(server, city) for city in NUMBER_FIRST}
        with server.connect() as connection:
            yield from spellings.results(connection, drawn)


def million() -> Iterator[Result]:
    """Compare search times in a map of a million places and in Helsinki.

    Each map is on its own server, and is queried without HTTP.
    """
    with bench_server() as small, bench_server() as large, tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "large.osm.pbf"
        many = large_city.write(map_of("Porto"), path, MILLION, DRAWN, Random(SEED))
        seconds, megabytes = run_import(large, path, "Large")
        yield Result("a million places: import", seconds, "s")
        yield Result("a million places: memory of the import", megabytes, "MB")
        few = load(small, "Helsinki")
        with small.connect() as to_small, large.connect() as to_large:
            to_large.execute("vacuum analyze")

            def ask(connection: psycopg.Connection, case: Case) -> Any:
                arguments = [case.query, case.lon, case.lat]
                return next(connection.execute("select api.search_places(%s, %s, %s)", arguments))

            found = p95(
                {
                    "small": [partial(ask, to_small, case) for case in few],
                    "large": [partial(ask, to_large, case) for case in many],
                }
            )
    own, peer = found["large"], found["small"]
    against = f"Helsinki: {peer:.2f} ms"
    yield Result("a million places: search, p95", own, "ms", against, own / peer, "<= 3", ROUNDS)


def run_import(server: BenchServer, path: Path, city: str, *flags: str) -> tuple[float, float]:
    """Run `saferoute import osm`. Return its seconds and its peak memory in MB."""
    environment = settings_for(server)
    command = [*SAFEROUTE, "import", "osm", path, "--city", city]
    began = time.perf_counter()
    with subprocess.Popen([*command, *flags], env=environment, stdout=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if status:
        sys.exit(f"the import of {path} failed")
    return time.perf_counter() - began, usage.ru_maxrss / 1024


def imports() -> Iterator[Result]:
    """Import each city with and without places, in turns."""
    with bench_server() as server:
        for city in ("Helsinki", "Baltimore"):
            runs = [
                run_import(server, map_of(city), city, *flags)
                for _ in range(ROUNDS)
                for flags in ((), ("--streets-only",))
            ]
            for at, (what, unit, goal) in enumerate(
                (("time", "s", "<= 2"), ("memory", "MB", None))
            ):
                own, peer = (median(run[at] for run in runs[first::2]) for first in (0, 1))
                measure, against = f"import of {city}: {what}", f"streets alone: {peer:.3g} {unit}"
                yield Result(measure, own, unit, against, own / peer, goal, ROUNDS)


def ends() -> Iterator[Result]:
    """Walk to every address of two cities at night."""
    with bench_server() as server:
        for city in ("Baltimore", "Helsinki"):
            load(server, city)
            with server.connect() as connection:
                yield from doors.results(connection, city, map_of(city))


PARTS: dict[str, Callable[[], Any]] = {
    "search": search,
    "addresses": addresses,
    "million": million,
    "imports": imports,
    "doors": ends,
    "alerts": alerts.results,
}


def main() -> None:
    """Measure, and replace the measured figures in result.json."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--part", choices=PARTS, action="append", help="default: all")
    results = [each for part in parser.parse_args().part or PARTS for each in PARTS[part]()]
    update_result(HERE, "Places", results)


if __name__ == "__main__":
    main()
