"""Load the model, and adapt it to today's prices and to this installation and machine."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import UTC, datetime

from common.settings import settings
from ops.plan import cpu_speed, model
from ops.plan.forecast_options import ranges
from ops.plan.model import Model, Range
from ops.plan.model_prices import with_listed_prices


def load() -> Model:
    """Return the stored model, with this installation's settings and today's prices."""
    stored = model.read(settings().owner_conninfo)
    if "live_connections" in settings().model_fields_set and "live_connections" in stored.inputs:
        most = settings().live_connections
        sockets = replace(stored.inputs["live_connections"], low=most, likely=most, high=most)
        stored = replace(stored, inputs={**stored.inputs, sockets.name: sockets})
    return with_listed_prices(stored, settings(), datetime.now(UTC))


def for_forecast(given: Iterable[str] | None) -> tuple[Model, dict[str, Range]]:
    """Return the model with the speed of the cores, and the inputs that `--set` overrides."""
    known = load()
    changed = ranges(known, given or [])
    return cpu_speed.with_speed(known, changed), changed
