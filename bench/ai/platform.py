"""The benchmark's set-up: Washington's streets and crimes, the API, workers and a model
stand-in.
"""

import json
import random
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import psycopg
from pydantic import SecretStr

from bench.harness.processes import PYTHON, Process
from bench.harness.servers import bench_redis, pair
from bench.risk.washington import CRIMES, STREETS
from common.settings import Settings
from ops.database.schema import sources
from ops.loading.crimes import loading as crime_import
from ops.loading.streets import command as osm
from ops.servers.waiting import wait
from tests.ha.people import token
from tests.ha.stack import Stack, stack_on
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
    redis: Settings

    @property
    def api(self) -> str:
        """The URL of the first API process."""
        return self.stack.apis[0]

    def stats(self) -> dict[str, Any]:
        """Return the stand-in's call statistics."""
        found: dict[str, Any] = httpx.get(f"{self.provider}/stats", timeout=60).json()
        return found

    def texts_awaited(self) -> int:
        """Count the cell descriptions that are still queued for a model to write."""
        row = self.db.execute(
            "select count(*) from core.segment_texts where state = 'queued'"
        ).fetchone()
        assert row is not None
        return int(row[0])


def headers() -> dict[str, str]:
    """Return the authorization header of a new user."""
    return {"Authorization": f"Bearer {token(str(uuid.uuid4()))}"}


@contextmanager
def platform(folder: Path) -> Iterator[Platform]:
    """Start all services, and kill and remove them on exit."""
    with _provider() as url, bench_redis() as redis, pair() as servers:
        primary = servers.primary
        sources.set_passwords(primary.conninfo(), {"worker": primary.password})
        osm.load(primary.conninfo(), STREETS, "Washington")
        crime_import.load(primary.conninfo(), CRIMES, crime_import.Request("Washington"))
        with psycopg.connect(primary.conninfo(), autocommit=True) as db:
            db.execute("select core.refresh_risk()")
            db.execute("delete from core.rate_limits")
            db.execute("update core.ai_budgets set amount = 1000")
            db.execute("vacuum analyze")
            settings = {
                "SAFEROUTE_AI_PROVIDER": "stand-in",
                "SAFEROUTE_AI_URL": url,
                "SAFEROUTE_AI_KEY": "benchmark",
                "SAFEROUTE_AI_PER_MINUTE": "600",
            }
            ports = [primary.port, servers.standby_port]
            with stack_on(ports, "saferoute", primary.password, redis, folder, **settings) as stack:
                walks, cells, passes = _walks(db, stack.apis[0])
                offers = "select from core.ai_models_on_offer()"
                wait(lambda: db.execute(offers).rowcount > 0, 90, "no worker offers a model")
                nodes = redis.settings["SAFEROUTE_REDIS_HOSTS"]
                password = redis.settings["SAFEROUTE_REDIS_PASSWORD"]
                known = Settings(redis_hosts=nodes, redis_password=SecretStr(password))
                yield Platform(db, stack, url, walks, cells, passes, known)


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
        row = db.execute(_CELLS, [line, AT]).fetchone()
        cells = set(row[0] or []) if row else set()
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
