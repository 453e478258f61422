"""`saferoute migrate` records its own changes to the schema, and nobody else's."""

import pytest

from tests.migration.checkout import Checkout

FUNCTION = "create or replace function core.one() returns integer language sql as 'select {}';"
NOTHING = "There is nothing to apply.\n"


def test_damage_is_still_named_after_a_migration(new_checkout: Checkout) -> None:
    new_checkout.add("strict", "alter table core.cities alter name set not null, drop imported_at;")
    new_checkout.migrate()
    assert new_checkout.run().stdout == NOTHING
    new_checkout.query("alter table core.cities alter name drop not null")
    new_checkout.add("default", "alter table core.cities alter name set default '';")
    for options in ((), (), ("--dry-run",)):
        answer = new_checkout.run(*options)
        assert "not null on core.cities.name is missing" in answer.stderr
        assert NOTHING not in answer.stdout


def test_a_dropped_table_is_not_replaced_by_an_empty_one(new_checkout: Checkout) -> None:
    table = "create table if not exists core.things (name text);"
    new_checkout.write("schema/100_things.sql", table)
    new_checkout.migrate()
    new_checkout.query("drop table core.things")
    new_checkout.write("schema/100_things.sql", f"{table}\n")
    assert "table core.things is missing" in new_checkout.refused()


@pytest.mark.parametrize(
    ("by_hand", "released"), [(FUNCTION.format(2),) * 2, ("drop function core.one", "select;")]
)
def test_a_change_by_hand_ends_with_the_release_that_has_it(
    new_checkout: Checkout, by_hand: str, released: str
) -> None:
    new_checkout.write("functions/one.sql", FUNCTION.format(1))
    new_checkout.migrate()
    new_checkout.query(by_hand)
    assert "function core.one is" in new_checkout.run().stderr
    new_checkout.write("functions/one.sql", released)
    new_checkout.migrate()
    assert new_checkout.run().stdout == NOTHING


def test_the_first_record_follows_the_files(new_checkout: Checkout) -> None:
    new_checkout.query(
        "truncate core.installed_objects; drop table core.regions;"
        "create index mine on core.cities (name)"
    )
    new_checkout.migrate()
    new_checkout.query("drop index core.mine")
    assert ": table core.regions is missing. " in new_checkout.run().stderr


def test_another_major_version_may_print_definitions_differently(new_checkout: Checkout) -> None:
    new_checkout.query(
        "update core.installed_objects set major = 9, digests = '{x}' where major > 0"
    )
    assert new_checkout.run("--dry-run").stdout == new_checkout.run().stdout == NOTHING
    new_checkout.query("alter table core.migrations alter began_at set default now()")
    assert "began_at is altered" in new_checkout.run().stderr
