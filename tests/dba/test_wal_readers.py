"""Readers of WAL are no standbys, and each concern about a slot or a standby has a remedy."""

import json
import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest

from ops.people import proof
from ops.shared import maintenance
from tests.support.command import saferoute_here
from tests.support.maintenance import maintenance_of
from tests.support.postgres import (
    GIVEN_SERVER,
    OPTIONS,
    TEMPLATE,
    Primary,
    installed_server,
    standby_of,
)
from tests.support.remedies import commands, concerns, lose_slot, run
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(bool(GIVEN_SERVER), reason="it needs a server of its own")
WRITE = "select pg_logical_emit_message(true, 'test', 'traffic')"
NO_STANDBY = "No server follows the primary"


@pytest.fixture(scope="module")
def server(cluster_directory: Path) -> Iterator[Primary]:
    own, _ = installed_server(cluster_directory / "wal_readers" / "primary")
    own.server.configure(OPTIONS | {"wal_level": "logical", "synchronous_commit": "on"})
    own.server.start()
    own.let_in("replicator")
    yield own
    own.server.stop("immediate")


@pytest.fixture
def admin(server: Primary) -> Iterator[psycopg.Connection]:
    with psycopg.connect(server.conninfo(TEMPLATE), autocommit=True) as connection:
        yield connection


def problems(admin: psycopg.Connection) -> list[str]:
    return [says for says in concerns(admin, "replicas") if NO_STANDBY not in says]


@contextmanager
def reading(server: Primary, admin: psycopg.Connection, *command: object) -> Iterator[None]:
    """Run a program of PostgreSQL that streams from the slot `reader`."""
    [(programs,)] = admin.execute("select setting from pg_config where name = 'BINDIR'")
    program, *words = map(str, command)
    words += ["-h", "127.0.0.1", "-p", str(server.server.port), "-S", "reader", "-s", "1", "-n"]
    variables = {"PGPASSWORD": server.password, "PGAPPNAME": "any name"}
    streams = "select 1 from pg_stat_replication where state = 'streaming' and write_lsn > '0/0'"
    unused = "select pg_drop_replication_slot(slot_name) from pg_replication_slots where not active"
    with subprocess.Popen([f"{programs}/{program}", *words], env=variables) as process:
        try:
            wait_for(lambda: admin.execute(WRITE) and admin.execute(streams).fetchone(), "WAL")
            yield
        finally:
            process.kill()
    wait_for(lambda: admin.execute(unused).rowcount, "an unused slot")


@pytest.mark.parametrize("is_logical", [False, True])
def test_a_reader_stops_neither_retention_nor_an_erasure(
    server: Primary, admin: psycopg.Connection, tmp_path: Path, is_logical: bool
) -> None:
    command = ["pg_receivewal", "-U", "replicator", "-D", tmp_path, "--synchronous"]
    slot = "select pg_create_physical_replication_slot('reader', true)"
    if is_logical:
        admin.execute("create publication everything")
        slot = "select pg_create_logical_replication_slot('reader', 'pgoutput')"
        command = ["pg_recvlogical", "-U", "postgres", "-d", TEMPLATE, "--start", "-F", "1"]
        command += ["-f", tmp_path / "changes", "-o", "proto_version=1"]
        command += ["-o", "publication_names=everything"]
    admin.execute(slot)
    late = "select 1 from pg_stat_replication where replay_lag > '10 ms'"
    with reading(server, admin, *command), maintenance_of(admin, tmp_path):
        wait_for(lambda: admin.execute(WRITE) and admin.execute(late).fetchone(), "a replay lag")
        done = saferoute_here("partitions", "retire", SAFEROUTE_MAX_REPLAY_LAG_S="0.001")
        assert done.returncode == 0, done.stderr
        with maintenance.connect() as owner:
            [(lsn,)] = owner.execute("select pg_current_wal_flush_lsn()::text")
            evidence, unproven = proof.replicas(owner, [], lsn, 0)
        assert (unproven, evidence["replayed"]) == ([], {})
        assert ("reader" in json.dumps(evidence)) == is_logical
        [only] = concerns(admin, "replicas")
        assert NO_STANDBY in only, "a reader could not replace the primary"


def test_a_lost_logical_slot_is_named_until_it_is_dropped(admin: psycopg.Connection) -> None:
    admin.execute("select pg_create_logical_replication_slot('warehouse', 'pgoutput')")
    assert problems(admin) == []
    lose_slot(admin, "warehouse")
    holders = "select from ops.vacuum_holders(p_transactions => 0) where holder ~ 'warehouse'"
    assert not admin.execute(holders).rowcount, "it cannot catch up"
    [drop] = commands(admin, "replicas", "warehouse has lost its WAL")
    run(admin, drop)
    assert problems(admin) == []


def test_a_slot_is_no_concern_only_while_a_command_adds_its_replica(
    server: Primary, admin: psycopg.Connection
) -> None:
    with maintenance.changing_replica(server.conninfo("postgres"), "new"):
        admin.execute("select pg_create_physical_replication_slot('new', true)")
        assert problems(admin) == []
    start, *_, drop = commands(admin, "replicas", "new: It does not stream")
    assert start == "saferoute stack up --no-restart"
    run(admin, drop)
    assert problems(admin) == []


def test_a_paused_or_frozen_standby_is_a_concern(server: Primary, admin) -> None:
    def says(words: str) -> bool:
        admin.execute(WRITE)
        return any(words in each for each in problems(admin))

    with standby_of(server) as standby, psycopg.connect(standby.conninfo(TEMPLATE)) as there:
        there.autocommit = True
        wait_for(lambda: not concerns(admin, "replicas"), "a standby that streams")
        admin.execute("update ops.thresholds set amount = 1 where name ^@ 'replica_'")
        there.execute("select pg_wal_replay_pause()")
        wait_for(lambda: says("s late"), "a lag")
        run(there, *commands(admin, "replicas", "s late"))
        wait_for(lambda: not says("standby"), "the replay")

        [(receiver,)] = there.execute("select pid from pg_stat_wal_receiver")
        os.kill(receiver, signal.SIGSTOP)
        try:
            wait_for(lambda: says("it is frozen"), "a silence")
        finally:
            os.kill(receiver, signal.SIGCONT)
        wait_for(lambda: not says("standby"), "an answer")
