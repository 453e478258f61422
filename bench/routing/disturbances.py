"""Ask for walks at a steady rate while the engine has other work, in turns with a control."""

import csv
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import timedelta
from itertools import cycle
from pathlib import Path
from statistics import quantiles

import httpx
import psycopg

from bench.harness.calls import CONSOLE_OPTIONS
from bench.harness.postgres import BenchServer
from bench.report import Result
from bench.routing.trips import Trip
from common.system.paths import REPOSITORY

ROUNDS, PHASE_S, CALLS_PER_S, DEPARTURES = 3, 30, 3, 6
IMPORT = """
import pathlib, sys
from ops.loading.crimes.loading import Request, load
assert load(sys.argv[1], pathlib.Path(sys.argv[2]), Request(sys.argv[3], source="police")).loaded
"""


@dataclass
class Scene:
    """A served city, and what can happen to it. Each event returns when it is over."""

    server: BenchServer
    connection: psycopg.Connection
    client: httpx.Client
    trips: Sequence[Trip]
    crimes: Path
    folder: Path
    hours_ahead: int = 0
    failed_departures: int = 0

    def rest(self) -> None:
        time.sleep(PHASE_S)

    def change_hour(self) -> None:
        """Move the city one time zone east, which to the engine is the start of the next hour."""
        self.hours_ahead += 1
        zone = f"Etc/GMT-{self.hours_ahead}"
        self.connection.execute("update core.cities set time_zone = %s", [zone])
        # A new time zone would make the next import rebuild all risk, which a new hour does not.
        self.connection.execute(
            "update core.city_risk set map_digest = (core.city_risk_inputs(city_id)).map_digest"
        )
        self.rest()

    def compare_departures(self) -> None:
        for trip in self.trips[:DEPARTURES]:
            asked = trip.arguments() | {"depart_at": None}
            self.failed_departures += self.client.post("safest_departure", json=asked).is_error
            time.sleep(PHASE_S / DEPARTURES)

    def write_day(self) -> None:
        """Write the crimes of the day after the last, as copies of those 52 weeks earlier."""
        [[last]] = self.connection.execute("select max(occurred_at)::date from core.crime_data")
        day, model = (str(last + timedelta(days)) for days in (1, -363))
        with self.crimes.open() as source, (self.folder / "day.csv").open("w") as target:
            writer = csv.writer(target)
            writer.writerow(next(rows := csv.reader(source)))
            for key, at, *rest in rows:
                if at.startswith(model):
                    writer.writerow([f"{day}-{key}", at.replace(model, day), *rest])

    def import_day(self) -> None:
        [[city]] = self.connection.execute("select name from core.cities")
        arguments = self.server.owner, self.folder / "day.csv", city
        subprocess.run([sys.executable, "-c", IMPORT, *arguments], cwd=REPOSITORY, check=True)
        self.rest()  # The engine reloads the city now.

    def walks_during(self, event: Callable[[], None]) -> list[tuple[float, bool]]:
        """Return, for each call, the milliseconds since it was due and whether it failed."""

        def call(trip: Trip, due: float) -> tuple[float, bool]:
            asked = trip.arguments() | CONSOLE_OPTIONS | {"depart_at": None}
            has_failed = self.client.post("safe_routes", json=asked).is_error
            return 1000 * (time.monotonic() - due), has_failed

        with ThreadPoolExecutor(100) as threads:
            happening, calls, due = threads.submit(event), [], time.monotonic()
            for trip in cycle(self.trips):
                if happening.done():
                    break
                calls.append(threads.submit(call, trip, due))
                due += 1 / CALLS_PER_S
                time.sleep(max(0, due - time.monotonic()))
        happening.result()
        return [each.result() for each in calls]


def compare(scene: Scene) -> Iterator[Result]:
    """Yield the failed calls and the 99th percentile of each event, over all rounds."""
    events = {
        "control": scene.rest,
        "a change of hour": scene.change_hour,
        "safest_departure": scene.compare_departures,
        "one more day of crimes": scene.import_day,
    }
    scene.walks_during(scene.change_hour)  # warm-up
    calls: dict[str, list[tuple[float, bool]]] = defaultdict(list)
    for _ in range(ROUNDS):
        scene.write_day()
        for name, event in events.items():
            calls[name] += scene.walks_during(event)
    p99 = {name: quantiles([ms for ms, _ in each], n=100)[98] for name, each in calls.items()}
    control = p99.pop("control")
    for name, own in p99.items():
        title, against = f"walks during {name}", f"control: {control:.0f} ms"
        failed, total = sum(has_failed for _, has_failed in calls[name]), len(calls[name])
        yield Result(f"{title}, failed", failed, "calls", f"{total} calls", None, "<= 0", ROUNDS)
        yield Result(f"{title}, p99", own, "ms", against, own / control, "<= 3", ROUNDS)
    failed, against = scene.failed_departures, f"{ROUNDS * DEPARTURES} calls"
    yield Result("safest_departure, failed", failed, "calls", against, None, "<= 0", ROUNDS)
