"""Detect ways that the map allows on foot but that are too dangerous to route along."""

import re
from collections.abc import Callable

from ops.streets.walkable import PATHS, Tags, has_sidewalk, level

CAR_TUNNEL = "a car tunnel without a sidewalk"
EXPRESSWAY = "an expressway without a sidewalk"
DEEP_FORD = "a deep ford"

_TRUNK = {"trunk", "trunk_link"}
_MAIN = {"primary", "primary_link", "secondary", "secondary_link", "tertiary_link"}
_NOT_FOR_CARS = PATHS | {"platform", "crossing", "elevator"}
_LONGEST_MAIN_UNDERPASS_M, _LONGEST_UNDERPASS_M = 50, 150
"""Car tunnels up to 50 m long on main roads, and up to 150 m on other roads, stay walkable unless
the road is fast or tagged as having no sidewalk. Such short tunnels are underpasses, and most have
a sidewalk that nobody has mapped.
"""
_EXPRESS_KMH = 80
_DEEPEST_M = 0.2
_QUANTITY = re.compile(r"(\d*[.,]?\d+)\s*(cm|mph|ft|feet|in|'|\")?")
_METRES = {"cm": 0.01, "ft": 0.3048, "feet": 0.3048, "'": 0.3048, "in": 0.0254, '"': 0.0254}


def hazard(tags: Tags, length_m: Callable[[], float]) -> str | None:
    """Return why a way is too dangerous to walk, or None. `length_m` is called only for tunnels."""
    if is_deep_ford(tags):
        return DEEP_FORD
    highway = tags.get("highway")
    if highway is None or highway in _NOT_FOR_CARS:
        return None
    is_tunnel, is_expressway = level(tags) < 0, tags.get("expressway") == "yes"
    if not (is_tunnel or is_expressway or highway in _TRUNK):
        return None
    sidewalk = has_sidewalk(tags)
    if sidewalk or (sidewalk is None and tags.get("foot") in ("yes", "designated")):
        return None
    if is_tunnel:
        longest_m = _LONGEST_MAIN_UNDERPASS_M if highway in _MAIN else _LONGEST_UNDERPASS_M
        # Assume that traffic on a one-way main road is fast. In a tunnel, such a road is usually a
        # carriageway that passes under a junction.
        is_fast = highway in _TRUNK or (highway in _MAIN and tags.get("oneway") in ("yes", "-1"))
        if sidewalk is False or is_fast or length_m() > longest_m:
            return CAR_TUNNEL
    if is_expressway or (
        highway in _TRUNK and (sidewalk is False or speed_kmh(tags) >= _EXPRESS_KMH)
    ):
        return EXPRESSWAY
    return None


def is_deep_ford(tags: Tags) -> bool:
    """Return whether a way or a node leads through water that is more than ankle-deep."""
    if tags.get("ford") in (None, "no", "stepping_stones"):
        return False
    # A number without a unit takes the unit of the last number in the tag, so that the 20 in "20-60
    # cm" is in centimetres. If the last number has no unit either, the unit is metres.
    depths = _QUANTITY.findall(tags.get("depth") or "")
    return any(
        _number(depth) * _METRES.get(unit or depths[-1][1], 1) > _DEEPEST_M
        for depth, unit in depths
    )


def speed_kmh(tags: Tags) -> float:
    """Return the speed limit in km/h, or 0 if the map gives no number."""
    found = _QUANTITY.match(tags.get("maxspeed") or "")
    return _number(found[1]) * (1.609 if found[2] == "mph" else 1) if found else 0


def _number(text: str) -> float:
    return float(text.replace(",", "."))
