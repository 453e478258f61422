"""The API gives the same walks with the route engine as without it, even while the engine dies."""

import asyncio
import json
import signal
import socketserver
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import nullcontext, suppress
from functools import partial
from pathlib import Path
from typing import Any
from uuid import uuid4

import httpx
import psutil
import psycopg
import pytest

from api.database.lanes import LONGEST
from api.rpc.route_engine import RouteEngine
from common.graphs.limits import LONGEST_REQUEST
from ops.loading.demo import city as demo_city
from ops.loading.streets import command as osm
from tests.support.metrics import in_flight, samples
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.route_engine import engine, metric
from tests.support.serving import Api, bearer, database_to_serve, serve
from tests.support.waiting import eventually

LON, LAT = demo_city.LON, demo_city.LAT
DUSK, SETS_AT_DUSK = "2026-12-31T15:50:00Z", 7
"""The moment for which the engine prepares costs. With the real clock, it would replace its
searchers whenever the hour or the daylight changes. At dusk, the current hour alone has five sets.
"""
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
        query = "select pg_get_functiondef('routing.expected_costs'::regproc)"
        [[definition]] = database.execute(query).fetchall()
        database.execute(definition.replace("DEFAULT now()", f"DEFAULT '{DUSK}'"))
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


def test_a_place_to_keep_away_from_is_heeded_and_leaves_no_trace(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    api, _ = served
    usual = ask(api).json()["features"][0]
    line = usual["geometry"]["coordinates"]
    lon, lat = (float(f"{each:.4f}7654321") for each in line[len(line) // 2])
    house = {"lon": lon, "lat": lat, "radius_m": 200}
    trip = "{from_lon},{from_lat};{to_lon},{to_lat}?depart_at={depart_at}".format(**WALK)
    url = f"{api.url}/route/v1/shortest/{trip}&walking_speed_mps=0.5&step_free=true"

    def answers() -> str:
        found = [
            ask(api, keep_away=[house], step_free=True),
            httpx.get(f"{url}&keep_away={lon},{lat},200"),
            httpx.get(api.rpc("safe_routes"), params=WALK | {"keep_away": json.dumps([house])}),
            httpx.get(f"{url}&keep_away={lon},{lat}"),
            httpx.get(f"{url}&keep_away={lon},{lat},1"),
            httpx.get(api.rpc("safe_routes"), params=WALK | {"keep_away": f"[{lon}x"}),
            ask(api, keep_away=[house | {"lat": 91}]),
            ask(api, keep_away=f"{lon},{lat}"),
            ask(api, keep_away=[house], max_detour="far"),
            ask(api, keep_away=[house], unknown=1),
        ]
        assert [each.is_client_error for each in found] == [False] * 3 + [True] * 7
        assert {each.headers["cache-control"] for each in found[:3]} == {"no-store"}
        metres = found[0].json()["features"][0]["properties"]["length_m"]
        assert metres > usual["properties"]["length_m"]
        assert found[1].json()["routes"][0]["duration"] == pytest.approx(2 * metres, abs=1)
        return "".join(each.text for each in found)

    written = answers()
    with engine(primary, "walks", folder):
        eventually(lambda: is_up(api))
        written += answers()
    for log in (api.log, folder / "routing.log", primary.server.log):
        written += log.read_text()
    assert "7654321" not in written


def test_a_request_that_is_too_long_for_the_engine_leaves_it_connected(
    served: tuple[Api, psycopg.Connection], primary: Primary, folder: Path
) -> None:
    async def send() -> None:
        client = RouteEngine(None, folder / "routing.sock", 1)
        client.open()
        await asyncio.to_thread(eventually, lambda: client.is_up)
        assert await client._ask(b" " * 2 * LONGEST_REQUEST) == b"null"
        assert client.is_up
        await client.close()

    with engine(primary, "walks", folder):
        asyncio.run(send())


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


def test_help_nearby_is_the_same_with_the_engine(served, primary, folder):
    api, _ = served
    here = {"lon": LON, "lat": LAT, "at": WALK["depart_at"]}
    wishes = [{}, {"at": "2026-06-05T12:00Z"}, {"at": "2026-06-05T12:00"}, {"lat": 0}]

    def answers() -> list[Any]:
        return [httpx.post(api.rpc("help_nearby"), json=here | wish).json() for wish in wishes]

    eventually(lambda: not is_up(api))
    alone = answers()
    assert alone[0]["places"]
    with engine(primary, "walks", folder):
        eventually(lambda: is_up(api))
        before = searches(api, "engine")
        assert answers() == alone
        assert searches(api, "engine") == before + 2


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


def settled(pid: int, port: int) -> list[psutil.Process]:
    """Wait until two hours are prepared. Return the keeper, and the searchers in lane order."""
    [keeper] = psutil.Process(pid).children()
    eventually(lambda: metric(port, "cost_sets") == SETS_AT_DUSK and len(keeper.children()) == 3)
    pids = int(Path("/proc/sys/kernel/pid_max").read_text())  # Process ids wrap around.
    return [keeper, *sorted(keeper.children(), key=lambda each: (each.pid - keeper.pid) % pids)]


def test_walks_wait_neither_for_loading_nor_for_a_slow_search(served, primary, folder):
    api, _ = served
    port = free_port()
    with engine(primary, "walks", folder, port) as process, ThreadPoolExecutor(1) as other:
        keeper, *_, last_lane = settled(process.pid, port)
        eventually(lambda: is_up(api))
        before = searches(api, "engine")
        try:
            keeper.suspend()
            last_lane.suspend()
            slow, walks = other.submit(ask, api, "safest_departure", hours=3), 0
            while not slow.done():
                assert ask(api, depart_at=DUSK).status_code == 200
                walks += 1
        finally:
            last_lane.resume()
            keeper.resume()
        assert slow.result().status_code == 200, "PostgreSQL takes over from a frozen searcher"
        assert searches(api, "engine") == before + walks
        assert metric(port, 'answers_total{outcome="left"}') == 1


class _BusyEngine(socketserver.StreamRequestHandler):
    """Answers health checks, but never finishes a search."""

    def handle(self) -> None:
        with suppress(ConnectionError):
            for line in self.rfile:
                if line == b"\n":
                    self.wfile.write(line)


@pytest.mark.usefixtures("served")
def test_a_busy_engine_leaves_only_searches_for_help_to_postgresql(primary, tmp_path):
    path = str(tmp_path / "busy.sock")
    with (
        socketserver.ThreadingUnixStreamServer(path, _BusyEngine) as busy,
        ThreadPoolExecutor(2) as threads,
    ):
        threads.submit(busy.serve_forever, 0.01)
        try:
            settings = {"SAFEROUTE_ROUTING_SOCKET": path}
            with serve([primary.port], "walks", primary.password, **settings) as api:
                eventually(lambda: is_up(api))
                walk = threads.submit(httpx.post, api.rpc("safe_routes"), json=WALK, timeout=30)
                here = {"lon": LON, "lat": LAT}
                assert httpx.post(api.rpc("help_nearby"), json=here, timeout=30).json()["places"]
                assert walk.result().status_code == 503
                assert walk.result().headers["retry-after"]
                assert searches(api, "postgresql") == 1
                assert is_up(api)
        finally:
            busy.shutdown()


def test_a_dead_searcher_is_replaced_and_no_walk_is_lost(served, primary, folder):
    api, _ = served
    port = free_port()
    with engine(primary, "walks", folder, port) as process:
        _, first_lane, *others = settled(process.pid, port)
        eventually(lambda: is_up(api))
        before = searches(api, "postgresql")
        first_lane.kill()
        eventually(lambda: ask(api, depart_at=DUSK) and not any(p.is_running() for p in others))
        assert searches(api, "postgresql") == before


def test_a_frozen_searcher_is_bypassed_and_then_replaced(served, primary, folder):
    api, _ = served
    port = free_port()
    with engine(primary, "walks", folder, port) as process:
        _, first_lane, *others = settled(process.pid, port)
        eventually(lambda: is_up(api))
        first_lane.suspend()
        try:
            ask(api)
            before = searches(api, "postgresql")
            eventually(lambda: ask(api) and not any(p.is_running() for p in (first_lane, *others)))
            assert searches(api, "postgresql") == before
        finally:
            if first_lane.is_running():
                first_lane.resume()


@pytest.mark.parametrize(
    ("victim", "sign", "code"),
    [(0, signal.SIGTERM, 0), (0, signal.SIGKILL, -9), (1, signal.SIGKILL, 1)],
    ids=["server stopped", "server killed", "keeper killed"],
)
@pytest.mark.usefixtures("served")
def test_the_processes_of_the_engine_end_together(primary, folder, victim, sign, code):
    def has_ended(member: psutil.Process) -> bool:
        try:
            return member.status() == psutil.STATUS_ZOMBIE
        except psutil.NoSuchProcess:
            return True

    port = free_port()
    with engine(primary, "walks", folder, port) as process:
        family = [psutil.Process(process.pid), *settled(process.pid, port)]
        family[victim].send_signal(sign)
        eventually(lambda: all(map(has_ended, family)))
        assert process.wait() == code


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
        eventually(lambda: in_flight(api) == count)
        other = client.post(api.rpc("my_contacts"), headers=bearer(sub=str(uuid4())))
        nowhere = client.post(api.rpc("help_nearby"), json={"lon": 200, "lat": 0})
    assert nowhere.is_client_error, "a search for help does not wait for a turn"
    assert other.status_code == 200
    assert {call.result().status_code for call in calls} == {200}


@pytest.mark.parametrize("by", ["engine", "postgresql"])
@pytest.mark.usefixtures("served")
def test_a_search_for_help_passes_a_full_queue_of_reads(primary, folder, by):
    socket = str(folder / ("routing.sock" if by == "engine" else "none.sock"))
    settings = {"SAFEROUTE_ROUTING_SOCKET": socket, "SAFEROUTE_DATABASE_CONNECTIONS": "7"}
    room, her = 2 * LONGEST, bearer(sub=str(uuid4()))  # The pool has two connections.
    with (
        engine(primary, "walks", folder) if by == "engine" else nullcontext(),
        serve([primary.port], "walks", primary.password, **settings) as api,
        httpx.Client(timeout=30, limits=httpx.Limits(max_connections=None)) as client,
        ThreadPoolExecutor(room + 3) as crowd,
        psycopg.connect(primary.conninfo("walks")) as blocker,
    ):
        eventually(lambda: is_up(api) == (by == "engine"))
        blocker.execute("lock table core.contacts")
        read = partial(client.post, api.rpc("my_contacts"), headers=her)
        next(as_completed([crowd.submit(read) for _ in range(room + 2)]))  # The last is refused.
        found = crowd.submit(client.post, api.rpc("help_nearby"), json={"lon": LON, "lat": LAT})
        eventually(lambda: found.done() or in_flight(api) == room + 2)
        blocker.rollback()
        assert found.result().raise_for_status().json()["places"]
        assert searches(api, by) == 1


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
