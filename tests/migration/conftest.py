"""Fixtures for the migration engine: a small checkout, and databases to migrate with it."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from common.system.paths import REPOSITORY
from ops.database.schema import sources
from tests.migration.checkout import Checkout
from tests.migration.releases import DATABASE
from tests.support.postgres import TEMPLATE, Primary, copy_of, installed_server

new = copy_of("todays_template")
"""A connection to a database with the full current schema."""

SMALL = """\
create schema if not exists core authorization saferoute_owner;
create table if not exists core.cities (name text, imported_at timestamptz);
create table if not exists core.regions (prefix text, label text);
alter table core.cities owner to saferoute_owner;
alter table core.regions owner to saferoute_owner;
"""
"""A tiny schema that installs quickly."""


@pytest.fixture
def absent_checkout(
    template: object, primary: Primary, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> Iterator[Checkout]:
    """A checkout of SMALL whose database does not exist yet."""
    monkeypatch.setattr(sources, "SQL", tmp_path / "sql")
    checkout = Checkout(tmp_path, primary, "absent")
    checkout.write("schema/010_core.sql", SMALL)
    own = "sql/schema/040_migrations.sql"
    shutil.copy(REPOSITORY / own, tmp_path / own)
    checkout.add("first", "select 1;")
    checkout.add("second", "select 1;")
    yield checkout
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as admin:
        admin.execute("drop database if exists absent with (force)")


@pytest.fixture
def new_checkout(absent_checkout: Checkout) -> Checkout:
    """A checkout of SMALL whose database is up to date."""
    absent_checkout.migrate()
    return absent_checkout


@pytest.fixture
def session(new_checkout: Checkout) -> Iterator[psycopg.Connection]:
    """A separate session in the checkout's database."""
    with psycopg.connect(new_checkout.primary.conninfo(new_checkout.database)) as connection:
        yield connection


@pytest.fixture(scope="package")
def from_sources(cluster_directory: Path) -> Iterator[psycopg.Connection]:
    """A database installed from sql/. It has its own server, because roles belong to the server."""
    primary, _ = installed_server(cluster_directory / "releases" / "sources")
    primary.server.start()
    try:
        with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as admin:
            admin.execute(f"alter database {TEMPLATE} is_template false")
            admin.execute(f"alter database {TEMPLATE} rename to {DATABASE}")
        with psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as connection:
            # Drop the schema and the extensions that only the tests install.
            connection.execute("drop schema tests cascade")
            connection.execute("drop extension pgtap, plpgsql_check")
            yield connection
    finally:
        primary.server.stop("immediate")
