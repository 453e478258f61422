"""Measure how much the avoidance of isolated ways slows down route searches and map imports.

The baseline is the last commit without that feature.
"""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median

from bench.report import REPOSITORY, Result
from bench.risk.night_walks import NIGHT_IN_WASHINGTON, PORTO, washington_pairs
from bench.risk.washington import SHARED

BASELINE = "6ff6b81"
ROUNDS = 3
Probe = Callable[..., float]


@contextmanager
def probe(checkout: Path) -> Iterator[Probe]:
    """Run probe.py with the code of a checkout. Yields a function that sends it a request."""
    with subprocess.Popen(
        [sys.executable, "-P", Path(__file__).with_name("probe.py")],
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout), "SAFEROUTE_SHARED": str(SHARED.resolve())},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:

        def ask(**request: object) -> float:
            print(json.dumps(request), file=process.stdin, flush=True)
            return float(process.stdout.readline())

        yield ask


def run() -> list[Result]:
    """Compare this checkout with BASELINE."""
    with tempfile.TemporaryDirectory(prefix="saferoute-bench-") as folder:
        files = subprocess.check_output(["git", "archive", BASELINE], cwd=REPOSITORY)
        subprocess.run(["tar", "-x"], input=files, cwd=folder, check=True)
        # Give the baseline our cluster.py, so that both PostgreSQL servers get the same settings.
        shutil.copy(REPOSITORY / "bench" / "cluster.py", Path(folder, "bench"))
        with probe(Path(folder)) as before, probe(REPOSITORY) as now:
            return [*walks(before, now), *imports(before, now)]


def walks(before: Probe, now: Probe) -> list[Result]:
    """Time each trip alternately on both checkouts. The first pass is an uncounted warm-up."""
    names, pairs = ("from_lon", "from_lat", "to_lon", "to_lat"), washington_pairs()
    trips = [dict(zip(names, pair, strict=True), depart_at=NIGHT_IN_WASHINGTON) for pair in pairs]
    times = [(before(**trip), now(**trip)) for trip in trips * (1 + ROUNDS)][len(trips) :]
    theirs, ours = (1000 * median(each) for each in zip(*times, strict=True))
    peer = f"commit {BASELINE}: {theirs:.2f} ms"
    measure = "safe_routes after dark, without HTTP, p50"
    return [Result(measure, ours, "ms", peer, ours / theirs, "<= 1.15", ROUNDS)]


def imports(before: Probe, now: Probe) -> list[Result]:
    """Time three kinds of import of Porto, alternating between them.

    They are the baseline's import, our import of streets only, and our default import, which
    includes places.
    """
    turns = [(before, {}), (now, {"streets_only": True}), (now, {})]
    times = [[ask(file=str(PORTO), options=each) for ask, each in turns] for _ in range(ROUNDS)]
    theirs, streets, everything = (median(each) for each in zip(*times, strict=True))
    peer = f"commit {BASELINE}: {theirs:.1f} s"
    return [
        Result(
            f"CPU of an import of Porto, {what}", ours, "s", peer, ours / theirs, "<= 1.4", ROUNDS
        )
        for what, ours in (("streets alone", streets), ("with places and base map", everything))
    ]
