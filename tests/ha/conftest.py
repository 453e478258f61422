"""A cluster of simulated hosts, started once for all scenarios and removed after the last.

If SAFEROUTE_TEST_TLS is set, all traffic between the hosts is encrypted.
"""

import os
import secrets
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from common.settings import settings
from ops.deployment.ha import startup
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Inventory
from tests.fixtures.stand_ins import StandIns
from tests.ha.disk import Disk, disk_of
from tests.ha.scene import Scene

NEEDED = ("etcd", "haproxy", "keepalived", "nft", "redis-server", "nginx")
_measured = pytest.StashKey[list[str]]()


def inventory() -> Inventory:
    """Describe simulated hosts with a random name and subnet, so that several test runs can share a
    machine.
    """
    number = 1 + secrets.randbelow(250)
    network = f"10.79.{number}"
    return Inventory(
        name=f"t{number:02x}",
        network=f"{network}.0/24",
        public=f"{network}.20",
        hosts={name: f"{network}.{11 + n}" for n, name in enumerate("abc")},
        gateways={"g1": f"{network}.21", "g2": f"{network}.22"},
        analysts="c",
        tls="SAFEROUTE_TEST_TLS" in os.environ,
    )


@pytest.fixture(scope="package")
def cluster(request: pytest.FixtureRequest) -> Iterator[Cluster]:
    """Start a cluster of three database hosts, with the analysts' standby, and two gateways."""
    skip_where_impossible()
    # The folder must be accessible to PostgreSQL's user.
    folder = Path(tempfile.mkdtemp(prefix="saferoute-faults-"))
    folder.chmod(0o755)
    found = Cluster(inventory(), folder / "state")
    small = disk_of(found, found.inventory.hosts[0])
    # Clean up on SIGTERM too, which `timeout` sends.
    before = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        if any("disk" in item.fixturenames for item in request.session.items):
            small.attach()
        with own_settings():
            startup.up(found)
        yield found
    finally:
        for host in found.inventory.everyone:
            found.kill(host)
        small.detach()
        startup.down(found)
        shutil.rmtree(folder, ignore_errors=True)
        signal.signal(signal.SIGTERM, before)


@pytest.fixture(scope="package")
def disk(cluster: Cluster) -> Disk:
    """Return the small disk that holds PostgreSQL's data on the first host."""
    return disk_of(cluster, cluster.inventory.hosts[0])


@pytest.fixture(scope="package")
def scene(cluster: Cluster, request: pytest.FixtureRequest) -> Iterator[Scene]:
    """Return the cluster with walkers and contacts in its database."""
    folder = Path(tempfile.mkdtemp(prefix="saferoute-histories-"))
    found = Scene(cluster, folder)
    found.settle()
    yield found
    request.config.stash[_measured] = [str(each) for each in found.measured]
    # Keep the journals of a failed scenario for debugging.
    if not request.session.testsfailed:
        shutil.rmtree(folder, ignore_errors=True)


@pytest.fixture(autouse=True)
def every_member_streams_afterwards(request: pytest.FixtureRequest) -> Iterator[None]:
    """Fail a scenario that leaves a standby behind, even if it ran without load."""
    found = request.getfixturevalue("scene") if "scene" in request.fixturenames else None
    yield
    if found:
        found.wait_until_replayed()


def pytest_terminal_summary(
    terminalreporter: pytest.TerminalReporter, config: pytest.Config
) -> None:
    """Print the measurements of the scenarios."""
    if told := config.stash.get(_measured, None):
        terminalreporter.section("what the faults did to people")
        for line in told:
            terminalreporter.write_line(line)


@contextmanager
def own_settings() -> Iterator[None]:
    """Restore the settings afterwards, because creating a cluster changes them."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SAFEROUTE_ENV_FILE", os.devnull)
        yield
    settings.cache_clear()


def skip_where_impossible() -> None:
    """Skip the test with a reason if this machine cannot simulate hosts."""
    if os.geteuid() != 0:
        pytest.skip("simulated hosts are network namespaces, which only root can make")
    missing = [
        name
        for name in NEEDED
        if shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin") is None
    ]
    if missing:
        pytest.skip(f"not installed: {', '.join(missing)}")
    probe = f"saferoute-{os.getpid()}"
    made = subprocess.run(["ip", "netns", "add", probe], capture_output=True, text=True)
    if made.returncode:
        pytest.skip(f"no network namespaces here: {made.stderr.strip()}")
    subprocess.run(["ip", "netns", "delete", probe], check=True)


@pytest.fixture(scope="module")
def services() -> Iterator[StandIns]:
    with StandIns() as running:
        yield running
