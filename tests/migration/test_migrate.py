"""`saferoute migrate` as an operator runs it."""

import json
from concurrent.futures import ThreadPoolExecutor, wait
from functools import partial

import psycopg
import pytest

from ops.database.schema.upgrade import RetryPolicy
from tests.migration.checkout import Checkout
from tests.support.postgres import conninfo
from tests.support.waiting import ask_until

_until = partial(ask_until, seconds=60, pause_s=0.01)

NAMES = "select name from core.migrations where finished_at is not null order by number"
BUILDS = "select pid from pg_stat_progress_create_index"
ONE = "create or replace function core.one() returns integer language sql as 'select 1';\n"
IS_VALID = "select indisvalid from pg_index where indexrelid = 'core.cities_imported'::regclass"


def test_a_missing_database_is_created_and_installed(absent_checkout: Checkout) -> None:
    assert set(absent_checkout.status()) == {"pending"}
    result = absent_checkout.run("--json")
    assert [entry["name"] for entry in json.loads(result.stdout)] == ["schema"]
    noted = [name for (name,) in absent_checkout.query(NAMES)]
    assert noted == ["0001_first", "0002_second"]
    assert absent_checkout.migrate() == []
    assert "nothing to apply" in absent_checkout.run().stdout


def test_a_dry_run_lists_the_steps_of_the_real_run(new_checkout: Checkout) -> None:
    new_checkout.add("paint", "alter table core.cities add colour text;")
    new_checkout.write("functions/one.sql", ONE)
    wanted = json.loads(new_checkout.run("--dry-run", "--json").stdout)
    assert [entry["would apply"] for entry in wanted] == ["0003_paint", "sql/functions/one.sql"]
    assert new_checkout.status() == ["applied", "applied", "pending", "pending"]
    assert new_checkout.migrate() == ["0003_paint", "sql/functions/one.sql"]
    assert set(new_checkout.status()) == {"applied"}
    assert new_checkout.migrate() == []


def test_a_notice_is_printed_before_anything_is_applied(new_checkout: Checkout) -> None:
    new_checkout.add("paint", "alter table core.cities add colour text;")
    new_checkout.add("dry", "-- notice: The paint\n-- notice: is wet.\nselect 1;", "data slow")
    assert "The paint is wet." in new_checkout.run("--dry-run").stderr
    said = new_checkout.run().stderr
    assert said.index("The paint is wet.") < said.index("0003_paint")
    assert "wet" not in new_checkout.run().stderr


def test_a_core_schema_that_saferoute_did_not_create_is_refused(new_checkout: Checkout) -> None:
    new_checkout.query("drop table core.migrations")
    assert "a schema core that no release of Safe Route created" in new_checkout.refused()


@pytest.mark.parametrize("state", ["new_checkout", "absent_checkout"])
def test_eight_concurrent_runs_apply_everything_once(state: str, request) -> None:
    checkout: Checkout = request.getfixturevalue(state)
    checkout.add("paint", "create table core.paint (colour text);")
    checkout.add(
        "paint_index",
        "drop index concurrently if exists core.paint_colour;\n"
        "create index concurrently paint_colour on core.paint (colour);",
        "pre no-transaction",
    )
    with ThreadPoolExecutor(8) as threads:
        applied = list(threads.map(lambda _: checkout.migrate(), range(8)))
    busy = [names for names in applied if names]
    assert len(busy) == 1
    assert checkout.query("select count(*) from core.migrations") == [(4,)]


def test_a_failing_migration_is_rolled_back_and_can_be_corrected(new_checkout: Checkout) -> None:
    good = new_checkout.add("paint", "create table core.paint (colour text);")
    text = "create table core.brush (width int);\n\ninsert into core.paint\nvalues ('red', {});"
    bad = new_checkout.add("brush", text.format("wide"))
    result = new_checkout.run()
    assert result.returncode == 2
    assert result.stderr.splitlines()[-1].startswith(
        f'saferoute: migrations/{bad.name} line 5: column "wide" does not exist. '
    )
    assert "Traceback" not in result.stderr
    kept = "select to_regclass('core.paint')::text, to_regclass('core.brush')::text"
    assert new_checkout.query(kept) == [(None, None)]

    new_checkout.add("brush", "create table core.brush (width int);")
    assert new_checkout.migrate() == [good.stem, bad.stem]
    assert new_checkout.query(kept) == [("core.paint", "core.brush")]


def test_an_error_without_a_position_is_reported_with_the_line_of_its_statement(
    new_checkout: Checkout,
) -> None:
    bad = new_checkout.add("halves", "-- ; '\nselect 1;\n/* ; */ select\n1 / 0;")
    assert f"migrations/{bad.name} line 4: division by zero." in new_checkout.refused()


@pytest.mark.parametrize(
    ("flags", "text", "said"),
    [
        ("before", "select 1;", "line 1"),
        ("pre notransaction", "select 1;", "notransaction"),
        ("pre", "select 1;\ncommit;", "line 3: remove `commit`"),
        ("pre", "start  transaction;", "line 2"),
    ],
)
def test_a_migration_with_an_invalid_header_or_transaction_control_is_refused(
    new_checkout: Checkout, flags: str, text: str, said: str
) -> None:
    new_checkout.add("odd", text, flags)
    assert said in new_checkout.refused()


def test_migration_numbers_must_be_consecutive(new_checkout: Checkout) -> None:
    path = new_checkout.add("paint", "select 1;")
    path.rename(path.with_name("0099_paint.sql"))
    assert "0099_paint.sql should have number" in new_checkout.refused()
    path.with_name("0099_paint.sql").rename(path.with_name("paint.sql"))
    assert "is not named like" in new_checkout.refused()


def test_a_migration_edited_after_it_was_applied_is_refused_and_named_in_the_error(
    new_checkout: Checkout,
) -> None:
    path = new_checkout.add("paint", "select 1;")
    new_checkout.migrate()
    path.write_text(path.read_text() + "select 2;\n")
    assert f"migrations/{path.name} has changed since it was applied" in new_checkout.refused()


def test_a_database_that_is_newer_than_the_code_is_refused(new_checkout: Checkout) -> None:
    path = new_checkout.add("paint", "select 1;")
    new_checkout.migrate()
    path.unlink()
    assert f"migration {path.stem}, which this code does not know" in new_checkout.refused()


def test_a_gap_in_the_table_of_applied_migrations_is_refused(new_checkout: Checkout) -> None:
    new_checkout.add("paint", "select 1;")
    new_checkout.migrate()
    new_checkout.query("delete from core.migrations where number = 1 returning 1")
    assert "no number 0001" in new_checkout.refused()
    new_checkout.query("delete from core.migrations returning 1")
    assert "has lost its rows" in new_checkout.refused()


def test_the_phases_of_a_rolling_deployment_run_in_order(new_checkout: Checkout) -> None:
    new_checkout.write("functions/one.sql", ONE)
    for title, phase in [("one", "post"), ("two", "data"), ("three", "pre"), ("four", "post")]:
        new_checkout.add(title, "select 1;", phase)
    assert "before 0005_three is applied: run --phase pre first" in new_checkout.refused("post")
    before = ["0005_three", "sql/functions/one.sql", "0004_two"]
    assert new_checkout.migrate("pre") == before
    assert new_checkout.migrate("pre") == []
    new_checkout.add("five", "select 1;", "pre")
    assert "is not a phase" in new_checkout.refused("during")
    assert new_checkout.migrate("pre") == ["0007_five"], "a release may be skipped"
    assert new_checkout.migrate("post") == ["0003_one", "0006_four"]


def test_migrations_run_as_the_owner_by_default(new_checkout: Checkout) -> None:
    new_checkout.add("paint", "create table core.paint (colour text);")
    new_checkout.add("statistics", "create extension pg_stat_statements;", "pre superuser")
    new_checkout.migrate()
    owners = "select relowner::regrole::text from pg_class where oid = 'core.paint'::regclass"
    assert new_checkout.query(owners) == [("saferoute_owner",)]
    new_checkout.add("more", "drop extension pg_stat_statements;")
    assert "must be owner of extension" in new_checkout.refused()


def test_the_command_fails_if_a_lock_is_never_released(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    session.execute("select 1 from core.cities")
    path = new_checkout.add("paint", "alter table core.cities add colour text;")
    line = new_checkout.refused(retry_policy=RetryPolicy(0.05, 2))
    assert f"migrations/{path.name} line 2: " in line
    assert "lock timeout (2 attempts of 0.05 s)" in line
    session.rollback()
    assert new_checkout.migrate() == [path.stem]


def test_the_command_retries_until_a_lock_is_released(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    session.execute("select 1 from core.cities")
    path = new_checkout.add("paint", "alter table core.cities add colour text;")
    with (
        ThreadPoolExecutor(1) as thread,
        psycopg.connect(conninfo(session), autocommit=True) as other,
    ):
        applied = thread.submit(new_checkout.migrate, retry_policy=RetryPolicy(0.2, 60))
        waits = "select from pg_locks where not granted and relation = 'core.cities'::regclass"
        _until(lambda: other.execute(waits).rowcount == 1)
        _until(lambda: other.execute(waits).rowcount == 0)
        session.rollback()
        assert applied.result(60) == [path.stem]


def test_calls_that_lock_tables_in_the_other_order_do_not_starve_a_migration(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    """In every pause, a call takes `cities` and then waits for `parks`."""
    new_checkout.add("parks", "create table core.parks (name text);")
    new_checkout.migrate()
    path = new_checkout.add(
        "paint",
        "alter table core.parks add colour text;\n"
        "select pg_sleep(0.2);\n"
        "alter table core.cities add colour text;",
    )
    with ThreadPoolExecutor(1) as thread:
        applied = thread.submit(new_checkout.migrate, retry_policy=RetryPolicy(0.2, 6))
        while not wait([applied], 0.02).done:
            session.execute("select 1 from core.cities, core.parks")
            session.rollback()
        assert applied.result() == [path.stem]


def add_index(checkout: Checkout) -> str:
    """Add a migration that waits for every open transaction, and return its name."""
    return checkout.add(
        "index",
        "drop index concurrently if exists core.cities_imported;\n"
        "create index concurrently cities_imported on core.cities (imported_at);",
        "post no-transaction",
    ).stem


def wait_for_build(other: psycopg.Connection) -> None:
    """Wait until the index build is blocked by the test's open transaction."""
    _until(lambda: other.execute(f"{BUILDS} where lockers_total > 0").rowcount == 1)


def end_build(other: psycopg.Connection) -> None:
    """Terminate the index build's session, which leaves the index invalid."""
    other.execute(f"select pg_terminate_backend(pid) from ({BUILDS}) as b")
    _until(lambda: other.execute(BUILDS).rowcount == 0)
    assert other.execute(IS_VALID).fetchone() == (False,)


def test_a_no_transaction_migration_resumes_after_a_lost_session(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    name = add_index(new_checkout)
    session.execute("lock table core.cities in row exclusive mode")
    with (
        ThreadPoolExecutor(1) as thread,
        psycopg.connect(conninfo(session), autocommit=True) as other,
    ):
        told = thread.submit(new_checkout.refused)
        wait_for_build(other)
        end_build(other)
        assert "run `saferoute migrate` to repeat it" in told.result(60)
    assert new_checkout.status()[-1] == "interrupted"
    session.rollback()
    assert new_checkout.migrate() == [name]
    assert new_checkout.query(IS_VALID) == [(True,)]


@pytest.mark.servers
def test_a_no_transaction_migration_resumes_after_a_kill(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    name = add_index(new_checkout)
    session.execute("lock table core.cities in row exclusive mode")
    process = new_checkout.start()
    with psycopg.connect(conninfo(session), autocommit=True) as other:
        wait_for_build(other)
        process.kill()
        process.wait()
        end_build(other)
    assert new_checkout.status()[-1] == "interrupted"
    session.rollback()
    assert new_checkout.migrate() == [name]
    assert new_checkout.query(IS_VALID) == [(True,)]


@pytest.mark.parametrize("file", ["schema/899_paint.sql", "schema/999_paint.sql"])
def test_an_index_of_a_file_is_left_to_the_migration_that_builds_it_concurrently(
    new_checkout: Checkout, file: str
) -> None:
    index = "cities_imported on core.cities (imported_at);"
    table = "create table if not exists core.paint (colour text);"
    new_checkout.write(file, f"{table}\ncreate index if not exists {index}\n")
    # This statement would fail if the file had built the index.
    new_checkout.add("index", f"create index concurrently {index}", "data no-transaction")
    assert new_checkout.migrate() == [f"sql/{file}", "0003_index"]
    assert new_checkout.query(IS_VALID) == [(True,)]


def test_an_invalid_index_fails_the_migration(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    session.execute("insert into core.regions (prefix, label) values ('0', 'a'), ('1', 'a')")
    session.commit()
    statement = "create unique index concurrently if not exists labels on core.regions (label);"
    path = new_checkout.add("index", statement, "pre no-transaction")
    assert "could not create unique index" in new_checkout.refused()
    assert "left the index core.labels invalid" in new_checkout.refused()
    new_checkout.add(
        "index",
        "drop index concurrently if exists core.labels;"
        "create index concurrently labels on core.regions (label);",
        "pre no-transaction",
    )
    assert new_checkout.migrate() == [path.stem]


def test_migrating_notifies_the_api_on_the_catalogue_channel(
    new_checkout: Checkout, session: psycopg.Connection
) -> None:
    session.execute("listen saferoute_catalogue")
    session.commit()
    new_checkout.add("paint", "select 1;")
    new_checkout.migrate()
    assert [heard.channel for heard in session.notifies(timeout=10, stop_after=1)] == [
        "saferoute_catalogue"
    ]
