"""A simulated cluster for the duration of a measurement."""

import logging
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ops.deployment.ha import startup
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Inventory
from tests.ha.scene import Scene

# This cluster has its own subnet, so that it can run beside other simulated clusters.
INVENTORY = Inventory.model_validate(
    {
        "name": "bench",
        "network": "10.78.66.0/24",
        "public": "10.78.66.20",
        "hosts": {name: f"10.78.66.{11 + n}" for n, name in enumerate("abc")},
        "gateways": {"g1": "10.78.66.21", "g2": "10.78.66.22"},
    }
)


@contextmanager
def platform(inventory: Inventory = INVENTORY) -> Iterator[Scene]:
    """Start the cluster, and remove it and all its files afterwards."""
    os.environ["SAFEROUTE_ENV_FILE"] = os.devnull
    # Do not log every status request.
    logging.getLogger("httpx").setLevel(logging.WARNING)
    folder = Path(tempfile.mkdtemp(prefix="saferoute-bench-"))
    folder.chmod(0o755)  # PostgreSQL's system user needs access to this folder.
    cluster = Cluster(inventory, folder / "state")
    scene = Scene(cluster, folder / "histories")
    try:
        startup.up(cluster)
        scene.settle()
        yield scene
    finally:
        startup.down(cluster)
        shutil.rmtree(folder, ignore_errors=True)
