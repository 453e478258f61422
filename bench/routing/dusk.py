"""Compare the CPU time of default routes shortly before sunset with the same routes at noon."""

import json
import time
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg

from bench.harness.figures import median_round, p50_and_p95
from bench.harness.postgres import one
from bench.harness.processes import exact_cpu_seconds
from bench.report import Result
from bench.routing.trips import GOAL_DISTANCE_M, choose_trips, porto
from routing.engine import UNKNOWN, Engine
from tests.support.route_engine import known

ROUNDS = 3
NOON = datetime(2014, 12, 5, 12, tzinfo=UTC)
_SUNSET = "select %s + core.daylight_left(core.position(%s, %s), %s)"


def measure() -> list[Result]:
    """Start trips of 2 km at noon, and 30 to 50 minutes before sunset."""
    with porto() as (_, connection):
        engine = known(connection)
        engine.on_miss = lambda key, _: engine.costs.prepare(key)
        calls = []
        for number, trip in enumerate(choose_trips(connection, GOAL_DISTANCE_M)):
            sunset = one(connection, _SUNSET, NOON, *trip.start, NOON)
            times = {"noon": NOON, "dusk": sunset - timedelta(minutes=30 + number % 21)}
            calls.append(
                {name: trip.arguments() | {"depart_at": str(at)} for name, at in times.items()}
            )
        _warm_up, *rounds = (one_round(connection, engine, calls) for _ in range(ROUNDS + 1))
    own, other = median_round(rounds, "dusk", "noon")
    against = f"the same trips at noon: {other:.2f} ms"
    return [Result("2 km, CPU at dusk, p95", own, "ms", against, own / other, "<= 2", ROUNDS)]


def one_round(
    connection: psycopg.Connection, engine: Engine, calls: Sequence[dict[str, Any]]
) -> dict[str, float]:
    """Ask for each trip at both times in turn. Return the 95th percentiles in milliseconds."""
    used = [{name: cpu_ms(connection, engine, call[name]) for name in call} for call in calls]
    return {name: p50_and_p95([each[name] for each in used])[1] for name in used[0]}


def cpu_ms(connection: psycopg.Connection, engine: Engine, arguments: dict[str, Any]) -> float:
    """Return the CPU time that PostgreSQL and the engine spend on a call that the engine takes."""
    backend = connection.info.backend_pid
    began = exact_cpu_seconds(backend) + time.process_time()
    question = one(connection, "select routing.plan_walks(%s)::text", json.dumps(arguments))
    if (found := engine.answer(question.encode())) != UNKNOWN:
        one(connection, "select routing.format_walks(%s, %s)", question, found.decode())
    return 1000 * (exact_cpu_seconds(backend) + time.process_time() - began)
