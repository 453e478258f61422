"""The local installation recovers from killed processes, interrupted commands and restores."""

import os
import re
import shutil
import signal
import subprocess
import sys
from functools import partial
from pathlib import Path

import pytest
import redis
from redis.crc import key_slot

from ops.servers.supervision import Supervisor
from tests.support.command import saferoute, start_saferoute
from tests.support.ports import free_port
from tests.support.stack import EVERYTHING, Stack, lets_in
from tests.support.waiting import ask_until

pytestmark = pytest.mark.servers
_wait_until = partial(ask_until, seconds=60, pause_s=0.002)


def test_roll_replaces_only_the_named_processes(stack: Stack) -> None:
    before = stack.processes()
    result = stack.run("roll", "--only", "live")
    assert result.returncode == 0, result.stderr
    assert re.findall(
        r"^✓ (\S+): stopped in [\d.]+ s, ready in [\d.]+ s$", result.stderr, re.M
    ) == [
        "live-1",
        "live-2",
    ]
    after = stack.processes()
    assert {name for name in before if before[name] != after[name]} == {"live-1", "live-2"}


def test_a_process_is_added_and_removed_without_a_restart_that_interrupts(stack: Stack) -> None:
    gateway = stack.processes()["gateway"]
    for count, more in ((3, {"api-3"}), (2, set())):
        wanted = {**stack.environment, "SAFEROUTE_PROCESSES": f"api={count}"}
        result = saferoute("stack", "up", "--no-restart", **wanted)
        assert result.returncode == 0, result.stderr
        assert set(stack.processes()) == {*EVERYTHING, *more}
    assert stack.processes()["gateway"] == gateway


def test_an_sos_is_visible_at_once_while_the_replica_lags(stack: Stack) -> None:
    with stack.connect("admin", "replica") as replica:
        replica.execute("select pg_wal_replay_pause()")
        try:
            found = saferoute("demo", "walk", "--speed", "10", **stack.environment)
        finally:
            replica.execute("select pg_wal_replay_resume()")
    assert found.returncode == 0, found.stderr


def test_a_standby_whose_slot_is_gone_is_rebuilt(stack: Stack) -> None:
    mark = Path(stack.setting("SAFEROUTE_SERVERS")) / "analysts.ready"
    made = mark.stat().st_mtime_ns
    Supervisor(stack.folder).stop_process("analysts")
    with stack.connect("admin", "primary") as admin:
        admin.execute("select pg_drop_replication_slot('analysts')")
    stack.up()
    assert mark.stat().st_mtime_ns > made
    assert list(stack.processes()) == EVERYTHING


def test_up_updates_the_access_rules_and_ports_of_a_running_older_installation(
    stack: Stack,
) -> None:
    servers = Path(stack.setting("SAFEROUTE_SERVERS"))
    with stack.connect("admin", "primary") as admin:
        (servers / "primary" / "pg_hba.conf").write_text("host all all 127.0.0.1/32 scram-sha-256")
        admin.execute("select pg_reload_conf()")
    _wait_until(lambda: lets_in(stack, "analyst", "primary"))
    port = free_port()
    stack.ports = (*stack.ports[:2], port, stack.ports[3])
    stack.up()
    _wait_until(lambda: not lets_in(stack, "analyst", "primary"))
    assert lets_in(stack, "analyst", "analysts")
    assert f":{port}" in stack.setting("SAFEROUTE_ANALYST_ADDRESS")


def test_up_recovers_after_every_process_was_killed(stack: Stack) -> None:
    supervisor = int((stack.folder / "supervisor.pid").read_text())
    os.kill(supervisor, signal.SIGKILL)
    stack.up()
    assert list(stack.processes()) == EVERYTHING


def test_up_recovers_after_it_was_killed_while_copying_the_primary_to_a_replica(
    stack: Stack,
) -> None:
    stack.run("down")
    assert stack.listening() == [False] * 4
    replica = Path(stack.setting("SAFEROUTE_SERVERS")) / "replica"
    replica.with_suffix(".ready").unlink()
    shutil.rmtree(replica)
    killed = subprocess.Popen(
        [Path(sys.executable).with_name("saferoute"), "stack", "up"],
        env={**os.environ, **stack.environment},
        start_new_session=True,
        stderr=subprocess.DEVNULL,
    )
    _wait_until((replica / "PG_VERSION").exists)
    os.killpg(killed.pid, signal.SIGKILL)
    killed.wait()
    assert not replica.with_suffix(".ready").exists()
    stack.up()
    assert stack.listening() == [True] * 4


def test_a_killed_redis_node_rejoins_the_cluster_with_its_data(stack: Stack) -> None:
    assert sorted(stack.redis_roles()) == ["master"] * 3 + ["replica"] * 3
    number = stack.redis_roles().index("master") + 1
    with stack.redis(number) as node:
        key = _some_key(node, stack.redis_ports[number - 1])
        node.set(key, "session")
    pid = stack.processes()[f"redis-{number}"]
    os.kill(pid, signal.SIGKILL)
    _wait_until(lambda: stack.processes().get(f"redis-{number}", pid) != pid)
    stack.up()
    assert sorted(stack.redis_roles()) == ["master"] * 3 + ["replica"] * 3
    with stack.redis(number) as node:
        node.execute_command("READONLY")
        assert node.get(key) == b"session"


def test_redis_keeps_its_data_while_the_installation_is_down(stack: Stack) -> None:
    before = [_keys(stack, number) for number in range(1, 7)]
    assert any(before)
    stack.run("down")
    stack.up()
    assert [_keys(stack, number) for number in range(1, 7)] == before


def test_a_half_created_redis_cluster_is_recreated(stack: Stack) -> None:
    (Path(stack.setting("SAFEROUTE_SERVERS")) / "redis.ready").unlink()
    stack.up()
    assert stack.redis_roles() == ["master"] * 3 + ["replica"] * 3
    assert [_keys(stack, number) for number in range(1, 7)] == [[]] * 6


@pytest.mark.core
def test_a_killed_restore_can_be_rerun_and_does_not_bring_back_erased_users(
    stack: Stack,
) -> None:
    servers = Path(stack.setting("SAFEROUTE_SERVERS"))
    person = "0192f0c1-aaaa-4000-8000-000000000001"
    with stack.connect("admin", "primary") as admin:
        admin.execute(
            "insert into core.users (user_id, email, email_verified_at, password_hash, language)"
            " values (%s, 'anna@mail.example', now(), '$argon2id$', 'en')",
            [person],
        )
    with stack.connect("admin", "primary") as admin:
        (moment,) = admin.execute("select clock_timestamp()").fetchone()
    to = ("restore", "--to", moment.isoformat())
    with stack.connect("admin", "primary") as admin:
        admin.execute("create table core.of_later (n integer)")
        with admin.transaction():
            claims = '{"role": "authenticated", "sub": "0192f0c1-aaaa-4000-8000-000000000002"}'
            admin.execute("select set_config('request.jwt.claims', %s, true)", [claims])
            (sos,) = admin.execute("select api.raise_sos()").fetchone()
    erased = saferoute("users", "erase", person, "--yes", **stack.environment)
    assert erased.returncode == 0, erased.stderr
    assert "does not reach" not in erased.stderr

    with stack.connect("admin", "primary") as admin:
        admin.execute("drop table core.contacts cascade")

    tried = saferoute(*to, **stack.environment)
    assert "Nothing was changed" in tried.stdout
    assert "open alerts: 1, watched walks: 0" in tried.stdout
    assert not list(servers.glob("primary.before-*"))
    killed = start_saferoute(*to, "--yes", **stack.environment)
    _wait_until(lambda: any(servers.glob("primary.before-*")))
    killed.kill()
    killed.wait()
    refused = stack.run("up")
    assert (refused.returncode, "was interrupted" in refused.stderr) == (2, True)

    done = saferoute(*to, "--yes", **stack.environment)
    assert done.returncode == 0, done.stderr
    assert list(stack.processes()) == EVERYTHING
    log = Supervisor(stack.folder).log("supervisor").read_text()
    started = re.findall(r"spawned: '([\w-]+)'", log.rpartition("spawned: 'primary'")[2])
    assert started[:3] == ["sos", "worker-alarm-1", "gateway"], "an SOS waits for nothing else"
    assert started[-2:] == ["replica", "analysts"]
    with stack.connect("admin", "primary") as admin:
        assert admin.execute("select to_regclass('core.of_later')").fetchone() == (None,)
        assert admin.execute("select to_regclass('core.contacts')").fetchone() != (None,)
        is_open = "select ended_at is null from core.alerts where alert_id = %s"
        assert admin.execute(is_open, [sos["alert_id"]]).fetchone() == (True,)
        came_back = "select count(*) from core.users where user_id = %s"
        assert admin.execute(came_back, [person]).fetchone() == (0,)
        # core.erasures has two rows: one from the original erasure, and one from repeating it after
        # the restore.
        receipts = "select count(*) from core.erasures where finished_at > %s"
        assert admin.execute(receipts, [moment]).fetchone() == (2,)
    erased_again = saferoute("users", "erase", person, "--yes", **stack.environment)
    assert "restore --discard-old" in erased_again.stderr
    assert saferoute("restore", "--discard-old", "--yes", **stack.environment).returncode == 0
    assert not list(servers.glob("primary.before-*"))


def test_a_restore_to_after_the_mistake_is_undone_and_later_writes_can_be_restored(stack):
    run = partial(saferoute, **stack.environment)
    assert run("psql", "-c", "alter table core.contacts rename to gone").returncode == 0
    moment = run("psql", "-Atc", "select now()").stdout.strip()
    failed = run("restore", "--to", moment, "--yes")
    assert (failed.returncode, "damaged too" in failed.stderr) == (2, True), failed.stderr
    assert run("psql", "-c", "alter table core.gone rename to contacts").returncode == 0
    assert list(stack.processes()) == EVERYTHING
    assert run("restore", "--to", "latest", "--beside").returncode == 0
    assert run("psql", "copy", "-c", "table core.contacts").returncode == 0
    assert "--discard-copy" in run("check").stdout
    assert run("restore", "--discard-copy", "--yes").returncode == 0


def test_a_limit_that_is_lowered_while_all_is_down_stops_no_standby_and_no_restore(stack):
    def limit(server):
        with stack.connect("admin", server) as session:
            return session.execute("show max_connections").fetchone()[0]

    assert saferoute("backup", "--full", **stack.environment).returncode == 0
    stack.run("down")
    own = Path(stack.setting("SAFEROUTE_SERVERS"), "postgresql.local.conf")
    own.write_text("max_connections = 190\n")
    stack.up("--restart")
    assert [limit(server) for server in ("primary", "replica", "analysts")] == ["190"] * 3
    saferoute("restore", "--discard-old", "--yes", **stack.environment)
    restored = saferoute("restore", "--to", "latest", "--yes", **stack.environment)
    assert restored.returncode == 0, restored.stderr
    assert limit("replica") == "190"


def _some_key(node: redis.Redis, port: int) -> str:
    """Return a key that hashes to the master at this port."""
    shards = node.execute_command("CLUSTER SLOTS")
    [(first, last)] = [(first, last) for first, last, master, *_ in shards if master[1] == port]
    names = (f"key-{number}" for number in range(1000))
    return next(name for name in names if first <= key_slot(name.encode()) <= last)


def _keys(stack: Stack, number: int) -> list[bytes]:
    with stack.redis(number) as node:
        return sorted(node.keys("key-*"))  # Ignore the rate limit counters.
