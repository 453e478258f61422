"""Stateless hosts come and go while people use the cluster."""

from dataclasses import replace

import httpx
import pytest

from ops.deployment.ha import namespaces, startup
from ops.deployment.ha.inventory import Stateless
from tests.ha.conftest import own_settings
from tests.ha.faults import Faults
from tests.ha.workload import Plan
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.servers, pytest.mark.chaos]
PAUSE_S = 5 * Plan.pause_s
"""Seven hosts share this machine. At the usual pace they would be overloaded, and shed calls."""


def resize(cluster, count):
    hosts = {f"s{n + 1}": cluster.inventory.network[31 + n] for n in range(count)}
    stateless = Stateless(hosts=hosts, processes={"api": 2})
    found = replace(
        cluster, inventory=cluster.inventory.model_copy(update={"stateless": stateless})
    )
    with own_settings():
        startup.up(found)
    return found


def has_raised_an_sos(cluster, host):
    [lane] = [each for each in cluster.inventory.processes_of(host) if each.name == "sos"]
    return 'function="raise_sos"' in httpx.get(f"{lane.admin_url}/metrics").text


def test_two_hosts_are_added_then_one_loses_power_and_both_are_drained(scene):
    try:
        with scene.load("stateless hosts added", PAUSE_S) as load:
            grown = resize(scene.cluster, 2)
            first, second = grown.inventory.stateless.hosts
            wait_for(lambda: has_raised_an_sos(grown, second), "an SOS on the new host")
            failed = load.unanswered()
        with scene.load("stateless host dead", PAUSE_S) as load, Faults(grown).dead(first):
            load.for_s(10)
            load.goes_on()
        with scene.load("stateless hosts drained", PAUSE_S) as load:
            resize(scene.cluster, 0)
            load.goes_on()
            failed += load.unanswered()
    finally:
        resize(scene.cluster, 0)
    assert [str(call) for call in failed] == []
    assert not [each for each in scene.measured[-1].concerns if each.startswith("programs")]
    with scene.primary() as db:
        wanted = db.execute("select host from ops.programs where state <> 'removed'").fetchall()
    assert not [host for (host,) in wanted for each in (first, second) if str(each.address) in host]
    assert not {"s1", "s2"} & namespaces.existing(grown.inventory)
