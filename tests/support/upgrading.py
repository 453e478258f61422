"""Switch a folder between releases, and read the log that `upgrade_traffic.py` writes."""

import os
import shutil
import subprocess
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from common.system.paths import REPOSITORY
from tests.migration.releases import code_of
from tests.support.logs import records

TRAFFIC = Path(__file__).with_name("upgrade_traffic.py")
_IGNORED = (".venv", "__pycache__", "safe_route.egg-info")


def check_out(clone: Path, release: str | None) -> None:
    """Give `clone` the files of a release, or of the working tree, in the way that git would.

    Only files that differ are written. The other version's files are removed.
    """
    source = code_of(release) if release else REPOSITORY
    listing = ["ls-tree", "-rz", "--name-only", release] if release else ["ls-files", "-z"]
    printed = subprocess.check_output(["git", *listing], cwd=REPOSITORY, text=True)
    names = set(filter(None, printed.split("\0")))
    for name in names:
        copy = clone / name
        if not copy.exists() or copy.read_bytes() != (source / name).read_bytes():
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(source / name, copy)
    for folder, below, files in os.walk(clone):
        below[:] = [name for name in below if name not in _IGNORED]
        for path in (Path(folder, name) for name in files):
            if str(path.relative_to(clone)) not in names:
                path.unlink()


@dataclass(frozen=True)
class Call:
    """One call of the traffic. Its status is 0 if there was no response."""

    function: str
    status: int
    began: float
    seconds: float
    error: str


def calls(log: Path) -> list[Call]:
    """Return the calls that have ended so far."""
    return [Call(**record) for record in records(log)] if log.exists() else []


def failed(some: list[Call]) -> list[Call]:
    return [call for call in some if not 200 <= call.status < 300]


def summary(some: list[Call]) -> str:
    """Return the counts of the calls and their longest duration, for the test's output."""
    counts = dict(Counter(call.function for call in some))
    slowest = max(call.seconds for call in some)
    return f"{len(failed(some))} of {len(some)} calls failed, slowest {slowest:.1f} s: {counts}"
