"""Forecast the load and the CPU use of a number of users with the capacity planner.

`forecast.json` is written before a run and is not changed by it, so the two can be compared.
"""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

import numpy as np

from bench.report import commit
from ops.plan import model

FILE = Path(__file__).with_name("forecast.json")
SCENARIO = "new-years-eve"
SOS_A_SECOND = 2.0
"""The rate of SOS calls.

The scenario has only a few per hour, which would give too few samples for a percentile.
"""
TILES_A_SECOND = 1.0
"""The rate of tile requests that miss the gateway's cache. The planner does not forecast it."""
MESSAGES_A_SECOND = 2 * SOS_A_SECOND
"""Each SOS sends two text messages to the caller's only contact: the alert and its end."""
_USERS = range(10_000, 500_001, 10_000)
_PARTS = {
    "gateway": ("gateway_cores",),
    "api": ("api_cores",),
    "live": ("live_cores",),
    "routing": ("routing_cores",),
    "worker": ("worker_cores",),
    "redis": ("redis_cores",),
    # A single server has no standby, so the primary also serves the reads.
    "primary": ("primary_cores", "read_cores"),
}


@dataclass(frozen=True)
class Mix:
    """How people behave in the busiest hour of the scenario."""

    walks_a_second_a_user: float
    walk_minutes: float
    watched_share: float
    positions_a_minute: float
    positions_a_post: float
    watchers_a_walk: float
    searches_a_walk: float
    reads_a_walk: float
    sign_ins_a_walk: float


def planned(known: model.Model, users: float, given: Mapping[str, float]) -> Mapping[str, float]:
    """Return the planner's likeliest values for the scenario, with the `given` inputs."""
    fixed = {name: model.Range(value, value, value) for name, value in given.items()}
    return model.likeliest(known, users, known.scenarios[SCENARIO], known.providers[0], fixed)


def write(conninfo: str) -> None:
    """Write forecast.json, using the likeliest value of each planner input in this database."""
    known = model.read(conninfo)
    cores: dict[str, list[float]] = {part: [] for part in _PARTS}
    for users in _USERS:
        values = planned(known, users, {})
        added = {
            "primary": MESSAGES_A_SECOND * values["primary_us_a_message"] / 1e6,
            "worker": MESSAGES_A_SECOND * values["worker_ms_a_message"] / 1e3,
        }
        # The planner corrects only the total for a busy server, so scale all parts alike.
        scale = values["one_server_cores"] / values["all_parts_cores"]
        for part, names in _PARTS.items():
            used = scale * sum(values[name] for name in names)
            cores[part].append(round(used + added.get(part, 0), 4))
    mix = Mix(
        values["walks_second"] / users,
        *(values[name] for name in ("walk_minutes", "watched_share", "positions_a_minute")),
        *(values[name] for name in ("positions_a_post", "watchers_a_walk", "searches_a_walk")),
        values["read_calls"] / values["walks_second"],
        values["sign_ins"] / values["walks_second"],
    )
    head = {"commit": commit(), "scenario": SCENARIO, "mix": asdict(mix), "users": list(_USERS)}
    lines = [f"  {json.dumps(key)}: {json.dumps(value)}" for key, value in (head | cores).items()]
    FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n")


def mix() -> Mix:
    """Return the user behaviour that the forecast assumes. The load generator simulates it."""
    return Mix(**_read()["mix"])


def cores(users: float) -> dict[str, float]:
    """Return the forecast CPU of each part of the server, in cores."""
    found = _read()
    return {part: float(np.interp(users, found["users"], found[part])) for part in _PARTS}


def _read() -> Any:
    return json.loads(FILE.read_text())
