"""The cost of an expensive RPC call: how many ordinary calls it counts as in a rate limit. The
rules are in `core.call_costs`.
"""

import math
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

_POLYLINE_CHARACTERS = 5  # the average number of characters per position in a polyline


@dataclass(frozen=True, slots=True)
class Cost:
    """One row of `core.call_costs`."""

    argument: str
    measure: str
    default_size: float
    largest_size: float
    exponent: float
    largest_cost: int
    timeout_s: float

    def of(self, named: Mapping[str, Any]) -> int:
        """Return how many ordinary calls a call with these arguments counts for."""
        size = self._size(named.get(self.argument))
        if not 0 < size <= self.largest_size:
            # If the size is outside the allowed range, the SQL function rejects the call at once,
            # so the call costs only 1. A call with too many positions is the exception, and gets
            # the largest cost. We only estimate the number of positions, so the function may still
            # accept that call.
            return self.largest_cost if self.measure == "positions" and size > 0 else 1
        return math.ceil(self.largest_cost * math.pow(size / self.largest_size, self.exponent)) or 1

    def timeout(self, cost: int) -> float:
        """Return the extended timeout (`timeout_s`) for an expensive call, whose `cost` is at least
        a quarter of `largest_cost`. Return 0 for a cheaper call, which keeps the normal timeout.
        """
        return self.timeout_s if 4 * cost >= self.largest_cost else 0

    def _size(self, value: Any) -> float:
        if value is None:
            return self.default_size
        if self.measure == "positions":
            text = str(value)
            is_geojson = "coordinates" in text
            return text.count("[") if is_geojson else len(text) / _POLYLINE_CHARACTERS
        try:
            return float(value)
        except TypeError, ValueError:
            # Assume the largest size, because PostgreSQL may accept a number that Python cannot
            # parse, such as 0x3c.
            return self.largest_size
