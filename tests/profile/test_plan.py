"""Tests `saferoute plan validate` and `saferoute plan calibrate`, which measure a running local
installation.
"""

import json
import shutil
from typing import Any

import pytest

from ops.plan import calibration
from ops.plan.load import CLASSES, Load
from ops.plan.walkers import PREFIX
from tests.support.command import saferoute_here
from tests.support.stack import Stack

pytestmark = [
    # `make test` skips tests with this marker. These tests have it because they measure time.
    pytest.mark.servers,
    pytest.mark.skipif(not shutil.which("k6"), reason="needs k6 on PATH; conda-forge has it"),
]


def asked(stack: Stack, *words: str) -> dict[str, Any]:
    answer = saferoute_here("plan", *words, "--json", **stack.environment)
    assert answer.returncode == 0, answer.stderr
    found: dict[str, Any] = json.loads(answer.stdout)
    return found


def left(stack: Stack) -> int:
    """Count the walks, positions and contacts that the load test's users have left behind."""
    with stack.connect("owner", "primary") as owner:
        query = """
            select (select count(*) from core.journeys where user_id::text like %(whose)s)
                + (select count(*) from core.journey_points where user_id::text like %(whose)s)
                + (select count(*) from core.contacts where user_id::text like %(whose)s)
        """
        (rows,) = owner.execute(query, {"whose": f"{PREFIX}%"}).fetchone()
        return int(rows)


def test_validate_compares_a_forecast_with_a_load_test_and_deletes_the_test_data(
    stack: Stack,
) -> None:
    words = ("validate", "--users", "20000", "--seconds", "5", "--beside-others")
    rows = {row["quantity"]: row for row in asked(stack, *words)["rows"]}
    assert rows["ingest_calls"]["measured"] == pytest.approx(
        rows["ingest_calls"]["predicted"], rel=0.3
    )
    assert rows["deliveries"]["measured"] > 0, "watchers were told"
    assert rows["api_cores"]["measured"] > 0
    assert left(stack) == 0


def test_forecasts_use_the_calibrated_costs(stack: Stack, monkeypatch: pytest.MonkeyPatch) -> None:
    # Combine all classes of API call in one load test, because each load test takes six seconds to
    # start.
    everything = Load(dict.fromkeys(CLASSES, 2), watchers=4, walks=2)
    monkeypatch.setattr(calibration, "LOADS", {"nobody": Load({}), "everything": everything})
    found = asked(stack, "calibrate", "--rounds", "1", "--seconds", "2", "--beside-others")
    inputs = {row["input"]: row for row in asked(stack, "inputs")["rows"]}
    assert inputs["api_us_a_wake"]["source"].startswith("saferoute plan calibrate: ")
    for row in found["rows"]:
        assert inputs[row["input"]]["likely"] == pytest.approx(row["likely"])
    assert inputs["bytes_a_position"]["likely"] > 0
    assert not any("Unit costs" in note for note in asked(stack, "traffic")["notes"])
    assert left(stack) == 0
