"""Fixtures for two API processes.

The first uses a primary and a standby, and serves the test functions from
tests/support/functions.sql. The second serves the demo city and uses Redis.
"""

from collections.abc import Iterator
from pathlib import Path

import httpx
import psycopg
import pytest

from ops.loading.crimes import loading as crime_import
from ops.loading.demo import city as demo_city
from ops.loading.demo import crimes as demo_crimes
from ops.loading.demo.command import INCIDENT_LOG
from ops.loading.streets import command as osm
from tests.support.postgres import Primary, standby_of, wait_for_replay
from tests.support.redis_cluster import TestCluster
from tests.support.serving import FUNCTIONS, Api, consistent_client, database_to_serve, serve


@pytest.fixture(scope="package")
def standby(primary: Primary) -> Iterator[Primary]:
    with standby_of(primary) as running:
        yield running


@pytest.fixture(scope="package")
def database(primary: Primary, template) -> Iterator[psycopg.Connection]:
    """The superuser's connection to the database that the API serves."""
    with database_to_serve(primary, template, "contract") as connection:
        connection.execute(FUNCTIONS.read_bytes())
        yield connection


@pytest.fixture(scope="package")
def api(database: psycopg.Connection, primary: Primary, standby: Primary) -> Iterator[Api]:
    wait_for_replay(primary, standby)
    with serve([primary.port, standby.port], "contract", primary.password) as served:
        yield served


@pytest.fixture(scope="package")
def client(api: Api) -> Iterator[httpx.Client]:
    with httpx.Client(base_url=api.url) as connected:
        yield connected


@pytest.fixture
def app(api: Api) -> Iterator[httpx.Client]:
    """A client for tests that read what they have written, which the standby may still lack."""
    with consistent_client(api) as connected:
        yield connected


@pytest.fixture(scope="package")
def city_database(
    primary: Primary, template, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[psycopg.Connection]:
    """A database with the demo city. Only every 40th crime is imported, to save time."""
    folder: Path = tmp_path_factory.mktemp("demo")
    streets, crimes = folder / "streets.osm.pbf", folder / "crimes.csv"
    city = demo_city.draw(1)
    demo_city.write(city, streets)
    demo_crimes.write_incidents(city, crimes, 1)
    header, *rows = crimes.read_text().splitlines()
    crimes.write_text("\n".join([header, *rows[::40]]))
    with database_to_serve(primary, template, "city") as connection:
        osm.load(primary.conninfo("city"), streets, demo_city.NAME)
        crime_import.load(primary.conninfo("city"), crimes, INCIDENT_LOG)
        yield connection


@pytest.fixture(scope="package")
def city_api(
    city_database: psycopg.Connection, primary: Primary, redis_cluster: TestCluster
) -> Iterator[Api]:
    settings = redis_cluster.settings
    with serve([primary.port], "city", primary.password, awaits_redis=True, **settings) as served:
        yield served
