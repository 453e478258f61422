"""A migration takes the gate last, and can be killed at any step."""

import itertools
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import suppress
from pathlib import Path
from uuid import uuid4

import psycopg
import pytest

from ops.database.schema import drift
from ops.database.schema.migrations import Migration, known
from ops.database.schema.switch import holds_calls_throughout
from ops.database.schema.upgrade import RetryPolicy, bring_up_to_date, state_of
from tests.migration.checkout import Checkout
from tests.migration.dump import schema_text
from tests.migration.releases import DATABASE, PREVIOUS, START, WALKER, call, server_of
from tests.support.waiting import eventually

TABLES = """create table if not exists core.endpoints (endpoint text);
create table if not exists core.alerts (alert_id integer primary key, state text{});
create table if not exists core.walks (walk_id integer);
"""
NOTES = """create table if not exists core.notes (alert_id integer references core.alerts);
create index if not exists alerts_state on core.alerts (state);
"""
RELEASE = """create or replace function core.release({}) returns integer language sql
as 'select {}';"""
VIEWS = """create or replace view core.shown as select core.release(), a.* from core.alerts as a;
comment on view core.shown is 'Release {}';
"""
POLICIES = """drop policy if exists own on core.walks;
create policy own on core.walks using (true);
select pg_sleep({}) from core.shown;
drop policy if exists own on core.alerts;
create policy own on core.alerts using (true);
"""
MIGRATOR = "from pg_stat_activity where application_name = 'saferoute migrate'"
BLOCKED = f"""
select c.oid::regclass::text from pg_locks as l inner join pg_class as c on c.oid = l.relation
where l.pid in (select pid {MIGRATOR} and datname = current_database())
    and c.relnamespace = 'core'::regnamespace
    and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'AccessExclusiveLock')
"""
"""The tables and views that others can see, and cannot use because of the migration."""


class Killed(BaseException):
    """Ends a migration whose session is gone, as the end of its process would."""


def killed_at(
    conninfo: str, found: list[Migration], is_last: Callable[[str], bool]
) -> list[str] | None:
    """Migrate until a progress message `is_last`. Return what is blocked then, if one was."""
    blocked = None
    with psycopg.connect(conninfo, autocommit=True) as other:

        def kill(message: str) -> None:
            nonlocal blocked
            if is_last(message):
                blocked = [name for (name,) in other.execute(BLOCKED)]
                ours = f"{MIGRATOR} and datname = current_database()"
                other.execute(f"select pg_terminate_backend(pid, 60000) {ours}")
                raise Killed

        with suppress(Killed):
            list(bring_up_to_date(conninfo, found, on_progress=kill))
    return blocked


@pytest.fixture
def checkout(new_checkout: Checkout) -> Checkout:
    """A checkout whose first release is installed."""
    new_checkout.write("schema/100_tables.sql", TABLES.format(""))
    new_checkout.write("functions/release.sql", RELEASE.format("", 1))
    new_checkout.write("schema/900_views.sql", VIEWS.format(1))
    new_checkout.migrate()
    new_checkout.query("insert into core.alerts values (1, 'old')")
    return new_checkout


@pytest.fixture
def caller(checkout: Checkout) -> Iterator[psycopg.Connection]:
    with psycopg.connect(checkout.primary.conninfo(checkout.database), autocommit=True) as found:
        yield found


def write_second_release(checkout: Checkout) -> None:
    """Add columns, a table, an index and a policy, and change a signature, a view and rows."""
    checkout.add(
        "columns", "alter table core.alerts add a text;\nalter table core.alerts add b text;"
    )
    checkout.add("states", "update core.alerts set state = state || ', new';", "data")
    checkout.add("history", "insert into core.walks values (core.release());", "data slow")
    checkout.write("schema/100_tables.sql", TABLES.format(", a text, b text") + NOTES)
    checkout.write("functions/release.sql", RELEASE.format("p_more text default ''", 2))
    checkout.write("schema/900_views.sql", VIEWS.format(2))
    checkout.write("schema/910_policies.sql", POLICIES.format(0))


def test_nothing_that_calls_use_is_locked_before_the_gate(checkout: Checkout) -> None:
    write_second_release(checkout)
    conninfo = checkout.primary.conninfo(checkout.database)
    assert killed_at(conninfo, checkout.known(), lambda said: "calls wait" in said) == []
    behind = killed_at(conninfo, checkout.known(), lambda said: "states" in said)
    assert set(behind or ()) >= {"core.endpoints", "core.alerts"}


def test_a_migration_that_is_killed_at_any_step_is_finished_by_the_next(
    checkout: Checkout, caller: psycopg.Connection
) -> None:
    write_second_release(checkout)
    conninfo, seen, states = checkout.primary.conninfo(checkout.database), set[str](), set()

    def is_new(message: str) -> bool:
        is_first_time = message not in seen
        seen.add(message)
        return is_first_time

    while killed_at(conninfo, checkout.known(), is_new) is not None:
        states |= set(caller.execute("select release, state from core.shown"))
    assert states == {(1, "old"), (2, "old, new")}
    assert any("index core.alerts_state" in message for message in seen)
    assert checkout.query("table core.shown") == [(2, 1, "old, new", None, None)]
    assert checkout.query("table core.walks") == [(2,)]
    assert checkout.query("select obj_description('core.shown'::regclass)") == [("Release 2",)]
    answer = checkout.run()
    assert (answer.stdout, answer.stderr) == ("There is nothing to apply.\n", "")
    checkout.query("drop index core.alerts_state; drop table core.notes")
    assert "table core.notes is missing, index alerts_state is missing" in checkout.run().stderr


def test_an_index_of_a_file_is_built_while_calls_write_and_again_after_a_kill(
    checkout: Checkout, caller: psycopg.Connection
) -> None:
    checkout.write("schema/100_tables.sql", TABLES.format("") + NOTES.partition("\n")[2])
    builds = "from pg_stat_progress_create_index where datname = current_database()"
    with ThreadPoolExecutor(1) as thread, checkout.locked("core.alerts"):
        refused = thread.submit(checkout.refused)
        eventually(lambda: bool(caller.execute(f"select {builds} and lockers_total > 0").rowcount))
        caller.execute("set lock_timeout = 1; insert into core.alerts values (2, 'meanwhile')")
        caller.execute(f"select pg_terminate_backend(pid) {builds}")
        assert "100_tables.sql line 4" in refused.result(60)
    assert checkout.migrate() == ["sql/schema/100_tables.sql"]
    valid = "select indisvalid from pg_index where indexrelid = 'core.alerts_state'::regclass"
    assert checkout.query(valid) == [(True,)]


def test_sessions_that_do_not_know_the_gate_cannot_starve_a_migration(
    checkout: Checkout, caller: psycopg.Connection
) -> None:
    """While the migration pauses, a session would take `alerts` and then wait for `walks`."""
    checkout.write("schema/900_views.sql", VIEWS.format(2))
    checkout.write("schema/910_policies.sql", POLICIES.format(0.2))
    with ThreadPoolExecutor(1) as thread:
        applied = thread.submit(checkout.migrate, retry_policy=RetryPolicy(0.2, 3))
        while not wait([applied], 0.02).done:
            caller.execute("select from core.alerts, core.walks")
        assert applied.result() == ["2 files of sql/"]


def test_a_renaming_commits_together_with_the_files(checkout: Checkout) -> None:
    checkout.add("trips", "alter table core.walks rename to trips;")
    checkout.write("schema/100_tables.sql", TABLES.format("").replace("walks", "trips"))
    conninfo = checkout.primary.conninfo(checkout.database)
    blocked = killed_at(conninfo, checkout.known(), lambda said: "sql/" in said)
    assert "core.endpoints" in (blocked or ())
    checkout.query("insert into core.walks values (7)")
    checkout.migrate()
    assert checkout.query("table core.trips") == [(7,)]


def test_no_migration_since_release_1_2_holds_calls_throughout() -> None:
    slow = [each.name for each in known() if each.number > 85 and holds_calls_throughout(each)]
    assert not slow, "see Phases in migrations/README.md"


def work_of_an_evening(db: psycopg.Connection) -> None:
    """Do what the API and the workers do, and undo it."""
    lon, lat, walk, alert = *START.values(), uuid4(), uuid4()
    with db.transaction(force_rollback=True):
        trip = "api.safe_routes(%s, %s, %s, %s)"
        assert call(db, WALKER, trip, lon, lat, lon + 0.006, lat + 0.006)["features"]
        call(db, WALKER, "api.start_journey(%s, %s, %s)", walk, lon, lat)
        call(db, WALKER, "api.watch_journey(%s, now() + interval '1 hour')", walk)
        assert call(db, WALKER, "api.raise_sos(%s, %s, %s, %s)", alert, walk, lon, lat)["state"]
        db.execute("select tasks.escalate(), tasks.nudge(100), tasks.sweep_journeys()")
        claim = "select tasks.claim_delivery(delivery_id) from core.alert_deliveries"
        assert any(claimed for (claimed,) in db.execute(claim))
        db.execute("select 'core.reply_phrases_key'::regclass")  # A reply is too slow without it.
        assert db.execute("select core.reply_meaning('ok', 'contact')").fetchone() == ("ok",)


@pytest.mark.outside
@pytest.mark.xdist_group("releases")
@pytest.mark.parametrize("release", ["e823ca4", PREVIOUS])
def test_a_release_keeps_working_if_its_upgrade_is_killed(
    release: str, cluster_directory: Path, from_sources: psycopg.Connection
) -> None:
    with (
        server_of(release, cluster_directory / "releases" / f"killed-{release}") as primary,
        psycopg.connect(conninfo := primary.conninfo(DATABASE), autocommit=True) as db,
    ):
        applied = db.execute("table core.migrations").fetchall()
        old = {name for (name,) in db.execute("select oid::regclass::text from pg_class")}
        messages = itertools.count()
        assert killed_at(conninfo, known(), lambda _: next(messages) == 1) == []
        work_of_an_evening(db)
        blocked = killed_at(conninfo, known(), lambda said: "calls wait" in said)
        assert blocked is not None
        assert old.intersection(blocked) <= {"core.reply_phrases"}, "no call writes the phrases"
        work_of_an_evening(db)
        assert db.execute("table core.migrations").fetchall() == applied
        killed_at(conninfo, known(), lambda said: ": index " in said)
        work_of_an_evening(db)

        list(bring_up_to_date(conninfo, known()))
        state = state_of(db, known())
        assert (state.pending, state.outdated, drift.differences(db)) == ([], [], [])
        assert schema_text(db) == schema_text(from_sources)
