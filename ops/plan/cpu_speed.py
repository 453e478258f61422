"""Measure how fast this machine's cores are, for the forecast's input `cpu_speed`.

The forecast for one server is fitted to a 2.0 GHz Xeon, which has the speed 1. The workloads here
were timed only on a faster reference machine, an AMD EPYC. bench/plan/README.md derives its speed
from the servers' measured CPU, and says what has not been validated.
"""

import json
import math
import sqlite3
import time
from collections.abc import Callable, Mapping
from contextlib import closing
from dataclasses import asdict, replace
from datetime import UTC, datetime

from ops.plan.model import Input, Model, Range
from ops.shared.errors import OperatorError

INPUT = "cpu_speed"
REFERENCE_SPEED = 2.5
"""The speed of the reference machine. No machine gets more, because no faster one was measured."""
_MOST_SPEED = 5
"""A higher speed is a typing error, and would advise far too small a machine."""
_DEFAULT_SOURCE = "the 2.0 GHz Xeon of bench/capacity"
_MEASURED = "measured on this machine"
_SECONDS = 1.5
"""The CPU time that the measurement takes."""
_QUERY = """
with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 500)
select count(distinct n * 7919 % 1009), max(n || 'th') from numbers group by n % 10
"""


def _run_query() -> None:
    """Sort and aggregate rows, like a database."""
    with closing(sqlite3.connect(":memory:")) as connection:
        connection.execute(_QUERY).fetchall()


def _convert_json() -> None:
    """Build, write and parse small documents, like the API."""
    for number in range(100):
        json.loads(json.dumps({"id": str(number), "points": [{"lon": number / 7, "lat": 0.5}]}))


REFERENCE_S: Mapping[Callable[[], None], float] = {_run_query: 260e-6, _convert_json: 340e-6}
"""The CPU seconds that each workload takes on the reference machine."""


def measure() -> float:
    """Return this machine's speed, judged by the workload at which it is worse."""
    share = min(REFERENCE_S[work] / seconds for work, seconds in shortest_times().items())
    return max(0.1, round(REFERENCE_SPEED * min(1, share), 1))


def shortest_times() -> dict[Callable[[], None], float]:
    """Run the workloads in turns, and return each one's shortest CPU time in seconds.

    On a busy machine, other programs also inflate CPU time, but rarely that of every short run.
    """
    shortest = dict.fromkeys(REFERENCE_S, math.inf)
    until = time.thread_time() + _SECONDS
    while time.thread_time() < until:
        for work in REFERENCE_S:
            began = time.thread_time()
            work()
            shortest[work] = min(shortest[work], time.thread_time() - began)
    return shortest


def with_speed(model: Model, given: Mapping[str, Range]) -> Model:
    """Return the model with the speed in `given`, or else with that of this machine.

    Nothing is measured if an operator has stored a speed, or has already allowed for fast cores
    with a `busy_cost_share` below 1. Raises OperatorError for an impossible speed.
    """
    speed = model.inputs[INPUT]
    is_default = (speed.source, speed.only) == (_DEFAULT_SOURCE, Range(1, 1, 1))
    busy_share = given.get("busy_cost_share", model.inputs["busy_cost_share"])
    if INPUT in given:
        speed = _changed(model, given[INPUT], "given by --set")
    elif is_default and busy_share.likely >= 1:
        found = measure()
        speed = _changed(model, Range(found, found, found), _MEASURED)
    if speed.low == 0 or speed.high > _MOST_SPEED:
        raise OperatorError(
            f"{INPUT} must be above 0 and at most {_MOST_SPEED}: a 2.0 GHz Xeon has the speed 1"
        )
    return replace(model, inputs={**model.inputs, INPUT: speed})


def describe(model: Model) -> str:
    """Say which speed the forecast assumes, and how to plan for another machine."""
    speed = model.inputs[INPUT]
    value = f"{speed.low:g}" if speed.low == speed.high else f"{speed.low:g}..{speed.high:g}"
    note = f"The shape one-server is sized for {INPUT}={value} ({speed.source})."
    if speed.source == _MEASURED:
        note += f" For another machine, run this there, or assume slow cores with --set {INPUT}=1."
    return note


def _changed(model: Model, values: Range, source: str) -> Input:
    today = datetime.now(UTC).date()
    return replace(model.inputs[INPUT], **asdict(values), source=source, as_of=today)
