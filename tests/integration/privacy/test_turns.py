"""Upkeep works in short turns: it keeps no walker waiting, and nothing keeps retention waiting."""

from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from uuid import UUID

import psycopg
import pytest

from ops.database.partitions import walker_indexes
from ops.people import deletions, expiry
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_here
from tests.support.maintenance import day, make_day
from tests.support.people import ANNA, BERT, Town
from tests.support.postgres import conninfo
from tests.support.waiting import wait_for

pytestmark = pytest.mark.xdist_group("people")

WALKS = """
insert into core.journeys (journey_id, user_id, cell, started_at, origin)
select gen_random_uuid(), %s, 'dqcjr', %s, st_point(-77, 38.9, 4326) from generate_series(1, %s)
"""
OWN_LOCKS = "select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid()"
INDEXES = """
select count(*) from pg_index where indrelid in (select leaf from core.leaves(%s))
    and indisvalid and pg_get_indexdef(indexrelid) like '%%(user_id)'
"""
OBSTACLES = [
    "select core.lock_walker(%s)",
    "select from core.journeys where user_id = %s for update",
]


@pytest.fixture
def other(db: psycopg.Connection, environment: dict[str, str]) -> Iterator[psycopg.Connection]:
    """A second session of a database in which Anna has 1,000 expired walks, and Bert has five."""
    db.execute("select core.choose_retention(0); set statement_timeout = '20s'")
    db.execute(WALKS, [ANNA, day(60), 1000])
    db.execute(WALKS, [BERT, day(50), 5])
    with psycopg.connect(conninfo(db)) as session:
        yield session


def walks(db: psycopg.Connection) -> dict[UUID, int]:
    return dict(db.execute("select user_id, count(*) from core.journeys group by 1").fetchall())


@pytest.mark.usefixtures("other")
def test_expiry_stops_when_its_turn_is_over(db: psycopg.Connection) -> None:
    assert db.execute("select ops.expire(5000, 'walks', '0')").fetchone() == (10,)
    assert db.execute("select ops.expire(5000, 'walks', '1 hour')").fetchone() == (200,)


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_expiry_passes_over_a_busy_walker_and_returns_to_her(
    db: psycopg.Connection, other: psycopg.Connection, owner: psycopg.Connection, obstacle: str
) -> None:
    other.execute(obstacle, [ANNA])
    with db.transaction(force_rollback=True):
        assert db.execute("select ops.expire(5000, 'walks')").fetchone() == (5,)
        assert db.execute(OWN_LOCKS).fetchone() == (1,), "only Bert is still locked"
        with pytest.raises(psycopg.errors.LockNotAvailable):
            db.execute("select ops.expire(5000, 'walks')")
    with ThreadPoolExecutor(1) as thread:
        expiring = thread.submit(expiry.apply_rules, owner, Counter())
        wait_for(lambda: BERT not in walks(db), "the expiry of Bert's walks")
        other.rollback()
        expiring.result()
    assert walks(db) == {}


def test_a_locked_walk_holds_up_nobody_else_and_is_reported(
    db: psycopg.Connection, other: psycopg.Connection, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(maintenance, "ATTEMPTS", 2)
    db.execute("delete from core.journeys where user_id = %s", [ANNA])
    db.execute(WALKS, [ANNA, day(50), 1])
    other.execute(OBSTACLES[1], [ANNA])
    assert saferoute_here("partitions", "maintain").returncode == 2
    assert walks(db) == {ANNA: 1}
    assert "walks could not be deleted" in saferoute_here("partitions", "health", "--json").stdout


def test_a_locked_table_does_not_stop_the_other_rules(
    db: psycopg.Connection, other: psycopg.Connection
) -> None:
    db.execute("delete from core.journeys; update core.live_changes set changed_at = '2020-01-01'")
    other.execute("lock table core.codes")
    assert db.execute("select tasks.tidy(3)").fetchone() == (3,)


@pytest.mark.usefixtures("other")
def test_an_erasure_stops_when_its_turn_is_over(db: psycopg.Connection) -> None:
    db.execute("select core.begin_erasure(%s, 100)", [ANNA])
    assert db.execute("select count(erasing_since) from core.journeys").fetchone() == (100,)
    step = "select sum(removed) from core.erase_user(%s, 5000, '0')"
    turns = list(iter(lambda: db.execute(step, [ANNA]).fetchone()[0], None))
    assert max(turns) == 100
    assert walks(db) == {BERT: 5}


def test_positions_are_erased_and_retired_without_the_walkers_lock(town: Town) -> None:
    town.db.execute("delete from core.partition_archives")
    town.db.execute("select core.begin_erasure(%s)", [ANNA])
    town.db.execute("select core.note_periods('core.journey_points')")
    town.db.execute(
        "update core.alerts as a set journey_id = j.journey_id from core.journeys as j"
        " where j.user_id = a.user_id and j.started_at = %s",
        [day(2)],
    )
    with town.db.transaction():
        town.db.execute("select core.give_alerts_their_positions(period) from core.known_periods")
        assert town.db.execute("select count(*) > 300 from core.alert_positions").fetchone()[0]
        step = "select sum(removed) from core.erase_user(%s, 500)"
        assert town.db.execute(step, [ANNA]).fetchone() == (500,)
        assert town.db.execute(OWN_LOCKS).fetchone() == (0,)


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_workers_pass_over_a_deleted_account_that_is_locked(
    db: psycopg.Connection, other: psycopg.Connection, obstacle: str
) -> None:
    def work() -> dict[UUID, int]:
        while db.execute("select tasks.continue_deletions()").fetchone()[0]:
            pass
        return walks(db)

    db.execute("select auth.delete_account(%s), auth.delete_account(%s)", [ANNA, BERT])
    other.execute(obstacle, [ANNA])
    assert work() == {ANNA: 1000}
    other.rollback()
    assert work() == {}
    assert not db.execute("select from core.deleted_accounts where emptied_at is null").rowcount


def test_the_sweep_of_access_locks_few_walkers_and_does_not_wait_with_them(
    db: psycopg.Connection, other: psycopg.Connection
) -> None:
    db.execute(
        "insert into core.alert_settings (user_id, reset_due_at)"
        " select gen_random_uuid(), now() from generate_series(1, 7)"
    )
    other.execute("lock table core.contacts")
    with pytest.raises(psycopg.errors.LockNotAvailable):
        db.execute("select tasks.sweep_access()")
    other.rollback()
    for walkers, is_more in ((5, True), (2, False)):
        with db.transaction():
            assert db.execute("select ops.sweep_access(now(), 5)").fetchone() == (is_more,)
            assert db.execute(OWN_LOCKS).fetchone() == (walkers,)


@pytest.mark.usefixtures("environment")
def test_analytics_reads_no_positions_in_the_transaction_that_publishes(
    db: psycopg.Connection,
) -> None:
    for ago in (3, 2):
        make_day(db, day(ago), 9)
    db.execute(
        """create function public.leaves_read() returns bigint return (
            select count(*) from pg_locks
            where pid = pg_backend_pid() and relation::regclass::text ~ 'journey_points_p');
        alter table core.counted_leaves add leaves_read bigint default public.leaves_read()"""
    )
    done = saferoute_here("refresh-analytics")
    assert done.returncode == 0, done.stderr
    assert db.execute("select max(leaves_read) from core.counted_leaves").fetchone() == (0,)
    assert db.execute("select sum(people) from core.people_groups").fetchone() == (18,)


def test_a_backlog_of_deletions_is_finished_in_turns_despite_one_that_fails(
    town: Town, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(deletions, "TURN", 2)
    people = [UUID(int=100 + number) for number in range(5)]
    for user_id in people:
        town.db.execute(WALKS, [user_id, day(0), 1])
        town.db.execute("select auth.delete_account(%s)", [user_id])
    town.db.execute("create table public.notes (walk uuid references core.journeys)")
    town.db.execute(
        "insert into public.notes select journey_id from core.journeys where user_id = %s",
        [people[2]],
    )
    # No journey leads to these positions, so only the proof can find them.
    town.db.execute(
        "update core.journey_points set user_id = %s where user_id = %s", [people[1], BERT]
    )
    with maintenance.exclusive() as owner:
        with pytest.raises(OperatorError, match="left for the next run: 3"):
            deletions.finish(owner, seconds=0)
        assert deletions.due(owner)[0] == people[2:]
        with pytest.raises(OperatorError, match="foreign key"):
            deletions.finish(owner)
        assert deletions.due(owner)[0] == [people[2]]
    assert [removed["journey_points"] for _, removed in town.receipts()] == [0, 600, 0, 0, 0]


@pytest.mark.usefixtures("other")
def test_maintenance_waits_for_an_export_but_not_for_itself(db: psycopg.Connection) -> None:
    locks = """
        select from pg_locks inner join pg_database as d on d.oid = database
        where locktype = 'advisory' and datname = current_database()"""
    with ThreadPoolExecutor(1) as thread:
        with maintenance.exclusive():
            run = thread.submit(saferoute_here, "partitions", "maintain")
            wait_for(lambda: run.done() or db.execute(locks).rowcount == 2, "a waiting command")
            assert not run.done(), run.result().stderr
            with (
                pytest.raises(OperatorError, match="is running"),
                maintenance.exclusive("maintain"),
            ):
                pass
        assert run.result().returncode == 0, run.result().stderr
    assert walks(db) == {}


def test_only_finished_days_are_indexed_by_walker_and_an_interrupted_build_is_repeated(
    db: psycopg.Connection, other: psycopg.Connection
) -> None:
    def indexes(period: str) -> int:
        return db.execute(INDEXES, [period]).fetchone()[0]

    finished, coming = make_day(db, day(2), 9), make_day(db, day(-1), 9)
    db.execute(f"drop index if exists {finished}_default_user_id_idx")
    other.execute("set transaction isolation level repeatable read; select 1")
    complaint = f"not indexed.* {other.info.backend_pid}"
    with maintenance.exclusive() as owner, pytest.raises(OperatorError, match=complaint):
        walker_indexes.build(owner, timeout_s=0.1)
    other.rollback()

    assert saferoute_here("partitions", "maintain").returncode == 0
    assert (indexes(finished), indexes(coming)) == (3, 0)
    assert not db.execute("select from pg_index where not indisvalid").rowcount
