"""Cost control for model calls: reserve the cost before a call, and settle it afterwards.

Budgets and spending are in the database (`core.ai_budgets`, `core.ai_calls`). This module supplies
the list prices from `genai-prices`, which knows the day on which each price took effect.
"""

import logging
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from typing import Any, Literal

import psycopg
from genai_prices import Usage as Tokens
from genai_prices import calc_price

from common.settings import settings
from worker.models import Answer, Ask, Provider, UnknownEndError, UnusableAnswerError, Usage
from worker.outside.errors import HeldBackError, RefusedError, TryAgainError
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_LISTED = {"gemini": "google", "openai": "openai", "stand-in": "google"}
"""Our provider names mapped to those of genai-prices.

The stand-in, our mock of Gemini's API, is priced like Gemini.
"""
_PRICE_DAYS = (timedelta(0), timedelta(days=-1), timedelta(days=1))
"""Offsets for the days whose prices are compared: we reserve the highest of today's, yesterday's
and tomorrow's price. Around a price change, the old or the new price may apply, because the
provider has its own time zone and may bill a call when it ends.
"""


@dataclass(frozen=True, slots=True)
class Reservation:
    """A reservation of the highest possible cost of one model call.

    Any process may settle or free it at any time, because a batch job's results may be fetched a
    day later by another worker. If the outcome of the call is unknown, neither settle nor free it:
    the whole reserved amount then keeps counting against the budget.
    """

    call_id: str

    def settle(self, usage: Usage) -> None:
        """Replace the reserved amount with the cost of the tokens that the provider reported."""
        self._end(usage)

    def free(self) -> None:
        """Release the reservation of a call that the provider did not accept and will not bill."""
        self._end(None)

    def _end(self, usage: Usage | None) -> None:
        try:
            if usage is None:
                database.call_retrying("settle_ai_call", self.call_id, None, None, None, None)
            else:
                self._settle_usage(usage)
        except psycopg.Error, ValueError:
            # The database is down, or the provider reported impossible token counts. Log the error
            # instead of raising it, so that the model's response is not lost. The reserved amount
            # still counts against the budget.
            _LOG.exception(
                "[model.cost_not_recorded] Could not record the cost of language model call %s. "
                "Its estimate counts against the budget instead.",
                self.call_id,
            )

    def _settle_usage(self, usage: Usage) -> None:
        call = database.call_retrying("ai_call", self.call_id)
        if call is None or call["state"] != "reserved":
            return
        listed = _list_price(
            call["provider"], call["model"], usage, datetime.fromisoformat(call["asked_at"])
        )
        cost = database.call_retrying(
            "settle_ai_call",
            self.call_id,
            usage.input_tokens,
            usage.cached_tokens,
            usage.output_tokens,
            listed,
        )
        if cost is not None and float(cost) > call["reserved"]:
            # After a space, an amount would be redacted as a coordinate.
            _LOG.error(
                "[model.cost_exceeded] A call to the model %s cost USD%.6f, but only USD%.6f "
                "were reserved, so the budget may be exceeded. See `saferoute ai cost`.",
                call["model"],
                cost,
                call["reserved"],
            )


def spend(
    feature: str,
    provider: str,
    model: str,
    tier: Literal["standard", "flex", "batch"],
    most_input_tokens: int,
    most_output_tokens: int,
) -> Reservation:
    """Reserve the highest possible cost of a call. Call this before sending the request.

    Raises TryAgainError if too little budget is left, RefusedError if the
    model has no known price, or psycopg.Error.
    """
    usage = Usage(most_input_tokens, 0, most_output_tokens)
    answer = database.call(
        "reserve_ai_call",
        feature,
        provider,
        model,
        tier,
        most_input_tokens,
        most_output_tokens,
        _highest_price(provider, model, usage, datetime.now(UTC)),
    )
    _log_nearly_spent(answer)
    if answer.get("refused") == "price":
        raise RefusedError(
            f"no price is known for {model} of {provider}: add a row to core.ai_prices"
        )
    if answer.get("refused") == "budget":
        raise TryAgainError("the budget for language models is spent", answer["retry_after_s"])
    return Reservation(answer["call_id"])


class UnpaidError(HeldBackError):
    """The call was not made, because the budget is spent or the model has no known price."""

    def __init__(self, error: TryAgainError | RefusedError) -> None:
        """Wrap the error that `spend` raised."""
        super().__init__(error.reason)
        self.is_logged = isinstance(error, TryAgainError)
        """True if `spend` has already logged the cause, which it does when the budget is spent."""


def paid(feature: str, found: Provider, ask: Ask, within_s: float) -> Answer:
    """Reserve the cost of a model call, make the call, and then record its actual cost.

    Raises UnpaidError if the cost cannot be reserved, or any error of `Provider.write`.
    """
    most_tokens = found.most_input_tokens(ask), ask.most_output_tokens
    try:
        reservation = spend(feature, found.name, ask.model, "standard", *most_tokens)
    except (TryAgainError, RefusedError) as error:
        raise UnpaidError(error) from None
    try:
        answer = found.write(ask, within_s=within_s)
    # The call may be billed, so the reserved amount keeps counting against the budget.
    except UnknownEndError:
        raise
    except TryAgainError, RefusedError:
        reservation.free()
        raise
    except UnusableAnswerError as error:
        if error.usage is not None:
            reservation.settle(error.usage)
        raise
    reservation.settle(answer.usage)
    return answer


def _highest_price(provider: str, model: str, usage: Usage, at: datetime) -> Decimal | None:
    """Return the highest list price of this usage within a day of `at`, or None if the price list
    has no price for the model.
    """
    prices = [_list_price(provider, model, usage, at + shift) for shift in _PRICE_DAYS]
    # Some models are listed without a price. Treat their cost of 0 as unknown.
    return max((price for price in prices if price), default=None)


def _list_price(provider: str, model: str, usage: Usage, at: datetime) -> Decimal | None:
    """Return the list price of a model call in US dollars, in the standard tier. Return None if the
    model is not in the price list.
    """
    cached = min(usage.cached_tokens, usage.input_tokens)
    tokens = Tokens(
        input_tokens=usage.input_tokens,
        cache_read_tokens=cached,
        # Price all uncached input as cache writes, to be safe: some providers cache the input
        # automatically, and charge more for that.
        cache_write_tokens=usage.input_tokens - cached,
        output_tokens=usage.output_tokens,
    )
    lists: list[dict[str, Any]] = [{"provider_id": _LISTED.get(provider, provider)}]
    if settings().ai_url is not None:
        # Look up prices by the configured URL first, because an OpenAI-compatible provider has
        # different prices from OpenAI.
        lists.insert(0, {"provider_api_url": settings().ai_url})
    # Remove the "models/" prefix, which Google uses in model names but the price list does not.
    name = model.removeprefix("models/")
    for of in lists:
        try:
            return calc_price(tokens, name, genai_request_timestamp=at, **of).total_price
        except LookupError:
            continue
    return None


def _log_nearly_spent(answer: dict[str, Any]) -> None:
    """Log each budget that `reserve_ai_call` reports as nearly spent. The database reports a budget
    only once, so the log is not flooded.
    """
    for budget in answer.get("nearly_spent") or ():
        _LOG.error(
            "[model.budget_low] The budget of %s, USD%s a %s, is running out: USD%s are "
            "needed so far. See `saferoute ai cost`.",
            "language models" if budget["feature"] == "*" else f"models for {budget['feature']}",
            budget["of"],
            budget["period"],
            budget["needed"],
        )
