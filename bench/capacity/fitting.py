"""Derives the planner's unit costs from runs on aged databases, and tests them on other runs."""

import re
from collections.abc import Mapping
from statistics import mean

from scipy.optimize import nnls

from bench.capacity.forecast import MESSAGES_A_SECOND, planned
from bench.harness.measured import Measured
from bench.report import Result
from ops.plan.model import Model

Costs = dict[str, float]

_WORK = {
    "uploads": r"record_points",
    "sweeps": r"sweep_journeys|tell_walks",
    "writes": r"api\.(\w+_journey|check_in)",
    "messages": r"raise_sos|resolve_alert|escalate|tasks\.(claim_deliver|note_|\w+_outbound)",
}
"""The statements of each kind of work."""
_POLLS = r"live\.\w+_(since|leases|alerts)"
_OF_WALKS = ("journeys", "decisions", "counted_people", "idempotency_keys", "route_analyses")
_OF_WATCHES = ("watches", "journey_events", "journey_shares", "geofences", "live_positions")


def of_primary(known: Model, year: Measured, light: Measured, long: Measured) -> Costs:
    """Return the costs in CPU, WAL and disk that follow from the steps of bench/primary."""
    usual, work = planned(known, long["users"], {}), long["work"]

    def cpu_us(step: Measured, kind: str) -> float:
        """Divide PostgreSQL's CPU, with its vacuum and archiving, by the times of statements."""
        share = _ms(step, _WORK[kind]) / _ms(step, "|".join(_WORK.values()))
        return 1e6 * (step["primary_cores"] - usual["primary_idle_cores"]) * share

    # Only the small batches of the light step can tell a commit from the positions in it.
    (commit, position), _ = nnls(
        [[step["work"]["ingest_commits"], step["work"]["positions"]] for step in (light, long)],
        [
            cpu_us(step, "uploads") - step["work"]["ingest_calls"] * usual["primary_us_a_post"]
            for step in (light, long)
        ],
    )
    records = _with_probes(usual, "wal_mb_second", "wal_bytes_a_message")
    images = max(0, 1e6 * (long["all_wal_mb_second"] - records))
    sizes = year["bytes"]
    walks, watches = (sum(sizes[table] for table in each) for each in (_OF_WALKS, _OF_WATCHES))
    others = sum(sizes.values()) - walks - watches - sizes["journey_points"]
    return {
        "primary_us_a_commit": float(commit),
        "primary_us_a_position": float(position),
        "primary_us_a_walk": cpu_us(long, "sweeps") / work["watched"],
        "primary_us_a_write": cpu_us(long, "writes") / work["write_calls"],
        "primary_us_a_message": cpu_us(long, "messages") / work["messages"],
        "wal_image_bytes_a_walk": images / usual["walks_second"],
        "bytes_a_walk": walks / year["rows"]["journeys"],
        "bytes_a_watch": watches / year["rows"]["watches"],
        "bytes_a_user": others / year["users"],
    }


def of_one_server(known: Model, costs: Costs, limit: Measured, night: Measured) -> Costs:
    """Return the cost of the live gateways' polls, and the correction for a busy server."""
    quiet = night["steps"][: night["quiet_steps"]]
    polls = mean(step["cores"]["primary"] for step in quiet) * _ms(night, _POLLS) / _ms(night, "")
    watched = planned(known, quiet[0]["users"], {})["watched"]
    found = {"standby_us_a_connection": 1e6 * polls / watched}
    step = next(step for step in limit["steps"] if step["users"] == limit["limit"])
    free, full = (
        _one_server(planned(known, step["users"], costs | found | {"busy_cost_share": share}))
        for share in (0, 1)
    )
    # A server that was not busy at its limit says nothing about the correction.
    if min(used := sum(step["cores"].values()), full) > free:
        found["busy_cost_share"] = (used - free) / (full - free)
    return found


def errors(known: Model, costs: Costs, other_mix: Measured, night: Measured) -> list[Result]:
    """Compare forecasts with the measurements that `costs` were not fitted to."""
    mixed = planned(known, other_mix["users"], costs | other_mix["given"])
    year, steps = night["data"]["year"], night["steps"]
    nightly, first, last = planned(known, steps[0]["users"], costs), steps[0], steps[-1]
    return [
        _error(
            "GB of personal data",
            planned(known, year["users"], costs)["personal_data_gb"],
            sum(year["bytes"].values()) / 1e9,
            "<= 20",
        ),
        _error(
            "cores of the primary under another mix",
            _with_probes(mixed, "primary_cores", "primary_us_a_message"),
            other_mix["primary_cores"],
            "<= 20",
        ),
        _error(
            "cores of one server at the end of the night",
            _one_server(nightly),
            mean(sum(step["cores"].values()) for step in steps[-night["quiet_steps"] :]),
            "<= 30",
        ),
        _error(
            "MB of WAL a second in the night, with its upkeep",
            _with_probes(nightly, "all_wal_mb_second", "wal_bytes_a_message"),
            (last["wal_bytes"] - first["wal_bytes"]) / (last["until_s"] - first["until_s"]) / 1e6,
        ),
    ]


def _error(name: str, forecast: float, measured: float, goal: str | None = None) -> Result:
    measure = f"error of the planner: {name}, {forecast:.3g} for {measured:.3g}"
    return Result(measure, abs(100 * (forecast / measured - 1)), "%", goal=goal)


def _ms(step: Measured, pattern: str) -> float:
    return sum(s["ms_a_second"] for s in step["statements"] if re.search(pattern, s["name"]))


def _with_probes(values: Mapping[str, float], quantity: str, millionths_a_message: str) -> float:
    """Return a quantity for the messages of the benchmarks' SOS calls, not the scenario's."""
    further = MESSAGES_A_SECOND - values["messages_hour"] / 3600
    return values[quantity] + further * values[millionths_a_message] / 1e6


def _one_server(values: Mapping[str, float]) -> float:
    workers = MESSAGES_A_SECOND * values["worker_ms_a_message"] / 1000
    return _with_probes(values, "one_server_cores", "primary_us_a_message") + workers
