"""Decide which areas pass their opening hours on to the ways in them."""

from typing import Any, NamedTuple

from ops.loading.streets import walkable
from ops.loading.streets.walkable import TimedTags
from ops.loading.tag_rules import Rules, Tags


class Grounds(NamedTuple):
    """An area with opening hours. `shape` is a Shapely geometry in degrees."""

    hours: TimedTags
    shape: Any
    is_enclosed: bool


def is_fence(tags: Tags, rules: Rules) -> bool:
    """Return whether a way or an area's outline is a fence, a wall or a hedge."""
    return tags.get("barrier") in rules.wall or tags.get("fenced") == "yes"


def is_enclosed(tags: Tags, rules: Rules) -> bool:
    """Return whether an area's own tags show that it can be locked."""
    if tags.get("building"):
        return rules.mall.matches(tags)
    if tags.get("fee") == "yes" and any(map(tags.get, ("tourism", "historic"))):
        return True
    return is_fence(tags, rules) or rules.enclosed.matches(tags)


def hours(tags: Tags, rules: Rules) -> TimedTags | None:
    """Return the hours that an area passes on if it is a park or enclosed, or None."""
    found = {key: value for key in walkable.TIMED if (value := tags.get(key))}
    if not found or rules.place_of_help.matches(tags):
        return None
    # A passage under a house stays open when the shop in that house closes.
    if tags.get("building") and not (is_enclosed(tags, rules) or rules.park.matches(tags)):
        return None
    if rules.park.matches(tags) or found.keys() != {"opening_hours"}:
        found |= {key: value for key in ("access", "foot") if (value := tags.get(key))}
    return TimedTags(tuple(found.items()))
