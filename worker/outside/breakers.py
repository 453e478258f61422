"""Rate limits and circuit breakers for external services, shared through the database.

Wrap every attempt in `turn`. A turn is the permission to make one call:

    with turn(GEMINI, model, within_s=30, max_wait_s=5):
        answer = ...  # raises TryAgainError if the service failed

This module never retries. Retries are scheduled in the row that the call is about.
"""

import logging
import math
import time
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from functools import cache
from typing import Any

import psycopg

from worker.outside.errors import HeldBackError, SenderRefusedError, TakenLaterError, TryAgainError
from worker.runtime import database

_ALARM_TURN_TIMEOUT_S = 0.5
"""How long to wait for the database to permit a call that sends an alarm.

After this time, the alarm is sent without checking the rate limit or the circuit breaker.
"""
_CALL_WAIT_S = 1.1
"""How much longer than other alarms a call for help may wait for a turn. That is more than the
window of a provider's rate limit, so the others can never have taken every turn within its reach.
"""
_LARGEST_BURST = 100
"""The largest burst that `Service.of_quota` allows. It is capped because the database stores one
timestamp for each call in a burst.
"""
_LOG = logging.getLogger("saferoute.worker")


@dataclass(frozen=True, slots=True)
class Service:
    """An external service and its limits, which apply to all our processes together."""

    name: str
    """The name in `ops.outbound_health`, such as gemini."""
    per_second: float | None = None
    """The maximum number of calls per second for each account (see `turn`), or None for
    no limit.
    """
    burst: float = 1
    """How many calls may be made back to back after an idle period."""
    at_once: int | None = None
    """The maximum number of concurrent calls for each account, or None for no limit."""
    longest_s: float = 5
    """The longest time that the circuit breaker stays open. For alarms it is at most 2 s."""

    @classmethod
    def of_quota(cls, name: str, calls: int, seconds: float, **more: Any) -> Service:
        """Create a service that allows `calls` calls in any window of `seconds` seconds.

        Keyword arguments set the other fields of `Service`. We make the window 5 % longer as a
        margin, because the service counts a call when it arrives. On a busy machine, that can be
        over a second after our rate limiter allowed the call.
        """
        parts = math.ceil(calls / _LARGEST_BURST)
        burst = calls // parts
        per_second = burst * parts / (seconds * 1.05)
        return cls(name, per_second=per_second, burst=burst, **more)


@contextmanager
def turn(
    service: Service,
    account: str = "",
    *,
    within_s: float,
    is_alarm: bool = False,
    is_call: bool = False,
    is_read_only: bool = False,
    cost: int = 1,
    max_wait_s: float = 0,
    may_be_trial: bool = True,
) -> Iterator[None]:
    """Wait until the service may be called, and record the outcome of the call.

    Args:
      account: the unit with its own limits and breaker, such as a model or a webhook's host.
      within_s: the call's deadline, which the caller must enforce.
      is_alarm: alarms have their own quota, and are sent even if the database is down.
      is_call: it sends a person's call for help, which gets a turn before the other alarms.
      is_read_only: the call only reads. It neither opens nor closes the breaker, because a provider
        may list messages while it accepts none, or the reverse.
      cost: how many calls this one counts as.
      max_wait_s: the longest wait for a turn.
      may_be_trial: whether the call may be the one that tests a service whose breaker is open.

    Raises HeldBackError if the service may not be called now.

    A TryAgainError from the body counts as a failure of the service, or as rate limiting if it has
    `is_limit`. A HeldBackError from the body means that no call was made. Any other exception,
    including TakenLaterError, shows that the service is up.
    """
    if is_call:
        max_wait_s += _CALL_WAIT_S
    given = _begin(service, account, within_s, is_alarm, cost, max_wait_s)
    if (refused := given.get("refused")) is not None:
        raise HeldBackError(_REASONS[refused].format(service.name), given["retry_after_s"])
    if given.get("is_trial") and not may_be_trial:
        _end(service, account, given, "unused")
        raise HeldBackError(_REASONS["down"].format(service.name), 0.5)
    if given["wait_s"]:
        time.sleep(given["wait_s"])
    answered = "unused" if is_read_only else "answered"
    try:
        yield
    except BaseException as error:
        outcome = _outcome(error) or answered
        _end(
            service,
            account,
            given,
            "unused" if is_read_only and outcome == "failed" else outcome,
            error,
        )
        raise
    _end(service, account, given, answered)


def _outcome(error: BaseException) -> str | None:
    """Classify an exception for the circuit breaker. None means that the service answered."""
    if isinstance(error, HeldBackError) or not isinstance(error, Exception):
        return "unused"
    if isinstance(error, TryAgainError) and not isinstance(error, TakenLaterError):
        return "limited" if error.is_limit else "failed"
    return None


_REASONS = {
    "down": "{} is down",
    "limit": "the rate limit of {} is reached",
    "busy": "too many calls to {} at once",
}
_UNRECORDED_TURN = {"call_id": None, "wait_s": 0, "is_noted": False}
"""The result that `_begin` returns for an alarm if the database fails or is too slow, so that the
alarm is sent anyway.
"""


def _begin(
    service: Service, account: str, within_s: float, is_alarm: bool, cost: int, max_wait_s: float
) -> Mapping[str, Any]:
    arguments = (
        "begin_outbound",
        service.name,
        account,
        is_alarm,
        timedelta(seconds=within_s),
        timedelta(seconds=max_wait_s),
        service.per_second,
        service.burst,
        cost,
        service.at_once,
    )
    try:
        if is_alarm:
            found: Mapping[str, Any] = (
                _turn_threads().submit(database.call, *arguments).result(_ALARM_TURN_TIMEOUT_S)
            )
        else:
            found = database.call(*arguments)
    except (psycopg.Error, TimeoutError) as error:
        _LOG.warning(
            "[outbound.check_failed] Could not check the rate limit of %s in PostgreSQL (%s). "
            "Alerts are sent anyway, and other requests wait.",
            service.name,
            type(error).__name__,
        )
        if is_alarm:
            return _UNRECORDED_TURN
        raise HeldBackError("sending is postponed, because PostgreSQL is unavailable", 1) from None
    return found


def _end(
    service: Service,
    account: str,
    given: Mapping[str, Any],
    outcome: str,
    error: BaseException | None = None,
) -> None:
    """Record a call's outcome for the rate limiter and the circuit breaker.

    If the database is down, only log a warning, because the database's record of the call in
    progress expires by itself.
    """
    reason = retry_after = None
    if outcome in ("limited", "failed") and isinstance(error, TryAgainError):
        reason = error.reason
        if error.retry_after_s is not None and not isinstance(error, SenderRefusedError):
            retry_after = timedelta(seconds=error.retry_after_s)
    elif not given["is_noted"] or (outcome == "unused" and given["call_id"] is None):
        return
    longest = timedelta(seconds=service.longest_s)
    known = (service.name, account, given["call_id"], outcome, reason, retry_after, longest)
    try:
        database.call("end_outbound", *known)
    except psycopg.Error as problem:
        _LOG.warning(
            "[outbound.not_recorded] Could not record the outcome of a request to %s (%s) in "
            "PostgreSQL (%s). The request itself is not affected.",
            service.name,
            outcome,
            type(problem).__name__,
        )


@cache
def _turn_threads() -> ThreadPoolExecutor:
    """Return the thread pool that asks the database for permission to send an alarm.

    Running the query in another thread lets the caller stop waiting after `_ALARM_TURN_TIMEOUT_S`.
    """
    return ThreadPoolExecutor(8, thread_name_prefix="turns")
