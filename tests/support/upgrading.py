"""Switch a folder between releases, poll links, and read the log of `upgrade_traffic.py`."""

import os
import shutil
import subprocess
import threading
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from common.system.paths import REPOSITORY
from tests.migration.releases import code_of
from tests.support.logs import records
from tests.support.upgrade_traffic import timed

TRAFFIC = Path(__file__).with_name("upgrade_traffic.py")
LINKS = {
    # The request that opens each kind of link, and a pause that keeps it below its rate limit.
    "alert_links": ("rpc/alert_by_link", 0.25),
    "contact_links": ("rpc/contact_invitation", 0.25),
    "check_in_links": ("rpc/warning_by_link", 0.25),
    "journey_shares": ("live/events?once=true", 0.5),
    "access_notices": ("auth/undo-preview", 0.7),
}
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


@contextmanager
def polling(url: str, tokens: dict[str, str], log: Path) -> Iterator[None]:
    """Open the links of `add_links` again and again, and append these calls to the log."""
    done = threading.Event()

    def poll(kind: str) -> None:
        (path, pause_s), token = LINKS[kind], tokens[kind]
        bearer, body = (token, None) if kind == "journey_shares" else (None, {"token": token})
        with log.open("ab", buffering=0) as lines:
            while not done.wait(pause_s):
                lines.write(timed(kind, f"{url}/{path}", bearer, body))

    with ThreadPoolExecutor(len(tokens)) as threads:
        polls = threads.map(poll, tokens)
        try:
            yield
        finally:
            done.set()
        list(polls)  # Raise the error of a thread that has stopped early.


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
    """Return the counts of the calls, their longest duration and their errors, for printing."""
    counts = dict(Counter(call.function for call in some))
    slowest = max(call.seconds for call in some)
    total = f"{len(failed(some))} of {len(some)} calls failed, slowest {slowest:.1f} s: {counts}"
    failures = Counter(f"{call.function}: {call.status} {call.error}" for call in failed(some))
    return "\n".join([total, *(f"{count} times {what}" for what, count in failures.items())])
