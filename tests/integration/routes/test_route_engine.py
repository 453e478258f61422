"""Tests that the route engine finds the same walks as PostgreSQL, on made-up and real streets."""

import json
import random
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import islice
from typing import Any

import psycopg
import pytest

from routing import reader
from routing.cost_sets import Key
from routing.engine import UNKNOWN, Budget, Engine, OverBudgetError
from tests.support.postgres import Primary
from tests.support.route_engine import by_engine, by_postgresql, known

pytestmark = pytest.mark.xdist_group("washington")

AT = datetime(2016, 2, 5, 22, tzinfo=UTC)
PAIRS = 12


@pytest.fixture(scope="module", params=["demo", "washington"])
def city(request: pytest.FixtureRequest, primary: Primary) -> Iterator[psycopg.Connection]:
    """A city with one-way streets, unknown risk, and ways and gates that close at night."""
    with (
        primary.copy(request.getfixturevalue(request.param), "engine"),
        closing(psycopg.connect(primary.conninfo("engine"), autocommit=True)) as connection,
    ):
        connection.execute("""
            update core.road_links set
                walkable_direction = case edge_id % 17 when 0 then 1 when 1 then -1
                    else walkable_direction end,
                all_density = case when edge_id % 11 > 0 then all_density end,
                street_density = case when edge_id % 11 > 0 then street_density end
        """)
        connection.execute("select core.assume_densities(city_id) from core.cities")
        connection.execute("""
            insert into core.road_closures (city_id, edge_id, vertex_id, month, closed)
            select city_id, case when edge_id % 2 = 0 then edge_id end,
                case when edge_id % 2 = 1 then source end, 2, '{[5640,6120),[0,300)}'
            from core.road_links where edge_id % 97 < 2
        """)
        yield connection


def trips(connection: psycopg.Connection, seed: int) -> list[dict[str, Any]]:
    """Generate arguments for safe_routes: two random corners, at a random hour."""
    rows = connection.execute(
        "select st_x(geom), st_y(geom) from core.road_vertices where vertex_id in "
        "(select source from core.road_links where component = 1) order by vertex_id"
    ).fetchall()
    dice = random.Random(seed)
    names = ("from_lon", "from_lat", "to_lon", "to_lat")
    return [
        dict(zip(names, (*dice.choice(rows), *dice.choice(rows)), strict=True))
        | {"depart_at": (AT + timedelta(hours=dice.randrange(72))).isoformat()}
        for _ in range(PAIRS)
    ]


def costs(answer: dict[str, Any]) -> list[float]:
    """Return each walk's cost, computed from its rounded figures."""
    walks = [feature["properties"] for feature in answer["features"]]
    return [walk["length_m"] + walk["best_for"] * walk["exposure"] for walk in walks]


def test_a_brief_response_has_all_that_osrm_clients_get(city: psycopg.Connection) -> None:
    engine = known(city)
    tell = "select routing.format_walks(%s, %s, b)::json from unnest('{f,t}'::boolean[]) as b"
    compared = 0
    for number, trip in enumerate(trips(city, 1)):
        profile = ("safest", "balanced", "shortest")[number % 3]
        trip |= {"guidance": {"profile": profile, "alternatives": False}}
        trip |= {"max_detour": 0.02} if number % 2 else {}
        [[question]] = city.execute("select routing.plan_walks(%s)::text", [json.dumps(trip)])
        if (found := engine.answer(question.encode())) == UNKNOWN:
            continue
        [full], [brief] = city.execute(tell, [question, found.decode()])
        assert brief["features"][0]["properties"]["steps"] is None
        for [walk] in (full["features"], brief["features"]):
            del walk["geometry"]
            for unused in ("steps", "cautions", "risky_stretches"):
                del walk["properties"][unused]
        assert brief == full
        compared += 1
    assert compared > PAIRS / 2


def test_both_searches_leave_a_large_circle_alike(city: psycopg.Connection) -> None:
    engine, compared = known(city), 0
    for trip in trips(city, 1)[:4]:
        house = {"lon": trip["from_lon"] + 0.001, "lat": trip["from_lat"], "radius_m": 1000}
        trip |= {"keep_away": [house, house | {"radius_m": 300}], "aversions": [3.0]}
        [[question]] = city.execute("select routing.plan_walks(%s)", [json.dumps(trip)])
        assert len(question["near_pieces"]) < 200, "The engine prices most streets itself."
        if answer := by_engine(city, engine, trip):
            assert costs(answer) == pytest.approx(costs(by_postgresql(city, trip)), rel=1e-3)
            compared += 1
    assert compared


def test_the_engine_computes_the_same_link_costs_as_the_database(city: psycopg.Connection) -> None:
    engine = known(city)
    [network] = engine._networks.values()
    for hour, is_dark in ((1, True), (23, True), (23, False), (48, False)):
        rows = city.execute(
            """
            select core.link_cost(
                l, core.search_risk(l, f.all_factors, f.street_factors, f.mean_risk,
                    core.risk_verdict(l.city_id)), 3, %s)
            from core.road_links as l inner join core.risk_factors as f using (city_id)
            where f.week_hour = %s order by l.edge_id
            """,
            [is_dark, hour],
        ).fetchall()
        millimetres = network.costs(hour, 3, is_dark=is_dark).tolist()
        assert millimetres == pytest.approx([1000 * cost for (cost,) in rows], rel=1e-12)


@pytest.mark.parametrize(
    "wish",
    [
        {},
        {"aversions": [0, 3, 12]},
        {"aversions": [100], "max_detour": 0.1},
        {"aversions": [1], "avoid": ["the path"]},
    ],
    ids=str,
)
def test_the_engine_answers_like_postgresql(city: psycopg.Connection, wish: dict[str, Any]) -> None:
    engine = known(city)
    if "avoid" in wish:
        [[street]] = city.execute("select mode() within group (order by name) from core.road_edges")
        wish = wish | {"avoid": [*wish["avoid"], street]}
    answered = 0
    for trip in trips(city, len(str(wish))):
        try:
            expected = by_postgresql(city, trip | wish)
        except psycopg.DatabaseError as refusal:
            assert refusal.sqlstate == "SR012"  # noqa: PT017
            continue
        found = by_engine(city, engine, trip | wish)
        if found != expected and found is not None:
            # Compare costs instead of lines, because two ways around a block may be equally long.
            # Equally cheap ones may also differ a little in the penalties, which `costs` lacks.
            assert costs(found) == pytest.approx(costs(expected), rel=0.005, abs=0.06 * 101)
        answered += found == expected
    assert answered > PAIRS / 2


@pytest.mark.parametrize("aversion", [0, 12])
def test_the_engine_finds_the_cheapest_walk(city: psycopg.Connection, aversion: float) -> None:
    engine = known(city)
    found = 0
    for trip in trips(city, 11):
        plan = "select routing.plan_walks(%s)::text"
        asked = json.dumps(trip | {"aversions": [aversion]})
        question = json.loads(city.execute(plan, [asked]).fetchone()[0])
        walks = json.loads(engine.answer(json.dumps(question).encode()))
        query = """
            select cost, (
                select sum(abs(u.until - u.since) * core.link_cost(
                    l, core.search_risk(l, r.all_factors, r.street_factors, r.mean_risk,
                        core.risk_verdict(l.city_id)),
                    %(aversion)s, t.is_dark))
                from json_populate_record(null::core.found_walk, %(walk)s) as w
                cross join unnest(w.edge_ids, w.from_fractions, w.to_fractions)
                    as u (edge_id, since, until)
                inner join core.road_links as l using (edge_id)
                cross join core.risk_terms(t.city_id, t.depart_at) as r
            )
            from json_populate_record(null::core.trip, %(trip)s) as t
            cross join lateral core.find_path(t, 1, %(aversion)s, true)
        """
        known_as = {"aversion": aversion, "trip": json.dumps(question)}
        if walks is not None:
            row = city.execute(query, known_as | {"walk": json.dumps(walks[0])}).fetchone()
            links = walks[0]["edge_ids"].count(",") + 1
            assert row[1] == pytest.approx(row[0], abs=0.0005 * links)
            found += 1
    assert found > PAIRS / 2


def test_walks_pass_the_requested_places(city: psycopg.Connection) -> None:
    engine = known(city)
    # The made-up one-way streets trap a walker at some corners.
    walkable = (trip for trip in trips(city, 3) if by_engine(city, engine, trip))
    first, second, third = islice(walkable, 3)
    via = [[trip["to_lon"], trip["to_lat"]] for trip in (second, third)]
    wish = first | {"via": json.dumps(via), "aversions": [3]}
    assert by_engine(city, engine, wish | {"via": via}) == by_postgresql(city, wish)


def planned(connection: psycopg.Connection, trip: dict[str, Any]) -> bytes:
    [[question]] = connection.execute("select routing.plan_walks(%s)::text", [json.dumps(trip)])
    return question.encode()


def test_older_risk_is_used_for_a_while_but_an_older_map_never(city, monkeypatch):
    engine, trip = known(city), trips(city, 5)[0]
    question = planned(city, trip)
    found = engine.answer(question)
    tell = "select routing.format_walks(%s, %s) is not null", [question.decode(), found.decode()]
    with city.transaction(force_rollback=True):
        city.execute("update core.cities set imported_at = now()")
        assert engine.answer(planned(city, trip)) == UNKNOWN
        assert city.execute(*tell).fetchone() == (False,)
    city.execute("update core.city_risk set refreshed_at = now()")
    assert engine.answer(planned(city, trip)) == found != UNKNOWN
    assert city.execute(*tell).fetchone() == (True,)
    with monkeypatch.context() as later:
        later.setattr("routing.engine._STALE_S", 0)
        assert engine.answer(planned(city, trip)) == UNKNOWN
    engine.put(replace(engine.get(*engine.versions), hours={}))
    assert engine.answer(planned(city, trip)) == UNKNOWN, "no risk is no substitute for new risk"


def test_walks_are_the_same_with_and_without_cost_sets(city):
    def ways(answer: bytes) -> list[tuple[str, float]]:
        return [(walk["edge_ids"], walk["length_m"]) for walk in json.loads(answer) or []]

    engine = known(city)
    engine.on_miss = lambda key, _: engine.costs.prepare(key)
    for number, trip in enumerate(trips(city, 13)):
        # Shorten most trips, so that their areas are only a part of the city.
        for axis in ("lon", "lat"):
            start = trip[f"from_{axis}"]
            trip[f"to_{axis}"] = start + (trip[f"to_{axis}"] - start) / (1 + number)
        question = planned(city, trip)
        engine.costs.ready.clear()
        with pytest.raises(OverBudgetError):
            engine.answer(question, Budget(links=0))
        assert ways(engine.answer(question)) == ways(engine.answer(question, Budget(links=0)))


def test_frequent_requests_get_cost_sets_within_the_limit_and_evict_no_pinned_one(city):
    roomy = known(city)
    [city_id] = roomy.versions
    pinned = [Key.of(city_id, 1, True, aversion) for aversion in range(9)]
    roomy.costs.prepare(pinned[0])
    engine = Engine(4 * roomy.costs.size)
    engine.put(roomy.get(city_id))
    assert engine.costs.pin(pinned) == pinned[:4]
    assert not engine.costs.prepare(pinned[4])
    for key in engine.costs.pin(pinned[:2]):
        engine.costs.prepare(key)
    for aversion in (20, 21, 22):
        question = planned(city, trips(city, 7)[0] | {"aversions": [aversion]})
        engine.answer(question)
        assert aversion not in {key.aversion for key in engine.costs.ready}
        for _ in range(30):
            engine.answer(question)
        assert engine.answer(question, Budget(links=0)) != UNKNOWN
    assert len(engine.costs.ready) == 4
    assert engine.costs.pin(pinned[:2]) == []


def test_the_costs_of_a_walk_are_expected_an_hour_before(city):
    expected = "select week_hour, is_dark, aversion from routing.expected_costs(%s)"
    for trip in trips(city, 9):
        short = trip | {"to_lon": trip["from_lon"], "to_lat": trip["from_lat"]}
        asked = json.loads(planned(city, short))
        needed = {(asked["week_hour"], asked["is_dark"], each) for each in asked["asked"]}
        for hours in (0, 1):
            at = datetime.fromisoformat(trip["depart_at"]) - timedelta(hours=hours)
            assert needed <= set(city.execute(expected, [at]))


def test_a_reload_has_every_link_and_reuses_the_hierarchy_only_for_the_same_streets(
    city, monkeypatch
):
    monkeypatch.setattr(reader, "_PAGE", 997)
    [city_id] = reader.versions(city)
    first = reader.read(city, city_id)
    rows = city.execute(
        "select edge_id, length_m, night_penalty::float8 + quiet_penalty, base_penalty::float8, "
        "crossing_penalty::float8 from core.road_links where city_id = %s order by edge_id",
        [city_id],
    ).fetchall()
    names = "edge_ids", "length_m", "night_penalty", "base_penalty", "crossing_penalty"
    assert list(zip(*(getattr(first, name).tolist() for name in names), strict=True)) == rows
    assert reader.read(city, city_id, first).hierarchy is first.hierarchy
    turned = replace(first, direction=-first.direction)
    assert reader.read(city, city_id, turned).hierarchy is not first.hierarchy
