"""Tests the task queues in PostgreSQL, and Redis as an alternative broker."""

import signal
from contextlib import ExitStack
from typing import Any

import pytest
from kombu import Connection, Producer
from psycopg.types.json import Jsonb
from pydantic import SecretStr

from common.settings import Settings
from tests.support import alert_calls
from tests.support.plain_redis import redis_server
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.waiting import MAX_WAIT_S
from tests.support.workers import Workers, end_sessions, wait_until
from worker.app import transport_options
from worker.runtime.schedule import LIFETIME

PROBE = "tests.integration.worker.probe"


def test_tasks_run_once_they_are_committed_and_not_when_rolled_back(workers: Workers) -> None:
    for number in range(50):
        try:
            with workers.db.transaction():
                workers.enqueue("alarm", "probe", str(number))
                if number % 2:
                    raise RuntimeError
        except RuntimeError:
            pass
    process = workers.start("alarm", PROBE)
    wait_until(lambda: len(workers.probes()) >= 25)
    process.send_signal(signal.SIGTERM)
    assert process.wait(MAX_WAIT_S) == 0
    assert sorted(map(int, workers.probes())) == list(range(0, 50, 2))
    assert workers.db.execute("select count(*) from pgmq.q_alarm").fetchone() == (0,)


def test_an_alarm_overtakes_bulk_tasks(workers: Workers) -> None:
    """The alarm task is queued last, and every bulk task blocks until it has run. The test can
    therefore finish only if the alarm overtakes them.
    """
    for _ in range(100):
        workers.enqueue("bulk", "hold", "bulk", "alarm")
    workers.start("bulk", PROBE)
    workers.start("alarm", PROBE)
    wait_until(lambda: "bulk" in workers.probes())
    workers.enqueue("alarm", "probe", "alarm")
    wait_until(lambda: "alarm" in workers.probes())
    assert len(workers.probes()) < 100


def test_a_backlog_of_expired_periodic_tasks_does_not_delay_an_alarm(workers: Workers) -> None:
    workers.enqueue("alarm", "sweep")
    workers.db.execute(
        "insert into pgmq.q_alarm (vt, message) select q.vt, jsonb_set(q.message,"
        " '{headers,expires}', '\"2026-01-01T00:00:00+00:00\"')"
        " from pgmq.q_alarm as q, generate_series(1, 30000)"
    )
    workers.enqueue("alarm", "probe", "alarm")
    workers.start("alarm", PROBE)
    wait_until(lambda: workers.probes() == ["alarm"])


def test_the_sweep_and_the_escalation_still_run_after_minutes_in_the_queue(
    workers: Workers,
) -> None:
    db = workers.db
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    db.execute("delete from pgmq.q_alarm")  # Only a sweep can now send the first tier.
    db.execute("update core.owed_messages set due_at = now() where kind = 'tier'")
    beat = workers.start("beat", SAFEROUTE_WORKER_METRICS_PORT=str(free_port()))
    wait_until(lambda: db.execute("select from pgmq.q_alarm").rowcount >= 2)
    beat.kill()
    db.execute(
        "update pgmq.q_alarm set message = jsonb_set(message, '{headers,expires}',"
        " to_jsonb((message #>> '{headers,expires}')::timestamptz - interval '5 minutes'))"
    )
    workers.start("alarm")
    tried = "select from core.alert_deliveries where tier = 1 and channel = 'sms' and attempts > 0"
    wait_until(lambda: db.execute(tried).rowcount)
    wait_until(lambda: db.execute("select from core.alerts where tier = 2").rowcount)


def test_a_scheduler_whose_clock_is_behind_loses_no_task(workers: Workers) -> None:
    workers.start("alarm", PROBE)
    workers.enqueue("alarm", "probe", "ready")
    wait_until(lambda: workers.probes() == ["ready"])
    headers = Jsonb({"expires": "2020-01-01T00:00:00+00:00", LIFETIME: 600})
    with workers.db.transaction():
        workers.enqueue("alarm", "probe", "behind")
        workers.db.execute(
            "update pgmq.q_alarm"
            " set message = jsonb_set(message, '{headers}', message -> 'headers' || %s)",
            [headers],
        )
    wait_until(lambda: "behind" in workers.probes())


def test_a_worker_reconnects_when_the_primary_is_back(workers: Workers, primary: Primary) -> None:
    """The first host is down and the second is the primary, as after a failover."""
    hosts = f"127.0.0.1:{free_port()},127.0.0.1:{primary.port}"
    workers.start("alarm", PROBE, SAFEROUTE_DATABASE_HOSTS=hosts)
    workers.enqueue("alarm", "probe", "before")
    wait_until(lambda: workers.probes() == ["before"])
    # Wait for the acknowledgement, or the task would be redelivered.
    wait_until(lambda: not workers.db.execute("select from pgmq.q_alarm").rowcount)

    def is_cut_off() -> bool:
        end_sessions(workers.db)
        return "broker.unavailable" in workers.logs()

    workers.db.execute("alter role worker nologin")
    try:
        wait_until(is_cut_off)
        workers.enqueue("alarm", "probe", "after")
    finally:
        workers.db.execute("alter role worker login")
    wait_until(lambda: workers.probes() == ["before", "after"])


@pytest.mark.servers
def test_beat_reconnects_when_the_primary_is_back(workers: Workers) -> None:
    workers.start("beat", SAFEROUTE_WORKER_METRICS_PORT=str(free_port()))
    sweeps = "delete from pgmq.q_alarm where message #>> '{headers,task}' = 'sweep'"
    wait_until(lambda: workers.db.execute(sweeps).rowcount)
    workers.db.execute("alter role worker nologin")
    try:
        wait_until(lambda: end_sessions(workers.db) or "not permitted to log in" in workers.logs())
        workers.db.execute(sweeps)
    finally:
        workers.db.execute("alter role worker login")
    wait_until(lambda: workers.db.execute(sweeps).rowcount)


def test_a_standalone_redis_works_as_the_broker(workers: Workers) -> None:
    with redis_server() as url:
        settings = {"SAFEROUTE_BROKER_URL": url}
        workers.enqueue("bulk", "probe", "queued before there was a worker")
        workers.start("alarm", PROBE, **settings)
        workers.start("bulk", PROBE, **settings)
        workers.start("beat", **settings)
        wait_until(lambda: len(workers.probes()) == 1)
        workers.enqueue("alarm", "probe", "carried over by the sweep")
        wait_until(lambda: len(workers.probes()) == 2)
        left = (
            "select count(*) from (select from pgmq.q_alarm union all select from pgmq.q_bulk) as q"
        )
        assert workers.db.execute(left).fetchone() == (0,)


def test_with_redis_only_the_workers_of_its_own_queue_deliver_a_task_again() -> None:
    with redis_server() as url, ExitStack() as stack:
        values = Settings(broker_url=SecretStr(url))

        def channel(queue: str) -> Any:
            options = transport_options(values, queue) | {"visibility_timeout": 0}
            return stack.enter_context(Connection(url, transport_options=options)).default_channel

        running = channel("bulk")
        Producer(running).publish({}, routing_key="bulk")
        assert running.basic_get("bulk")
        for queue, queued in (("alarm", 0), ("default", 0), ("bulk", 1)):
            channel(queue).qos.restore_visible()
            assert running.client.llen("bulk") == queued


def test_alarms_are_raised_even_if_the_check_of_walks_fails(
    workers: Workers,
) -> None:
    workers.db.execute(
        "create or replace function tasks.sweep_journeys(p_now timestamptz default null, p_limit"
        " integer default 500) returns json language sql as $$select (1 / 0)::text::json$$;"
        "create or replace function tasks.sound_alarm(p_now timestamptz default null) returns json"
        " language sql as $$insert into probes values ('sounded'); select null::json$$"
    )
    workers.start("alarm")
    workers.enqueue("alarm", "sweep")
    wait_until(lambda: workers.probes() == ["sounded"])


def test_alarms_are_raised_while_two_checks_of_walks_are_stuck(workers: Workers) -> None:
    workers.db.execute(
        "select pg_advisory_lock(1);"
        "create or replace function tasks.sweep_journeys(p_now timestamptz default null, p_limit"
        " integer default 500) returns json language sql"
        " as $$select pg_advisory_xact_lock(1); select null::json$$;"
        "create or replace function tasks.sound_alarm(p_now timestamptz default null) returns json"
        " language sql as $$insert into probes values ('sounded'); select null::json$$"
    )
    stuck = "select from pg_stat_activity where pg_backend_pid() = any(pg_blocking_pids(pid))"
    workers.start("alarm")
    for _ in range(3):
        workers.enqueue("alarm", "sweep")
    wait_until(lambda: workers.probes() == ["sounded"] and workers.db.execute(stuck).rowcount == 2)


def test_alarms_are_raised_even_if_the_check_of_walks_never_catches_up(workers: Workers) -> None:
    for number in range(101):
        with workers.db.transaction():
            workers.db.execute("select tests.authenticate_as(md5(%s::text)::uuid)", [number])
            workers.db.execute(
                "select api.start_journey(j, -77.03, 38.9),"
                " api.watch_journey(j, check_in_every => '10 minutes') from gen_random_uuid() as j"
            )
    # As on an overloaded server, a full batch is always due. One walker has been gone for an hour.
    workers.db.execute(
        "create function stay_due() returns trigger language plpgsql"
        " as $$begin new.next_look_at := now(); return new; end$$;"
        "create trigger stay_due before update on core.watches"
        " for each row execute function stay_due();"
        "update core.watches set next_look_at = now();"
        "update core.watches set starts_at = now() - interval '1 hour',"
        " state_since = now() - interval '1 hour' where user_id = md5('0')::uuid"
    )
    workers.start("alarm")
    workers.enqueue("alarm", "sweep")

    def alerts_after_the_grace():
        workers.db.execute(
            "update core.watches set state_since = state_since - grace"
            " where state in ('late', 'overdue')"
        )
        return workers.db.execute("select from core.alerts").rowcount

    wait_until(lambda: alerts_after_the_grace() == 1)


def test_running_workers_continue_at_the_connection_limit(workers: Workers) -> None:
    """At the connection limit of the role `worker`, PostgreSQL rejects a new connection, the log
    explains why, and the running workers continue.
    """
    limit = "select rolconnlimit from pg_roles where rolname = 'worker'"
    sessions = "select backend_start from pg_stat_activity where usename = 'worker'"
    before = workers.db.execute(limit).fetchone()
    workers.start("alarm", PROBE)
    workers.enqueue("alarm", "probe", "first")
    wait_until(lambda: workers.probes() == ["first"])
    assert before is not None
    try:
        workers.db.execute("alter role worker connection limit 1")
        # Compare start times, not counts: a session that has just been admitted may not be in the
        # view yet.
        [limited_at] = workers.db.execute("select clock_timestamp()")
        were_open = set(workers.db.execute(sessions))
        workers.start("alarm", PROBE)
        wait_until(lambda: "too many connections for role" in workers.logs())
        workers.enqueue("alarm", "probe", "within")
        wait_until(lambda: "within" in workers.probes())
        now_open = set(workers.db.execute(sessions))
        assert were_open <= now_open
        assert max(now_open) < limited_at
    finally:
        workers.db.execute(f"alter role worker connection limit {before[0]}".encode())
