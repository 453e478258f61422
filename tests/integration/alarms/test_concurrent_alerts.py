"""Tests concurrent alerts, each in its own transaction."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Barrier, Event
from uuid import UUID, uuid4

import psycopg
import pytest

from tests.support.postgres import conninfo
from tests.support.queries import authenticate
from tests.support.waiting import MAX_WAIT_S

ZOE = UUID("00000000-0000-4000-8000-000000000001")
MUM = UUID("00000000-0000-4000-8000-000000000002")
WALKERS = [UUID(f"00000000-0000-4000-8000-0000000001{n:02}") for n in range(16)]


@pytest.fixture
def town(db: psycopg.Connection) -> psycopg.Connection:
    """Make Mum a contact of every walker, and Zoë a contact of Mum."""
    db.autocommit = True
    # Do not merge repeated SOS requests into one alert.
    db.execute("update core.site set sos_joins_within = '0'")
    for walker, contact in [(walker, MUM) for walker in [ZOE, *WALKERS]] + [(MUM, ZOE)]:
        db.execute(
            """insert into core.contacts (contact_id, user_id, name, from_name, channel, address,
                language, priority, state, contact_user_id)
            values (gen_random_uuid(), %s, 'Mum', 'Me', 'email', 'mum@mail.example', 'en', 1,
                'accepted', %s)""",
            [walker, contact],
        )
    return db


@contextmanager
def calling(db: psycopg.Connection, user: UUID) -> Iterator[psycopg.Connection]:
    """Open a connection with this person's role and claims, as the API would."""
    with psycopg.connect(conninfo(db), autocommit=True) as connection:
        authenticate(connection, user)
        yield connection


def raise_sos(caller: psycopg.Connection, alert_id: UUID | None = None) -> dict:
    return caller.execute("select api.raise_sos(%s)", [alert_id or uuid4()]).fetchone()[0]


def entries(caller: psycopg.Connection, seq: int) -> list[int]:
    (answer,) = caller.execute("select api.alerts_since(%s)", [seq]).fetchone()
    return [entry["seq"] for entry in answer["alerts"]]


def test_an_uncommitted_inbox_entry_blocks_later_entries_in_the_same_inbox(
    town: psycopg.Connection,
) -> None:
    """Inbox entries must become visible in order. If one global sequence numbered them, a polling
    client could see the second entry before the first was committed, and would then miss the first.
    """
    with (
        calling(town, WALKERS[0]) as slow,
        calling(town, WALKERS[1]) as quick,
        calling(town, MUM) as poller,
        ThreadPoolExecutor() as threads,
    ):
        with slow.transaction():
            raise_sos(slow)
            raised = threads.submit(raise_sos, quick)
            waiting = "select count(*) from pg_stat_activity where wait_event_type = 'Lock'"
            while town.execute(waiting).fetchone() != (1,):
                assert not raised.done(), "the second took a number before the first was seen"
            assert entries(poller, 0) == []
        raised.result(MAX_WAIT_S)
        assert entries(poller, 0) == [1, 2]


def test_a_poller_misses_no_entry_of_many_writers(town: psycopg.Connection) -> None:
    each = 25
    together = Barrier(len(WALKERS) + 1)
    is_over = Event()

    def write(walker: UUID) -> None:
        with calling(town, walker) as caller:
            together.wait()
            for _ in range(each):
                raise_sos(caller)

    def poll() -> list[int]:
        seen: list[int] = []
        with calling(town, MUM) as caller:
            together.wait()
            while not is_over.is_set():
                seen += entries(caller, seen[-1] if seen else 0)
            return seen + entries(caller, seen[-1] if seen else 0)

    with ThreadPoolExecutor(len(WALKERS) + 1) as threads:
        polled = threads.submit(poll)
        list(threads.map(write, WALKERS))
        is_over.set()
        assert polled.result(MAX_WAIT_S) == list(range(1, each * len(WALKERS) + 1))


def test_simultaneous_sos_calls_of_mutual_contacts_do_not_deadlock(
    town: psycopg.Connection,
) -> None:
    """Each SOS locks both people's inboxes. Without a fixed lock order, the two would deadlock."""
    together = Barrier(8)

    def write(turn: int) -> None:
        with calling(town, (ZOE, MUM)[turn % 2]) as caller:
            together.wait()
            for _ in range(20):
                raise_sos(caller)

    with ThreadPoolExecutor(8) as threads:
        list(threads.map(write, range(8)))
    assert town.execute("select last_sequence from core.inboxes").fetchall() == [(160,), (160,)]


def test_concurrent_sos_requests_with_the_same_id_raise_one_alert(town: psycopg.Connection) -> None:
    alert_id = uuid4()
    together = Barrier(8)

    def call(_: int) -> str:
        with calling(town, ZOE) as caller:
            together.wait()
            return json.dumps(raise_sos(caller, alert_id))

    with ThreadPoolExecutor(8) as threads:
        assert len(set(threads.map(call, range(8)))) == 1
    assert town.execute("select count(*) from core.alert_deliveries").fetchone() == (2,)
    assert town.execute("select count(*) from pgmq.q_alarm").fetchone() == (1,)


def test_simultaneous_sos_presses_are_merged_into_one_alert(town: psycopg.Connection) -> None:
    town.execute("update core.site set sos_joins_within = default")
    together = Barrier(8)

    def press(_: int) -> None:
        with calling(town, ZOE) as caller:
            together.wait()
            raise_sos(caller)

    with ThreadPoolExecutor(8) as threads:
        list(threads.map(press, range(8)))
    assert town.execute("select count(*) from core.alerts").fetchone() == (1,)
    assert town.execute("select count(*) from pgmq.q_alarm").fetchone() == (1,)


def test_concurrent_sweeps_notify_each_tier_once(town: psycopg.Connection) -> None:
    town.execute(
        "insert into core.escalation_steps (cause, tier, after, channels)"
        " values ('sos', 1, '1 hour', '{email,live}')"
    )
    for walker in WALKERS:
        with calling(town, walker) as caller:
            raise_sos(caller)
    town.execute("select tests.pass('1 hour')")
    together = Barrier(8)

    def sweep(_: int) -> int:
        with psycopg.connect(conninfo(town), autocommit=True) as worker:
            worker.execute("set session authorization worker")
            together.wait()
            return worker.execute("select tasks.escalate()").fetchone()[0]

    with ThreadPoolExecutor(8) as threads:
        assert sum(threads.map(sweep, range(8))) == len(WALKERS)
    assert town.execute("select count(*) from pgmq.q_alarm").fetchone() == (len(WALKERS),)
    query = "select last_sequence from core.inboxes where user_id = %s"
    assert town.execute(query, [MUM]).fetchone() == (len(WALKERS),)
    assert town.execute("select * from ops.verify_alert_chain()").fetchall() == []


def test_tampering_with_the_alert_ledger_is_detected(town: psycopg.Connection) -> None:
    with calling(town, ZOE) as caller:
        for _ in range(3):
            raise_sos(caller)

    def problems(statement: str) -> set[str]:
        with town.transaction(force_rollback=True):
            town.execute(statement)
            rows = town.execute("select problem from ops.verify_alert_chain()").fetchall()
        return {problem for (problem,) in rows}

    events = "core.alert_events"
    assert problems("select") == set()
    assert problems(f"update {events} set event = 'sent' where number = 1") == {"it was changed"}
    assert problems(f"update {events} set at = at + interval '1 us'") == {"it was changed"}
    assert problems(f"""update {events} set content = content || '{{"lon": 1}}'""") == {
        "its content was changed"
    }
    assert problems(f"update {events} set content = null, salt = null") == {
        "its content is missing"
    }
    assert problems(f"delete from {events} where number = 2") == {
        "events after the last one are missing"
    }
    assert problems(f"delete from {events} where number = 1") == {
        "an event before it is missing",
        "it does not follow the event before it",
    }
    assert problems(f"delete from {events}") == {"events after the last one are missing"}


def test_an_sos_commits_synchronously_whatever_the_session_has_set(
    town: psycopg.Connection,
) -> None:
    with calling(town, ZOE) as caller:
        for setting in ("off", "local", "on"):
            caller.execute(f"set synchronous_commit = {setting}")
            with caller.transaction():
                raise_sos(caller)
                assert caller.execute("show synchronous_commit").fetchone() == ("on",)
