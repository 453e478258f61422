"""The benchmark's set-up: Washington's streets and crimes, the API, workers and a model
stand-in.
"""

import json
import random
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import httpx
import psycopg

from bench.harness.cities import load_washington
from bench.harness.platform import all_processes
from bench.harness.postgres import one
from bench.harness.processes import PYTHON, Process
from bench.harness.servers import bench_redis, pair
from ops.servers.waiting import wait
from tests.ha.people import token
from tests.ha.stack import Stack
from tests.support.ports import free_port

CELLS = 200
AT = "2017-06-02T22:30:00-04:00"
_CORNERS = """
select st_x(v.geom), st_y(v.geom)
from core.road_links as l inner join core.road_vertices as v on v.vertex_id = l.source
where l.all_density > 0 and l.component = 1
order by md5(l.edge_id::text)
limit 400
"""
_CELLS = """
select array_agg(distinct s.cell)
from core.cities as c, api.route_safety(%s, %s) as r,
    jsonb_to_recordset(core.route_stretches(
        c, r -> 'segments', true, 2, core.city_data_period(c.city_id)
    )) as s (cell text, figures jsonb)
where s.figures <> '{}'
"""


@dataclass
class Platform:
    """The running services, and the walks to analyse."""

    db: psycopg.Connection
    stack: Stack
    provider: str
    """The URL of the stand-in for the model provider."""
    walks: list[str]
    """The walks as GeoJSON lines. Together they pass through CELLS grid cells that have crimes."""
    cells: int
    passes: list[int]
    """For each walk, the number of cells with crimes that it passes through."""

    @property
    def api(self) -> str:
        """The URL of the first API process."""
        return self.stack.apis[0]

    def stats(self) -> dict[str, Any]:
        """Return the stand-in's call statistics."""
        found: dict[str, Any] = httpx.get(f"{self.provider}/stats", timeout=60).json()
        return found

    def texts(self, state: str) -> int:
        """Count the descriptions of cells that are in this state, such as `queued` or `ready`."""
        return int(one(self.db, "select count(*) from core.segment_texts where state = %s", state))


def headers() -> dict[str, str]:
    """Return the authorization header of a new user."""
    return {"Authorization": f"Bearer {token(str(uuid.uuid4()))}"}


@contextmanager
def platform() -> Iterator[Platform]:
    """Start all services, and kill and remove them on exit."""
    with (
        _provider() as url,
        bench_redis() as redis,
        pair() as servers,
        servers.primary.connect() as db,
    ):
        load_washington(servers.primary.conninfo())
        db.execute("select core.refresh_risk()")
        db.execute("update core.ai_budgets set amount = 1000")
        settings = {
            "SAFEROUTE_AI_PROVIDER": "stand-in",
            "SAFEROUTE_AI_URL": url,
            "SAFEROUTE_AI_KEY": "benchmark",
            "SAFEROUTE_AI_PER_MINUTE": "600",
        }
        with all_processes(servers, redis, settings) as stack:
            walks, cells, passes = _walks(db, stack.apis[0])
            offers = "select from core.ai_models_on_offer()"
            wait(lambda: db.execute(offers).rowcount > 0, 90, "no worker offers a model")
            yield Platform(db, stack, url, walks, cells, passes)


def _walks(db: psycopg.Connection, api: str) -> tuple[list[str], int, list[int]]:
    """Pick shortest walks through streets with crimes, until they cover CELLS cells."""
    corners = db.execute(_CORNERS).fetchall()
    pick = random.Random(1)
    walks, found, passes = [], set[str](), []
    for _ in range(400):
        (a, b), (c, d) = pick.sample(corners, 2)
        if not 0.008 < abs(a - c) + abs(b - d) < 0.025:
            continue
        trip = {"from_lon": a, "from_lat": b, "to_lon": c, "to_lat": d, "depart_at": AT}
        answer = httpx.post(f"{api}/rpc/safe_routes", json=trip, timeout=60)
        if answer.status_code != 200:
            continue
        line = json.dumps(answer.json()["features"][0]["geometry"])
        cells = set(one(db, _CELLS, line, AT) or [])
        if not cells or len(found | cells) > CELLS:
            continue
        walks.append(line)
        passes.append(len(cells))
        found |= cells
        if len(found) == CELLS:
            break
    return walks, len(found), passes


@contextmanager
def _provider() -> Iterator[str]:
    """Start a stand-in that takes a second per answer, like a fast model, and yield its URL."""
    port = free_port()
    with Process([*PYTHON, "ops.ai.stand_in", "--port", str(port), "--latency", "1"]) as process:
        process.hear()
        yield f"http://127.0.0.1:{port}"
