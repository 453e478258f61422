"""A standby takes over if it has every acknowledged write, however much other WAL it lacks."""

import pytest

from ops.deployment.ha import files
from tests.ha.faults import POSTGRES
from tests.ha.scene import Scene
from tests.support.command import saferoute
from tests.support.waiting import wait_for

pytestmark = pytest.mark.servers

REPORTED_S = 3
"""Patroni has published the primary's WAL position after this many seconds."""
FAILOVER_S = 35
"""A dead host is replaced well within this many seconds."""


def test_check_warns_a_cluster_that_still_has_the_limit_of_one_megabyte(scene: Scene):
    cluster = scene.cluster

    def warns() -> bool:
        return "maximum_lag_on_failover" in saferoute("check", **cluster.environment).stdout

    assert not warns()
    cluster.patroni.configure({"maximum_lag_on_failover": 1048576})
    try:
        wait_for(warns, "a warning")
    finally:
        cluster.patroni.configure(files.dcs(cluster.inventory))


def test_a_standby_takes_over_although_it_lacks_megabytes_of_unacknowledged_wal(scene: Scene):
    primary = scene.faults.primary()
    with scene.load("every standby behind, then the host dead") as load:
        try:
            with scene.faults.cut_off(primary, ports=POSTGRES):
                with scene.primary() as db:
                    db.execute("set synchronous_commit = local")
                    db.execute("select pg_logical_emit_message(true, 'bulk', repeat('x', 5000000))")
                load.for_s(REPORTED_S)
                scene.faults.die(primary)
                load.until_written_elsewhere(primary)
                load.goes_on()
        finally:
            scene.faults.come_back(primary)


@pytest.mark.chaos
def test_no_standby_takes_over_if_the_primary_has_acknowledged_writes_alone(scene: Scene):
    primary = scene.faults.primary()
    with scene.load("no standby in sync, then the host dead") as load:
        try:
            with scene.faults.cut_off(primary, ports=POSTGRES):
                load.goes_on()  # Writes succeed again once the primary has given up its standbys.
                scene.faults.die(primary)
                load.for_s(FAILOVER_S)
                assert scene.cluster.patroni.primary() is None
        finally:
            scene.faults.come_back(primary)
