"""The API gives the same walks with the route engine as without it, even while the engine dies."""

import json
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import psycopg
import pytest

from ops.loading.demo import city as demo_city
from ops.loading.streets import command as osm
from tests.support.metrics import samples
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.route_engine import engine
from tests.support.serving import Api, bearer, database_to_serve, serve
from tests.support.waiting import eventually

LON, LAT = demo_city.LON, demo_city.LAT
WALK = {
    "from_lon": LON - 0.01,
    "from_lat": LAT,
    "to_lon": LON + 0.01,
    "to_lat": LAT + 0.002,
    "depart_at": "2026-06-05T23:30:00Z",
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("engine")


@pytest.fixture(scope="module")
def served(primary: Primary, template, folder: Path) -> Iterator[tuple[Api, psycopg.Connection]]:
    """An API on a database with a demo city."""
    streets = folder / "streets.osm.pbf"
    demo_city.write(demo_city.draw(1), streets)
    with database_to_serve(primary, template, "walks") as database:
        osm.load(primary.conninfo("walks"), streets, demo_city.NAME)
        socket = str(folder / "routing.sock")
        settings = {"SAFEROUTE_ROUTING_SOCKET": socket}
        with serve([primary.port], "walks", primary.password, **settings) as api:
            yield api, database


def is_up(api: Api) -> bool:
    return bool(httpx.get(f"{api.admin}/ready").json()["route_engine"]["up"])


def ask(api: Api, function: str = "safe_routes", **wish: Any) -> httpx.Response:
    return httpx.post(api.rpc(function), json=WALK | wish)


def searches(api: Api, by: str) -> float:
    return samples(api)["saferoute_route_searches_total", frozenset({("by", by)})]


def test_the_engine_returns_the_same_walks_as_postgresql(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    api, _ = served
    assert not is_up(api)
    wishes: list[dict[str, Any]] = [{}, {"aversions": [0, 12]}, {"avoid": ["the footpath"]}]
    wishes.append({"via": [[LON, LAT + 0.003]], "guidance": {"language": "de"}})
    alone = [ask(api, **wish) for wish in wishes] + [ask(api, "safest_departure", hours=2)]
    assert [answer.status_code for answer in alone] == [200] * 5
    port = free_port()
    with engine(primary, "walks", folder, port):
        eventually(lambda: is_up(api))
        before = searches(api, "engine")
        together = [ask(api, **wish) for wish in wishes] + [ask(api, "safest_departure", hours=2)]
        assert [answer.json() for answer in together] == [answer.json() for answer in alone]
        assert searches(api, "engine") == before + 5
        counted = httpx.get(f"http://127.0.0.1:{port}/metrics").text
    assert 'saferoute_routing_answers_total{outcome="found"} 5.0' in counted
    assert 'saferoute_routing_answers_total{outcome="left"} 0.0' in counted


def test_osrm_routes_are_the_same_with_the_engine(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    api, _ = served
    trip = "{from_lon},{from_lat};{to_lon},{to_lat}?steps=true&depart_at={depart_at}".format(**WALK)
    url = f"{api.url}/route/v1/safest/{trip}"
    eventually(lambda: not is_up(api))
    alone = httpx.get(url).json()
    with engine(primary, "walks", folder, free_port()):
        eventually(lambda: is_up(api))
        before = searches(api, "engine")
        assert httpx.get(url).json() == alone
        assert searches(api, "engine") == before + 1


def test_errors_are_the_same_with_the_engine(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    api, _ = served
    wrong: list[dict[str, Any]] = [
        {"from_lon": 200},
        {"to_lat": 0},
        {"depart_at": "2026-06-05T23:30:00"},
        {"aversions": [-1]},
        {"via": "here"},
        {"avoid": ["Nowhere Street"]},
    ]
    alone = [ask(api, **wish) for wish in wrong]
    with engine(primary, "walks", folder):
        eventually(lambda: is_up(api))
        together = [ask(api, **wish) for wish in wrong]
    told = [(answer.status_code, answer.json()) for answer in alone]
    assert [(answer.status_code, answer.json()) for answer in together] == told
    assert {status for status, _ in told} <= {400, 422}


def test_slow_searches_in_postgresql_leave_connections_to_other_calls(served, primary):
    api, _ = served
    eventually(lambda: not is_up(api))
    count = 30  # This exceeds the pool's size.
    with (
        httpx.Client(timeout=30) as client,
        ThreadPoolExecutor(count) as crowd,
        psycopg.connect(primary.conninfo("walks")) as blocker,
    ):
        blocker.execute("lock table core.road_links")
        calls = [crowd.submit(client.post, api.rpc("safe_routes"), json=WALK) for _ in range(count)]
        eventually(lambda: samples(api)["saferoute_requests_in_flight", frozenset()] == count)
        other = client.post(api.rpc("my_contacts"), headers=bearer(sub=str(uuid4())))
    assert other.status_code == 200
    assert {call.result().status_code for call in calls} == {200}


@pytest.mark.servers
@pytest.mark.parametrize("sign", [signal.SIGKILL, signal.SIGSTOP])
def test_no_call_fails_while_the_engine_dies(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path, sign: signal.Signals
) -> None:
    api, _ = served
    for _ in range(3):
        with engine(primary, "walks", folder) as process:
            eventually(lambda: is_up(api))
            with ThreadPoolExecutor(8) as crowd:
                calls = [crowd.submit(ask, api) for _ in range(200)]
                eventually(lambda calls=calls: calls[20].done())
                process.send_signal(sign)
                answers = [call.result() for call in calls]
            assert {answer.status_code for answer in answers} == {200}
            assert len({json.dumps(answer.json()) for answer in answers}) == 1
            assert not is_up(api)


@pytest.mark.servers
def test_removing_a_city_during_searches_causes_no_server_error(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    api, database = served
    with engine(primary, "walks", folder), ThreadPoolExecutor(8) as crowd:
        eventually(lambda: is_up(api))
        calls = [crowd.submit(ask, api) for _ in range(200)]
        eventually(lambda: calls[20].done())
        database.execute("delete from core.cities")
        answers = [call.result() for call in calls]
    found = {answer.status_code for answer in answers}
    assert found == {200, 422}
    refusals = {answer.json()["code"] for answer in answers if answer.status_code == 422}
    assert refusals <= {"SR011", "SR014"}
