"""Tests reports with a real worker, including one that is killed."""

import io
import json
import os
import signal
import zipfile
from functools import partial
from typing import Any

import httpx
import psycopg
import pytest

from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.queries import call_as
from tests.support.route_engine import engine
from tests.support.workers import Workers, wait_until

WALKER = "0192f0c1-0000-4000-8000-000000000001"
JOURNEY = "0192f0c1-0000-7000-8000-000000000001"


def report_id(number: int) -> str:
    return f"0192f0c1-0000-7000-8000-00000000010{number}"


as_walker = partial(call_as, WALKER)


@pytest.fixture
def town(workers: Workers, primary: Primary, tmp_path) -> Workers:
    """Record a walk along High Street, and give the workers the owner's password for exports."""
    db = workers.db
    primary.let_in("saferoute_owner")
    workers.environment |= {
        "SAFEROUTE_OWNER_PASSWORD": primary.password,
        "SAFEROUTE_ARCHIVE_DIRECTORY": str(tmp_path),
    }
    db.execute("select tests.add_streets()")
    lon, lat = db.execute("select st_x(p), st_y(p) from tests.town_point(0, 3) as p").fetchone()
    as_walker(db, "start_journey", JOURNEY, lon, lat)
    now = db.execute("select now()").fetchone()[0].isoformat()
    points = [{"recorded_at": now, "lon": lon, "lat": lat}]
    as_walker(db, "record_points", JOURNEY, json.dumps(points))
    return workers


def route(db: psycopg.Connection, *metres: int) -> str:
    """Return a GeoJSON line through the given x, y pairs, in metres."""
    query = """select st_asgeojson(st_makeline(tests.town_point(x, y) order by i))
        from unnest(%s::int[], %s::int[]) with ordinality as t (x, y, i)"""
    return db.execute(query, [list(metres[::2]), list(metres[1::2])]).fetchone()[0]


def states(db: psycopg.Connection) -> list[str]:
    rows = db.execute("select state from core.reports order by report_id").fetchall()
    return [state for (state,) in rows]


def test_a_worker_makes_every_kind_of_report(town: Workers) -> None:
    db = town.db
    walk = json.dumps({"journey_id": JOURNEY})
    good = route(db, 0, 0, 600, 0)
    routes = [
        {"route": good, "at": "2026-06-05T23:30:00Z"},
        {"route": "no line at all"},
        {"route": json.loads(good), "at": "yesterday evening"},
        {"route": json.loads(good)},
        {"route": '{"type":"LineString","coordinates":[[0,0],[0.001,0]]}'},
        "nothing",
        {"route": {"type": "LineString", "coordinates": [[500, 0], [0, 91]]}},
        {"route": good, "at": "2026-06-05T23:30"},
    ]
    as_walker(db, "request_report", report_id(1), "journey_report", walk)
    as_walker(db, "request_report", report_id(2), "gpx", walk)
    as_walker(db, "request_report", report_id(3), "route_safety", json.dumps({"routes": routes}))
    as_walker(db, "request_report", report_id(4), "export")
    town.start("bulk")
    wait_until(lambda: set(states(db)) == {"ready"})

    made = dict(db.execute("select report_id::text, content from core.reports").fetchall())
    assert made[report_id(1)].startswith(b"<!doctype html>")
    assert b"<trkpt " in made[report_id(2)]
    rated = json.loads(made[report_id(3)])["routes"]
    assert [each["number"] for each in rated] == list(range(8))
    asked = as_walker(db, "route_safety", good, "2026-06-05T23:30:00Z")
    assert rated[0]["answer"] == asked
    codes = [each.get("error", {}).get("code") for each in rated]
    assert codes == [None, "SR016", "22007", None, "SR014", "SR016", "SR010", "SR101"]
    with zipfile.ZipFile(io.BytesIO(made[report_id(4)])) as bundle:
        assert json.loads(bundle.read("manifest.json"))["user_id"] == WALKER
        [point] = json.loads(bundle.read("journey_points.geojson"))["features"]
        assert point["properties"]["journey_id"] == JOURNEY
        assert "content" not in json.loads(bundle.read("reports.json"))[0]


def test_a_route_safety_report_has_the_same_walks_with_and_without_the_route_engine(
    town: Workers, primary: Primary
) -> None:
    db = town.db
    primary.let_in("authenticator")
    times = [f"2026-06-05T{hour}:30:00Z" for hour in (20, 21, 22)]
    routes = [{"route": route(db, 10, 0, 590, 0), "at": at} for at in times]
    routes += [{"route": route(db, 0, 0, 0, -300)}, {"route": "no line at all"}]

    def made(number: int) -> Any:
        asked = json.dumps({"routes": routes, "with_walks": True})
        as_walker(db, "request_report", report_id(number), "route_safety", asked)
        wait_until(lambda: set(states(db)) == {"ready"})
        query = "select content from core.reports where report_id = %s"
        content = db.execute(query, [report_id(number)]).fetchone()[0]
        return [each["walks"] for each in json.loads(content)["routes"]]

    town.start("bulk", SAFEROUTE_ROUTING_SOCKET=str(town.folder / "routing.sock"))
    alone, port = made(1), free_port()
    with engine(primary, db.info.dbname, town.folder, port):
        assert made(2) == alone
        counted = httpx.get(f"http://127.0.0.1:{port}/metrics").text
    assert 'saferoute_routing_answers_total{outcome="found"} 3.0' in counted
    start, end = json.loads(routes[0]["route"])["coordinates"]
    assert alone[:3] == [{"answer": as_walker(db, "safe_routes", *start, *end, at)} for at in times]
    assert [each["error"]["code"] for each in alone[3:]] == ["SR012", "SR016"]


@pytest.mark.servers
def test_a_report_whose_worker_is_killed_is_made_by_another(town: Workers) -> None:
    db = town.db
    routes = [{"route": route(db, 0, 0, 600, 0)}] * 500
    as_walker(db, "request_report", report_id(1), "route_safety", json.dumps({"routes": routes}))
    first = town.start("bulk")

    def status(key: str) -> Any:
        return as_walker(db, "report_status", report_id(1))[key]

    wait_until(lambda: status("done") > 0)
    os.killpg(first.pid, signal.SIGKILL)
    first.wait()
    assert 0 < status("done") < 500
    # Simulate that the lease has expired and a minute has passed.
    db.execute(
        "update core.reports set claimed_until = now(), nudged_at = now() - interval '1 minute'"
    )
    db.execute("delete from pgmq.q_bulk")
    assert db.execute("select tasks.sweep_reports()").fetchone() == (1,)
    town.start("bulk")
    wait_until(lambda: status("state") == "ready")
    content = db.execute("select content from core.reports").fetchone()[0]
    assert len(json.loads(content)["routes"]) == 500
