"""The schema comparison in released/test_contents.py notices every kind of drift."""

from collections.abc import Iterator

import psycopg
import pytest

from tests.migration.dump import dump, roles, rows, schema_text

pytestmark = pytest.mark.xdist_group("releases")

# A small schema with one object of each kind. Dumping the full one would take twenty times as long.
SMALL = """
create schema core;
create schema analytics;
create function core.geohash_box(p_geohash text) returns box language sql immutable
as $$select '(1,1),(0,0)'::box$$;
revoke all on function core.geohash_box from public;
alter function core.geohash_box owner to saferoute_owner;
create function core.walking_speed() returns float8 language sql immutable parallel safe
as 'select 1.3::float8';
create table core.cities (
    city_id integer primary key, name text, time_zone text not null, osm_digest text
);
create trigger noted before update on core.cities
for each row execute function suppress_redundant_updates_trigger();
create table core.road_edges (name text);
create table core.edge_risk (edge_id bigint);
create table core.crime_data (source text);
create table core.crime_loads (city_id integer references core.cities);
create unlogged table core.crime_staging (line_number bigint not null, fields text[]);
create table core.journeys (user_id uuid);
create index journeys_user on core.journeys (user_id);
alter table core.journeys enable row level security;
create policy own_rows on core.journeys using (user_id is null);
create type core.leg as (leg integer);
"""
# Schema changes that the comparison must detect. Each changes either a role's privileges or the
# cost of a query.
DRIFTS = {
    "a right for everyone": "grant execute on function core.geohash_box(text) to public",
    "a right on a table": "grant update on core.crime_data to saferoute_api",
    "a right on a column": "grant select (name) on core.road_edges to authenticator",
    "a right on a schema": "grant create on schema core to saferoute_api",
    "an owner": "alter function core.geohash_box(text) owner to postgres",
    "a default right": "alter default privileges for role saferoute_owner in schema core "
    "grant select on tables to authenticator",
    "a comment": "comment on column core.cities.name is 'Its name.'",
    "a body": "create or replace function core.walking_speed() returns float8 language sql "
    "immutable parallel safe as 'select 3.0::float8'",
    "a volatility": "alter function core.geohash_box(text) volatile",
    "a setting": "alter function core.geohash_box(text) set work_mem = '1MB'",
    "security definer": "alter function core.geohash_box(text) security definer",
    "the order of columns": "alter table core.crime_staging drop line_number, "
    "add line_number bigint not null",
    "not null": "alter table core.cities alter time_zone drop not null",
    "a default": "alter table core.cities alter time_zone set default 'UTC'",
    "an index": "create index drift on core.cities (osm_digest)",
    "a missing index": "drop index core.journeys_user",
    "a check": "alter table core.cities add check (length(name) < 1000)",
    "a foreign key": "alter table core.crime_loads drop constraint crime_loads_city_id_fkey",
    "a policy": "alter policy own_rows on core.journeys using (true)",
    "row security": "alter table core.journeys disable row level security",
    "a trigger": "alter table core.cities disable trigger user",
    "a view": "create view analytics.drift as select 1 as one",
    "a type": "alter type core.leg alter attribute leg type bigint",
    "a storage parameter": "alter table core.edge_risk set (fillfactor = 100)",
    "persistence": "alter table core.crime_staging set logged",
}
ROW_DRIFTS = {
    "core.error_codes": "update core.error_codes set message = 'Nothing.' where code = 'SR001'",
    "partman.part_config": "update partman.part_config set retention = '1 day'"
    " where retention is not null",
    "core.crime_category_names": "delete from core.crime_category_names"
    " where published_name = 'drugs'",
}


def test_the_comparison_ignores_only_time_partitions(new: psycopg.Connection) -> None:
    whole, compared = dump(new, "--schema-only"), schema_text(new)
    assert "core.journey_points_p20" in whole
    assert "_p20" not in compared
    tables = "select oid::regclass::text from pg_class where relkind in ('r', 'p')"
    ours = f"{tables} and relnamespace = 'core'::regnamespace and not relispartition"
    for (table,) in new.execute(ours).fetchall():
        assert f"TABLE {table} (" in compared


@pytest.fixture
def small(from_sources: psycopg.Connection) -> Iterator[psycopg.Connection]:
    """A second database on the same server, with the schema SMALL."""
    from_sources.execute("create database small")
    where = {"password": from_sources.info.password, "dbname": "small"}
    with psycopg.connect(from_sources.info.dsn, **where, autocommit=True) as connection:
        connection.execute(SMALL)
        yield connection
    from_sources.execute("drop database small")


def test_the_comparison_detects_every_schema_drift(small: psycopg.Connection) -> None:
    before = schema_text(small)
    for name, statement in DRIFTS.items():
        small.execute(statement)
        after = schema_text(small)
        assert after != before, name
        before = after


def test_the_comparison_detects_rows_that_differ(new: psycopg.Connection) -> None:
    new.autocommit = True
    before = set(rows(new).splitlines())
    for statement in ROW_DRIFTS.values():
        new.execute(statement)
    changed = before ^ set(rows(new).splitlines())
    for table in ROW_DRIFTS:
        assert any(line.startswith(f"INSERT INTO {table} ") for line in changed), table


def test_the_comparison_detects_role_and_database_privilege_changes(
    from_sources: psycopg.Connection,
) -> None:
    before = roles(from_sources), schema_text(from_sources, "--create")
    name = from_sources.info.dbname
    from_sources.execute("grant authenticated to web_anon")
    from_sources.execute(f"grant create on database {name} to authenticator")
    after = roles(from_sources), schema_text(from_sources, "--create")
    from_sources.execute("revoke authenticated from web_anon")
    from_sources.execute(f"revoke create on database {name} from authenticator")
    assert after[0] != before[0]
    assert after[1] != before[1]
    assert (roles(from_sources), schema_text(from_sources, "--create")) == before
