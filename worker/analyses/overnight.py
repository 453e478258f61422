"""Risk explanations ("texts") for the busiest streets, written overnight in batch mode.

A provider's batch mode costs half as much, and nobody waits for these texts. Each batch job has a
row in the database until its results are stored, so any worker can fetch them.
"""

import logging
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from psycopg.types.json import Jsonb

from common.settings import settings
from worker.analyses import instructions
from worker.analyses.spending import Reservation, spend
from worker.analyses.writing import FEATURE, note, our_provider, put_back, service_of
from worker.app import app
from worker.models import (
    AccountError,
    Answer,
    Ask,
    Provider,
    RefusedError,
    TryAgainError,
    UnknownEndError,
    UnusableAnswerError,
)
from worker.outside.breakers import turn
from worker.runtime import database

_TEXTS = 1000
"""The maximum number of texts to queue per city and night. At 25 texts per model call, this is 40
calls.
"""
_LEASE = timedelta(hours=50)
"""How long the texts of a batch job stay claimed. This is longer than the 48 hours after which
Gemini expires a job. `tasks.note_text_batch` extends the lease if needed.
"""
_UNCONFIRMED = "unconfirmed/"
"""The prefix of the temporary name under which we record a job until the provider confirms it.

The rest of that name is the label that we submitted with the job, by which it can be looked up at
the provider.
"""
_SOON_S = 300.0
_DAY_S = 24 * 3600.0
_CALL_S = 60
_LOG = logging.getLogger("saferoute.worker")


@app.task(name="prepare_texts", time_limit=1800)
def prepare_texts() -> None:
    """Queue explanations for the busiest streets, and submit as many as today's budget allows."""
    if our_provider() is not None:
        queued = database.call("prepare_segment_texts", _TEXTS)
        _LOG.info("[batch.queued] Queued %s risk explanations for the overnight batch.", queued)
        fetch_texts()


@app.task(name="fetch_texts", time_limit=1800)
def fetch_texts() -> None:
    """Store the answers of finished batch jobs, and submit the queued texts as new batch jobs."""
    found = our_provider()
    if found is None:
        return
    for batch in database.call("text_batches", found.name):
        job, calls = batch["job"], batch["calls"]
        _note_job(found, job, calls)
        if not job.startswith(_UNCONFIRMED):
            _fetch(found, job, calls)
        # Look up an unconfirmed job only after `_SOON_S`. Until then, another worker may still be
        # submitting it.
        elif batch["age_s"] > _SOON_S:
            _find_unconfirmed(found, job, calls)
    while claims := _claims(found):
        _begin(found, claims)


def _claims(found: Provider) -> list[Mapping[str, Any]]:
    """Claim the pending texts for one batch job. All returned claims are for the same model."""
    claims: list[Mapping[str, Any]] = []
    while True:
        claim = database.call("claim_segment_texts", "batch", _LEASE, settings().ai_cells_per_call)
        if claim is None or "wait_s" in claim:
            return claims
        if claim["provider"] != found.name:
            put_back(claim, "this worker uses a different model provider", _DAY_S)
            continue
        claims.append(claim)
        if claim["model"] != claims[0]["model"]:
            put_back(claims.pop(), "postponed to the batch of its own model", 0)
            return claims


def _begin(found: Provider, claims: Sequence[Mapping[str, Any]]) -> None:
    model = claims[0]["model"]
    asks: list[Ask] = []
    calls: list[Mapping[str, str]] = []
    for claim in claims:
        ask = instructions.ask(claim, settings().ai_thinking_effort)
        most_tokens = found.most_input_tokens(ask), ask.most_output_tokens
        try:
            reservation = spend(FEATURE, found.name, model, "batch", *most_tokens)
        except (TryAgainError, RefusedError) as error:
            put_back(claim, error.reason, _DAY_S)
            continue
        asks.append(ask)
        calls.append({"claim_id": claim["claim_id"], "call_id": reservation.call_id})
    if not asks:
        return
    # Record the job before submitting it, so that we can find it by its label if the response is
    # lost or this process dies.
    label = f"safe-route-{calls[0]['call_id']}"
    _note_job(found, _UNCONFIRMED + label, calls)
    try:
        with turn(service_of(found), model, within_s=_CALL_S, max_wait_s=_CALL_S):
            job = found.begin_batch(asks, label)
    except UnknownEndError as error:
        _LOG.warning(
            "[batch.unconfirmed] The model %s did not confirm the overnight batch of risk "
            "explanations (%s). Will check whether it arrived.",
            model,
            error.reason,
        )
        return
    except (TryAgainError, RefusedError) as error:
        level = logging.ERROR if isinstance(error, AccountError) else logging.WARNING
        _LOG.log(
            level,
            "[batch.submit_failed] Could not submit the overnight batch of risk explanations to "
            "the model %s (%s). Will retry.",
            model,
            error.reason,
        )
        _release(calls, error.reason, _SOON_S if isinstance(error, TryAgainError) else _DAY_S)
    else:
        _note_job(found, job, calls)
    _note_job(found, _UNCONFIRMED + label, None)


def _find_unconfirmed(
    found: Provider, unconfirmed: str, calls: Sequence[Mapping[str, str]]
) -> None:
    """Look up an unconfirmed job at the provider by its label. Record the job's real name if it
    exists, and requeue its texts if it does not.
    """
    try:
        job = found.find_batch(unconfirmed.removeprefix(_UNCONFIRMED))
    except TryAgainError as error:
        _LOG.warning(
            "[batch.find_failed] Could not look up the overnight batch of risk explanations from "
            "the language model (%s). Will retry.",
            error.reason,
        )
        return
    except RefusedError as error:
        _fail(calls, error)
    else:
        if job is None:
            _release(calls, "the model provider did not receive the batch", _SOON_S)
        else:
            _note_job(found, job, calls)
    _note_job(found, unconfirmed, None)


def _note_job(found: Provider, job: str, calls: Sequence[Mapping[str, str]] | None) -> None:
    """Record a batch job in the database and extend the lease on its texts. If `calls` is None,
    delete the job's row instead.
    """
    database.call_retrying(
        "note_text_batch", job, found.name, None if calls is None else Jsonb(calls)
    )


def _release(calls: Sequence[Mapping[str, str]], reason: str, wait_s: float) -> None:
    """Release the reserved cost and requeue the texts of a job that the provider did not accept."""
    for call in calls:
        Reservation(call["call_id"]).free()
        put_back(call, reason, wait_s)


def _fail(calls: Sequence[Mapping[str, str]], error: RefusedError) -> None:
    """Requeue the texts of a failed batch job for the next day. The reserved cost still counts as
    spent, because the provider may bill part of the job.
    """
    _LOG.warning(
        "[batch.failed] The overnight batch of risk explanations failed (%s). Will retry tomorrow.",
        error.reason,
    )
    for call in calls:
        put_back(call, error.reason, _DAY_S, counts=True)


def _fetch(found: Provider, job: str, calls: Sequence[Mapping[str, str]]) -> None:
    try:
        answers = found.batch(job)
    except TryAgainError as error:
        _LOG.warning(
            "[batch.fetch_failed] Could not fetch the model's overnight batch (%s). Will retry.",
            error.reason,
        )
        return
    except RefusedError as error:
        _fail(calls, error)
    else:
        if answers is None:
            return
        left_out = [UnusableAnswerError("the model's batch has no result for this request")] * (
            len(calls) - len(answers)
        )
        for call, answer in zip(calls, [*answers, *left_out], strict=False):
            _store_answer(call, answer)
    _note_job(found, job, None)


def _store_answer(
    call: Mapping[str, str], answer: Answer | UnusableAnswerError | RefusedError
) -> None:
    reservation = Reservation(call["call_id"])
    if isinstance(answer, RefusedError):
        reservation.free()
    elif answer.usage is not None:
        reservation.settle(answer.usage)
    if isinstance(answer, Answer):
        note(call["claim_id"], answer)
    else:
        put_back(call, answer.reason, _DAY_S, counts=True)
