"""Real programs send heartbeats, and the database names those that fall silent."""

import re
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest

from tests.support.forked import Forked
from tests.support.plain_redis import plain_redis
from tests.support.ports import free_port
from tests.support.postgres import Primary, standby_of, wait_for_replay
from tests.support.serving import serve
from tests.support.workers import Workers, wait_until

SILENT_S = 3
KINDS = ("api", "sos", "live", "routing", "alarm", "bulk", "beat")
CONCERNS = "select says from ops.verdict(true) where concern = 'programs' and state = 'red'"


@pytest.fixture(autouse=True)
def quick_heartbeats(workers: Workers, primary: Primary) -> None:
    primary.let_in("authenticator")
    shorten = "update ops.thresholds set amount = %s where name = 'program_silent_red_s'"
    workers.db.execute(shorten, [SILENT_S])


@contextmanager
def running(kind: str, workers: Workers, primary: Primary) -> Iterator[Forked]:
    """Run a program, which has the name `tested` as if supervisord had started it."""
    name = {"SUPERVISOR_PROCESS_NAME": "tested"}
    if words := {"api": ["api"], "sos": ["api", "sos"], "live": ["api.live"]}.get(kind):
        with serve([primary.port], workers.db.info.dbname, primary.password, *words, **name) as api:
            try:
                yield api.process
            finally:
                if api.process.poll() is None:
                    api.process.send_signal(signal.SIGCONT)
        return
    yield workers.start(
        kind,
        "routing" if kind == "routing" else "worker",
        SAFEROUTE_AUTHENTICATOR_PASSWORD=primary.password,
        SAFEROUTE_ROUTING_SOCKET=str(workers.folder / "r.sock"),
        SAFEROUTE_ADMIN_PORT=str(free_port()),
        SAFEROUTE_WORKER_METRICS_PORT=str(free_port()),
        **name,
    )


def states(db: psycopg.Connection) -> list[str]:
    return [state for (state,) in db.execute("select state from ops.programs")]


@pytest.mark.parametrize("kind", KINDS)
def test_a_frozen_program_is_named_and_so_is_one_that_stays_stopped(
    kind: str, workers: Workers, primary: Primary
) -> None:
    db = workers.db
    with running(kind, workers, primary) as process:
        wait_until(lambda: states(db) == ["running"])
        assert db.execute("select kind from ops.programs").fetchone()[0].endswith(kind)

        process.send_signal(signal.SIGSTOP)
        wait_until(lambda: states(db) == ["silent"])
        [(says,)] = db.execute(CONCERNS)
        assert says.startswith("The program tested on ")

        process.send_signal(signal.SIGCONT)
        wait_until(lambda: states(db) == ["running"])
        process.terminate()
        process.wait()
    assert states(db) == ["stopped"]
    assert not db.execute(CONCERNS).fetchall(), "it may be restarting"
    db.execute("update ops.thresholds set amount = 0 where name = 'program_absent_red_s'")
    [(says,)] = db.execute(CONCERNS)
    assert re.match("The program tested on .* has been stopped", says)


def test_a_worker_whose_main_loop_is_stuck_is_silent(workers: Workers, primary: Primary) -> None:
    db = workers.db
    workers.start("default")
    wait_until(lambda: states(db) == ["running"])
    with psycopg.connect(primary.conninfo(db.info.dbname)) as blocker:
        blocker.execute("lock table pgmq.q_default")
        wait_until(lambda: states(db) == ["silent"])
    wait_until(lambda: states(db) == ["running"])


@pytest.mark.parametrize("kind", ["api", "routing", "beat"])
def test_a_program_that_starts_before_the_migration_reports_after_it(
    kind: str, workers: Workers, primary: Primary
) -> None:
    db = workers.db
    db.execute("alter function tasks.note_heartbeat rename to not_yet")
    with running(kind, workers, primary):
        connected = "select from pg_stat_activity where query ~ 'note_heart[b]eat' and pid <> %s"
        if kind != "api":  # The API is ready by now, and its next poll hides the statement.
            wait_until(lambda: db.execute(connected, [db.info.backend_pid]).rowcount > 0)
        db.execute("alter function tasks.not_yet rename to note_heartbeat")
        wait_until(lambda: states(db) == ["running"])


@pytest.mark.parametrize("queue", ["alarm", "bulk"])
def test_a_worker_reports_with_redis_as_its_broker(
    queue: str, workers: Workers, tmp_path: Path
) -> None:
    with plain_redis(tmp_path) as port:
        workers.start(queue, SAFEROUTE_BROKER_URL=f"redis://127.0.0.1:{port}/0")
        wait_until(lambda: states(workers.db) == ["running"])


def test_programs_get_time_to_find_a_promoted_standby(workers: Workers, primary: Primary) -> None:
    db = workers.db
    with standby_of(primary) as standby:
        started = time.monotonic()
        db.execute("select tasks.note_heartbeat('a', 'api-1', 'api', null, false)")
        db.execute("select pg_logical_emit_message(true, 'flush', '')")
        wait_for_replay(primary, standby)
        with psycopg.connect(standby.conninfo(db.info.dbname), autocommit=True) as promoted:
            wait_until(lambda: time.monotonic() - started > SILENT_S)
            promoted.execute("select pg_promote()")
            wait_until(lambda: states(promoted) == ["starting"])
            wait_until(lambda: states(promoted) == ["silent"])
