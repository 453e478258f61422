"""Run benchmarks with the code of an earlier commit."""

import os
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bench.harness.processes import temporary_folder
from bench.report import REPOSITORY
from bench.risk.washington import SHARED


@contextmanager
def checked_out(commit: str) -> Iterator[Path]:
    """Yield a temporary clone of this repository at `commit`."""
    with temporary_folder() as folder:
        found = subprocess.check_output(["git", "rev-parse", commit], cwd=REPOSITORY, text=True)
        subprocess.run(["git", "clone", "-qn", "--shared", REPOSITORY, folder], check=True)
        subprocess.run(["git", "checkout", "-q", found.strip()], cwd=folder, check=True)
        # Give the clone our cluster.py, so that both commits start PostgreSQL in the same way.
        shutil.copy(REPOSITORY / "bench" / "cluster.py", folder / "bench")
        yield folder


def start_in(checkout: Path, program: str) -> subprocess.Popen[str]:
    """Start today's bench/`program` with the code of `checkout`, and with pipes for its I/O."""
    return subprocess.Popen(
        [sys.executable, "-P", REPOSITORY / "bench" / program],
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout), "SAFEROUTE_SHARED": str(SHARED.resolve())},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )
