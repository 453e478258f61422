"""Look up the prices of language models in genai-prices, the library that the workers use."""

import math
from dataclasses import replace
from datetime import UTC, datetime, time
from typing import Any

from common.settings import Settings
from ops.plan.model import Model, Price

_SOURCE = "genai-prices"
_TOKENS = 1000
"""The price is looked up for this number of tokens, and then scaled to a million tokens.

Looking up a million directly would be wrong for models that charge more per token for very long
prompts.
"""


def with_listed_prices(model: Model, settings: Settings, now: datetime) -> Model:
    """Return the capacity model with today's prices of the configured language models.

    `core.plan_prices` stores the default language models' prices as of the release, because the SQL
    forecast `ops.plan` can only read them from there. This function replaces those stored prices
    with current ones, but keeps any price that an operator has edited.
    """
    prices = (_current(each, settings, now) if _is_listed(each) else each for each in model.prices)
    return replace(model, prices=tuple(prices))


def _is_listed(price: Price) -> bool:
    if not price.source.startswith(_SOURCE):
        return False
    then = datetime.combine(price.as_of, time(), UTC)
    return math.isclose(price.price, _listed(price.item, price.detail, then, provider_id="google"))


def _current(price: Price, settings: Settings, now: datetime) -> Price:
    is_openai = settings.ai_provider == "openai"
    name = settings.ai_light_model if "_light_" in price.item else settings.ai_strong_model
    if name is None and is_openai:
        return replace(price, price=0, detail="no model")
    name = (name or price.detail).removeprefix("models/")
    listed = (
        _listed(price.item, name, now, provider_api_url=settings.ai_url) if settings.ai_url else 0
    )
    listed = listed or _listed(
        price.item, name, now, provider_id="openai" if is_openai else "google"
    )
    if not listed:
        return replace(price, detail=f"{price.detail}, because genai-prices does not list {name}")
    return replace(price, price=listed, detail=name, source=_SOURCE, as_of=now.date())


def _listed(item: str, name: str, at: datetime, **provider: Any) -> float:
    """Return the price of a million input or output tokens, or 0 if it is not listed."""
    from genai_prices import Usage, calc_price  # Imported late, to keep other commands fast.

    is_input = item.endswith("_input")
    usage = Usage(input_tokens=_TOKENS * is_input, output_tokens=_TOKENS * (not is_input))
    try:
        cost = calc_price(usage, name, genai_request_timestamp=at, **provider).total_price
    except LookupError:
        return 0
    return float(cost * 1_000_000 / _TOKENS)
