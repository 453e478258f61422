"""`saferoute replicas` adds, promotes and removes replicas in the local installation."""

import json
import os
import signal
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any

import httpx
import psycopg
import pytest

from ops.plan.usage import wal_record_bytes
from ops.servers.postgres import Server
from ops.servers.supervision import Supervisor
from tests.support.command import saferoute, start_saferoute
from tests.support.remedies import commands, concerns, lose_slot
from tests.support.stack import Stack
from tests.support.waiting import ask_until

until = partial(ask_until, seconds=30, pause_s=0.05)


pytestmark = pytest.mark.servers


def replicas(stack: Stack, *words: object) -> subprocess.CompletedProcess[str]:
    return saferoute("replicas", *words, **stack.environment)


def status(stack: Stack) -> dict[str, dict[str, Any]]:
    """Return each server's status, keyed by its name."""
    return {row["name"]: row for row in json.loads(replicas(stack, "status", "--json").stdout)}


def roles(stack: Stack) -> dict[str, str]:
    return {name: f"{row['state']} {row['role']}" for name, row in status(stack).items()}


def seen_by_the_api(stack: Stack) -> set[str]:
    """Return the servers that every API process uses."""
    admin = [f"http://127.0.0.1:{stack.admin_port + number}/ready" for number in range(2)]
    found = [httpx.get(url).json()["servers"] for url in admin]
    return set.intersection(*({each["server"] for each in servers} for servers in found))


def end_workers(stack: Stack) -> None:
    """Stop the workers to save time: the next command then starts them all at once instead of
    restarting them one by one.
    """
    supervisor = Supervisor(stack.folder)
    workers = [name for name in stack.processes() if name.startswith("worker-")]
    for name in workers:
        supervisor.stop_process(name, wait=False)
    until(lambda: not set(workers) & set(stack.processes()))


def anywhere(stack: Stack) -> str:
    """Return a superuser's connection string for whichever server is the primary."""
    ports = [
        host.rpartition(":")[2] for host in stack.setting("SAFEROUTE_DATABASE_HOSTS").split(",")
    ]
    return (
        f"host={','.join(['127.0.0.1'] * len(ports))} port={','.join(ports)} dbname=saferoute "
        f"user=postgres password={stack.setting('SAFEROUTE_ADMIN_PASSWORD')} "
        "target_session_attrs=read-write connect_timeout=5"
    )


def test_status_reports_a_replica_that_is_down(stack: Stack) -> None:
    assert roles(stack) == {
        **{"primary": "green primary", "replica": "green standby", "analysts": "green standby"}
    }
    assert replicas(stack, "status").returncode == 0
    Supervisor(stack.folder).stop_process("replica")
    answer = replicas(stack, "status")
    assert answer.returncode == 1
    assert "replica: The server does not answer" in answer.stdout
    assert "primary: No standby could take over" in answer.stdout
    follow_remedy(stack, "replica: It does not stream")
    until(lambda: replicas(stack, "status").returncode == 0)


def follow_remedy(stack: Stack, words: str) -> None:
    """Run the first command of the concern that has these words, and see that it ends."""
    with psycopg.connect(anywhere(stack), autocommit=True) as db:
        until(lambda: any(words in says for says in concerns(db, "replicas")))
        command = commands(db, "replicas", words)[0]
        done = saferoute(*command.split()[1:], **stack.environment)
        assert done.returncode == 0, done.stderr
        until(lambda: not concerns(db, "replicas"))


def test_a_replica_that_streams_but_accepts_no_connection_is_revived(stack: Stack) -> None:
    os.kill(stack.processes()["replica"], signal.SIGSTOP)
    try:
        follow_remedy(stack, f"127.0.0.1:{stack.ports[1]} accepts no connection")
    finally:
        Supervisor(stack.folder).thaw("replica")


def test_a_replica_that_has_lost_its_wal_is_rebuilt_by_its_remedy(stack: Stack) -> None:
    Supervisor(stack.folder).stop_process("replica")
    with psycopg.connect(anywhere(stack), autocommit=True) as db:
        lose_slot(db, "replica")
    follow_remedy(stack, "replica: The WAL it lacks is gone")


def test_the_api_uses_an_added_replica(stack: Stack) -> None:
    end_workers(stack)
    before = stack.processes()
    with ThreadPoolExecutor(1) as thread, psycopg.connect(anywhere(stack), autocommit=True) as db:
        adding = thread.submit(replicas, stack, "add")
        while not adding.done():
            assert concerns(db, "replicas") == {}, "a replica that is being added is no concern"
            time.sleep(0.05)
    assert "replica2 now replicates from the primary" in adding.result().stdout
    assert roles(stack)["replica2"] == "green standby"
    address = status(stack)["replica2"]["address"]
    assert address in stack.setting("SAFEROUTE_DATABASE_HOSTS").split(",")
    assert address in seen_by_the_api(stack)
    servers = {name: pid for name, pid in stack.processes().items() if "-" not in name}
    # The route engine, the lane and the playground also connect to the servers, so they restart.
    started = {name for name, pid in servers.items() if pid != before.get(name)}
    assert started == {"replica2", "routing", "sos", "playground"}
    # Adding the same replica again changes nothing.
    port = address.rpartition(":")[2]
    assert replicas(stack, "add", "--port", port).returncode == 0
    assert {name: pid for name, pid in stack.processes().items() if "-" not in name} == servers


def test_a_switchover_loses_no_committed_write_and_clients_follow_the_new_primary(
    stack: Stack,
) -> None:
    acknowledged: list[int] = []
    is_over = threading.Event()

    def write() -> None:
        number = 0
        while not is_over.is_set():
            try:
                with psycopg.connect(anywhere(stack), autocommit=True) as connection:
                    while not is_over.is_set():
                        connection.execute(
                            "insert into written values (%s)", [number := number + 1]
                        )
                        acknowledged.append(number)
            except psycopg.OperationalError:
                time.sleep(0.02)

    [timeline] = {row["timeline"] for row in status(stack).values()}
    with psycopg.connect(anywhere(stack), autocommit=True) as connection:
        connection.execute("create table written (number integer)")
    writer = threading.Thread(target=write)
    writer.start()
    try:
        until(lambda: len(acknowledged) > 100)
        # Without --yes the switchover is refused.
        assert replicas(stack, "switchover", "--to", "replica").returncode == 2
        answer = replicas(stack, "switchover", "--to", "replica", "--yes")
        assert answer.returncode == 0, answer.stderr
        assert "replica is the primary" in answer.stdout
        backup = saferoute("backup", **stack.environment)
        assert backup.returncode == 0, backup.stderr
        after = len(acknowledged)
        until(lambda: len(acknowledged) > after + 100)
    finally:
        is_over.set()
        writer.join()
    with psycopg.connect(anywhere(stack)) as connection:
        kept = {number for (number,) in connection.execute("select number from written")}
    assert set(acknowledged) <= kept
    assert roles(stack) == {
        "replica": "green primary",
        **dict.fromkeys(["primary", "replica2", "analysts"], "green standby"),
    }
    assert {row["timeline"] for row in status(stack).values()} == {timeline + 1}
    with pytest.raises(psycopg.OperationalError, match="rejects connection"):
        psycopg.connect(stack.conninfo("analyst", "replica"))
    with psycopg.connect(stack.conninfo("analyst", "analysts")) as analyst:
        assert analyst.execute("select pg_is_in_recovery()").fetchone() == (True,)


def test_the_planner_measures_the_wal_after_the_switchover(stack: Stack) -> None:
    position = "select pg_current_wal_flush_lsn()::text"
    with psycopg.connect(anywhere(stack), autocommit=True) as connection:
        [(since,)] = connection.execute(position)
        connection.execute("insert into written select generate_series(1, 1000)")
        [(flushed,)] = connection.execute(position)
    data = Path(stack.setting("SAFEROUTE_SERVERS")) / "replica"
    assert wal_record_bytes(data, since, flushed) > 1000 * 24


def test_removing_a_replica_deletes_its_data_and_slot(stack: Stack) -> None:
    address = status(stack)["replica2"]["address"]
    end_workers(stack)
    assert "Removed the replica replica2" in replicas(stack, "remove", "replica2", "--yes").stdout
    assert "replica2" not in status(stack)
    assert address not in stack.setting("SAFEROUTE_DATABASE_HOSTS")
    assert address not in seen_by_the_api(stack)
    servers = Path(stack.setting("SAFEROUTE_SERVERS"))
    assert not list(servers.glob("replica2*"))
    with psycopg.connect(anywhere(stack)) as connection:
        slots = connection.execute("select slot_name from pg_replication_slots").fetchall()
    assert sorted(slots) == [("analysts",), ("primary",)]


def test_an_interrupted_removal_is_completed(stack: Stack) -> None:
    assert replicas(stack, "add").returncode == 0
    (name,) = set(status(stack)) - {"primary", "replica", "analysts"}
    address = status(stack)[name]["address"]
    removal = start_saferoute("replicas", "remove", name, "--yes", **stack.environment)
    until(lambda: address not in stack.setting("SAFEROUTE_DATABASE_HOSTS"))
    removal.kill()
    removal.wait()
    assert Supervisor(stack.folder).process(name).runs
    again = replicas(stack, "remove", name, "--yes")
    assert again.returncode == 0, again.stderr
    assert name not in {*status(stack), *stack.processes()}
    assert address not in seen_by_the_api(stack)


def test_an_interrupted_switchover_is_completed(stack: Stack) -> None:
    Supervisor(stack.folder).stop_process("replica")
    Server(Path(stack.setting("SAFEROUTE_SERVERS")) / "replica", 0).become_standby()
    assert "There is no primary database" in stack.run("up").stderr
    answer = replicas(stack, "switchover")
    assert answer.returncode == 0, answer.stderr
    until(lambda: sorted(roles(stack).values()) == ["green primary", *["green standby"] * 2])
