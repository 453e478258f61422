"""Whichever table is dropped, emptied or overwritten, a restore undoes it or names the loss."""

import json
from contextlib import suppress

import psycopg
import pytest

from ops.database.backups.carry_over import Plan
from tests.support import people, small_city
from tests.support.restores import CODES, HOOK, PEOPLE, SOS, WALK, World

SAMPLE = ["contacts", "notification_endpoints", "decisions", "alert_chains", "watches"]
TABLES = """select array_agg(relname::text order by relname) from pg_class
    where relnamespace = 'core'::regnamespace and relkind in ('r', 'p') and not relispartition"""
COLUMNS = """select attname, atttypid::regtype::text from pg_attribute
    where attrelid = %s::regclass and attnum > 0 and not attisdropped
    order by atttypid <> 'text'::regtype, attnum"""
WRONG = ("'wrong'", "7", "now() + interval '1 day'", "gen_random_uuid()", "null")
SET_BY_A_RESTORE = {"owed_messages": "due_at"}


def contents(world, tables):
    query = " union all ".join(
        f"select '{name}', (to_jsonb(t) - '{SET_BY_A_RESTORE.get(name)}')::text from core.{name} t"
        for name in tables
    )
    return set(world.db.execute(query))


def damage(db, table, how):
    if how != "overwrite":
        db.execute(f"{how} table core.{table} cascade")
        return
    for column, _ in db.execute(COLUMNS, [f"core.{table}"]).fetchall():
        for value in WRONG:
            with suppress(psycopg.Error), db.transaction():
                db.execute(f'update core.{table} set "{column}" = {value}')
                return


def live_on(world):
    """Do what people do between the moment and the mistake."""
    joe = world.one("select contact_id from core.contacts where name = 'Joe'")
    world.zoe(f"api.remove_contact('{joe}')", CODES, "api.check_in(tests.walk_id())", SOS)
    world.one("select api.decline_contact(tests.sent_token('+442079460123'))")
    world.one("select auth.change_password(tests.walker(), '$argon2id$', '$argon2id$new')")
    world.one("select core.remove_place(user_id, place_id) from core.saved_places")
    world.one("select core.save_place(tests.walker(), tests.id(3), 'Gym', core.position(pi(), 2))")
    world.sent()


@pytest.mark.parametrize("how", ["drop", "truncate", "overwrite"])
@pytest.mark.parametrize("tables", [SAMPLE, pytest.param(None, marks=pytest.mark.servers)])
def test_the_rows_are_those_of_the_moment_and_what_people_did_since(shared_db, tables, how):
    world, db = World(shared_db), shared_db
    if tables is None:
        small_city.build(db)
    people.account(db, people.BERT, "+442079460002")
    people.watch(db, people.BERT)
    world.one(PEOPLE)
    world.zoe(HOOK, *WALK)
    world.sent()
    db.execute("set constraints all immediate")
    carried = dict(db.execute("select table_name, state is null from core.carried_tables"))
    del carried["decisions"]
    moment, saved = world.one("select clock_timestamp()"), {}
    with db.transaction(force_rollback=True):
        live_on(world)
        world.one("select count(ops.review_alerts(user_id)) from core.alerts")
        truth = contents(world, carried)
        for table in tables or world.one(TABLES):
            with db.transaction(force_rollback=True):
                damage(db, table, how)
                db.execute("set role saferoute_owner")
                saved[table] = world.one("select core.what_outlives_a_restore(%s)::text", moment)

    for table, kept in saved.items():
        plan = Plan(moment, ())
        for batch in json.loads(kept)["batches"][1:]:
            plan.add(batch)
        manual = [m for m in plan.manual if m["changed_at"] > moment.isoformat()]
        own = {table} - {*carried, "decisions"}
        expected = truth | (contents(world, own) if own else set())
        with db.transaction(force_rollback=True):
            db.execute("set role saferoute_owner")
            world.one("select core.carry_over(%s)", kept)
            differing = {name for name, _ in contents(world, {*carried, *own}) ^ expected}
            assert plan.lacks_decisions == (table == "decisions")
            if differing and not plan.lacks_decisions:
                assert not any(carried.get(name, True) for name in differing), (table, differing)
                named = {*plan.problems, *(m["table_name"] for m in manual)}
                assert table in named, (table, differing)
            world.zoe("api.check_in(tests.walk_id())", "api.raise_sos(tests.id(2))")
            assert "ben " in " ".join(world.sent_in_the_next_hour()), table
