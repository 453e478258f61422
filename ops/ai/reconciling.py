"""Compares a model provider's invoice with the model calls that we recorded."""

from collections.abc import Mapping
from dataclasses import dataclass

import psycopg

from ops.ai.invoices import Invoice, alike

_ROUNDING = 0.01
"""The fraction of our total by which an invoice may differ from it. Some tolerance is needed
because prices are rounded, and a model call at midnight may be billed on either day.
"""
_HALF_A_CENT = 0.005
"""The rounding error allowed for each line of an invoice."""
_CALLS = """
select model, recorded::float8, possibly_more::float8, possibly_less::float8
from core.invoiced_ai_calls(
    %(provider)s, %(begins)s::timestamp at time zone %(zone)s,
    %(ends)s::timestamp at time zone %(zone)s, %(in_tokens)s
)
"""


@dataclass
class _Sum:
    """Our total and the invoice's total, for one model or for all models."""

    model: str
    ours: float = 0
    theirs: float = 0
    more: float = 0
    less: float = 0

    @property
    def difference(self) -> float:
        return self.theirs - self.ours

    @property
    def explained(self) -> float:
        """The part of the difference that has a known cause: model calls whose outcome we never
        learned, and batches that may be billed in the neighbouring period.
        """
        return min(max(self.difference, -self.less), self.more)


@dataclass(frozen=True)
class Comparison:
    """The amounts that we recorded, compared with the amounts that the provider billed."""

    rows: list[Mapping[str, str | float]]
    """One row per model, followed by the total."""
    unexplained: float
    """The unexplained difference, or 0 if it is within the tolerance."""


def compare(connection: psycopg.Connection, invoice: Invoice) -> Comparison | None:
    """Compare an invoice with our model calls in its period. Return None if there were none."""
    values = {
        "provider": invoice.provider,
        "in_tokens": invoice.unit == "tokens",
        "begins": invoice.begins,
        "ends": invoice.ends,
        "zone": invoice.zone,
    }
    total = _Sum("all")
    models: dict[str, _Sum] = {}
    for model, ours, more, less in connection.execute(_CALLS, values):
        for one in (models.setdefault(alike(model), _Sum(model)), total):
            one.ours += ours
            one.more += more
            one.less += less
    if not models:
        return None
    for name, billed in invoice.billed.items():
        for one in (models.setdefault(name, _Sum(name or "not told apart")), total):
            one.theirs += float(billed)
    places = 0 if invoice.unit == "tokens" else 4

    def shown(amount: float) -> float:
        return round(amount, places or None) + 0  # Adding 0 turns -0.0 into 0.0.

    unexplained = abs(total.difference - total.explained)
    if unexplained <= _ROUNDING * total.ours + _HALF_A_CENT * invoice.lines:
        unexplained = 0
    return Comparison(
        [
            {
                "model": one.model,
                "ours": shown(one.ours),
                "theirs": shown(one.theirs),
                "difference": shown(one.difference),
                "explained": shown(one.explained),
            }
            for one in (*(models[name] for name in sorted(models)), total)
        ],
        shown(unexplained),
    )
