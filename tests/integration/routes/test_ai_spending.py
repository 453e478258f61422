"""Tests the cost control of model calls, on a real database."""

import logging
from collections.abc import Iterator
from datetime import datetime
from decimal import Decimal
from functools import partial

import psycopg
import pytest
from genai_prices.data import providers
from prometheus_client import CollectorRegistry, generate_latest

from bench.ai.budget import raced
from common.settings import settings
from tests.support.command import owners_environment
from tests.support.postgres import Primary
from worker.analyses import spending
from worker.analyses.spending import spend
from worker.models import Usage
from worker.monitoring import metrics
from worker.outside.errors import RefusedError, TryAgainError
from worker.runtime import database

JUNE = datetime.fromisoformat("2026-06-15T12:00:00+00:00")


@pytest.fixture
def budget(
    db: psycopg.Connection, primary: Primary, monkeypatch: pytest.MonkeyPatch
) -> Iterator[psycopg.Connection]:
    """Connect this process as a worker, and set every budget to ten dollars."""
    primary.let_in("worker")
    db.autocommit = True
    db.execute("update core.ai_budgets set amount = 10")
    monkeypatch.setenv("SAFEROUTE_DATABASE_HOSTS", f"127.0.0.1:{primary.port}")
    monkeypatch.setenv("SAFEROUTE_DATABASE", db.info.dbname)
    monkeypatch.setenv("SAFEROUTE_WORKER_PASSWORD", primary.password)
    settings.cache_clear()
    database._opened.cache_clear()
    yield db
    database._pool().close()
    database._opened.cache_clear()
    settings.cache_clear()


def spent(db: psycopg.Connection) -> Decimal:
    row = db.execute(
        "select amount from core.ai_spending where (feature, period) = ('*', 'day')"
    ).fetchone()
    assert row is not None
    return Decimal(row[0])


def test_a_call_costs_what_its_provider_bills(budget: psycopg.Connection) -> None:
    reserved = spend("analysis", "gemini", "gemini-3.5-flash-lite", "standard", 10_000, 4_000)
    assert spent(budget) == Decimal("0.013")  # 10,000 x $0.30 + 4,000 x $2.50 per million
    reserved.settle(Usage(input_tokens=8_000, cached_tokens=6_000, output_tokens=1_000))
    assert spent(budget) == Decimal("0.00328")
    # A batch is settled a day later, by a process that has only the call's id.
    batch = spend("analysis", "gemini", "gemini-3.5-flash-lite", "batch", 10_000, 4_000)
    assert spent(budget) == Decimal("0.00328") + Decimal("0.0065")
    spending.Reservation(batch.call_id).settle(Usage(8_000, 6_000, 1_000))
    assert spent(budget) == Decimal("0.00328") * Decimal("1.5")
    spend("analysis", "gemini", "gemini-3.5-flash-lite", "standard", 10_000, 4_000).free()
    assert spent(budget) == Decimal("0.00328") * Decimal("1.5")


def test_a_model_without_a_price_is_not_called(budget: psycopg.Connection) -> None:
    with pytest.raises(RefusedError, match="no price is known for gemini-99"):
        spend("analysis", "gemini", "gemini-99", "standard", 1, 1)
    # The provider lists this model, but it has no price.
    with pytest.raises(RefusedError, match=r"core\.ai_prices"):
        spend("analysis", "gemini", "gemma-3", "standard", 1, 1)
    budget.execute("insert into core.ai_prices values ('gemini', 'gemma-3', '2020-01-01', 0, 0, 0)")
    spend("analysis", "gemini", "gemma-3", "standard", 1, 1)  # An operator may set a price of 0.
    spend("analysis", "stand-in", "stand-in-light", "standard", 1, 1)


def test_operators_are_told_once_that_a_budget_is_nearly_spent(
    budget: psycopg.Connection, caplog: pytest.LogCaptureFixture
) -> None:
    budget.execute("update core.ai_budgets set amount = 0.1 where period = 'day'")
    ask = partial(spend, "analysis", "gemini", "gemini-3.5-flash-lite", "standard", 10_000, 4_000)
    with caplog.at_level(logging.ERROR):
        for _ in range(7):
            ask()
        with pytest.raises(TryAgainError) as refusal:
            ask()
    assert refusal.value.reason == "the budget for language models is spent"
    assert refusal.value.retry_after_s is not None
    assert refusal.value.retry_after_s <= 86_400
    assert [record.getMessage() for record in caplog.records] == [
        "[model.budget_low] The budget of language models, USD0.1 a day, is running out: USD0.091 "
        "are needed so far. See `saferoute ai cost`."
    ]
    registry = CollectorRegistry()
    registry.register(metrics.State())
    shown = generate_latest(registry).decode()
    assert 'saferoute_ai_budget_dollars{feature="*",period="day"} 0.1\n' in shown
    assert 'saferoute_ai_spent_dollars{feature="*",period="day"} 0.091\n' in shown
    assert 'saferoute_ai_calls{state="reserved"} 7.0\n' in shown
    assert "saferoute_ai_unknown_ends 0.0\n" in shown


def test_a_cost_above_the_reservation_is_logged(
    budget: psycopg.Connection, caplog: pytest.LogCaptureFixture
) -> None:
    reserved = spend("analysis", "gemini", "gemini-3.5-flash-lite", "standard", 10, 10)
    with caplog.at_level(logging.ERROR):
        reserved.settle(Usage(1_000, 0, 1_000))
    assert "cost USD0.002800, but only USD0.000028" in caplog.text
    assert spent(budget) == Decimal("0.0028")  # The actual cost is still counted.


@pytest.mark.parametrize("provider", ["gemini", "openai"])
def test_no_call_costs_more_than_was_reserved(provider: str) -> None:
    """Check every listed model, including long inputs, cached tokens and price changes."""
    names = [
        model.id
        for entry in providers
        if entry.id == {"gemini": "google"}.get(provider, provider)
        for model in entry.models
    ]
    assert len(names) > 50
    for name in names:
        for tokens in (1_000, 199_999, 300_000):
            most = spending._highest_price(provider, name, Usage(tokens, 0, 8_000), JUNE)
            for usage in (
                Usage(tokens, 0, 8_000),
                Usage(tokens - 1, tokens // 2, 10),
                Usage(9, 9, 9),
            ):
                cost = spending._list_price(provider, name, usage, JUNE)
                assert most is None or (cost is not None and cost <= most), (name, usage)


def test_shortly_before_a_price_change_the_higher_price_is_reserved() -> None:
    usage = Usage(1_000_000, 0, 0)
    prices = [
        spending._highest_price("gemini", "gemini-3.8-flash", usage, datetime.fromisoformat(at))
        for at in ("2026-12-30T00:00:00+00:00", "2026-12-31T12:00:00+00:00")
    ]
    assert prices == [Decimal("0.75"), Decimal("1.5")]


def test_a_budget_is_not_exceeded_by_concurrent_processes_even_if_some_are_killed(
    budget: psycopg.Connection, primary: Primary
) -> None:
    found = raced(
        {
            "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary.port}",
            "SAFEROUTE_DATABASE": budget.info.dbname,
            "SAFEROUTE_WORKER_PASSWORD": primary.password,
            "SAFEROUTE_OWNER_PASSWORD": owners_environment(budget)["SAFEROUTE_OWNER_PASSWORD"],
        },
        races=1,
        processes=8,
    )
    assert found["calls"] >= 7  # The budget has room for seven reservations.
    assert found["killed"] > 0
    assert found["exceeded"] == 0
    assert found["uncounted"] == 0
