"""Tests what the scheduler reports of a Redis Cluster that loses nodes."""

import pytest

from common.redis import readings
from common.settings import Settings
from tests.support.waiting import wait_for

pytestmark = pytest.mark.servers


def test_a_master_that_no_replica_replaces_is_a_problem(redis_cluster):
    hosts, password = redis_cluster.settings.values()
    values = Settings(redis_hosts=hosts, redis_password=password)

    def levels():
        return {each.level for each in readings.read(values) if each.subject == "Redis"}

    assert levels() == {"ok"}
    with redis_cluster.without_failover(), redis_cluster.killed(redis_cluster.master_of("a")):
        wait_for(lambda: levels() == {"problem"}, "a problem", 15)
    wait_for(lambda: levels() == {"ok"}, "every node answers")
