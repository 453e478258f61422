"""A demo walker's watched and shared walk, much faster than real time."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from math import ceil, cos, hypot, radians
from typing import Any, Self, cast

from ops.cli.demo.people import Person
from saferoute_client import Walk
from saferoute_client.schemas import Trip

LEAST_PLACES = 24
_APART_M = 20


@dataclass
class Outing:
    """A walk in progress along the safest route."""

    walker: Person
    walk: Walk
    routes: list[dict[str, Any]]
    """The features of `safe_routes`, from the shortest to the safest."""
    link: str
    """The link with which friends watch."""
    places: list[tuple[float, float]]
    passed: int = 0
    """How many of the places have been sent."""

    @classmethod
    async def start(cls, walker: Person, trip: dict[str, float]) -> Self:
        """Ask for routes, and start, watch and share a walk along the safest."""
        routes = (await walker.call("safe_routes", **trip))["features"]
        line = routes[-1]["geometry"]
        walk = await walker.api.start_walk(cast(Trip, trip), route=line)
        await walk.received()
        share = await walker.call("share_journey", journey_id=walk.id, show_route=True)
        return cls(walker, walk, routes, share["link"], places_along(line["coordinates"]))

    @property
    def position(self) -> tuple[float, float]:
        """The walker's longitude and latitude."""
        return self.places[max(self.passed - 1, 0)]

    async def advance_to(self, count: int) -> None:
        """Walk on until `count` places are passed, and send them in one call."""
        ahead, now = self.places[self.passed : count], datetime.now(UTC)
        points = [
            {
                "recorded_at": now - timedelta(milliseconds=len(ahead) - nth),
                "lon": lon,
                "lat": lat,
                "speed_mps": 1.3,
            }
            for nth, (lon, lat) in enumerate(ahead)
        ]
        await self.walker.call("record_points", journey_id=self.walk.id, points=points)
        self.passed += len(ahead)


def places_along(corners: list[list[float]]) -> list[tuple[float, float]]:
    """Interpolate points along the route, close enough not to be rejected as GPS jumps."""
    places = [(corners[0][0], corners[0][1])]
    for (lon, lat, *_), (next_lon, next_lat, *_) in pairwise(corners):
        metres = 111_320 * hypot((next_lon - lon) * cos(radians(lat)), next_lat - lat)
        parts = max(ceil(metres / _APART_M), ceil(LEAST_PLACES / (len(corners) - 1)))
        places += [
            (lon + (next_lon - lon) * part / parts, lat + (next_lat - lat) * part / parts)
            for part in range(1, parts + 1)
        ]
    return places
