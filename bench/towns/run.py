"""Compare the cost of a walker's calls and of maintenance in databases with one and many towns."""

from collections import defaultdict
from pathlib import Path
from statistics import median

from bench.harness.postgres import bench_server
from bench.harness.servers import bench_redis
from bench.report import Result, write_result
from bench.towns import data
from bench.towns.site import EVENING, Site

ONE, THIRTY, HUNDRED, FINE = "one town", "30 towns", "100 towns", "30 towns in the regions of 1.4"
TOWNS = {ONE: 1, THIRTY: 30, HUNDRED: 100, FINE: 30}
WARM_UPS, EVENINGS, JOBS = 7, 31, 3
OPTIONS = {"fsync": "off", "autovacuum": "off"}


def main() -> None:
    """Build the databases, measure them in turns, and write the result."""
    with bench_server(OPTIONS) as server, bench_redis() as redis:
        sites = {}
        for number, (title, towns) in enumerate(TOWNS.items()):
            print(f"Building {title}", flush=True)
            data.build(server, f"towns_{number}", towns, has_fine_regions=title == FINE)
            sites[title] = Site(server, redis, f"towns_{number}", towns)
        results = [
            Result(f"leaves of {title}", site.leaves, "tables", goal=_goal(title, HUNDRED, 2000))
            for title, site in sites.items()
        ]
        results += _calls(sites, is_planned_again=False) + _calls(sites, is_planned_again=True)
        results += _maintenance(sites)
    write_result(Path(__file__).parent, "One town and many", results)


def _calls(sites: dict[str, Site], *, is_planned_again: bool) -> list[Result]:
    """Return a result for the call that has grown most in each of the large databases."""
    seconds: dict[tuple[str, str], list[float]] = defaultdict(list)
    for _ in range(WARM_UPS + EVENINGS):
        evenings = {
            title: sites[title].evening(is_planned_again=is_planned_again)
            for title in (ONE, HUNDRED, FINE)
        }
        for call in EVENING:
            for title, evening in evenings.items():
                seconds[title, call].append(next(evening))
    ms = {key: 1000 * median(each[WARM_UPS:]) for key, each in seconds.items()}
    results, kind = [], "planned again" if is_planned_again else "warm"
    for title in (HUNDRED, FINE):
        ratio, call = max((ms[title, call] / ms[ONE, call], call) for call in EVENING)
        measure = f"{title}: the {kind} call that grows most, {call}"
        results.append(Result(measure, ms[title, call], "ms", ONE, ratio, "<= 1.3", EVENINGS))
    return results


def _maintenance(sites: dict[str, Site]) -> list[Result]:
    seconds: dict[tuple[str, str], list[float]] = defaultdict(list)
    jobs = list(sites[ONE].maintenance())
    for job in jobs * JOBS:
        for title in (ONE, THIRTY, FINE):
            seconds[title, job].append(sites[title].maintenance()[job]())
    ms = {key: 1000 * median(each) for key, each in seconds.items()}
    return [
        Result(
            f"{title}: {job}",
            ms[title, job],
            "ms",
            against=ONE,
            ratio=ms[title, job] / ms[ONE, job],
            goal=_goal(title, THIRTY, 2),
            rounds=JOBS,
        )
        for title in (THIRTY, FINE)
        for job in jobs
    ]


def _goal(title: str, judged: str, most: int) -> str | None:
    return f"<= {most}" if title == judged else None


if __name__ == "__main__":
    main()
