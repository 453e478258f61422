"""`python -m bench.import.daily MAP CRIMES`: one more day from a feed, against its first import.

CRIMES is a CSV file in the order of its column `date`, which ends in this month or the last.
"""

import csv
import os
import re
import shutil
import sys
import tempfile
from bisect import bisect_left
from dataclasses import dataclass
from datetime import date, timedelta
from operator import itemgetter
from pathlib import Path
from statistics import median

from bench.harness.postgres import BenchServer, bench_server, one
from bench.harness.processes import saferoute
from bench.harness.servers import settings_for
from bench.report import Result, update_result
from ops.loading.streets import command as streets
from tests.support.portals import ADDRESSES, Portals, serving

DATE = itemgetter("date")
WAL_MB = "select (pg_current_wal_insert_lsn() - '0/0') / 1e6::float8"


@dataclass(frozen=True)
class Cost:
    """The sums over a command and its database sessions."""

    cpu_s: float
    wal_mb: float


class Feed:
    """A Socrata stand-in that publishes a file day by day, and the server that imports it."""

    def __init__(self, server: BenchServer, portal: Portals, crimes: Path, downloads: Path) -> None:
        self.server, self.portal, self.downloads = server, portal, downloads
        with crimes.open() as file:
            self.rows = list(csv.DictReader(file))
        portal.reset([], ["date"], page=50_000)
        # The stand-in's own search would read a million rows for each page.
        portal._where = self._where  # type: ignore[method-assign, assignment]

    def _where(self, condition: str) -> list[dict[str, str]]:
        rows: list[dict[str, str]] = self.portal.rows
        limits = re.findall(r"(<|>=) '([\d-]+)", condition)
        at = {sign: bisect_left(rows, day, key=DATE) for sign, day in limits}
        return [] if "is null" in condition else rows[at.get(">=") : at.get("<")]

    def publish(self, days_left: int) -> None:
        """Offer the file without its last days."""
        end = date.fromisoformat(DATE(self.rows[-1])[:10]) + timedelta(days=1 - days_left)
        self.portal.rows = self.rows[: bisect_left(self.rows, str(end), key=DATE)]
        self.portal.edition += 1

    def measure(self, days_left: int, *words: str) -> Cost:
        """Publish, and run the command after the vacuum and checkpoint that a day would bring."""
        self.publish(days_left)
        environment = settings_for(self.server) | {"TMPDIR": str(self.downloads)}
        with self.server.connect() as connection:
            connection.execute("vacuum (parallel 0)")
            connection.execute("checkpoint")
            before = sum(os.times()[2:4]) + self.server.cpu_of_ended_sessions()
            old_wal_mb = one(connection, WAL_MB)
            print(saferoute(environment, "feeds", *words), end="")
            cpu_s = sum(os.times()[2:4]) + self.server.cpu_of_ended_sessions() - before
            return Cost(cpu_s, one(connection, WAL_MB) - old_wal_mb)


def compare(feed: Feed, city: str) -> list[Result]:
    """Import the feed into a city that has no crimes, and follow it for a month."""
    address = feed.portal.url + ADDRESSES["socrata"]
    first = feed.measure(30, "add", city, address, "--source", "police")
    cases = {"the day after the first import": [feed.measure(29, "refresh")]}
    # Let deferred changes of risk build up, because they make later days more expensive.
    for days_left in range(24, 3, -5):
        feed.measure(days_left, "refresh")
    cases["one more day"] = [feed.measure(days_left, "refresh") for days_left in (3, 2, 1)]
    for copy in feed.downloads.iterdir():
        shutil.rmtree(copy)
    cases["the weekly import of all rows"] = [feed.measure(0, "refresh")]

    results = []
    for case, costs in cases.items():
        for what, field, unit, goal in (("CPU", "cpu_s", "s", 0.05), ("WAL", "wal_mb", "MB", 0.02)):
            ours, whole = median(getattr(cost, field) for cost in costs), getattr(first, field)
            name = f"feed of {len(feed.rows):,} crimes, {case}: {what}"
            bound = f"<= {goal}" if case == "one more day" else None
            against = f"first import: {whole:,.0f} {unit}"
            results.append(Result(name, ours, unit, against, ours / whole, bound, len(costs)))
    return results


def main(city_map: Path, crimes: Path) -> None:
    with (
        bench_server({"autovacuum": "off", "shared_buffers": "256MB"}) as server,
        serving() as portal,
        tempfile.TemporaryDirectory() as downloads,
    ):
        streets.load(server.owner, city_map, "City")
        results = compare(Feed(server, portal, crimes, Path(downloads)), "City")
    update_result(Path(__file__).parent, "One more day of crimes", results)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
