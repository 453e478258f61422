"""Run `saferoute plan` in tests."""

import json
from subprocess import CompletedProcess
from typing import Any

import psycopg

from common.settings import Settings
from ops.plan.model import Model
from ops.plan.model_prices import with_listed_prices
from tests.support.command import saferoute_here


def priced_as_in(connection: psycopg.Connection, model: Model) -> Model:
    """Return the model with the prices of the day that `ops.plan` uses in this transaction."""
    [now] = connection.execute("select now()").fetchone()
    return with_listed_prices(model, Settings(), now)


def run_plan(where: dict[str, str], command: str, *words: object) -> CompletedProcess[str]:
    """Run a forecast for a fixed speed of the cores, so that it is the same on every machine."""
    return saferoute_here("plan", command, "--set", "cpu_speed=1", *words, **where)


def asked(where: dict[str, str], *words: str) -> dict[str, Any]:
    """Run `saferoute plan` with `--json`, and return the parsed output."""
    answer = run_plan(where, *words, "--json")
    assert answer.returncode == 0, answer.stderr
    found: dict[str, Any] = json.loads(answer.stdout)
    return found


def rows(where: dict[str, str], *words: str) -> dict[str, Any]:
    """Run `saferoute plan`, and return its rows keyed by quantity."""
    return {row["quantity"]: row for row in asked(where, *words)["rows"]}


def refusal(where: dict[str, str], *words: str) -> str:
    """Run `saferoute plan`, expect exit code 2, and return the error message."""
    answer = run_plan(where, *words)
    assert answer.returncode == 2, answer.stdout
    return answer.stderr
