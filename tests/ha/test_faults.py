"""The platform keeps its promises when any part dies or is cut off.

Each scenario injects a fault under load, waits until all kinds of calls succeed again, undoes the
fault, waits for full recovery, and compares every call with the stored data. tests/ha/checker.py
has the rules, and docs/explanations/faults.md describes what users notice. `make chaos` runs the
tests marked `chaos`.
"""

import asyncio
import shutil
import time

import httpx
import pytest

from common.settings import Settings
from ops.deployment.ha.inventory import API_ADMIN_PORT
from ops.deployment.ha.members import of_cluster
from ops.servers.roll import roll
from tests.ha.disk import Disk
from tests.ha.faults import ETCD, POSTGRES, REDIS
from tests.ha.scene import Scene
from tests.ha.watchdog import watchdog
from tests.support.waiting import wait_for
from worker.jobs import masters

pytestmark = pytest.mark.servers

chaos = pytest.mark.chaos
STALLED_S = 2.0
SPREAD_S = 90
"""Seconds to wait for each host to have a Redis master again.

The task that spreads the masters over the hosts runs once a minute, and needs some time to finish.
"""


# --- Short scenarios, which `make test-servers` runs too


def test_the_primary_is_killed_while_no_standby_gets_its_wal(scene: Scene) -> None:
    """Writes acknowledged before replication stalled must already be on a standby, and no write may
    be acknowledged while it is stalled.

    Killing the primary then loses no acknowledged write.
    """
    primary = scene.faults.primary()
    with scene.load("replication stalled, then the primary killed") as load:
        with scene.faults.stopped(scene.faults.replication()):
            load.for_s(STALLED_S)
            scene.faults.kill_patroni(primary, with_postgres=True)
        load.goes_on()


def test_the_primary_is_cut_off_from_the_other_hosts(scene: Scene) -> None:
    """Clients and gateways still reach the old primary, so the risk of two primaries is highest."""
    primary = scene.faults.primary()
    with scene.load("primary cut off") as load, scene.faults.cut_off(primary):
        load.until_written_elsewhere(primary)
        load.goes_on()


def test_the_gateway_and_the_host_of_the_primary_die_at_once(scene: Scene) -> None:
    primary, gateway = scene.faults.primary(), scene.faults.gateway()
    with (
        scene.load("gateway and host of the primary die") as load,
        scene.faults.dead(gateway),
        scene.faults.dead(primary),
    ):
        load.until_written_elsewhere(primary)
        load.goes_on()


def test_the_etcd_leader_is_moved_off_the_host_of_the_primary(scene: Scene) -> None:
    """The etcd leader must not be on the primary's host.

    If that host died, etcd would first have to elect a new leader. The election extends the life of
    Patroni's leader key, which delays the PostgreSQL failover.
    """
    primary = scene.faults.primary()
    scene.faults.let_lead_etcd(primary)
    wait_for(lambda: scene.faults.etcd_leader() != primary, "another leader of etcd", 30)
    assert scene.faults.primary() == primary


def test_a_host_without_a_redis_master_is_given_one(scene: Scene) -> None:
    """Each host must have one Redis master. If a host with two of the three masters died, the
    remaining master would have no majority to promote a replica.
    """
    host = scene.cluster.inventory.hosts[0]
    known = Settings(_env_file=scene.cluster.settings_file)

    def is_spread() -> bool:
        asyncio.run(masters.spread(known))
        return scene.faults.all_lead_redis()

    def has_two() -> bool:
        """Request a Redis failover to the host, and return whether the host has two masters.

        The request is repeated on every poll, because Redis abandons a failover after 5 s, and a
        worker that spreads the masters may reverse it.
        """
        scene.faults.let_lead_redis(host)
        return scene.faults.masters(host) == 2

    wait_for(is_spread, "a master on each host", 30)
    wait_for(has_two, "a host with two masters", 30, pause_s=1)
    wait_for(is_spread, "a master on each host", 30)


# --- Long scenarios: kill -9 of each component


@chaos
@pytest.mark.parametrize(
    "program",
    ["etcd", "redis-1", "redis-2", "api-1", "sos", "live-1", "worker-alarm-1", "worker-beat"],
)
def test_a_program_is_killed_on_every_host_in_turn(scene: Scene, program: str) -> None:
    with scene.load(f"{program} killed") as load:
        for host in scene.cluster.inventory.hosts:
            scene.faults.kill(host, program)
            load.goes_on()
            scene.wait_until_whole()


@chaos
@pytest.mark.parametrize("program", ["nginx", "haproxy", "keepalived"])
def test_a_program_of_the_gateway_is_killed(scene: Scene, program: str) -> None:
    with scene.load(f"{program} killed") as load:
        scene.faults.kill(scene.faults.gateway(), program)
        load.goes_on()


@chaos
def test_the_postmaster_of_the_primary_is_killed(scene: Scene) -> None:
    primary = scene.faults.primary()
    with scene.load("postmaster killed") as load:
        scene.faults.kill_postgres(primary)
        load.until_written_elsewhere(primary)
        load.goes_on()


@chaos
def test_patroni_of_the_primary_is_killed(scene: Scene) -> None:
    """PostgreSQL keeps running, and the restarted Patroni adopts it."""
    with scene.load("patroni killed") as load:
        scene.faults.kill_patroni(scene.faults.primary(), with_postgres=False)
        load.goes_on()


@chaos
def test_patroni_and_postmaster_of_the_primary_are_killed(scene: Scene) -> None:
    with scene.load("patroni and postmaster killed") as load:
        scene.faults.kill_patroni(scene.faults.primary(), with_postgres=True)
        load.goes_on()


@chaos
def test_patroni_of_the_primary_hangs(scene: Scene) -> None:
    """The watchdog must reset the host, because its PostgreSQL would otherwise keep accepting
    writes alongside the new primary.
    """
    primary = scene.faults.primary()
    with (
        scene.load("patroni hangs") as load,
        watchdog(scene.faults, primary) as was_reset,
        scene.faults.stopped([scene.faults.pid(primary, "patroni")]),
    ):
        load.until_written_elsewhere(primary)
        assert was_reset.is_set()
        load.goes_on()


# --- Hosts and the network between them


@chaos
def test_the_host_of_the_primary_dies(scene: Scene) -> None:
    primary = scene.faults.primary()
    with scene.load("host of the primary dies") as load, scene.faults.dead(primary):
        load.until_written_elsewhere(primary)
        load.goes_on()


@chaos
def test_the_host_of_a_standby_dies(scene: Scene) -> None:
    standby = scene.faults.standbys()[0]
    with scene.load("host of a standby dies") as load, scene.faults.dead(standby):
        load.goes_on()


@chaos
def test_the_gateway_that_has_the_address_dies(scene: Scene) -> None:
    with scene.load("gateway dies") as load, scene.faults.dead(scene.faults.gateway()):
        load.goes_on()


@chaos
@pytest.mark.parametrize("direction", ["incoming", "outgoing"])
def test_the_primary_is_cut_off_in_one_direction(scene: Scene, direction: str) -> None:
    primary = scene.faults.primary()
    only = {"incoming": direction == "incoming", "outgoing": direction == "outgoing"}
    with scene.load(f"primary cut off {direction}") as load, scene.faults.cut_off(primary, **only):
        load.until_written_elsewhere(primary)
        load.goes_on()


@chaos
def test_the_primary_is_cut_off_from_the_gateways(scene: Scene) -> None:
    """The primary keeps its role, and the API processes of the other hosts still reach it."""
    primary, gateways = scene.faults.primary(), scene.cluster.inventory.gateways
    with (
        scene.load("primary cut off from the gateways") as load,
        scene.faults.cut_off(primary, others=gateways),
    ):
        load.goes_on()
        load.for_s(10)
        load.goes_on()


@chaos
def test_the_primary_cannot_reach_the_other_members_of_etcd(scene: Scene) -> None:
    primary = scene.faults.primary()
    with (
        scene.load("primary without etcd") as load,
        scene.faults.cut_off(primary, ports=ETCD),
    ):
        load.for_s(25)  # This is longer than the primary's leader lease lasts (Patroni's `ttl`).
        load.goes_on()


@chaos
def test_the_leader_of_etcd_is_lost(scene: Scene) -> None:
    leader = scene.faults.etcd_leader()
    with scene.load("leader of etcd lost") as load, scene.faults.without([leader], "etcd"):
        assert scene.faults.etcd_leader() != leader
        load.goes_on()


@chaos
def test_etcd_loses_its_quorum(scene: Scene) -> None:
    """In Patroni's failsafe mode, the primary keeps its role without etcd as long as it can reach
    all other members.
    """
    primary = scene.faults.primary()
    lost = scene.faults.standbys()
    with scene.load("quorum of etcd lost") as load, scene.faults.without(lost, "etcd"):
        load.for_s(25)  # This is longer than the primary's leader lease lasts (Patroni's `ttl`).
        load.goes_on()
    assert scene.faults.primary() == primary


# --- Standbys, disks, clocks


@chaos
def test_a_standby_is_paused(scene: Scene) -> None:
    standby = scene.faults.standbys()[0]
    with (
        scene.load("standby paused") as load,
        scene.faults.stopped(scene.faults.postgres(standby)),
    ):
        load.goes_on()
        load.for_s(10)
        load.goes_on()


@chaos
def test_the_disk_of_the_primary_is_full(scene: Scene, disk: Disk) -> None:
    host = scene.cluster.inventory.hosts[0]
    scene.make_primary(host)
    with scene.load("disk full") as load, disk.full():
        load.until_written_elsewhere(host, 120)
        load.goes_on()


@chaos
@pytest.mark.skipif(shutil.which("cc") is None, reason="no C compiler: gcc and libc6-dev")
@pytest.mark.parametrize("offset_s", [300, -300])
def test_the_clock_of_a_host_is_wrong(scene: Scene, offset_s: int) -> None:
    """The test shifts the clock of the primary's host, because that clock matters most to the
    platform.

    If that clock is slow, positions seem to be in the future, and the server moves their times
    back. The summary counts them as lost, because it looks for them under their original times.
    """
    host = scene.faults.primary()
    with (
        scene.load(f"clock {offset_s:+d} s") as load,
        scene.faults.wrong_clock(host, offset_s),
    ):
        load.waived = "positions lost" if offset_s < 0 else None
        scene.wait_until_whole()
        scene.cluster.patroni.switch_over(scene.faults.primary().name, host.name)
        wait_for(lambda: scene.faults.primary() == host, f"{host.name} as the primary")
        load.goes_on()
        load.for_s(10)
        load.goes_on()


# --- Redis and the gateway


@chaos
def test_a_host_dies_and_then_the_host_that_took_over_its_redis_master(scene: Scene) -> None:
    """Before the second host dies, the first host must have recovered and have a Redis master
    again.
    """
    wait_for(scene.faults.all_lead_redis, "a master on each host", SPREAD_S)
    first, *others = scene.faults.standbys()
    others.append(scene.faults.primary())
    with scene.load("two hosts, one after the other") as load:
        with scene.faults.dead(first):
            leads = scene.faults.masters
            wait_for(lambda: 2 in map(leads, others), "a replica in its master's place", 30)
            second = next(host for host in others if leads(host) == 2)
            load.goes_on()
        scene.wait_until_whole()
        wait_for(scene.faults.all_lead_redis, "a master on each host", SPREAD_S)
        with scene.faults.dead(second):
            load.goes_on()
            url = f"http://{first.at(API_ADMIN_PORT)}/ready"
            wait_for(lambda: httpx.get(url).json()["redis"]["up"], "a master for each key", 30)


@chaos
def test_a_master_of_redis_is_cut_off(scene: Scene) -> None:
    """Both Redis nodes of the host are cut off from the other hosts and the gateways."""
    host = scene.faults.standbys()[0]
    others = [each for each in scene.cluster.inventory.everyone if each != host]
    with (
        scene.load("master of redis cut off") as load,
        scene.faults.cut_off(host, others=others, ports=REDIS),
    ):
        load.goes_on()
        load.for_s(10)  # The isolated master's replica is promoted during this time.
        load.goes_on()


@chaos
def test_nginx_is_reloaded_under_load(scene: Scene) -> None:
    """No call fails or waits.

    A request on a keep-alive connection that nginx is just closing is retried, as HTTP allows.
    """
    with scene.load("nginx reloaded") as load:
        for _ in range(5):
            scene.faults.reload_nginx(scene.faults.gateway())
            load.goes_on()
        unanswered = load.unanswered()
    assert {call.code for call in unanswered} <= {"ReadError", "WriteError", "RemoteProtocolError"}


@chaos
def test_every_process_of_ours_is_replaced(scene: Scene) -> None:
    """No client notices the rolling restart."""
    with scene.load("roll") as load:
        roll(of_cluster(scene.cluster), print)
        load.goes_on()
        unanswered = load.unanswered()
    assert [str(call) for call in unanswered] == []


# --- Two faults at once


@chaos
def test_a_master_of_redis_and_the_primary_are_lost_at_once(scene: Scene) -> None:
    primary, standby = scene.faults.primary(), scene.faults.standbys()[0]
    with (
        scene.load("redis and the primary lost") as load,
        scene.faults.without([standby], "redis-1"),
    ):
        scene.faults.kill_patroni(primary, with_postgres=True)
        load.goes_on()


@chaos
def test_the_primary_is_killed_while_replication_of_one_standby_is_cut(scene: Scene) -> None:
    """The standby that has all the WAL becomes the new primary."""
    primary, behind = scene.faults.primary(), scene.faults.standbys()[0]
    with scene.load("one standby behind, then the primary killed") as load:
        with scene.faults.cut_off(behind, others=[primary], ports=POSTGRES):
            load.for_s(5)
            began = time.monotonic()
            scene.faults.kill_patroni(primary, with_postgres=True)
            load.workload.wait_for(
                lambda found: any(call.began > began for call in found.acknowledged("sos")),
                "an answered call for help",
            )
        load.goes_on()
