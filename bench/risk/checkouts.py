"""Run a helper program of this folder with the code of an earlier commit."""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bench.report import REPOSITORY
from bench.risk.washington import SHARED


@contextmanager
def unpacked(commit: str) -> Iterator[Path]:
    """Unpack a commit into a temporary folder, and yield that folder."""
    with tempfile.TemporaryDirectory(prefix="saferoute-bench-") as folder:
        files = subprocess.check_output(["git", "archive", commit], cwd=REPOSITORY)
        subprocess.run(["tar", "-x"], input=files, cwd=folder, check=True)
        # Give the baseline our cluster.py, so that both PostgreSQL servers get the same settings.
        shutil.copy(REPOSITORY / "bench" / "cluster.py", Path(folder, "bench"))
        yield Path(folder)


def start(program: str, checkout: Path) -> subprocess.Popen[str]:
    """Start a program of this folder with the code of `checkout`, and with pipes for its I/O."""
    return subprocess.Popen(
        [sys.executable, "-P", Path(__file__).with_name(program)],
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout), "SAFEROUTE_SHARED": str(SHARED.resolve())},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    )
