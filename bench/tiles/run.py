"""Time requests for map tiles of street risk in Porto.

Three sources are compared: our API reading from a standby, the nginx gateway's cache, and the tile
server tipg.
"""

import http.client
import sys
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median

from rich.console import Console
from rich.progress import track

from bench.harness import processes
from bench.harness.calls import tile_at
from bench.harness.cities import load_porto
from bench.harness.figures import p50_and_p95
from bench.harness.postgres import BenchServer, one
from bench.harness.processes import PYTHON
from bench.harness.servers import api, bench_redis, pair
from bench.report import Result, write_result
from tests.support.nginx import running_gateway
from tests.support.ports import free_port

HERE = Path(__file__).parent
CENTRE = (-8.6109, 41.1496)
ZOOM, ACROSS, ROUNDS, SEED = 14, 5, 9, 20141205
HOUR = 4 * 24 + 22  # Friday at 22:00, as an hour of the week.
PEER = "tipg"
# Give tipg its best case: a dedicated table that holds each street's precomputed risk at HOUR.
FOR_TIPG = f"""
create table public.risk as
select
    e.edge_id, e.geom,
    round(100 * core.link_risk(
        l.all_density, l.street_density, l.neighbourhood, f.all_factors, f.street_factors, 0
    ))::real / 100 as risk
from core.road_edges as e
inner join core.road_links as l using (edge_id)
inner join core.risk_factors as f
    on f.city_id = l.city_id and f.week_hour = core.tile_week_hour('{HOUR}');
alter table public.risk add primary key (edge_id);
create index on public.risk using gist (geom);
analyze public.risk;
"""


class Service:
    """A tile server, reached over one keep-alive connection."""

    def __init__(self, port: int, path: str) -> None:
        self._connection = http.client.HTTPConnection("127.0.0.1", port)
        self._path = path

    def fetch(self, x: int, y: int) -> tuple[float, int]:
        """Fetch a tile. Return the milliseconds that it took, and its compressed size."""
        path = self._path.format(z=ZOOM, x=x, y=y)
        began = time.perf_counter()
        self._connection.request("GET", path, headers={"Accept-Encoding": "gzip"})
        answer = self._connection.getresponse()
        tile = answer.read()
        elapsed = 1000 * (time.perf_counter() - began)
        if answer.status != 200:
            sys.exit(f"{path}: {answer.status} {tile[:500]!r}")
        return elapsed, len(tile)


def main() -> None:
    with pair() as servers, bench_redis() as redis:
        load_porto(servers.primary, 100_000, SEED)
        with servers.primary.connect() as connection:
            connection.execute(FOR_TIPG.encode())
            version = one(connection, "select core.tile_version()")
        ours = f"/tiles/risk/{{z}}/{{x}}/{{y}}.mvt?v={version}&hour={HOUR}"
        theirs = "/collections/public.risk/tiles/WebMercatorQuad/{z}/{x}/{y}?properties=risk"
        with (
            api(servers, redis) as port,
            running_gateway([port]) as front,
            tipg(servers.primary) as peer,
        ):
            services = {
                "standby": Service(port, ours),
                "gateway": Service(front.gateway.port, ours),
                PEER: Service(peer, theirs),
            }
            times, sizes = measure(services)
    write_result(
        HERE,
        f"Risk of Porto's streets: {ACROSS**2} tiles of zoom {ZOOM}, {ROUNDS} rounds",
        list(results(times, sizes)),
    )


@contextmanager
def tipg(server: BenchServer) -> Iterator[int]:
    """Run tipg and yield its port.

    tipg must connect to the primary, because it creates SQL functions at start-up.
    """
    port = free_port()
    environment = {
        "DATABASE_URL": server.url(),
        "TIPG_DB_SCHEMAS": '["public"]',
        "TIPG_DB_TABLES": '["public.risk"]',
        "TIPG_CATALOG_TTL": "0",
    }
    command = [*PYTHON, "uvicorn", "tipg.main:app", "--port", str(port)]
    with processes.service([*command, "--log-level", "warning"], environment, port, None):
        yield port


def measure(services: dict[str, Service]) -> tuple[dict[str, list[float]], dict[str, list[int]]]:
    """Request each tile from all services in turn. Return each tile's median time and its size."""
    x, y = (middle - ACROSS // 2 for middle in tile_at(*CENTRE, ZOOM))
    places = [(x + i, y + j) for i in range(ACROSS) for j in range(ACROSS)]
    times: dict[str, list[float]] = defaultdict(list)
    sizes: dict[str, list[int]] = defaultdict(list)
    for place in track(places, "Tiles", console=Console(stderr=True)):
        taken: dict[str, list[float]] = defaultdict(list)
        for number in range(ROUNDS + 1):
            for name, service in services.items():
                elapsed, size = service.fetch(*place)
                if number == 0:  # The first round is a warm-up, and fills the gateway's cache.
                    sizes[name].append(size)
                else:
                    taken[name].append(elapsed)
        for name, each in taken.items():
            times[name].append(median(each))
    return times, sizes


def results(times: dict[str, list[float]], sizes: dict[str, list[int]]) -> Iterator[Result]:
    peers = p50_and_p95(times[PEER])
    for name, own, other, goal in zip(
        ("p50", "p95"), p50_and_p95(times["standby"]), peers, ("<= 0.5", None), strict=True
    ):
        against = f"{PEER}: {other:.1f} ms"
        yield Result(f"from a standby, {name}", own, "ms", against, own / other, goal, ROUNDS)
    yield Result("the same p50", median(times["standby"]), "ms", goal="<= 15", rounds=ROUNDS)
    yield Result(
        "from the gateway's cache, p50", median(times["gateway"]), "ms", goal="<= 2", rounds=ROUNDS
    )
    own, other = (median(sizes[name]) / 1000 for name in ("standby", PEER))
    yield Result("size of a tile, p50", own, "kB", f"{PEER}: {other:.0f} kB", own / other)


if __name__ == "__main__":
    main()
