"""Decide which areas pass their opening hours on to the ways in them."""

from typing import Any, NamedTuple

from ops.loading.streets import walkable
from ops.loading.streets.walkable import Tags, TimedTags

_PARKS = {
    "leisure": {
        *("park", "garden", "nature_reserve", "recreation_ground", "common"),
        *("playground", "dog_park"),
    },
    "landuse": {"cemetery", "recreation_ground", "village_green", "allotments"},
    "amenity": {"grave_yard"},
}
_ALWAYS_ENCLOSED = {
    "tourism": {"zoo", "theme_park", "aquarium"},
    "leisure": {"water_park", "stadium", "miniature_golf"},
}
_HELP = {"hospital", "police", "fire_station"}
"""The hours of these places are for visitors. A walker who needs help must still reach the door."""


class Grounds(NamedTuple):
    """An area with opening hours. `shape` is a Shapely geometry in degrees."""

    hours: TimedTags
    shape: Any
    is_enclosed: bool


def is_park(tags: Tags) -> bool:
    """Return whether this is a park-like area, whose hours apply even without a fence."""
    return any(tags.get(key) in values for key, values in _PARKS.items())


def is_fence(tags: Tags) -> bool:
    """Return whether a way or an area's outline is a fence, a wall or a hedge."""
    return tags.get("barrier") in walkable.SOLID_BARRIERS or tags.get("fenced") == "yes"


def is_enclosed(tags: Tags) -> bool:
    """Return whether an area's own tags show that it can be locked."""
    if tags.get("building"):
        return tags.get("shop") == "mall" or tags.get("amenity") == "marketplace"
    if tags.get("fee") == "yes" and any(map(tags.get, ("tourism", "historic"))):
        return True
    return is_fence(tags) or any(tags.get(key) in each for key, each in _ALWAYS_ENCLOSED.items())


def hours(tags: Tags) -> TimedTags | None:
    """Return the hours that an area passes on if it is a park or enclosed, or None."""
    found = {key: value for key in walkable.TIMED if (value := tags.get(key))}
    if not found or tags.get("amenity") in _HELP:
        return None
    # A passage under a house stays open when the shop in that house closes.
    if tags.get("building") and not (is_enclosed(tags) or is_park(tags)):
        return None
    if is_park(tags) or found.keys() != {"opening_hours"}:
        found |= {key: value for key in ("access", "foot") if (value := tags.get(key))}
    return TimedTags(tuple(found.items()))
