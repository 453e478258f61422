"""Tests how workers handle a model provider's answers, on a real database."""

import json
import logging
import os
import random
import re
import time
from collections.abc import Callable, Iterator
from typing import Any
from uuid import uuid4

import httpx
import psycopg
import pytest
from psycopg.types.json import Jsonb
from pytest_postgresql.executors import NoopExecutor

from common.settings import settings
from common.system.paths import REPOSITORY
from tests.support.analysed_street import WALK, settle
from tests.support.models import model_stand_in
from tests.support.outbound import as_worker, forget_calls
from tests.support.postgres import Primary
from tests.support.queries import call_as
from tests.support.small_city import WEST
from tests.support.workers import Workers, wait_until
from worker.analyses import instructions, overnight
from worker.analyses import writing as analyses
from worker.runtime import database

MANUAL = REPOSITORY / "docs/how-to/look-after-spending.md"
AT_HOME = dict(re.findall(r"^(SAFEROUTE_AI_\w+)=(\S+)", MANUAL.read_text(), re.MULTILINE))
REAL_MODEL = os.environ.get("SAFEROUTE_TEST_MODEL_URL", "")
OWN_SETTINGS = {name: os.environ[name] for name in AT_HOME if name in os.environ}


@pytest.fixture(scope="module")
def stand_in() -> Iterator[httpx.Client]:
    with model_stand_in() as client:
        yield client


@pytest.fixture(scope="module")
def city(
    primary: Primary, renew_template: Callable[[], NoopExecutor], stand_in: httpx.Client
) -> Iterator[psycopg.Connection]:
    """Yield a database that this process uses as a worker would."""
    with pytest.MonkeyPatch.context() as patch, primary.copy(renew_template(), "analyses"):
        patch.setenv("SAFEROUTE_AI_PROVIDER", "stand-in")
        patch.setenv("SAFEROUTE_AI_URL", str(stand_in.base_url).rstrip("/"))
        with (
            psycopg.connect(primary.conninfo("analyses"), autocommit=True) as db,
            as_worker(primary, "analyses"),
        ):
            settle(db)
            analyses.our_provider.cache_clear()
            yield db
        analyses.our_provider.cache_clear()


@pytest.fixture
def db(city: psycopg.Connection, stand_in: httpx.Client) -> psycopg.Connection:
    """Delete all generated street descriptions, and mark both language models as available."""
    stand_in.delete("/faults")
    stand_in.delete("/stats")
    stand_in.post("/latency", json={"seconds": 0, "batch_seconds": 0})
    forget_calls(city)
    city.execute("truncate core.segment_texts, core.route_analyses, core.ai_models")
    provider = analyses.our_provider()
    assert provider is not None
    for is_review, model in ((False, provider.light_model), (True, provider.strong_model)):
        database.call("offer_ai_model", is_review, provider.name, model, 1, True)
    return city


def analyze(db: psycopg.Connection) -> dict[str, Any]:
    """Request an analysis of the walk as a new user."""
    return call_as(uuid4(), db, "analyze_route", uuid4(), WALK, "2017-06-07 22:00+02", "en")


def first(analysis: dict[str, Any]) -> dict[str, Any]:
    """Return the first stretch that has crimes."""
    return next(stretch for stretch in analysis["stretches"] if stretch["figures"])


def write(db: psycopg.Connection) -> None:
    """Make the queued street descriptions due now, and let the worker code make one model call."""
    provider = analyses.our_provider()
    assert provider is not None
    db.execute(
        "update core.segment_texts set due_at = now(), claimed_until = null where claim_id is null"
    )
    analyses.write(provider, analyses.next_claim())


def test_an_analysis_shows_the_text_that_the_model_generated(
    db: psycopg.Connection, stand_in: httpx.Client
) -> None:
    asked = analyze(db)
    assert asked["state"] == "writing"
    # Until the model has written a text, the analysis shows this fallback text.
    assert "Reported on this stretch" in first(asked)["text"]
    write(db)
    told = analyze(db)
    assert told["state"] == "ready"
    assert told["notice"].startswith("Texts here come from a stand-in")
    assert first(told)["text"].startswith("Reports of violence on this stretch: 4")
    assert first(told)["written_by"]["model"].startswith("stand-in for gemini")
    assert stand_in.get("/stats").json()["calls"] == 1
    sent = json.dumps(stand_in.get("/stats").json()["last_request"])
    assert sent.count("maxItems") == 1, "Gemini rejects large bounds on nested arrays"
    assert "small assault" not in sent
    assert "coordinates" not in sent
    assert str(WEST) not in sent


@pytest.mark.parametrize(
    ("fault", "attempts"),
    [
        *(("limited", 0), ("down", 0), ("revoked", 0)),
        *(("refused", 1), ("cut", 1), ("bad_json", 1), ("max_tokens", 1), ("safety", 1)),
    ],
)
def test_a_failed_call_is_retried(
    db: psycopg.Connection, stand_in: httpx.Client, fault: str, attempts: int
) -> None:
    """A failed model call counts against a text's retry limit only if the requested texts may have
    caused the failure.
    """
    analyze(db)
    stand_in.post("/faults", json={"kind": fault, "times": 1, "seconds": 0.01})
    write(db)
    found = db.execute("select distinct state, attempts from core.segment_texts").fetchall()
    assert found == [("queued", attempts)]
    db.execute("update core.ai_models set closed_until = null")
    forget_calls(db)
    while analyze(db)["state"] == "writing":
        write(db)
    assert analyze(db)["state"] == "ready"


def test_findings_that_the_crime_figures_do_not_support_are_dropped(
    db: psycopg.Connection, stand_in: httpx.Client
) -> None:
    analyze(db)
    stand_in.post("/faults", json={"kind": "lies"})
    write(db)
    told = analyze(db)
    assert told["state"] == "ready"
    assert all(stretch["written_by"] is None for stretch in told["stretches"])
    assert "Reported on this stretch" in first(told)["text"]
    assert db.execute("select sum(dropped) > 0 from ops.ai_reviews").fetchone() == (True,)


def test_a_revoked_key_is_logged_once(
    db: psycopg.Connection, stand_in: httpx.Client, caplog: pytest.LogCaptureFixture
) -> None:
    analyze(db)
    stand_in.post("/faults", json={"kind": "revoked"})
    with caplog.at_level(logging.ERROR):
        for _ in range(4):
            write(db)
    (told,) = caplog.messages
    assert "SAFEROUTE_AI_KEY" in told


@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        ("no_credit", "credit"),
        ("unpaid", "credit"),
        ("daily_quota", "daily quota"),
        ("country", "country"),
    ],
)
def test_texts_wait_until_an_account_problem_is_fixed(db, stand_in, caplog, fault, cause) -> None:
    analyze(db)
    stand_in.post("/faults", json={"kind": fault})
    closed_s = "select extract(epoch from max(closed_until) - now()) from core.ai_models"
    for _ in range(6):  # Six failures are more than the five attempts that a text has.
        write(db)
        assert 50 < db.execute(closed_s).fetchone()[0] <= 60
        assert analyses.next_claim() is None
        db.execute("update core.ai_models set closed_until = null")
        forget_calls(db)
    (told,) = [record.message for record in caplog.records if record.levelno == logging.ERROR]
    assert cause in told
    assert cause in db.execute("select max(error) from ops.ai_models").fetchone()[0]
    stand_in.delete("/faults")
    write(db)
    assert analyze(db)["state"] == "ready"


def test_no_model_is_called_once_the_budget_is_spent(
    db: psycopg.Connection, stand_in: httpx.Client, caplog: pytest.LogCaptureFixture
) -> None:
    analyze(db)
    db.execute("update core.ai_budgets set amount = 0.001 where period = 'day'")
    try:
        with caplog.at_level(logging.ERROR):
            write(db)
            db.execute("update core.ai_models set closed_until = null")
            write(db)
        told = analyze(db)
    finally:
        db.execute("update core.ai_budgets set amount = 2 where period = 'day'")
    assert told["state"] == "figures"
    assert "budget" in told["notice"]
    assert len(caplog.messages) == 1
    assert stand_in.get("/stats").json()["calls"] == 0


def test_texts_for_the_busiest_streets_are_generated_in_an_overnight_batch(
    db: psycopg.Connection, stand_in: httpx.Client
) -> None:
    analyze(db)
    # Delete the texts, as if the crimes had changed since.
    db.execute("truncate core.segment_texts")
    overnight.prepare_texts()
    assert stand_in.get("/stats").json()["batches"] == 1
    assert db.execute("select distinct state from core.segment_texts").fetchall() == [("queued",)]
    # Clear the cached provider, to simulate a new worker that knows only what is in the database.
    analyses.our_provider.cache_clear()
    overnight.fetch_texts()
    assert analyze(db)["state"] == "ready"
    assert stand_in.get("/stats").json()["calls"] == 0
    tiers = "select distinct tier from ops.ai_spend where tier = 'batch' and spent > 0"
    assert db.execute(tiers).fetchall() == [("batch",)]
    assert db.execute("select count(*) from core.text_batches").fetchone() == (0,)


def let_time_pass(db: psycopg.Connection, passed: str) -> None:
    db.execute(
        "update core.segment_texts set claimed_until = claimed_until - %(t)s::interval,"
        " asked_at = asked_at - %(t)s::interval",
        {"t": passed},
    )
    db.execute("update core.text_batches set begun_at = begun_at - %s::interval", [passed])
    forget_calls(db)


def submit_overnight_batch(db: psycopg.Connection) -> None:
    analyze(db)
    db.execute("truncate core.segment_texts, core.text_batches")
    # Disable reviews, because they would be submitted as a second batch.
    db.execute("delete from core.ai_models where is_review")
    overnight.prepare_texts()


STATES = "select distinct state from core.segment_texts where not is_review"


@pytest.mark.parametrize("passed", ["40 hours", "5 days"])
def test_a_batch_that_finishes_days_late_is_still_used_and_is_paid_for_once(
    db, stand_in, passed
) -> None:
    stand_in.post("/latency", json={"batch_seconds": 3600})
    submit_overnight_batch(db)
    let_time_pass(db, passed)
    overnight.fetch_texts()
    database.call("tidy", 1000)
    stand_in.post("/latency", json={"batch_seconds": 0})
    overnight.fetch_texts()
    assert db.execute(STATES).fetchall() == [("ready",)]
    assert stand_in.get("/stats").json()["batches"] == 1


@pytest.mark.parametrize("fault", ["unconfirmed", "not_begun", "no_credit"])
def test_a_batch_whose_submission_fails_is_paid_once(db, stand_in, fault) -> None:
    db.execute("truncate core.ai_calls")
    stand_in.post("/faults", json={"kind": fault, "times": 1})
    submit_overnight_batch(db)
    for _ in range(3):
        let_time_pass(db, "10 minutes")
        overnight.fetch_texts()
    assert db.execute(STATES).fetchall() == [("ready",)]
    assert stand_in.get("/stats").json()["batches"] == 1
    assert db.execute("select from core.ai_calls where state = 'reserved'").fetchall() == []


def test_one_failed_request_does_not_spoil_its_batch(db, stand_in, monkeypatch) -> None:
    monkeypatch.setattr(
        overnight, "settings", lambda: settings().model_copy(update={"ai_cells_per_call": 2})
    )
    stand_in.post("/faults", json={"kind": "partial", "times": 1})
    submit_overnight_batch(db)
    overnight.fetch_texts()
    states = "select state, count(*) from core.segment_texts where not is_review group by 1"
    found = dict(db.execute(states).fetchall())
    assert found["queued"] == 2
    assert found["ready"] > 2
    assert db.execute("select count(*) from core.text_batches").fetchone() == (0,)


def start_at_home(db: psycopg.Connection, workers: Workers, cells: int, **changed: str) -> None:
    """Start a worker with the manual's settings for Ollama, and queue texts about busy streets."""
    chosen = AT_HOME | changed
    model = chosen["SAFEROUTE_AI_LIGHT_MODEL"]
    db.execute("truncate core.ai_models")
    db.execute(
        "insert into core.ai_prices values ('openai', %s, '2020-01-01', 0, 0, 0)"
        " on conflict do nothing",
        [model],
    )
    dice = random.Random(1)
    for number in range(cells):
        names = ("violence", "robbery", "property", "vehicle", "disorder", "other")
        counts = {name: dice.randint(1, 40) for name in dice.sample(names, 1 + number % 6)}
        figures = {name: {"crimes": n, "timed": n, "then": n // 4} for name, n in counts.items()}
        db.execute(
            "insert into core.segment_texts (cell, week_part, language, version, model,"
            " prompt_version, is_review, provider, is_stand_in, figures, data_period, risk, due_at)"
            " values (%s, 3, 'en', '', %s, %s, false, 'openai', false, %s, '(,)', 0.5, now())",
            [f"cell{number:03}", model, instructions.VERSION, Jsonb(figures)],
        )
    workers.start("default", **chosen)
    workers.enqueue("default", "offer_models")


def test_the_manuals_settings_fit_a_small_server(db, workers, stand_in) -> None:
    """The simulated model server handles one call at a time, has 4,096 tokens of context, and
    generates 25 tokens a second.
    """
    stand_in.post("/latency", json={"seconds": 0.2})
    start_at_home(db, workers, cells=24, SAFEROUTE_AI_URL=f"{stand_in.base_url}/v1")
    wait_until(lambda: db.execute(STATES).fetchall() == [("ready",)])
    stats = stand_in.get("/stats").json()
    assert (stats["calls"], stats["most_at_once"]) == (3, 1)
    sent = stats["last_request"]
    assert sent["reasoning_effort"] == "none"
    segments = sent["response_format"]["json_schema"]["schema"]["properties"]["segments"]
    assert segments["minItems"] == segments["maxItems"] == 8
    letters = sum(len(message["content"]) for message in sent["messages"])
    # Assume only 2.5 characters per token, because JSON has short tokens.
    assert letters / 2.5 + sent["max_tokens"] < 4096
    assert sent["max_tokens"] / 25 < int(AT_HOME["SAFEROUTE_AI_TIMEOUT"])


@pytest.mark.skipif(not REAL_MODEL, reason="SAFEROUTE_TEST_MODEL_URL names no server")
def test_a_real_model_writes_texts(db, workers) -> None:
    """Run with -s to see the model's findings, and how many of them pass the checks."""
    start_at_home(db, workers, cells=16, **OWN_SETTINGS | {"SAFEROUTE_AI_URL": REAL_MODEL})
    deadline = time.monotonic() + 300
    while ("queued",) in db.execute(STATES).fetchall() and time.monotonic() < deadline:
        # Run `offer_models` again, because the record of available models expires and Celery beat,
        # which would renew it, is not running.
        workers.enqueue("default", "offer_models")
        time.sleep(1)
    for query in (
        "select state, attempts, error, dropped, figures, findings from core.segment_texts",
        "select texts, findings, dropped from ops.ai_reviews",
        "select state, input_tokens, output_tokens, ended_at - asked_at from core.ai_calls",
    ):
        print(query, *db.execute(query).fetchall(), sep="\n")
    assert ("ready",) in db.execute(STATES).fetchall()


def test_a_running_worker_registers_its_models_and_generates_texts(
    db: psycopg.Connection, workers: Workers, stand_in: httpx.Client
) -> None:
    db.execute("truncate core.ai_models")
    assert analyze(db)["state"] == "figures"
    url = str(stand_in.base_url).rstrip("/")
    workers.start("default", SAFEROUTE_AI_PROVIDER="stand-in", SAFEROUTE_AI_URL=url)
    workers.enqueue("default", "offer_models")
    wait_until(lambda: analyze(db)["state"] == "ready")
