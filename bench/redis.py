"""A temporary Redis Cluster for benchmarks, with three masters and three replicas."""

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.redis_cluster import TestCluster, start_cluster


@contextmanager
def bench_redis() -> Iterator[TestCluster]:
    """Start the cluster, and remove it afterwards."""
    with tempfile.TemporaryDirectory(prefix="saferoute-bench-redis-") as folder:
        Path(folder).chmod(0o755)  # The nodes do not run as root, and need access to the folder.
        cluster = start_cluster(Path(folder))
        try:
            yield cluster
        finally:
            for node in cluster.nodes:
                cluster.kill(node)
