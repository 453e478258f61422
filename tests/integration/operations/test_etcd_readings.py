"""A lost quorum of a real etcd is a concern, until the members that it names are started."""

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from psycopg.types.json import Jsonb

from common.settings import Settings
from common.system.findings import reading
from tests.support.ports import free_port
from tests.support.waiting import wait_for
from worker.monitoring import etcd

pytestmark = pytest.mark.skipif(not shutil.which("etcd"), reason="etcd is not installed")
HOSTS = ("127.0.0.11", "127.0.0.12", "127.0.0.13")


class Members:
    def __init__(self, folder: Path) -> None:
        self.port, peer_port = free_port(), free_port()
        self._folder, self._peers = folder, {host: f"http://{host}:{peer_port}" for host in HOSTS}
        self.running: dict[str, subprocess.Popen[bytes]] = {}

    def start(self, host: str) -> None:
        url, peer = f"http://{host}:{self.port}", self._peers[host]
        command = [
            *("etcd", "--name", host, "--data-dir", str(self._folder / host)),
            *("--listen-client-urls", url, "--advertise-client-urls", url),
            *("--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer),
            *("--initial-cluster", ",".join(map("=".join, self._peers.items()))),
        ]
        self.running[host] = subprocess.Popen(command, stderr=subprocess.DEVNULL)

    def kill(self, host: str) -> None:
        with self.running.pop(host) as process:
            process.kill()


@pytest.fixture
def members(tmp_path: Path) -> Iterator[Members]:
    found = Members(tmp_path)
    try:
        for host in HOSTS:
            found.start(host)
        yield found
    finally:
        for host in list(found.running):
            found.kill(host)


def test_a_lost_quorum_is_red_and_names_the_members_to_start(
    own_db: psycopg.Connection, members: Members
) -> None:
    values = Settings(database_hosts=",".join(f"{host}:5432" for host in HOSTS))
    quorum = etcd.Quorum(values, members.port)

    def verdict() -> str:
        found = Jsonb([reading(etcd.PROBE, quorum.read())])
        own_db.execute("select tasks.note_readings('a', %s)", [found])
        query = "select state || ' ' || says from ops.verdict(true) where concern = 'etcd'"
        return own_db.execute(query).fetchone()[0]

    def until(beginning: str) -> None:
        wait_for(lambda: verdict().startswith(beginning), verdict, 60)

    wait_for(lambda: verdict().startswith("green") and verdict().startswith("green"), verdict, 60)
    members.kill(HOSTS[0])
    assert verdict().startswith("green"), "it may be restarting"
    until(f"yellow etcd fails on {HOSTS[0]}.")
    members.kill(HOSTS[1])
    lost = "red etcd has lost its quorum, so no failover is possible."
    until(f"{lost} It fails on {HOSTS[0]}, {HOSTS[1]}.")
    for host in HOSTS[:2]:
        members.start(host)
    until("green")
