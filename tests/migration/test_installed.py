"""Changes to functions, views, policies and triggers in `sql/` need no migration."""

import pytest

from ops.database.schema import sources
from ops.database.schema.upgrade import RetryPolicy
from tests.migration.checkout import Checkout

RATE = """\
create or replace function core.rate(p_name text) returns {type} language sql stable
as $$ select length(p_name)::{type} $$;
"""
RATES = (
    "create or replace view core.rates as select core.rate(name) as rate{more} from core.cities;\n"
)
POLICY = """\
alter table core.cities enable row level security;
drop policy if exists {name} on core.cities;
create policy {name} on core.cities using (core.rate(name) > 3);
"""


@pytest.fixture
def checkout(new_checkout: Checkout) -> Checkout:
    """A checkout with a function, and a view and a policy that depend on it."""
    new_checkout.write("functions/rate.sql", RATE.format(type="integer"))
    new_checkout.write("schema/930_rates.sql", RATES.format(more=""))
    new_checkout.write("schema/910_policies.sql", POLICY.format(name="long"))
    assert new_checkout.migrate() == ["3 files of sql/"]
    return new_checkout


def test_a_changed_function_needs_no_migration(checkout: Checkout) -> None:
    text = RATE.format(type="integer").replace("length", "7 * length")
    checkout.write("functions/rate.sql", text)
    assert checkout.migrate() == ["sql/functions/rate.sql"]
    assert checkout.query("select core.rate('ab')") == [(14,)]


@pytest.mark.parametrize(
    ("before", "after", "answer"),
    [("integer", "text", "2"), ("p_name text", "p_name text, p_more text default ''", 2)],
)
def test_dependent_objects_survive_a_change_of_a_function_signature(
    checkout: Checkout, before: str, after: str, answer: object
) -> None:
    text = RATE.format(type="integer").replace(before, after)
    checkout.write("functions/rate.sql", text)
    checkout.write(
        "schema/910_policies.sql", POLICY.format(name="long").replace("> 3", "is not null")
    )
    checkout.migrate()
    checkout.query("insert into core.cities (name) values ('ab') returning 1")
    assert checkout.query("select rate from core.rates") == [(answer,)]
    assert checkout.query("select polname from pg_policy") == [("long",)]
    assert checkout.query("select count(*) from pg_proc where proname = 'rate'") == [(1,)]
    assert checkout.migrate() == []


@pytest.mark.parametrize(("before", "after"), [("integer", "text"), ("text)", "text, p_n bigint)")])
def test_a_new_signature_locks_no_table_if_nothing_depends_on_the_function(
    checkout: Checkout, before: str, after: str
) -> None:
    text = RATE.format(type="integer").replace("core.rate", "core.alone")
    checkout.write("functions/alone.sql", text)
    checkout.migrate()
    checkout.write("functions/alone.sql", text.replace(before, after))
    with checkout.locked("core.cities"):
        assert checkout.migrate(retry_policy=RetryPolicy(attempts=1)) == ["sql/functions/alone.sql"]


def test_a_column_can_be_removed_from_a_view_that_another_view_uses(checkout: Checkout) -> None:
    checkout.write("schema/930_rates.sql", RATES.format(more=", name"))
    checkout.write("schema/931_names.sql", "create or replace view core.n as table core.rates;\n")
    checkout.migrate()
    checkout.write("schema/930_rates.sql", RATES.format(more=""))
    checkout.migrate()
    columns = "select attname from pg_attribute where attrelid = 'core.n'::regclass and attnum > 0"
    assert checkout.query(columns) == [("rate",)]


def test_a_dependent_view_that_saferoute_did_not_create_is_never_dropped(
    checkout: Checkout,
) -> None:
    checkout.query("create view public.mine as select core.rate('ab')")
    checkout.write("functions/rate.sql", RATE.format(type="smallint"))
    said = checkout.refused()
    assert "must replace function core.rate, but view mine uses it: drop that first" in said
    assert checkout.query("select * from public.mine") == [(2,)]
    checkout.query("drop view public.mine")
    assert checkout.migrate() == ["sql/functions/rate.sql"]


def test_objects_removed_from_sql_are_dropped_only_in_the_post_phase(checkout: Checkout) -> None:
    for name in ("functions/rate.sql", "schema/930_rates.sql"):
        (checkout.folder / "sql" / name).unlink()
    checkout.write(
        "schema/910_policies.sql", POLICY.format(name="every").replace("core.rate", "length")
    )
    assert checkout.migrate("pre") == ["sql/schema/910_policies.sql"]
    there = "select to_regproc('core.rate') is null, to_regclass('core.rates') is null"
    assert checkout.query(there) == [(False, False)]
    assert checkout.migrate("post") == ["what is no longer used"]
    assert checkout.query(there) == [(True, True)]
    assert checkout.query("select polname from pg_policy") == [("every",)]
    assert checkout.migrate() == []


def test_public_cannot_execute_a_function_that_default_privileges_missed(
    checkout: Checkout,
) -> None:
    query = "select has_function_privilege('public', 'core.{}(text)', 'execute')"
    assert checkout.query("select 1 from pg_default_acl where defaclobjtype = 'f'") == []
    assert checkout.query(query.format("rate")) == [(False,)]
    text = RATE.format(type="integer").replace("core.rate", "core.by_hand")
    checkout.query(f"{text} alter function core.by_hand owner to saferoute_owner")
    assert checkout.query(query.format("by_hand")) == [(True,)]
    checkout.write("functions/by_hand.sql", text)
    checkout.migrate()
    assert checkout.query(query.format("by_hand")) == [(False,)]


def test_a_moved_file_is_run_again_only_if_it_changes(checkout: Checkout) -> None:
    (checkout.folder / "sql/schema/930_rates.sql").unlink()
    checkout.write("schema/rates/940_views.sql", RATES.format(more=""))
    assert checkout.migrate() == []
    # Dropping an object also deletes the records of the old paths.
    (checkout.folder / "sql/schema/910_policies.sql").unlink()
    assert len(checkout.migrate("post")) == 1
    assert checkout.migrate() == []
    (checkout.folder / "sql/schema/rates/940_views.sql").unlink()
    for more in (", name", ""):
        checkout.write("schema/rates/950_views.sql", RATES.format(more=more))
        assert checkout.migrate() == ["sql/schema/rates/950_views.sql"]


def test_schema_files_have_unique_numbers() -> None:
    paths = list(sources.SQL.glob("schema/**/*.sql"))
    assert len({path.name[:3] for path in paths}) == len(paths)


def test_an_error_in_one_sql_file_rolls_back_the_other_files(checkout: Checkout) -> None:
    checkout.add("colour", "alter table core.cities add colour text;")
    checkout.write(
        "functions/rate.sql", RATE.format(type="integer").replace("length", "7 * length")
    )
    checkout.write("schema/930_rates.sql", "create or replace view core.rates as\nselect wide;\n")
    assert 'sql/schema/930_rates.sql line 2: column "wide" does not exist' in checkout.refused()
    assert checkout.query("select core.rate('ab')") == [(2,)]
    assert checkout.query("select max(number) from core.migrations") == [(2,)]
    # The column has been committed, and adding it again would fail.
    checkout.write("schema/930_rates.sql", RATES.format(more=", colour"))
    assert checkout.migrate() == ["0003_colour", "2 files of sql/"]
    assert checkout.run().stdout == "There is nothing to apply.\n"


def test_a_new_column_without_a_migration_is_refused_and_named_in_the_error(
    checkout: Checkout,
) -> None:
    table = "create table if not exists core.paint (\n    colour text{}\n);\n"
    checkout.write("schema/100_paint.sql", table.format(""))
    checkout.migrate()
    checkout.write("schema/100_paint.sql", table.format(",\n    litres numeric(4, 1)"))
    assert "core.paint has no column litres, and no migration adds it" in checkout.refused()
    checkout.add("litres", "alter table core.paint add litres numeric(4, 1);")
    assert checkout.migrate() == ["0003_litres", "sql/schema/100_paint.sql"]


def test_reapplying_a_schema_file_does_not_wait_for_locks_on_its_existing_tables(
    checkout: Checkout,
) -> None:
    text = "create table if not exists core.paint (colour text);\n" + (
        "create index if not exists paint_colour on core.paint (colour);\n"
    )
    checkout.write("schema/100_paint.sql", text)
    checkout.migrate()
    checkout.write("schema/100_paint.sql", text + "select 1;\n")
    with checkout.locked("core.paint"):
        assert checkout.migrate() == ["sql/schema/100_paint.sql"]
