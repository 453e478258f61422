"""Tests that walkers stay private on a managed server, where the provider owns PostGIS."""

import re
from contextlib import suppress

import psycopg

from ops.database.schema import drift, sources
from tests.support.command import saferoute_here

PERSONAL = """
select a.attrelid::regclass::text, a.attrelid, a.attname
from core.user_data as d inner join pg_attribute as a
    on d.relation in (a.attrelid, pg_partition_root(a.attrelid))
where a.atttypid = 'geometry'::regtype
"""
POSITIONS = """
select set_config('request.jwt.claims', json_build_object('sub', gen_random_uuid())::text, false);
select api.raise_sos(alert_id => gen_random_uuid(), lon => 1, lat => 1);
insert into core.incident_reports (report_id, user_id, kind, geom, occurred_at)
values (gen_random_uuid(), gen_random_uuid(), 'followed', st_point(1, 1, 4326), now());
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
values (gen_random_uuid(), now(), 's00tw', gen_random_uuid(), st_point(1, 1, 4326));
analyze
"""
LAYOUT = "select oid, relfilenode, relacl, reloptions from pg_class where relkind in ('r', 'v')"


def seen_by_analysts(db: psycopg.Connection) -> set[str]:
    """Return the tables of people whose extent an analyst gets from PostGIS."""
    seen = set()
    for table, *column in db.execute(PERSONAL).fetchall():
        for function in ("_postgis_stats", "_postgis_index_extent"):
            with suppress(psycopg.InternalError), db.transaction():
                db.execute("set local role analyst")
                if db.execute(f"select {function}(%s::oid, %s)", column).fetchone() != (None,):
                    seen.add(table)
    return seen


def sample_everything(db: psycopg.Connection) -> None:
    for table, _, column in db.execute(PERSONAL).fetchall():
        db.execute(f"alter table only {table} alter {column} set statistics -1; analyze {table}")
    assert {"core.alerts", "core.incident_reports", "core.journey_points"} < seen_by_analysts(db)


def test_analysts_learn_no_position_even_from_statistics_that_were_stored(provider) -> None:
    provider.grant_what_providers_grant()
    said = provider.install().stdout
    with (
        psycopg.connect(provider.superuser.conninfo("walks"), autocommit=True) as db,
        psycopg.connect(provider.url(), autocommit=True) as admin,
    ):
        db.execute(POSITIONS)
        assert seen_by_analysts(db) == set()
        assert "some crimes" in said
        assert "where people are" not in said

        def migrate_again() -> str:
            sample_everything(db)
            db.execute("update core.migrations set finished_at = null where name ~ 'no_statistics'")
            done = saferoute_here("--on", provider.file, "migrate")
            assert done.returncode == 0, done.stderr
            db.execute("analyze")
            return done.stdout + done.stderr

        admin.execute("create view mine with (security_barrier) as table core.journey_points")
        before = sorted(db.execute(LAYOUT))
        assert "stay" not in migrate_again()
        assert seen_by_analysts(db) == set()
        for table, _, column in db.execute(PERSONAL + "and a.attinhcount = 0").fetchall():
            admin.execute("select core.retype_column(%s, %s)", [table, column])
        assert (sorted(db.execute(LAYOUT)), drift.differences(db)) == (before, [])
        assert admin.execute("select st_x(geom) from mine").fetchall() == [(1,)]

        admin.execute("create materialized view kept as select geom from core.alerts")
        assert "core.alerts stay" in migrate_again()
        admin.execute("drop materialized view kept")
        admin.execute("create index on core.incident_reports using gist (geom)")
        assert seen_by_analysts(db) == {"core.alerts", "core.incident_reports"}
        advice = "select says from ops.own_changes() where says ~ 'where people are'"
        for (says,) in admin.execute(advice).fetchall():
            admin.execute(re.findall("`(.*?)`", says)[0])
        assert (seen_by_analysts(db), admin.execute(advice).fetchall()) == (set(), [])

        provider.run("alter role dba superuser")
        migrate_again()
        assert seen_by_analysts(db) == set()


def test_event_triggers_are_made_if_the_provider_allows_them(provider) -> None:
    provider.run("create database walks owner dba")
    guards = (sources.SQL / "schema/015_guards.sql").read_bytes()
    with psycopg.connect(provider.url(), autocommit=True) as admin:
        admin.execute(guards)
        assert admin.execute("select from pg_event_trigger").rowcount == 0
        # As at such a provider, the open session gets the right but says that it is no superuser.
        provider.run("alter role dba superuser")
        assert admin.execute("show is_superuser").fetchone() == ("off",)
        admin.execute(guards)
        assert admin.execute("select from pg_event_trigger").rowcount == 3
