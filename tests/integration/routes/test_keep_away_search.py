"""The search in PostgreSQL writes circles into its query: no log may show them."""

import json
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from ops.servers import nodes
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import OPTIONS, TEMPLATE, Primary, installed_server
from tests.support.route_engine import by_postgresql

pytestmark = pytest.mark.xdist_group("keep_away_search")

HOUSE = {"lon": 5.5007654, "lat": 52.0007654, "radius_m": 300}
TRIP = {"from_lon": 5.5, "from_lat": 52.0, "to_lon": 5.51, "to_lat": 52.0}
TRIP_FROM_HOUSE = TRIP | {"keep_away": json.dumps([HOUSE])}
EASTING = """
select trunc(st_x(st_transform(st_point(%(lon)s, %(lat)s, 4326), utm_srid))::numeric, 2)::text
from core.cities
"""


@pytest.fixture(scope="module")
def server(cluster_directory: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Primary]:
    """A server with one street and the product's settings, which also logs every statement."""
    own, _ = installed_server(cluster_directory / "keep_away" / "primary")
    own.server.configure(OPTIONS | nodes.OPTIONS | {"log_min_duration_statement": "0"})
    own.server.start()
    try:
        street = node(1, 5.5, 52), node(2, 5.51, 52), way(1, [1, 2], {"highway": "residential"})
        path = write_text(tmp_path_factory.mktemp("keep_away") / "street.osm", *street)
        osm.load(own.conninfo(TEMPLATE), path, "Street")
        own.let_in("authenticator")
        yield own
    finally:
        own.server.stop("immediate")


@pytest.fixture
def admin(server: Primary) -> Iterator[psycopg.Connection]:
    with psycopg.connect(server.conninfo(TEMPLATE), autocommit=True) as connection:
        connection.execute("set log_min_duration_statement = -1")
        yield connection


@pytest.fixture
def caller(server: Primary) -> Iterator[psycopg.Connection]:
    """A connection like those of the API."""
    with psycopg.connect(server.conninfo(TEMPLATE), user="authenticator", autocommit=True) as api:
        api.execute("set role web_anon")
        yield api


def shows_house(admin: psycopg.Connection, text: str) -> bool:
    [[easting]] = admin.execute(EASTING, HOUSE)
    return easting in text or str(HOUSE["lon"]) in text


def test_the_statistics_of_statements_show_no_circle(
    admin: psycopg.Connection, caller: psycopg.Connection
) -> None:
    admin.execute("create extension pg_stat_statements")
    by_postgresql(caller, TRIP_FROM_HOUSE)
    [[kept]] = admin.execute("select string_agg(query, ' ') from pg_stat_statements")
    assert "core.segment_in_circle(source_at, target_at, $" in kept
    assert not shows_house(admin, kept)


def test_an_error_that_quotes_the_query_is_not_logged(
    server: Primary, admin: psycopg.Connection, caller: psycopg.Connection
) -> None:
    admin.execute("alter function core.threshold_cost rename to missing")
    try:
        with pytest.raises(psycopg.errors.UndefinedFunction) as raised:
            by_postgresql(caller, TRIP_FROM_HOUSE)
    finally:
        admin.execute("alter function core.missing rename to threshold_cost")
    assert shows_house(admin, raised.value.diag.internal_query or "")
    assert not shows_house(admin, server.server.log.read_text())


def test_a_search_that_times_out_at_any_moment_logs_no_circle(
    server: Primary, admin: psycopg.Connection, caller: psycopg.Connection
) -> None:
    by_postgresql(caller, TRIP_FROM_HOUSE)
    for milliseconds in range(1, 30):
        with suppress(psycopg.errors.QueryCanceled):
            caller.execute(f"set statement_timeout = {milliseconds}")
            by_postgresql(caller, TRIP_FROM_HOUSE)
    log = server.server.log.read_text()
    assert "api.safe_routes" in log
    assert not shows_house(admin, log)
