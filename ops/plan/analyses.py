"""Analyses that need more than one forecast: sensitivity and savings."""

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from ops.plan.forecast_options import ForecastOptions
from ops.plan.formulas import Values
from ops.plan.model import Model, Range
from ops.shared.errors import OperatorError

_UTILISATIONS = (0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7)
"""The CPU utilisations that `cheapest` tries. They stop at 0.7, because the latency formula does
not hold above that.
"""


def sensitivity(model: Model, options: ForecastOptions, quantity: str) -> list[dict[str, object]]:
    """Rank the inputs by how much of a quantity's uncertainty each of them explains.

    An input's share is the squared rank correlation between its samples and the quantity's samples.
    Rank correlation is a valid measure here, because the formulas are monotonic in each input.
    """
    found = options.forecast(model)
    ranks = _ranks(found.values[quantity])
    rows = []
    for name, each in model.inputs.items():
        # A scenario may multiply the input by a random factor. Formulas can use the multiplied
        # value (`NAME`) or the original value (`NAME_usually`), so correlate both with the quantity
        # and keep the stronger correlation.
        for values in (found.values[name], found.values[f"{name}_usually"]):
            if np.ptp(values) == 0:
                continue
            share = float(np.corrcoef(_ranks(values), ranks)[0, 1]) ** 2
            rows.append((share, name, each))
    best: dict[str, tuple[float, Range]] = {}
    for share, name, each in rows:
        if share > best.get(name, (0.0, each))[0]:
            best[name] = (share, each)
    return [
        {
            "input": name,
            "explains": round(share, 3),
            "low": each.low,
            "likely": each.likely,
            "high": each.high,
            "meaning": model.inputs[name].meaning,
        }
        for name, (share, each) in sorted(best.items(), key=lambda item: -item[1][0])
    ]


def _ranks(values: Values) -> Values:
    """Return the rank of each value."""
    places = np.empty(len(values))
    places[np.argsort(values)] = np.arange(len(values))
    return places


def cheapest(model: Model, options: ForecastOptions, most_ms: float) -> dict[str, object]:
    """Return the cheapest provider and CPU utilisation at which route searches are fast enough.

    Fast enough means that the median forecast of `search_p99_ms` is at most `most_ms`. Raise
    OperatorError if no combination achieves that.
    """
    found = []
    for provider in _providers(model, options):
        # Try each utilisation: a higher one needs fewer cores, but makes searches wait longer.
        for busy in _UTILISATIONS:
            known = replace(
                options,
                provider=provider,
                given={**options.given, "utilisation": Range(busy, busy, busy)},
            )
            forecast = known.forecast(model)
            if forecast.share("search_p99_ms", 50) <= most_ms:
                found.append(
                    {
                        "provider": provider,
                        "utilisation": busy,
                        "cores": forecast.share("app_cores", 50)
                        + forecast.share("database_cores", 50),
                        "search_p99_ms": forecast.share("search_p99_ms", 50),
                        "USD_a_month": forecast.share("machines_cost", 50),
                    }
                )
    if not found:
        idle_ms = options.forecast(model).share("search_ms_alone", 50)
        raise OperatorError(
            f"no machine answers 99 of 100 searches within {most_ms:g} ms: a route search takes "
            f"{idle_ms:.0f} ms even on an idle machine. Allow more time"
        )
    return min(found, key=lambda row: (row["USD_a_month"], row["search_p99_ms"]))


def savings(model: Model, options: ForecastOptions) -> Iterator[dict[str, object]]:
    """Yield how much each cost-cutting option would save per month, if applied on its own.

    The options include another provider, another deployment shape and a shorter retention.
    """
    found, prices = options.forecast(model), model.prices_of(options.provider)
    usual = found.share("total_cost", 50)
    for provider in _providers(model, options):
        if provider != options.provider:
            cost = replace(options, provider=provider).forecast(model).share("total_cost", 50)
            yield _saving(f"machines of {provider}", usual, cost)
    shape, app_cores = options.shape_of(model), found.values["app_cores"]
    for other in model.shapes.values():
        if other != shape and model.offers(options.provider, other):
            cost = replace(options, shape=other.shape).forecast(model).share("total_cost", 50)
            yield _saving(f"--shape {other.shape}. {other.meaning}", usual, cost)
    # Only a cluster can use spot machines, because no other deployment shape survives the loss of a
    # machine. Likewise, only a cluster gets the reservation discount on its database cores, because
    # no other shape runs PostgreSQL on separate rented machines.
    discounts = [("reserved", "machines reserved for a year", app_cores)]
    if shape.shape == "cluster":
        discounts = [
            (
                "reserved",
                "machines reserved for a year",
                app_cores + found.values["database_cores"],
            ),
            ("spot", "spot machines for everything but PostgreSQL", app_cores),
        ]
    for kind, words, cores in discounts:
        less = cores * (prices["core_month"].price - prices[f"core_month_{kind}"].price)
        cost = float(np.percentile(found.values["total_cost"] - less, 50))
        yield _saving(words, usual, cost)
    for words, name, factor in (
        ("half the retention", "retention_days", 0.5),
        ("half the positions a minute", "positions_a_minute", 0.5),
        ("codes by e-mail instead of texts, for half of the people", "codes_a_user", 0.5),
        ("half the texts to each contact of an alert", "texts_a_contact", 0.5),
        ("half the warnings by push instead of texts", "warnings_a_walk", 0.5),
        ("no review by the strong model", "ai_review_share", 0.0),
    ):
        known = options.given.get(name, model.inputs[name])
        less_of_it = Range(known.low * factor, known.likely * factor, known.high * factor)
        changed = replace(options, given={**options.given, name: less_of_it})
        yield _saving(words, usual, changed.forecast(model).share("total_cost", 50))


def _providers(model: Model, options: ForecastOptions) -> list[str]:
    return [each for each in model.providers if model.offers(each, options.shape_of(model))]


def _saving(words: str, usual: float, cost: float) -> dict[str, object]:
    return {
        "lever": words,
        "USD_a_month": round(cost, 2),
        "saves": round(usual - cost, 2),
        "saves_percent": round(100 * (usual - cost) / usual, 1),
    }
