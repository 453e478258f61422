"""Tests that routes in whole cities are continuous, and as good as a search of the whole city."""

import json
import random
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, datetime
from itertools import pairwise

import psycopg
import pytest
from psycopg.rows import dict_row

from bench.routing.oracle import least_cost
from tests.support.postgres import Primary, wait_for_replay
from tests.support.thorough import IS_THOROUGH

pytestmark = pytest.mark.xdist_group("washington")

AT = datetime(2016, 2, 5, 22, tzinfo=UTC)
BY_DAY = AT.replace(hour=13)
"""The tests compare exposure to risk at a daytime hour, because after dark a cautious route may
accept more exposure in order to avoid isolated ways.
"""
PAIRS = 15
SEARCHES = PAIRS if IS_THOROUGH else 5
"""The number of searches of a whole city for each aversion. One takes up to a second."""


@pytest.fixture(scope="module", params=["demo", "monaco", "washington"])
def city(request: pytest.FixtureRequest, primary: Primary) -> Iterator[psycopg.Connection]:
    """Prepare a city with varying risk, some streets of unknown risk, and some one-way streets."""
    with (
        primary.copy(request.getfixturevalue(request.param), "routes"),
        closing(psycopg.connect(primary.conninfo("routes"), autocommit=True)) as connection,
    ):
        make_risky(connection)
        yield connection


def make_risky(connection: psycopg.Connection) -> None:
    connection.execute("""
        update core.road_links
        set all_density = case when edge_id % 11 = 0 then null
                else ((hashint8(edge_id) % 1000 + 1000) / 2000.0) ^ 3 end,
            street_density = case when edge_id % 11 = 0 then null else 0 end,
            neighbourhood = 1,
            walkable_direction = case edge_id % 17 when 0 then 1 when 1 then -1
                else walkable_direction end
    """)
    connection.execute("delete from core.risk_factors")
    # Remove the closures, so that the whole graph is always open.
    connection.execute("delete from core.road_closures")
    connection.execute("""
        insert into core.risk_factors (city_id, week_hour, all_factors, street_factors, mean_risk)
        select city_id, hour, '{1}', '{0}', 0.25
        from core.cities cross join generate_series(1, 48) as hour
    """)


def scalar(connection: psycopg.Connection, query: str, *arguments: object) -> object:
    return connection.execute(query, arguments).fetchone()[0]


PATH = "core.find_path(json_populate_record(null::core.trip, %s), 1, %s)"


def trip(city_id: int, *stops: tuple[int, float]) -> str:
    """Return the JSON of a core.trip through these points, each an edge and a fraction of it."""
    edge_ids, fractions = zip(*stops, strict=True)
    return json.dumps(
        {"city_id": city_id, "depart_at": str(AT), "edge_ids": edge_ids, "fractions": fractions}
    )


@pytest.mark.parametrize("aversion", [0, 3, 12])
def test_a_search_of_the_whole_city_finds_no_cheaper_walk(
    city: psycopg.Connection, aversion: float
) -> None:
    city_id = scalar(city, "select city_id from core.cities")
    edges = [row[0] for row in city.execute("select edge_id from core.road_links order by 1")]
    joined = "select edge_id from core.road_links where component = 1 order by 1"
    starts = [row[0] for row in city.execute(joined)]
    dice = random.Random(aversion)
    found = 0
    for _ in range(SEARCHES):
        start = (dice.choice(starts), dice.choice([0.0, dice.random(), 1.0]))
        end = (dice.choice(edges), dice.random())
        [[cost]] = city.execute(f"select cost from {PATH}", [trip(city_id, start, end), aversion])
        best = least_cost(city, city_id, start, end, AT, aversion)
        assert cost == (best and pytest.approx(best, rel=1e-9))
        found += best is not None
    assert found > SEARCHES / 2


LEGS = f"""
    select u.i, u.f, u.t, e.source, e.target, l.walkable_direction,
        (u.t - u.f) * e.length_m as walked
    from {PATH} as p
    cross join lateral unnest(p.edge_ids, p.from_fractions, p.to_fractions)
        with ordinality as u (edge_id, f, t, i)
    inner join core.road_edges as e using (edge_id)
    inner join core.road_links as l using (edge_id)
    order by u.i
"""


def test_each_leg_begins_where_the_last_one_ended(city: psycopg.Connection) -> None:
    city_id = scalar(city, "select city_id from core.cities")
    edges = [row[0] for row in city.execute("select edge_id from core.road_links order by 1")]
    dice = random.Random(1)
    with city.cursor(row_factory=dict_row) as cursor:
        for _ in range(PAIRS):
            start, end = ((dice.choice(edges), dice.random()) for _ in range(2))
            legs = cursor.execute(LEGS, [trip(city_id, start, end), 3]).fetchall()
            assert all(leg["walked"] * leg["walkable_direction"] >= 0 for leg in legs)
            for leg, following in pairwise(legs):
                assert leg["t"] in (0, 1)
                assert following["f"] in (0, 1)
                arrived = leg["target"] if leg["t"] else leg["source"]
                assert arrived == (following["target"] if following["f"] else following["source"])


@pytest.fixture
def without_penalties(city: psycopg.Connection) -> Iterator[None]:
    """Remove the penalties for traffic and alleys, for which a walk may accept more exposure."""
    with city.transaction(force_rollback=True):
        city.execute("update core.road_links set base_penalty = 0, crossing_penalty = 0")
        yield


@pytest.mark.usefixtures("without_penalties")
def test_reported_lengths_and_exposure_agree_with_the_route_geometry(
    city: psycopg.Connection,
) -> None:
    corners = city.execute("""
        select st_x(geom), st_y(geom) from core.road_vertices
        where vertex_id in (
            select source from core.road_edges where component = 1 and level = 0 and estate is null)
            and core.way_in(city_id, geom) is null -- A walk into a building ends at its door.
        order by md5(vertex_id::text) limit 20
    """).fetchall()
    walked = "select st_length(st_setsrid(st_geomfromgeojson(%s), 4326)::geography)"
    for start, end in pairwise(corners):
        try:
            with city.transaction():
                answer = scalar(
                    city, "select api.safe_routes(%s, %s, %s, %s, %s)", *start, *end, BY_DAY
                )
        except psycopg.errors.Error as error:
            assert error.sqlstate == "SR012"  # noqa: PT017
            continue
        exposures = []
        for feature in answer["features"]:
            told, line = feature["properties"], feature["geometry"]["coordinates"]
            assert line[0] == pytest.approx(start, abs=2e-6)
            assert line[-1] == pytest.approx(end, abs=2e-6)
            length = scalar(city, walked, psycopg.types.json.Json(feature["geometry"]))
            assert told["length_m"] == pytest.approx(length, rel=2e-3, abs=1)
            assert sum(step["metres"] for step in told["steps"]) == pytest.approx(
                told["length_m"], abs=0.06 * len(told["steps"]) + 0.1
            )
            assert told["exposure"] == pytest.approx(
                told["risk"] * told["length_m"], rel=1e-2, abs=0.2
            )
            exposures.append(told["exposure"])
        assert exposures == sorted(exposures, reverse=True)


def test_a_standby_returns_the_same_routes_as_the_primary(
    monaco_db: psycopg.Connection, primary: Primary, standby: Primary
) -> None:
    start, end = monaco_db.execute("""
        select st_x(geom), st_y(geom) from core.road_vertices
        where vertex_id in (select source from core.road_links where component = 1)
        order by md5(vertex_id::text) limit 2
    """).fetchall()
    ask = "select api.safe_routes(%s, %s, %s, %s, %s)"
    told = scalar(monaco_db, ask, *start, *end, AT)
    line = psycopg.types.json.Json(told["features"][0]["geometry"])
    judge = "select api.route_safety(%s::json::text, %s)"
    monaco_db.commit()
    wait_for_replay(primary, standby)
    with psycopg.connect(standby.conninfo(monaco_db.info.dbname)) as reader:
        assert scalar(reader, ask, *start, *end, AT) == told
        assert scalar(reader, judge, line, AT) == scalar(monaco_db, judge, line, AT)


@pytest.mark.servers
def test_the_area_reachable_in_an_hour_is_found_within_the_statement_timeout(
    washington_db: psycopg.Connection,
) -> None:
    washington_db.execute("""
        select set_config('statement_timeout', split_part(setting, '=', 2), false)
        from pg_roles, unnest(rolconfig) as setting
        where rolname = 'web_anon' and starts_with(setting, 'statement_timeout=')
    """)
    assert scalar(washington_db, "show statement_timeout") != "0"
    told = scalar(washington_db, "select api.reachable_safely(-77.02962, 38.91629, 60, %s)", AT)
    assert told["features"][0]["properties"]["streets_m"] > 500_000
