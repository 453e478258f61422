"""The list of checks, and how they run: at the same time, and within one deadline."""

import threading
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from functools import partial

from common.settings import Settings, settings
from ops.deployment.checklist import (
    backups,
    capacity,
    certificates,
    cities,
    configuration,
    counters,
    monitoring,
    operation,
    pages,
    providers,
    site,
)
from ops.deployment.checklist.context import Verdicts
from ops.deployment.install import checks
from ops.deployment.install.findings import Finding

Check = Callable[[Settings], Iterable[Finding]]
_DEADLINE_S = 30
"""A check that takes longer is a problem. Without a deadline, a dead mount would hang them all."""


def findings(skipped: Collection[str] = ()) -> list[Finding]:
    """Run all checks but the skipped. One that fails to run is a problem, and the rest continue."""
    every: dict[str, Check] = {
        **_of_subjects({"secrets": configuration.secrets, "settings": configuration.unknown}),
        **_of_subjects({"server files": configuration.server_settings}),
        "public address": site.public_address,
        "TLS": certificates.inner,
        **_of_subjects({"database": operation.database, "schema": operation.schema}),
        **_of_subjects({"own changes": operation.own_changes, "channels": providers.channels}),
        **_of_subjects({each.subject: each.examine for each in providers.PROVIDERS}),
        **_of_subjects({"messages": operation.messages, "senders": operation.sender_limits}),
        "concerns": operation.concerns,
        "counters": counters.counters,
        "Redis": checks.redis,
        **_of_subjects(
            {
                "Redis memory": capacity.redis_memory,
                "disks": capacity.disks,
                "leaves": capacity.leaves,
                "backups": backups.backups,
                "monitoring": monitoring.monitoring,
                "retention": configuration.retention,
                "crime data": cities.crime_data,
                "maps": cities.maps,
                "emergency": cities.emergency_numbers,
                "pages": pages.libraries,
            }
        ),
        "pg_dump": checks.pg_dump,
        "route engine": lambda _: checks.route_engine(),
        "server log": checks.server_log,
        **_of_subjects({"failover": operation.failover}),
        **_of_subjects({"hosts": operation.hosts, "availability": operation.availability}),
    }
    return run({name: each for name, each in every.items() if name not in skipped}, settings())


def run(
    every: Mapping[str, Check], values: Settings, deadline_s: float = _DEADLINE_S
) -> list[Finding]:
    """Run the checks at the same time, and return their findings in the order of `every`."""
    late = f"cannot be checked: no result after {deadline_s:g} s"
    found = {name: [Finding(name, "problem", late)] for name in every}

    def attempt(name: str) -> None:
        try:
            found[name] = list(every[name](values))
        except Exception as error:  # One broken check must not hide what the others find.
            found[name] = [Finding(name, "problem", f"cannot be checked: {_reason(error)}")]

    # Use daemon threads and not an executor, which would wait for a hung check at exit.
    threads = [threading.Thread(target=attempt, args=[name], daemon=True) for name in every]
    end = time.monotonic() + deadline_s
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join(max(end - time.monotonic(), 0))
    return [finding for name in every for finding in found[name]]


def _reason(error: Exception) -> str:
    reason = str(error).partition("\n")[0] or type(error).__name__
    # The error quotes the last server that was tried, which is a healthy standby.
    if reason.endswith(("session is read-only", "server is in hot standby mode")):
        return "the primary database is down or read-only. Look at its disks and its log"
    return reason


def _of_subjects(examiners: Mapping[str, Callable[[Settings], Verdicts]]) -> dict[str, Check]:
    def labelled(subject: str, values: Settings) -> list[Finding]:
        return [Finding(subject, *verdict) for verdict in examiners[subject](values)]

    return {subject: partial(labelled, subject) for subject in examiners}
