"""Measure how much the avoidance of traffic and isolated ways slows down searches and imports."""

import json
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median, median_low

from bench.harness.commits import checked_out, start_in
from bench.report import REPOSITORY, Result
from bench.risk.answers import NIGHT, PORTO, WASHINGTON
from bench.risk.night_walks import washington_pairs

BASELINE = "9f1e343"
"""The last commit whose walks ignore traffic."""
WITHOUT_ISOLATION = "6ff6b81"
"""The last commit whose import reads streets only. Imports are compared with it."""
ROUNDS = 3
Probe = Callable[..., float]


@contextmanager
def probe(checkout: Path) -> Iterator[Probe]:
    """Run probe.py with the code of a checkout. Yields a function that sends it a request."""
    with start_in(checkout, "risk/probe.py") as process:

        def ask(**request: object) -> float:
            print(json.dumps(request), file=process.stdin, flush=True)
            return float(process.stdout.readline())

        yield ask


def run() -> list[Result]:
    """Compare this checkout with each of the earlier commits."""
    with probe(REPOSITORY) as now:
        with checked_out(BASELINE) as old, probe(old) as before:
            results = walks(before, now)
        with checked_out(WITHOUT_ISOLATION) as old, probe(old) as before:
            return [*results, *imports(before, now)]


def walks(before: Probe, now: Probe) -> list[Result]:
    """Time each trip alternately on both checkouts, and return the round with the median ratio.

    The first round is an uncounted warm-up.
    """
    names, pairs = ("from_lon", "from_lat", "to_lon", "to_lat"), washington_pairs()
    night = NIGHT + WASHINGTON.utc_offset
    trips = [dict(zip(names, pair, strict=True), depart_at=night) for pair in pairs]
    rounds = []
    for _ in range(1 + ROUNDS):
        times = [(before(**trip), now(**trip)) for trip in trips]
        theirs, ours = (1000 * median(each) for each in zip(*times, strict=True))
        rounds.append((ours / theirs, ours, theirs))
    ratio, ours, theirs = median_low(rounds[1:])
    peer = f"commit {BASELINE}: {theirs:.2f} ms"
    measure = "safe_routes after dark, without HTTP, p50"
    return [Result(measure, ours, "ms", peer, ratio, "<= 1.1", ROUNDS)]


def imports(before: Probe, now: Probe) -> list[Result]:
    """Time three kinds of import of Porto, alternating between them.

    They are the baseline's import, our import of streets only, and our default import, which
    includes places.
    """
    turns = [(before, {}), (now, {"streets_only": True}), (now, {})]
    file = str(PORTO.osm_file)
    times = [[ask(file=file, options=each) for ask, each in turns] for _ in range(ROUNDS)]
    theirs, streets, everything = (median(each) for each in zip(*times, strict=True))
    peer = f"commit {WITHOUT_ISOLATION}: {theirs:.1f} s"
    return [
        Result(
            f"CPU of an import of Porto, {what}", ours, "s", peer, ours / theirs, "<= 1.4", ROUNDS
        )
        for what, ours in (("streets alone", streets), ("with places and base map", everything))
    ]
