"""Apply load to the local installation with k6, and measure CPU, WAL and disk meanwhile."""

import json
import os
import re
import shutil
import subprocess
import tempfile
import time
import uuid
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg

from ops.deployment.local.profile import Profile
from ops.plan import usage
from ops.plan.usage import Used
from ops.plan.walkers import PREFIX, Walkers
from ops.shared.errors import OperatorError

CLASSES = ("ingest", "search", "read", "write", "drill", "watch")
_SCRIPT = Path(__file__).with_name("load.js")
START_S = 6
"""Seconds of warm-up before measuring, in which k6 starts, watchers connect and query plans are
cached.
"""
_CONNECTS_PER_S = 40
"""The number of watchers (clients that follow a walk live) that connect per second during the
warm-up.
"""
# k6 spreads its requests over 16 source addresses, to stay below the gateway's rate limit for a
# single address.
_ADDRESSES = "127.0.0.2-127.0.0.17"


@dataclass(frozen=True)
class Load:
    """The request rates, walks and watchers of one run."""

    rates: Mapping[str, float]
    """The requests per second for each class of request in `CLASSES`."""
    positions_a_post: float = 1
    watchers: int = 0
    """The number of open WebSockets that watch a walk. They are spread evenly over the walks."""
    walks: int = 0
    """The number of active walks. k6 posts positions for these walks, and the workers check whether
    they need an alert.
    """


@dataclass(frozen=True)
class Measured:
    """The measurements of one run."""

    seconds: float
    used: Used
    bytes_a_position: float
    """The disk space of one position, including indexes."""
    calls: Mapping[str, int]
    """The number of completed requests of each class."""
    messages: int
    """The number of positions delivered to watchers."""
    p50_ms: Mapping[str, float]
    p99_ms: Mapping[str, float]
    failures: int
    """The number of requests that were rejected or failed, or that k6 could not start on time."""
    complaint: str
    """k6's most frequent warning, or an empty string."""
    busy: float
    """CPU utilisation of the whole machine, including k6 and unrelated programs."""


def run(
    profile: Profile,
    programs: Mapping[int, str],
    connection: psycopg.Connection,
    walkers: Walkers,
    load: Load,
    seconds: float,
) -> Measured:
    """Apply a load, and measure it for `seconds` after the warm-up."""
    with tempfile.TemporaryDirectory(prefix="saferoute-plan-") as name:
        folder = Path(name)
        since = time.time() + START_S + load.watchers / _CONNECTS_PER_S
        order = {
            "url": profile.url,
            "since": since * 1000,
            "until": (since + seconds) * 1000,
            "rates": {kind: load.rates.get(kind, 0) for kind in CLASSES},
            "positions_a_post": load.positions_a_post,
            "sockets": load.watchers,
            "prefix": f"{PREFIX}-{uuid.uuid4().hex[:4]}-8000-8000",
            "summary": str(folder / "summary.json"),
        }
        for kind, text in walkers.files().items():
            (folder / f"{kind}.json").write_text(text)
            order[kind] = str(folder / f"{kind}.json")
        (folder / "order.json").write_text(json.dumps(order))
        with _k6(folder) as process:
            _wait(process, since)
            before, busy_before = usage.read(programs, connection), busy_s()
            begun = time.monotonic()
            _wait(process, since + seconds)
            after = usage.read(programs, connection)
            elapsed, busy = time.monotonic() - begun, busy_s() - busy_before
            process.wait()
        if not (folder / "summary.json").exists():
            raise OperatorError(f"the load generator k6 failed: {_last_line(folder / 'log')}")
        found = json.loads((folder / "summary.json").read_text())
        complaint = _most_frequent_warning(folder / "log")
    used = usage.between(profile, before, after)
    size = usage.bytes_a_position(connection, since, since + seconds)
    return _measured(found, used, size, elapsed, complaint, busy / elapsed / (os.cpu_count() or 1))


def find_k6() -> str:
    """Return the path of k6, or raise an error that says how to install it."""
    found = shutil.which("k6")
    if found is None:
        raise OperatorError(
            "this command needs k6 on PATH: install it with `conda install -c conda-forge k6`, "
            "or see https://grafana.com/docs/k6/latest/set-up/install-k6/"
        )
    return found


@contextmanager
def _k6(folder: Path) -> Iterator[subprocess.Popen[bytes]]:
    """Run k6 with the settings in `folder`. Its usage reports and downloads are turned off."""
    command: list[str | Path] = [
        *(find_k6(), "run", "--quiet", "--no-color", "--address", "", "--no-usage-report"),
        *("--local-ips", _ADDRESSES, "--env", f"ORDER={folder / 'order.json'}", _SCRIPT),
    ]
    environment = {**os.environ, "K6_AUTO_EXTENSION_RESOLUTION": "false"}
    with (
        (folder / "log").open("wb") as log,
        subprocess.Popen(command, env=environment, stdout=log, stderr=log) as process,
    ):
        try:
            yield process
        finally:
            process.terminate()


def _wait(process: subprocess.Popen[bytes], until: float) -> None:
    """Wait until the Unix time `until`, or until k6 exits."""
    try:
        process.wait(max(0, until - time.time()))
    except subprocess.TimeoutExpired:
        return


def _last_line(log: Path) -> str:
    lines: Sequence[str] = log.read_text(errors="replace").strip().splitlines()
    return lines[-1] if lines else "no output"


def _most_frequent_warning(log: Path) -> str:
    """Return the most frequent warning in k6's log."""
    warnings = Counter(re.findall(r'level=warning msg="([^"]+)"', log.read_text(errors="replace")))
    return warnings.most_common(1)[0][0] if warnings else ""


def _measured(
    found: Mapping[str, Any],
    used: Used,
    size: float,
    seconds: float,
    complaint: str,
    busy: float,
) -> Measured:
    def values(name: str) -> Mapping[str, float]:
        return found.get(name, {}).get("values", {})  # type: ignore[no-any-return]

    times = {kind: values(f"{kind}_ms") for kind in CLASSES}
    return Measured(
        seconds,
        used,
        size,
        {kind: int(each.get("count", 0)) for kind, each in times.items()},
        int(values("messages").get("count", 0)),
        {kind: each["med"] for kind, each in times.items() if each.get("count")},
        {kind: each["p(99)"] for kind, each in times.items() if each.get("count")},
        int(values("failures").get("count", 0) + values("dropped_iterations").get("count", 0)),
        complaint,
        busy,
    )


def busy_s() -> float:
    """Return the CPU seconds that all processes of this machine have used since boot."""
    fields = [int(each) for each in Path("/proc/stat").read_text().split("\n")[0].split()[1:9]]
    idle = fields[3] + fields[4]
    return (sum(fields) - idle) / os.sysconf("SC_CLK_TCK")
