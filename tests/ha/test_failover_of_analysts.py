"""The analysts' standby follows a failover, even if it has replayed WAL that the cluster lost."""

import time
import uuid

import psycopg
import pytest

from ops.deployment.ha.inventory import ANALYSTS_PORT
from tests.ha.scene import Scene
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.servers, pytest.mark.chaos]

UNPLUGGED_S = 45


def test_the_host_of_the_primary_and_the_analysts_standby_loses_its_link(scene: Scene) -> None:
    """The standby still reaches the old primary on its own host, and follows it past the point at
    which the new timeline forks. Patroni must rewind both.
    """
    host = scene.cluster.inventory.host("c")
    analysts = f"{scene.conninfo(host)} port={ANALYSTS_PORT}"
    lost = uuid.uuid4()
    write = f"set synchronous_commit = local; insert into faults.direct_writes values ('{lost}')"
    is_there = f"select exists (select from faults.direct_writes where id = '{lost}')"
    scene.make_primary(host)

    with scene.load("host of the primary and the analysts unplugged") as load:
        with scene.faults.unplugged(host):
            until = time.monotonic() + UNPLUGGED_S
            scene.faults.psql(host, scene.conninfo(host), write)
            wait_for(
                lambda: scene.faults.psql(host, analysts, is_there) == "t",
                "a row on the analysts' standby that no other host has",
            )
            load.until_written_elsewhere(host)
            load.for_s(max(0, until - time.monotonic()))
        load.goes_on()

    with psycopg.connect(analysts, host=str(scene.cluster.inventory.public)) as standby:
        assert standby.execute(is_there).fetchone() == (False,)
        # pg_rewind also copies the primary's configuration, which must not replace the standby's.
        assert standby.execute("show hot_standby_feedback").fetchone() == ("off",)
