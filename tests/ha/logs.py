"""Finds errors in the logs of a simulated cluster."""

import re
from collections import Counter
from collections.abc import Mapping
from pathlib import Path

from ops.deployment.ha.cluster import Cluster

_ERROR = re.compile(
    r"""
    \b(ERROR|FATAL|PANIC|CRITICAL|CRIT)\b | ^Traceback  # PostgreSQL, Patroni and other Python
    | "level":\s*"(error|critical|fatal|panic)"         # the platform, etcd
    | \ [EC]\ \|\                                       # etcd before 3.5
    | \[(error|crit|alert|emerg|ALERT)\]                # nginx, HAProxy
    | \ \#\ .*[Ee]rror                                  # Redis
    | \ exited:                                         # supervisord
    """,
    re.VERBOSE,
)
_PROBE = re.compile(r"postgres@\S+ \S+ ERROR:  cannot execute INSERT in a read-only transaction")
"""The tests' `direct` clients write to every server as postgres, to detect a second primary."""


def sizes(cluster: Cluster) -> dict[Path, int]:
    """Return the size in bytes of every program's log, on all hosts and gateways."""
    return {
        log: log.stat().st_size
        for host in cluster.inventory.everyone
        for log in cluster.place(host).logs.glob("*.log")
    }


def errors_since(cluster: Cluster, before: Mapping[Path, int]) -> Counter[str]:
    """Count the errors logged since `sizes` returned `before`, ignoring the numbers in them."""
    return Counter(
        f"{log.relative_to(cluster.state)}: {re.sub(r'[0-9]+', 'N', line)}"
        for log in sizes(cluster)
        for line in log.read_bytes()[before.get(log, 0) :].decode(errors="replace").splitlines()
        if _ERROR.search(line) and not _PROBE.search(line)
    )
