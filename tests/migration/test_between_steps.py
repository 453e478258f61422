"""Callers see the database after each commit of an upgrade, so it must work at each of them."""

from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.checkout import Checkout
from tests.migration.releases import DATABASE, PREVIOUS, WALKER, server_of
from tests.support.links import add_links

OPENS = {
    "alert_links": "select api.alert_by_link(%s) ->> 'state' = 'active'",
    "contact_links": "select api.contact_invitation(%s) ->> 'state' = 'accepted'",
    "check_in_links": "select api.warning_by_link(%s) ->> 'state' = 'alarm'",
    "journey_shares": "select live.open_share(sha256(%s::text::bytea)) is not null",
    "access_notices": "select preview is not null from auth.preview_undo(%s)",
}
COUNT = """create or replace function core.city_count() returns bigint
language sql as $$ select count(*) from core.cities $$;"""
FILL = "insert into core.cities (name) values (core.city_count());"


@pytest.mark.outside
@pytest.mark.xdist_group("releases")
def test_every_link_opens_after_every_step(cluster_directory: Path) -> None:
    with (
        server_of(PREVIOUS, cluster_directory / "releases" / "steps") as primary,
        psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as caller,
    ):
        tokens = add_links(caller, WALKER)
        for step in bring_up_to_date(primary.conninfo(DATABASE), known()):
            for kind, query in OPENS.items():
                assert caller.execute(query, [tokens[kind]]).fetchone() == (True,), (step, kind)


def test_a_new_function_appears_together_with_its_rows(new_checkout: Checkout) -> None:
    new_checkout.write("functions/city_count.sql", COUNT)
    new_checkout.add("slow", "select 1;", "data no-transaction")
    new_checkout.add("fill", FILL, "data")
    conninfo = new_checkout.primary.conninfo(new_checkout.database)
    for _ in bring_up_to_date(conninfo, new_checkout.known()):
        assert new_checkout.query("select core.city_count()") == [(1,)]


def test_a_function_is_not_installed_if_its_rows_fail(new_checkout: Checkout) -> None:
    new_checkout.write("functions/city_count.sql", COUNT)
    new_checkout.add("fill", "select 1 / 0;", "data")
    assert "division by zero" in new_checkout.refused()
    assert new_checkout.query("select to_regproc('core.city_count')") == [(None,)]


def test_an_upgrade_resumes_with_the_slow_steps_that_were_overtaken(new_checkout: Checkout) -> None:
    new_checkout.add("slow", "select 1 / 0;", "data no-transaction")
    new_checkout.add("slower", "select 1;", "data no-transaction")
    new_checkout.add("quick", "select 1;", "data")
    assert "division by zero" in new_checkout.refused()
    new_checkout.add("slow", "select 1;", "data no-transaction")
    assert new_checkout.migrate() == ["0003_slow", "0004_slower"]
