"""`/outside-routes` adds routes from external routing engines to our own, and still works if those
engines fail.
"""

import json
import time
from collections.abc import Iterator, Sequence
from typing import Any

import httpx
import psycopg
import pytest
from jsonschema import Draft202012Validator

from api.openapi.__main__ import FILE
from tests.support.answers import assert_error
from tests.support.metrics import answered
from tests.support.nginx import running_gateway
from tests.support.postgres import Primary, wait_for_replay
from tests.support.routing_stand_in import GOOGLE_KEY, KnownWalk, StandIn, standing_in
from tests.support.serving import Api, bearer, serve
from tests.support.waiting import eventually

PATH = "/outside-routes"
HIGH_STREET = [(0, 0), (600, 0)]
BACK_LANE = [(0, 0), (0, -200), (600, -200), (600, 0)]
UNANSWERED = "Another routing engine was asked too, but did not answer."
UNUSABLE = "Another routing engine was asked too, but gave no walk that can be used."
AT = "2020-06-01T22:30:00+01:00"

Trip = dict[str, Any]


@pytest.fixture(scope="module")
def town(database: psycopg.Connection, primary: Primary, standby: Primary) -> Iterator[None]:
    """Create the test town Gridton, with a lane behind its High Street."""
    database.execute("select tests.add_streets()")
    database.execute("select tests.add_street(10, 'Back Lane', 0, -200, 600, -200)")
    wait_for_replay(primary, standby)
    yield
    database.execute("delete from core.cities where name = 'Gridton'")


def position(database: psycopg.Connection, x: float, y: float) -> tuple[float, float]:
    """Return the longitude and latitude of a point given in metres from Gridton's corner."""
    row = database.execute(
        "select st_x(p), st_y(p) from tests.town_point(%s, %s) as p", [x, y]
    ).fetchone()
    assert row is not None
    return row


@pytest.fixture(scope="module")
def trip(town: None, database: psycopg.Connection) -> Trip:
    """Return a trip from one end of High Street to the other."""
    (a, b), (c, d) = (position(database, *place) for place in HIGH_STREET)
    return {"from_lon": a, "from_lat": b, "to_lon": c, "to_lat": d, "depart_at": AT}


def walk(
    database: psycopg.Connection, places: Sequence[tuple[float, float]], speed: float = 1.4
) -> KnownWalk:
    """Return a walk through these points for the stand-in engine."""
    line = [list(position(database, *place)) for place in places]
    points = ", ".join(f"{lon} {lat}" for lon, lat in line)
    row = database.execute(
        "select st_asencodedpolyline(g, 6), st_length(g::geography)"
        " from st_geomfromtext(%s, 4326) as g",
        [f"linestring({points})"],
    ).fetchone()
    assert row is not None
    return KnownWalk(row[0], line, row[1] / speed, row[1])


@pytest.fixture(scope="module")
def stand_in() -> Iterator[StandIn]:
    with standing_in() as engines:
        yield engines


@pytest.fixture(scope="module")
def asking(town: None, stand_in: StandIn, primary: Primary, standby: Primary) -> Iterator[Api]:
    """Serve an API that is configured for OSRM and Google."""
    settings = {
        "SAFEROUTE_ROUTES_ENGINE": "osrm",
        "SAFEROUTE_ROUTES_URL": f"{stand_in.url}/",
        "SAFEROUTE_ROUTES_ATTRIBUTION": "© the mappers",
        "SAFEROUTE_GOOGLE_ROUTES_KEY": GOOGLE_KEY,
        "SAFEROUTE_GOOGLE_ROUTES_URL": stand_in.url,
        "SAFEROUTE_CORS_ORIGINS": "https://walks.example",
    }
    ports = [primary.port, standby.port]
    with serve(ports, "contract", primary.password, **settings) as served:
        yield served


@pytest.fixture
def engines(stand_in: StandIn, database: psycopg.Connection) -> StandIn:
    """Reset the stand-in engines, so that they offer Back Lane and have no recorded failures."""
    database.execute("delete from core.outbound_services")
    stand_in.walks = [walk(database, BACK_LANE)]
    stand_in.instead, stand_in.hangs = None, False
    stand_in.bounds = (-180, -90, 180, 90)
    stand_in.requests.clear()
    return stand_in


@pytest.fixture
def caller(asking: Api, engines: StandIn) -> Iterator[httpx.Client]:
    with httpx.Client(base_url=asking.url) as client:
        yield client


def labels(answer: httpx.Response) -> list[str]:
    """Return the labels of the walks, after checking the response against the OpenAPI document."""
    assert answer.status_code == 200, answer.text
    schema = json.loads(FILE.read_text()) | {"$ref": "#/components/schemas/OutsideRoutes"}
    Draft202012Validator(schema).validate(answer.json())
    return [feature["properties"]["label"] for feature in answer.json()["features"]]


def test_other_engines_walks_come_after_ours(caller: httpx.Client, trip: Trip) -> None:
    ours = caller.post("/rpc/safe_routes", json=trip).json()
    answer = caller.post(PATH, json=trip)
    assert labels(answer) == ["shortest", "balanced, safest", "alternative 1"]
    found = answer.json()
    assert found["features"][:2] == ours["features"]
    assert {key: found[key] for key in ours if key != "features"} == {
        key: value for key, value in ours.items() if key != "features"
    }
    lane = found["features"][2]
    assert lane["geometry"]["type"] == "LineString"
    assert lane["properties"]["source"] == "osrm"
    assert lane["properties"]["attribution"] == "© the mappers"
    assert lane["properties"]["length_diff_m"] == pytest.approx(400, abs=1)
    assert answer.headers["cache-control"] == "no-store"


def test_no_other_engine_is_asked_for_a_walk_that_it_would_get_wrong(
    caller: httpx.Client, trip: Trip, engines: StandIn
) -> None:
    for needs in ({"step_free": True}, {"keep_away": [{"lon": 1, "lat": 1, "radius_m": 50}]}):
        answer = caller.post(PATH, json=trip | needs)
        assert "alternative 1" not in labels(answer)
        assert "No other routing engine was asked" in answer.json()["notice"]
    assert not engines.requests


def test_other_engines_walks_are_timed_at_her_pace(caller: httpx.Client, trip: Trip) -> None:
    found = caller.post(PATH, json=trip | {"walking_speed_mps": 0.5, "step_free": False}).json()
    assert found["features"][2]["properties"]["duration_s"] == pytest.approx(2000, abs=3)


def test_googles_duration_is_shown_but_its_route_is_not(
    caller: httpx.Client, trip: Trip, engines: StandIn
) -> None:
    found = caller.post(PATH, json=trip).json()
    assert found["google_duration_s"] == round(engines.walks[0].duration_s)
    assert found["google_attribution"] == "Google Maps"
    assert "beta" in found["google_warning"]
    assert "google" not in [feature["properties"].get("source") for feature in found["features"]]


def test_googles_route_is_returned_where_we_have_no_map(
    caller: httpx.Client, asking: Api, engines: StandIn, database: psycopg.Connection
) -> None:
    abroad = {"from_lon": 100, "from_lat": 10, "to_lon": 100.01, "to_lat": 10}
    assert_error(caller.post("/rpc/safe_routes", json=abroad), 422, "SR014")
    answer = caller.post(PATH, json=abroad)
    [found] = answer.json()["features"]
    assert found["geometry"]["coordinates"] == engines.walks[0].coordinates
    properties = found["properties"]
    assert properties["show_on"] == "google_maps_only"
    assert (properties["attribution"], properties["risk"]) == ("Google Maps", None)
    assert answer.headers["cache-control"] == "no-store"
    engines.walks = []
    assert_error(caller.post(PATH, json=abroad), 422, "SR014")


HTML = (200, {"Content-Type": "text/html"}, b"<html>Welcome to nginx!</html>")


@pytest.mark.parametrize(
    "instead",
    [
        HTML,
        (200, {}, b'{"code": "Ok"}'),
        (200, {}, b'{"code": "Ok", "routes": [{"geometry": {}, "duration": "soon"}]}'),
        (200, {}, b"[]"),
        (200, {}, b'{"code": "Ok", "routes": "' + b"x" * 50_000_000 + b'"}'),
        (302, {"Location": "/route/v1/foot/elsewhere"}, b""),
        (500, {}, b"{}"),
        (400, {}, b'{"code": "InvalidOptions"}'),
        (429, {"Retry-After": "30"}, b""),
    ],
    ids=["html", "empty", "types", "list", "50 MB", "redirect", "500", "refused", "limit"],
)
def test_a_bad_engine_response_does_not_affect_our_walks(
    caller: httpx.Client, trip: Trip, engines: StandIn, instead: Any
) -> None:
    engines.instead = instead
    answer = caller.post(PATH, json=trip)
    assert labels(answer) == ["shortest", "balanced, safest"]
    assert answer.json()["notice"] == UNANSWERED
    assert answer.json()["google_duration_s"] is None
    assert len(engines.requests) == 2  # A redirect is not followed.


def test_an_engines_route_that_misses_the_requested_endpoints_is_dropped(
    caller: httpx.Client, trip: Trip, engines: StandIn, database: psycopg.Connection
) -> None:
    engines.walks = [walk(database, [(1000, 1000), (600, 0)])]
    answer = caller.post(PATH, json=trip)
    assert labels(answer) == ["shortest", "balanced, safest"]
    assert answer.json()["notice"] == UNUSABLE


def test_an_engine_that_finds_no_route_does_not_count_as_failing(
    caller: httpx.Client, trip: Trip, engines: StandIn, database: psycopg.Connection
) -> None:
    engines.bounds = (0, 0, 1, 1)
    for _ in range(6):
        answer = caller.post(PATH, json=trip)
        assert labels(answer) == ["shortest", "balanced, safest"]
        assert answer.json()["notice"] is None
    assert database.execute("select service from ops.outbound_health").fetchall() == []


def test_repeated_failures_open_the_circuit_breaker(
    caller: httpx.Client, trip: Trip, engines: StandIn, database: psycopg.Connection
) -> None:
    engines.instead = HTML

    def states() -> dict[str, str]:
        return dict(database.execute("select service, state from ops.outbound_health").fetchall())

    for _ in range(5):
        caller.post(PATH, json=trip)
    closed_off = "select count(*) from core.outbound_services where open_until is not null"
    eventually(lambda: database.execute(closed_off).fetchone() == (2,))
    database.execute("update core.outbound_services set open_until = now() + interval '1 h'")
    engines.instead = None
    engines.requests.clear()
    assert caller.post(PATH, json=trip).json()["notice"] == UNANSWERED
    assert engines.requests == []
    # After the pause, one successful call closes the circuit breaker.
    database.execute("update core.outbound_services set open_until = now()")
    assert len(labels(caller.post(PATH, json=trip))) == 3
    eventually(lambda: set(states().values()) == {"well"})


@pytest.mark.servers
def test_a_hung_engine_times_out(caller: httpx.Client, trip: Trip, engines: StandIn) -> None:
    engines.hangs = True
    began = time.monotonic()
    answer = caller.post(PATH, json=trip)
    assert time.monotonic() - began < 3.5
    assert labels(answer) == ["shortest", "balanced, safest"]
    assert answer.json()["notice"] == UNANSWERED


def test_the_endpoint_takes_the_same_arguments_as_safe_routes(
    caller: httpx.Client, trip: Trip
) -> None:
    whole = caller.post(PATH, json=trip).json()
    assert caller.get(PATH, params=trip).json() == whole
    assert labels(caller.post(PATH, json={**trip, "aversions": [0]})) == [
        "shortest",
        "alternative 1",
    ]


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"from_lat": 91}, "SR010"),
        ({"from_lat": None}, "SR010"),
        ({"from_lat": "here"}, "22P02"),
        ({"to_lat": 60}, "SR013"),
        ({"depart_at": "2020-06-01T22:30"}, "SR101"),
        ({"by": 1}, "PGRST202"),
    ],
)
def test_the_endpoint_returns_the_same_errors_as_safe_routes(
    caller: httpx.Client, trip: Trip, change: Trip, code: str
) -> None:
    wrong = {**trip, **change}
    refused = caller.post("/rpc/safe_routes", json=wrong)
    assert_error(refused, refused.status_code, code)
    assert caller.post(PATH, json=wrong).json() == refused.json()


def test_invalid_bodies_and_methods_are_refused(caller: httpx.Client) -> None:
    for body in (b"{", b"[]", b"\xff"):
        assert_error(caller.post(PATH, content=body), 400, "PGRST102")
    assert_error(caller.delete(PATH), 405, "PGRST117")


def test_tokens_and_key_scopes_are_checked(
    caller: httpx.Client, trip: Trip, engines: StandIn, database: psycopg.Connection
) -> None:
    def key(scope: str) -> dict[str, str]:
        create = "select api_key from ops.create_api_key('Maps Ltd', 'it@maps.example', %s, null)"
        [made] = database.execute(create, [[scope]]).fetchone()
        return {"X-API-Key": made}

    assert len(labels(caller.post(PATH, json=trip, headers=bearer()))) == 3
    with_routes, without = key("routes"), key("reads")
    eventually(lambda: caller.post(PATH, json=trip, headers=with_routes).status_code == 200)
    engines.requests.clear()
    assert_error(caller.post(PATH, json=trip, headers=without), 403, "SR061")
    assert_error(
        caller.post(PATH, json=trip, headers={"Authorization": "Bearer x"}), 401, "PGRST301"
    )
    assert engines.requests == []


def test_the_route_has_request_ids_cors_limits_and_metrics(
    caller: httpx.Client, asking: Api, trip: Trip
) -> None:
    before = answered(asking, PATH, "2xx")
    headers = {"X-Request-Id": "walk-7", "Origin": "https://walks.example"}
    answer = caller.post(PATH, json=trip, headers=headers)
    assert answer.headers["x-request-id"] == "walk-7"
    assert answer.headers["access-control-allow-origin"] == "https://walks.example"
    assert "ratelimit" in answer.headers
    assert answered(asking, PATH, "2xx") == before + 1


def test_the_gateway_forwards_and_limits_the_route(
    asking: Api, engines: StandIn, trip: Trip
) -> None:
    port = int(asking.url.rpartition(":")[2])
    with running_gateway(api=(port,), calls_per_s=1, burst=1) as front:
        key = {"X-API-Key": "sr_" + "a" * 40}
        answer = httpx.post(f"{front.url}{PATH}", json=trip, headers={"X-Request-Id": "through"})
        assert labels(answer) == ["shortest", "balanced, safest", "alternative 1"]
        assert front.logged("through")["path"] == PATH
        codes = {httpx.post(f"{front.url}{PATH}", headers=key).status_code for _ in range(4)}
        assert codes == {401, 429}


def test_no_url_key_or_position_is_logged(
    caller: httpx.Client, asking: Api, engines: StandIn, trip: Trip
) -> None:
    for engines.instead in (None, HTML, (500, {}, b"{}")):
        caller.post(PATH, json=trip)
    log = asking.log.read_text()
    for secret in (engines.url, GOOGLE_KEY, f"{trip['from_lon']:.3f}"):
        assert secret not in log


def test_with_no_engine_configured_the_response_equals_that_of_safe_routes(
    client: httpx.Client, trip: Trip
) -> None:
    ours = client.post("/rpc/safe_routes", json=trip).json()
    assert client.post(PATH, json=trip).json() == ours
