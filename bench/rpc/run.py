"""Measure the CPU per request and the throughput of one API process.

The figures include verifying the token, setting the database role and rate limiting. They are
compared with two peers, each with its usual rate limiter: FastAPI with SQLAlchemy, and
PostGraphile. Two baselines call the same SQL functions and do nothing else: Starlette with asyncpg,
and pgbench.
"""

import datetime
import json
import os
import subprocess
import tempfile
import uuid
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median
from urllib.parse import urlencode

import uvloop

from bench.harness.load import drive
from bench.harness.postgres import BenchServer, bench_server, claims, sign_in
from bench.harness.processes import PYTHON, Cores, Service, divided_cores, service
from bench.harness.servers import SECRET, access_token, bench_redis, settings_for
from bench.report import Result, write_result
from tests.support.ports import free_port
from tests.support.redis_cluster import TestCluster

# The number of requests that each service gets per endpoint in each round.
REQUESTS = {"api": 2000, "FastAPI": 400, "PostGraphile": 2000, "bare": 2000}
ROUNDS = 5
POOL = CONNECTIONS = 16
# Allow four connections more than POOL, so that POOL connections remain for ordinary calls. Of the
# four, one is for monitoring, one is spare, and two are reserved for priority calls.
ONE_API = {"api_processes": 1, "database_connections": POOL + 4}
BATCH = 10
SECONDS = 2  # The duration of each pgbench run.
PERSON = "00000000-0000-4000-8000-000000000001"
JOURNEY = "00000000-0000-7000-8000-000000000001"
LON, LAT = -1.98, 51.22
# The scripts for pgbench. Their positions are at most 500,000 s old, because a new database has
# partitions only for the last seven days. Older positions would be quarantined instead of stored.
QUERIES = {
    "my_journeys": 'select api.my_journeys("limit" => 20);',
    "start_journey": f"""
select api.start_journey(journey_id => gen_random_uuid(), from_lon => {LON}, from_lat => {LAT});
""",
    "record_points": f"""
\\set second random(1, 500000)
select api.record_points(journey_id => '{JOURNEY}', points => (select json_agg(json_build_object(
    'recorded_at', now() - (:second + n * 0.001) * interval '1 second', 'lon', {LON}, 'lat', {LAT},
    'speed_mps', 1.3, 'accuracy_m', 5)) from generate_series(1, {BATCH}) as n));
""",
}
GRAPHQL = {
    "my_journeys": "query ($limit: Int) { myJourneys(limit: $limit) }",
    "start_journey": """
mutation ($journey_id: UUID, $from_lon: Float, $from_lat: Float) {
    startJourney(input: {journeyId: $journey_id, fromLon: $from_lon, fromLat: $from_lat}) { result }
}""",
    "record_points": """
mutation ($journey_id: UUID, $points: JSON) {
    recordPoints(input: {journeyId: $journey_id, points: $points}) { result }
}""",
}
POSTGRAPHILE = Path(__file__).parent / "postgraphile"


class Requests:
    """Builds the bytes of requests, for REST and for GraphQL."""

    def __init__(self) -> None:
        self._head = (
            "Host: 127.0.0.1\r\nUser-Agent: bench\r\nAccept: application/json\r\n"
            f"Authorization: Bearer {access_token(PERSON)}\r\n"
        )
        self._now = datetime.datetime.now(datetime.UTC)
        self._batches = 0

    def of(self, service: str, endpoint: str) -> Callable[[int], bytes]:
        """Return a function that builds the i-th request to an endpoint of a service."""
        arguments: Callable[[], dict[str, object]] = getattr(self, endpoint)
        if service == "PostGraphile":
            return lambda _number: self._post(
                "/graphql", {"query": GRAPHQL[endpoint], "variables": arguments()}
            )
        if endpoint == "my_journeys":
            return lambda _number: self._get(f"/rpc/my_journeys?{urlencode(arguments())}")
        return lambda _number: self._post(f"/rpc/{endpoint}", arguments())

    def my_journeys(self) -> dict[str, object]:
        """Return the arguments for a list of journeys."""
        return {"limit": 20}

    def start_journey(self) -> dict[str, object]:
        """Return the arguments for a new journey."""
        return {"journey_id": str(uuid.uuid4()), "from_lon": LON, "from_lat": LAT}

    def record_points(self) -> dict[str, object]:
        """Return the arguments for a batch of new points, one second apart."""
        self._batches += 1
        newest = self._now - datetime.timedelta(seconds=self._batches * BATCH)
        points = [
            {
                "recorded_at": (newest + datetime.timedelta(seconds=second)).isoformat(),
                "lon": LON + second / 10_000,
                "lat": LAT,
                "speed_mps": 1.3,
                "accuracy_m": 5,
            }
            for second in range(BATCH)
        ]
        return {"journey_id": JOURNEY, "points": points}

    def _post(self, path: str, content: dict[str, object]) -> bytes:
        body = json.dumps(content)
        return (
            f"POST {path} HTTP/1.1\r\n{self._head}Content-Type: application/json\r\n"
            f"Content-Length: {len(body)}\r\n\r\n{body}"
        ).encode()

    def _get(self, path: str) -> bytes:
        return f"GET {path} HTTP/1.1\r\n{self._head}\r\n".encode()


def fill(bench: BenchServer) -> None:
    """Create the journey that receives the uploaded points, and 20,000 earlier journeys.

    If the table were almost empty, each connection would cache a plan with a sequential scan. That
    plan would get slower as the benchmark adds journeys.
    """
    with bench.connect() as connection:
        sign_in(connection, PERSON)
        connection.execute(
            "select api.start_journey(%s, %s, %s, started_at => now() - interval '28 days')",
            [JOURNEY, LON, LAT],
        )
        connection.execute(
            "insert into core.journeys (journey_id, user_id, cell, started_at, origin)"
            " select gen_random_uuid(), user_id, cell, started_at - n * interval '1 hour', origin"
            " from core.journeys, generate_series(1, 20000) as n"
        )
        # Raise the rate limits, so that calls are counted but never rejected. The peers do the
        # same.
        connection.execute("update core.rate_limits set amount = 1000000 where not is_hard")
        connection.execute("vacuum analyze")


def command(name: str, port: int) -> list[str | Path]:
    """Return the command line of a service."""
    if name == "PostGraphile":
        return ["node", POSTGRAPHILE / "service.mjs"]
    if name == "api":
        return [*PYTHON, "api"]
    module = f"bench.rpc.{name.lower()}_service:app"
    how = ["--loop", "uvloop", "--http", "httptools", "--ws", "none"]
    quiet = ["--no-access-log", "--log-level", "warning"]
    return [*PYTHON, "uvicorn", module, "--port", str(port), *how, *quiet]


@contextmanager
def services(bench: BenchServer, redis: TestCluster, cores: Cores) -> Iterator[dict[str, Service]]:
    """Run all services on the same CPU core. The benchmark sends requests to one at a time."""
    nodes = ",".join(f"127.0.0.1:{node.port}" for node in redis.nodes)
    environment = {
        "RPC_POOL_SIZE": str(POOL),
        "RPC_SECRET": SECRET,
        "RPC_REDIS": nodes,
        "RPC_REDIS_PASSWORD": redis.password,
        "RPC_REDIS_URL": f"redis+cluster://:{redis.password}@{nodes}",
        "RPC_CLAIMS": claims(PERSON),
        "RPC_BARE_DSN": bench.url("authenticator"),
        "RPC_SQLALCHEMY_URL": bench.url("saferoute_owner", "postgresql+asyncpg"),
    }
    with ExitStack() as stack:
        started = {}
        for name in REQUESTS:
            port = free_port()
            own = settings_for(bench, redis, api_port=port, **ONE_API) | environment
            running = service(command(name, port), own | {"PORT": str(port)}, port, cores.service)
            started[name] = stack.enter_context(running)
        yield started


Measured = dict[tuple[str, str], list[float]]


async def measure(bench: BenchServer, started: dict[str, Service]) -> tuple[Measured, Measured]:
    """Return the CPU per request (in µs) and the throughput, as two dictionaries.

    Each maps (endpoint, service) to a list with one value per round.
    """
    requests = Requests()
    cpu: Measured = defaultdict(list)
    throughput: Measured = defaultdict(list)
    for name, served in started.items():
        for endpoint in QUERIES:
            # Warm up with a full round, so that Node's JIT compiler optimises PostGraphile's code.
            await drive([served.port], requests.of(name, endpoint), REQUESTS[name], CONNECTIONS)
    for _ in range(ROUNDS):
        for endpoint in QUERIES:
            for name, served in started.items():
                request = requests.of(name, endpoint)
                before = served.cpu()
                elapsed, _ = await drive([served.port], request, REQUESTS[name], CONNECTIONS)
                cpu[endpoint, name].append((served.cpu() - before) / REQUESTS[name] * 1e6)
                throughput[endpoint, name].append(REQUESTS[name] / elapsed)
            throughput[endpoint, "pgbench"].append(pgbench(bench, endpoint))
    return cpu, throughput


def pgbench(bench: BenchServer, endpoint: str) -> float:
    """Return the calls per second that pgbench achieves on the endpoint's SQL function."""
    where = ["-h", "127.0.0.1", "-p", str(bench.port), "-U", "authenticator", "saferoute"]
    with tempfile.NamedTemporaryFile("w", suffix=".sql") as script:
        script.write(QUERIES[endpoint])
        script.flush()
        how = ["-n", "-M", "prepared", "-c", str(POOL), "-T", str(SECONDS), "-f", script.name]
        output = subprocess.run(
            ["pgbench", *how, *where],
            capture_output=True,
            text=True,
            check=True,
            env={
                "PATH": os.environ["PATH"],
                "PGPASSWORD": bench.password,
                "PGOPTIONS": f"-c role=authenticated -c request.jwt.claims={claims(PERSON)}",
            },
        ).stdout
    return float(output.partition("tps = ")[2].split()[0])


def results(cpu: Measured, throughput: Measured) -> list[Result]:
    """Return one result for each endpoint and peer."""
    lines = []
    for endpoint in QUERIES:
        mine, rate = median(cpu[endpoint, "api"]), median(throughput[endpoint, "api"])
        for peer, goal in (("FastAPI", "<= 0.30"), ("PostGraphile", "<= 0.9"), ("bare", None)):
            ratio = mine / median(cpu[endpoint, peer])
            measure = f"CPU per request, {endpoint}"
            lines.append(Result(measure, mine, "µs", peer, ratio, goal, ROUNDS))
        for peer in ("FastAPI", "PostGraphile", "bare", "pgbench"):
            ratio = rate / median(throughput[endpoint, peer])
            measure = f"throughput of one process, {endpoint}"
            lines.append(Result(measure, rate, "1/s", peer, ratio, None, ROUNDS))
    return lines


def main() -> None:
    """Measure and write the result."""
    with divided_cores() as cores, bench_server() as bench, bench_redis() as redis:
        fill(bench)
        with services(bench, redis, cores) as started:
            os.sched_setaffinity(0, cores.load)
            cpu, throughput = uvloop.run(measure(bench, started))
    lines = results(cpu, throughput)
    write_result(Path(__file__).parent, "What a request costs", lines)


if __name__ == "__main__":
    main()
