"""Detect ways that the map allows on foot but that are too dangerous to route along."""

import re
from collections.abc import Callable

from ops.loading.streets.walkable import has_sidewalk, is_for_cars, level
from ops.loading.tag_rules import Rules, Tags

CAR_TUNNEL = "a car tunnel without a sidewalk"
EXPRESSWAY = "an expressway without a sidewalk"
DEEP_FORD = "a deep ford"

_LIMIT_KEYS = ("maxspeed", "maxspeed:forward", "maxspeed:backward")
_ZONE_KEYS = ("maxspeed:type", "source:maxspeed", "zone:maxspeed", "zone:traffic")
_QUANTITY = re.compile(r"(\d*[.,]?\d+)\s*(mm|cm|mph|ft|feet|in|'|\")?")
_METRES = {
    "mm": 0.001,
    "cm": 0.01,
    "ft": 0.3048,
    "feet": 0.3048,
    "'": 0.3048,
    "in": 0.0254,
    '"': 0.0254,
}


def hazard(tags: Tags, rules: Rules, length_m: Callable[[], float]) -> str | None:
    """Return why a way is too dangerous to walk, or None. `length_m` is called only for tunnels."""
    if is_deep_ford(tags, rules):
        return DEEP_FORD
    highway = tags.get("highway")
    if highway is None or not is_for_cars(highway, rules):
        return None
    is_tunnel, is_expressway = level(tags) < 0, rules.expressway.matches(tags)
    is_trunk = rules.trunk_road.matches(tags)
    if not (is_tunnel or is_expressway or is_trunk):
        return None
    sidewalk = has_sidewalk(tags, rules)
    if sidewalk or (sidewalk is None and tags.get("foot") in ("yes", "designated")):
        return None
    if is_tunnel:
        is_busy = rules.busy_road.matches(tags)
        longest_m = rules.longest_busy_underpass_m if is_busy else rules.longest_underpass_m
        # Assume that traffic on a one-way main road is fast. In a tunnel, such a road is usually a
        # carriageway that passes under a junction.
        is_fast = is_trunk or (is_busy and tags.get("oneway") in ("yes", "-1"))
        if sidewalk is False or is_fast or length_m() > longest_m:
            return CAR_TUNNEL
    # An ordinary two-way trunk road stays walkable at any speed, because it may be a village's only
    # road. Walks avoid it and warn of it.
    is_divided = (
        highway == "trunk_link" or tags.get("oneway") in ("yes", "-1") or _is_wide(tags, rules)
    )
    is_hostile = is_trunk and (sidewalk is False or speed_kmh(tags, rules) >= rules.expressway_kmh)
    return EXPRESSWAY if is_expressway or (is_divided and is_hostile) else None


def is_deep_ford(tags: Tags, rules: Rules) -> bool:
    """Return whether a way or a node leads through water that is more than ankle-deep."""
    if tags.get("ford") in (None, "no", "stepping_stones"):
        return False
    return any(depth > rules.deepest_ford_m for depth in metres(tags.get("depth") or ""))


def metres(text: str) -> list[float]:
    """Return the lengths in a tag's value.

    A number without a unit takes the unit of the last number, so that the 20 in "20-60 cm" is in
    centimetres. If the last number has no unit either, the unit is metres.
    """
    found = _QUANTITY.findall(text)
    return [_number(length) * _METRES.get(unit or found[-1][1], 1) for length, unit in found]


def speed_kmh(tags: Tags, rules: Rules) -> float:
    """Return the highest speed limit in km/h that the tags give or imply, or 0 if they do not."""
    limits = [part for key in _LIMIT_KEYS for part in (tags.get(key) or "").split(";") if part]
    if limits:
        return max(_limit_kmh(limit, rules) for limit in limits)
    implied = (
        rules.implied_kmh.get((tags.get(key) or "").partition(":")[2], 0) for key in _ZONE_KEYS
    )
    return max(implied) or (
        rules.wide_road_kmh if _is_wide(tags, rules) and has_sidewalk(tags, rules) is False else 0
    )


def _limit_kmh(text: str, rules: Rules) -> float:
    if found := _QUANTITY.match(text.strip()):
        return _number(found[1]) * (1.609 if found[2] == "mph" else 1)
    return rules.implied_kmh.get(text.rpartition(":")[2].strip(), 0)


def _is_wide(tags: Tags, rules: Rules) -> bool:
    lanes = _QUANTITY.match(tags.get("lanes") or "")
    return lanes is not None and _number(lanes[1]) >= rules.wide_road_lanes


def _number(text: str) -> float:
    return float(text.replace(",", "."))
