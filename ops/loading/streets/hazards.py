"""Detect ways that the map allows on foot but that are too dangerous to route along."""

import re
from collections.abc import Callable

from ops.loading.streets.walkable import PATHS, Tags, has_sidewalk, level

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
_LIMIT_KEYS = ("maxspeed", "maxspeed:forward", "maxspeed:backward")
_ZONE_KEYS = ("maxspeed:type", "source:maxspeed", "zone:maxspeed", "zone:traffic")
_IMPLIED_KMH = {
    **{"rural": 80, "trunk": 80, "motorroad": 80, "expressway": 80},
    **{"national": 97, "nsl_single": 97, "nsl_dual": 113, "none": 130},
}
"""The limits that are written as words, as in "DE:rural".

Rural limits differ between countries, but nearly all are 80 km/h or more.
"""
_WIDE_ROAD_KMH = 60
"""The speed that is assumed for four or more lanes without a sidewalk and without a limit."""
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
    # An ordinary two-way trunk road stays walkable at any speed, because it may be a village's only
    # road. Walks avoid it and warn of it.
    is_divided = highway == "trunk_link" or tags.get("oneway") in ("yes", "-1") or _is_wide(tags)
    is_hostile = highway in _TRUNK and (sidewalk is False or speed_kmh(tags) >= _EXPRESS_KMH)
    return EXPRESSWAY if is_expressway or (is_divided and is_hostile) else None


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
    """Return the highest speed limit in km/h that the tags give or imply, or 0 if they do not."""
    limits = [part for key in _LIMIT_KEYS for part in (tags.get(key) or "").split(";") if part]
    if limits:
        return max(map(_limit_kmh, limits))
    implied = (_IMPLIED_KMH.get((tags.get(key) or "").partition(":")[2], 0) for key in _ZONE_KEYS)
    return max(implied) or (_WIDE_ROAD_KMH if _is_wide(tags) and has_sidewalk(tags) is False else 0)


def _limit_kmh(text: str) -> float:
    if found := _QUANTITY.match(text.strip()):
        return _number(found[1]) * (1.609 if found[2] == "mph" else 1)
    return _IMPLIED_KMH.get(text.rpartition(":")[2].strip(), 0)


def _is_wide(tags: Tags) -> bool:
    lanes = _QUANTITY.match(tags.get("lanes") or "")
    return lanes is not None and _number(lanes[1]) >= 4


def _number(text: str) -> float:
    return float(text.replace(",", "."))
