"""Model calls that write risk explanations ("texts") for the street segments of a route.

The database stores the pending texts and decides which of them are written in the same call. Each
call runs in its own thread, so that other tasks, such as sending verification codes and
invitations, never wait for a model. A worker claims texts for a limited time (a lease). If it dies,
other workers claim them when the lease expires.
"""

import logging
import threading
from collections.abc import Mapping
from datetime import timedelta
from functools import cache
from typing import Any

import psycopg
from celery import signals
from psycopg.types.json import Jsonb

from common.settings import settings
from worker.analyses import instructions
from worker.analyses.spending import UnpaidError, paid
from worker.app import app
from worker.models import (
    AccountError,
    Answer,
    Provider,
    RefusedError,
    TryAgainError,
    UnknownEndError,
    UnusableAnswerError,
)
from worker.models.providers import provider
from worker.outside.breakers import Service, turn
from worker.outside.errors import HeldBackError
from worker.runtime import database

FEATURE = "analysis"
"""The feature name under which these model calls appear in `core.ai_budgets` and `saferoute ai
cost`.
"""
_AT_ONCE = 8
"""The maximum number of concurrent model calls per process, unless SAFEROUTE_AI_AT_ONCE is set."""
_LEASE_MARGIN_S = 60
"""The lease on claimed texts lasts for the longest timeout of a model call plus this many seconds.

The margin covers the wait for the rate limiter.
"""
_MAX_WAIT_S = 15
"""The longest wait for the rate limiter."""
_RETRY_S = 5.0
_HELD_BACK_RETRY_S = 2.0
"""Retry delay after our own rate limiter or circuit breaker has blocked a call.

It is short so that writing resumes soon after an outage.
"""
_PAUSE_S = 60.0
"""How long we stop calling a model after it has rejected a request or the budget is spent. The
pause is short so that an operator's fix takes effect soon.
"""
_LOG = logging.getLogger("saferoute.worker")


@app.task(name="offer_models")
def offer_models() -> None:
    """Register the available models in the database, and check for pending texts."""
    found = our_provider()
    if found is None:
        return
    models = {False: found.light_model, True: found.strong_model}
    for is_review, model in models.items():
        if model is not None:
            known = (found.name, model, instructions.VERSION, found.is_stand_in)
            database.call("offer_ai_model", is_review, *known)
    _writer().wake()


@signals.worker_ready.connect
def _offer_at_start(sender: object, **_: object) -> None:
    """Register the models at start-up, instead of waiting up to 30 s for Celery beat to do so."""
    if getattr(sender, "hostname", "").startswith("default@"):
        app.send_task("offer_models", queue="default")


@app.task(name="write_texts")
def write_texts() -> None:
    """Wake this process's `_Writer` thread, so that it claims the newly queued texts."""
    if our_provider() is not None:
        _writer().wake()


@cache
def our_provider() -> Provider | None:
    """Return the configured model provider. Return None if there is none, or if its settings are
    incomplete, in which case the problem is logged.
    """
    try:
        return provider(settings())
    except RefusedError as error:
        _LOG.error("[model.not_configured] Language models are off: %s.", error.reason)
        return None


def service_of(found: Provider) -> Service:
    """Return a `Service` with the provider's rate and concurrency limits. The limits apply to each
    model separately, and to all our processes together.
    """
    return Service.of_quota(found.name, settings().ai_per_minute, 60, at_once=settings().ai_at_once)


def next_claim() -> Any:
    """Claim the texts for one call, and return the result of `tasks.claim_segment_texts`."""
    lease = timedelta(seconds=_time_limit_s(is_review=True) + _LEASE_MARGIN_S)
    return database.call("claim_segment_texts", "standard", lease, settings().ai_cells_per_call)


def _time_limit_s(*, is_review: bool) -> int:
    return settings().ai_timeout * (2 if is_review else 1)


class _Writer:
    """A background thread that claims pending texts and starts a model call for each claim."""

    def __init__(self, found: Provider) -> None:
        self._provider = found
        self._woken = threading.Event()
        self._free = threading.BoundedSemaphore(settings().ai_at_once or _AT_ONCE)
        threading.Thread(target=self._run, name="texts", daemon=True).start()

    def wake(self) -> None:
        self._woken.set()

    def _run(self) -> None:
        while True:
            self._woken.wait()
            self._woken.clear()
            try:
                while (wait_s := self._begin()) is not None:
                    self._woken.wait(wait_s)
                    self._woken.clear()
            # The database failed, so sleep until woken. The periodic task `offer_models` wakes this
            # thread within 30 s.
            except psycopg.Error as error:
                _LOG.warning(
                    "[model.claim_failed] Could not read the queue of risk explanations in "
                    "PostgreSQL (%s). Will retry within 30 s.",
                    type(error).__name__,
                )

    def _begin(self) -> float | None:
        """Claim pending texts, if any are due, and start a thread that makes their model call.

        Return the seconds to wait before the next claim, or None to sleep until woken.
        """
        self._free.acquire()
        claim = None
        try:
            claim = next_claim()
        finally:
            if claim is None or "wait_s" in claim:
                self._free.release()
        if claim is None:
            return None
        if "wait_s" in claim:
            return float(claim["wait_s"])
        # Use a daemon thread, so that a running model call does not delay shutdown. Its texts are
        # retried when their lease expires.
        threading.Thread(target=self._write, args=[claim], name="text", daemon=True).start()
        return 0

    def _write(self, claim: Mapping[str, Any]) -> None:
        try:
            write(self._provider, claim)
        # Log the error here, because nothing else in this thread would log it. The texts are
        # retried when their lease expires.
        except Exception:
            _LOG.exception("[model.write_failed] Could not write risk explanations. Will retry.")
        finally:
            self._free.release()


@cache
def _writer() -> _Writer:
    """Return this process's `_Writer`, starting it on first use."""
    found = our_provider()
    assert found is not None
    return _Writer(found)


def write(found: Provider, claim: Mapping[str, Any]) -> None:
    """Make one model call for the texts of a claim, and record the outcome in their rows."""
    model = claim["model"]
    if claim["provider"] != found.name or model not in (found.light_model, found.strong_model):
        put_back(claim, "this worker uses a different model provider", _RETRY_S)
        return
    within_s = _time_limit_s(is_review=claim["is_review"])
    ask = instructions.ask(claim, settings().ai_thinking_effort)
    try:
        with turn(service_of(found), model, within_s=within_s, max_wait_s=_MAX_WAIT_S):
            answer = paid(FEATURE, found, ask, within_s)
    except UnpaidError as error:
        _note_failure(model, error.reason, _PAUSE_S, is_logged=error.is_logged)
        put_back(claim, error.reason, _PAUSE_S)
    except AccountError as error:
        _note_failure(model, error.reason, _PAUSE_S)
        put_back(claim, error.reason, _PAUSE_S)
    except HeldBackError as error:
        put_back(claim, error.reason, _HELD_BACK_RETRY_S)
    except TryAgainError as error:
        _note_failure(model, error.reason)
        is_lost = isinstance(error, UnknownEndError)
        put_back(claim, error.reason, error.retry_after_s, counts=is_lost)
    except RefusedError as error:
        _note_failure(model, error.reason, _PAUSE_S)
        put_back(claim, error.reason, _PAUSE_S, counts=True)
    except UnusableAnswerError as error:
        _note_failure(model, error.reason)
        put_back(claim, error.reason, counts=True)
    else:
        note(claim["claim_id"], answer)


def note(claim_id: str, answer: Answer) -> None:
    """Store a model's answer.

    The database drops any of the model's findings that the crime counts do not support.
    """
    found = database.call_retrying(
        "note_segment_texts", claim_id, Jsonb(answer.value), answer.written_by
    )
    _LOG.info("[model.wrote] The model %s wrote risk explanations.", answer.written_by, extra=found)


def put_back(
    claim: Mapping[str, Any],
    reason: str,
    retry_after_s: float | None = None,
    *,
    counts: bool = False,
) -> None:
    """Requeue the texts of a claim.

    Pass `counts=True` if the texts themselves may have caused the failure. The failure then uses up
    one of their limited attempts.
    """
    wait = timedelta(seconds=_RETRY_S if retry_after_s is None else retry_after_s)
    database.call_retrying("put_back_segment_texts", claim["claim_id"], reason, wait, counts)


def _note_failure(model: str, reason: str, closed_s: float = 0, *, is_logged: bool = False) -> None:
    """Record why calls to a model are failing, and log the reason if it has changed.

    The model is then not called for `closed_s` seconds. Pass `is_logged=True` if the reason has
    already been logged elsewhere.
    """
    is_news = database.call_retrying("note_ai_trouble", model, reason, timedelta(seconds=closed_s))
    if is_news and not is_logged:
        _LOG.error(
            "[model.failing] The model %s cannot explain risks (%s). Will retry.", model, reason
        )
