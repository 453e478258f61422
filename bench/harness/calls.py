"""The arguments of the calls that several benchmarks make."""

import math
from collections.abc import Iterable

CONSOLE_OPTIONS = {
    "guidance": {
        "language": "en",
        "voice_units": "metric",
        "guided": "safest",
        "annotations": False,
        "banner_instructions": False,
        "overview": "false",
        "details": False,
    }
}
"""The arguments that web/console/plan/walks.js adds to a call of `safe_routes`."""


def trip_between(ends: Iterable[float]) -> dict[str, float]:
    """Name the four coordinates of a trip as `safe_routes` does."""
    return dict(zip(("from_lon", "from_lat", "to_lon", "to_lat"), ends, strict=True))


def tile_at(lon: float, lat: float, zoom: int) -> tuple[int, int]:
    """Return the column and row of the map tile that contains a position."""
    x = (lon + 180) / 360
    y = (1 - math.asinh(math.tan(math.radians(lat))) / math.pi) / 2
    return int(x * 2**zoom), int(y * 2**zoom)
