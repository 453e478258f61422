"""Run `saferoute plan` in tests."""

import json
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


def asked(where: dict[str, str], *words: str) -> dict[str, Any]:
    """Run `saferoute plan` with `--json`, and return the parsed output."""
    answer = saferoute_here("plan", *words, "--json", **where)
    assert answer.returncode == 0, answer.stderr
    found: dict[str, Any] = json.loads(answer.stdout)
    return found


def rows(where: dict[str, str], *words: str) -> dict[str, Any]:
    """Run `saferoute plan`, and return its rows keyed by quantity."""
    return {row["quantity"]: row for row in asked(where, *words)["rows"]}


def refusal(where: dict[str, str], *words: str) -> str:
    """Run `saferoute plan`, expect exit code 2, and return the error message."""
    answer = saferoute_here("plan", *words, **where)
    assert answer.returncode == 2, answer.stdout
    return answer.stderr
