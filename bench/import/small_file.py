"""`python -m bench.import.small_file`: twenty new crimes on top of ten years, against one year."""

import random
import time
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import date, timedelta
from pathlib import Path
from statistics import median

from bench.harness.crimes import CRIME_COLUMNS
from bench.harness.postgres import BenchServer, bench_server, one
from bench.harness.processes import saferoute, temporary_folder
from bench.harness.servers import settings_for
from bench.report import Result, update_result
from ops.loading.streets import command as streets
from tests.support.small_map import GRID, write_map

ROUNDS = 3
STORED_PER_DAY, NEW = 10, 20
END = date(2025, 1, 1)
KINDS = ("Robbery", "Assault", "Theft", "Burglary")
SPLIT = "select core.split_region(prefix) from core.regions"
MAKE_MONTH = """
select core.make_period('core.crime_data', %s::date + 14, array(select prefix from core.regions))
"""
LEAVES = "select count(*) from core.periods('core.crime_data') as p, core.leaves(p.period)"


def import_days(server: BenchServer, days: Iterable[date], per_day: int) -> float:
    """Import made-up crimes with the command, and return its seconds."""
    lines = ["id,time,lon,lat,category"]
    for day in days:
        dice = random.Random(day.toordinal())
        for number in range(per_day):
            at = f"{day} {dice.randrange(8, 24):02}:{dice.randrange(60):02}"
            place = f"{dice.uniform(7.4, 7.42):.5f},{dice.uniform(43.7, 43.72):.5f}"
            lines.append(f"{day}-{number},{at},{place},{dice.choice(KINDS)}")
    with temporary_folder() as folder:
        (file := folder / "crimes.csv").write_text("\n".join(lines))
        flags = ("--city", "Town", "--source", "police", "--map", CRIME_COLUMNS)
        start = time.perf_counter()
        saferoute(settings_for(server), "import", "crime", str(file), *flags)
        return time.perf_counter() - start


@contextmanager
def town_with(years: int) -> Iterator[BenchServer]:
    """Run a server whose only region is split, so that each stored month has 33 leaves."""
    first = END.replace(year=END.year - years)
    days = [first + timedelta(n) for n in range((END - first).days)]
    with bench_server({"autovacuum": "off"}) as server, temporary_folder() as folder:
        streets.load(server.owner, write_map(folder / "town.osm.pbf", GRID), "Town")
        with server.connect("saferoute_owner") as connection:
            connection.execute(SPLIT)
            for month in (day for day in days if day.day == 1):
                connection.execute(MAKE_MONTH, [month])
            print(f"Filling {one(connection, LEAVES):,} leaves", flush=True)
        import_days(server, days, STORED_PER_DAY)
        yield server


def main() -> None:
    with town_with(1) as short, town_with(10) as long:
        rounds = [
            [import_days(server, [END + timedelta(n)], NEW) for server in (short, long)]
            for n in range(ROUNDS)
        ]
    base, ours = map(median, zip(*rounds, strict=True))
    name, against = "20 new crimes on top of ten years", f"on top of one year: {base:.1f} s"
    result = Result(name, ours, "s", against, ours / base, "<= 2", ROUNDS)
    update_result(Path(__file__).parent, "A small crime file", [result])


if __name__ == "__main__":
    main()
