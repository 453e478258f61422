"""Apply loads to the local installation, and express the measurements as model quantities."""

import os
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass

import httpx
import psycopg
from prometheus_client.parser import text_string_to_metric_families

from common.settings import settings
from ops.deployment.local.profile import Profile, find_profile
from ops.loading import first_route
from ops.plan import load, usage, walkers
from ops.plan.load import Load, Measured
from ops.shared.errors import OperatorError

_GROUPS = "saferoute_ingest_group_calls_count"
_GROUP_SECONDS = "saferoute_ingest_group_seconds_sum"
_POLLS, _POLL_S = 10, 2
_QUIET = 0.3
"""The highest CPU utilisation at which the machine counts as idle."""
_PEOPLE = 20
"""The minimum number of simulated people. Fewer would hit the per-person rate limits."""
WAITS = {
    "post_p99_ms": "ingest",
    "read_p99_ms": "read",
    "write_p99_ms": "write",
    "search_p99_ms": "search",
}
"""Maps each latency quantity to the class of requests that it measures."""

Run = dict[str, float]
"""The load and the measurements of a run, keyed by the names of inputs and quantities."""


@dataclass(frozen=True)
class Platform:
    """The running local installation, with simulated walkers on it, ready to be put under load."""

    profile: Profile
    programs: Mapping[int, str]
    connection: psycopg.Connection
    walkers: walkers.Walkers

    def run(self, wanted: Load, seconds: float) -> tuple[Run, str]:
        """Apply a load. Return the measurements, and k6's most frequent warning (may be empty)."""
        walking = self.walkers.under_way(self.connection, wanted.walks)
        before = self._counts()
        found = load.run(self.profile, self.programs, self.connection, walking, wanted, seconds)
        counts = {name: value - before[name] for name, value in self._counts().items()}
        quantities = _as_quantities(found, wanted, counts, len(walking.walks))
        if wanted.rates.get("ingest"):
            quantities["redis_bytes_a_walk"] = usage.redis_bytes_a_walk(self.profile)
        return quantities, found.complaint

    def _counts(self) -> dict[str, float]:
        """Read the API's metrics on group commit, summed over all API processes.

        The API stores the positions of several requests in one transaction. The metrics count those
        transactions, their total seconds, and the requests that they contained.
        """
        found = {_GROUPS: 0.0, _GROUP_SECONDS: 0.0, "posts": 0.0}
        for process in self.profile.processes:
            if process.words[0] != "api":
                continue
            text = httpx.get(f"{process.admin_url}/metrics", timeout=60).text
            for family in text_string_to_metric_families(text):
                for sample in family.samples:
                    if sample.name in found:
                        found[sample.name] += sample.value
                    elif sample.name == "saferoute_ingest_group_calls_sum":
                        found["posts"] += sample.value
        return found


@contextmanager
def platform(walks: int, *, beside_others: bool) -> Iterator[Platform]:
    """Start `walks` simulated walks on the local installation, and yield a `Platform`.

    The simulated people are erased afterwards.
    """
    profile = find_profile()
    load.find_k6()
    programs = usage.roots(profile)
    if settings().outbox_directory is None:
        raise OperatorError(
            "the load test raises alerts, and this platform sends real messages: run it on a test "
            "installation that has SAFEROUTE_OUTBOX_DIRECTORY set"
        )
    if not beside_others:
        _check_that_it_is_quiet()
    city = first_route.newest_city(settings().owner_conninfo)
    if city is None:
        raise OperatorError(
            "there is no city to walk in: run `saferoute stack up`, or `saferoute demo`"
        )
    with (
        usage.connect(profile) as connection,
        walkers.walkers(profile.url, city, max(_PEOPLE, walks // 20), walks) as ours,
    ):
        usage.settle(connection)
        yield Platform(profile, programs, connection, ours)


def _check_that_it_is_quiet() -> None:
    """Raise OperatorError if real people are walking or the machine is busy."""
    if others := walkers.others():
        raise OperatorError(
            f"{others} people are on a walk, and a load test would slow their service: try again "
            "later, or add --beside-others to run it anyway"
        )
    for _ in range(_POLLS):
        before = load.busy_s()
        time.sleep(_POLL_S)
        busy = (load.busy_s() - before) / _POLL_S / (os.cpu_count() or 1)
        if busy < _QUIET:
            return
    raise OperatorError(
        f"other programs keep this machine {busy:.0%} busy, which would distort the measurements: "
        "stop them, or add --beside-others to measure anyway"
    )


def _as_quantities(found: Measured, wanted: Load, counts: Mapping[str, float], walks: int) -> Run:
    """Express a run's load and measurements in the model's inputs and quantities."""
    rate = {kind: number / found.seconds for kind, number in found.calls.items()}
    posts = rate["ingest"]
    cpu = {part: used / found.seconds for part, used in found.used.cpu_s.items()}
    calls = sum(rate.values()) - rate["watch"]
    commits = counts[_GROUPS]
    quantities = {
        "seconds": found.seconds,
        "failures": found.failures,
        "utilisation": found.busy,
        "watched": wanted.walks,
        "positions": posts * wanted.positions_a_post,
        "positions_a_post": wanted.positions_a_post,
        "ingest_calls": posts,
        "search_calls": rate["search"],
        "read_calls": rate["read"],
        "write_calls": rate["write"],
        "watches": rate["watch"],
        "sign_ins": 0,
        "calls": calls,
        "connections": wanted.watchers,
        "watchers_a_walk": wanted.watchers / walks,
        "deliveries": found.messages / found.seconds,
        # `counts` includes the warm-up, so dividing its commits by the measured seconds would
        # overstate the rate. Multiply the measured rate of position posts by the commits per post
        # instead.
        "ingest_commits": posts * commits / counts["posts"] if counts["posts"] else 0,
        "redis_operations": calls + posts,
        "messages_hour": 3600 * rate["drill"],  # Each drill (test alert) notifies one contact.
        "walks_second": 0,
        "gateway_cores": cpu["gateway"],
        "api_cores": cpu["api"],
        "live_cores": cpu["live"],
        "routing_cores": cpu["routing"],
        "worker_cores": cpu["worker"],
        "primary_cores": cpu["primary"],
        # The API's standby serves reads and replays WAL, whereas the analysts' standby only replays
        # WAL. The difference in their CPU use is therefore the cost of the reads.
        "read_cores": cpu["standby"] - cpu["replay"],
        "replay_cores": cpu["replay"],
        "redis_cores": cpu["redis"],
        "wal_mb_second": found.used.wal_bytes / found.seconds / 1e6,
        "disk_bytes": posts * wanted.positions_a_post * found.bytes_a_position,
    }
    if commits:
        quantities["commit_ms"] = 1000 * counts[_GROUP_SECONDS] / commits
    waits = {name: found.p99_ms[kind] for name, kind in WAITS.items() if kind in found.p99_ms}
    return quantities | waits
