"""Decide from OSM tags what stops a wheelchair or a pram, and what carries a walker."""

from ops.loading.streets import walkable
from ops.loading.streets.hazards import metres
from ops.loading.tag_rules import Rules, Tags

BARRIERS = (None, "steps", "escalator", "stile", "ladder", "kerb", "narrow", "unfit")
"""The values of core.road_edges.step_barrier."""


def conveyance(tags: Tags, rules: Rules) -> str | None:
    """Return "lift", "escalator" or "moving walkway" for such a way, or None."""
    if rules.lift.matches(tags):
        return "lift"
    if not rules.conveyor.matches(tags):
        return None
    is_escalator = rules.steps.matches(tags) or tags.get("escalator") == "yes"
    return "escalator" if is_escalator else "moving walkway"


def barrier(tags: Tags, rules: Rules, *, crosses_kerb: bool = True) -> str | None:
    """Return which of `BARRIERS` a way or a node is.

    `crosses_kerb` is false for a street or a sidewalk, whose kerb runs along its side.
    """
    if conveyance(tags, rules) == "escalator":
        return "escalator"
    if _has_steps(tags, rules) and not rules.wheelchair_ramp.matches(tags):
        return "steps"
    if rules.stile.matches(tags):
        return "stile"
    if rules.ladder.matches(tags):
        return "ladder"
    if crosses_kerb and is_kerb_low(tags, rules) is False:
        return "kerb"
    if rules.fit_for_wheels.matches(tags):
        return None
    if rules.narrow.matches(tags):
        return "narrow"
    return "unfit" if rules.unfit_for_wheels.matches(tags) else None


def _has_steps(tags: Tags, rules: Rules) -> bool:
    return rules.steps.matches(tags) or tags.get("step_count") not in (None, "0", "no")


def is_kerb_low(tags: Tags, rules: Rules) -> bool | None:
    """Return whether wheels can pass a kerb, or None if the tags show no kerb."""
    is_kerb = tags.get("barrier") == "kerb"
    height = tags.get("kerb:height") or (is_kerb and tags.get("height")) or tags.get("kerb")
    if rules.raised_kerb.matches(tags):
        return False
    if height and (found := metres(height)):
        return max(found) <= rules.highest_kerb_m
    if rules.low_kerb.matches(tags):
        return True
    return rules.fit_for_wheels.matches(tags) if is_kerb or height else None


def is_known_as_fit(tags: Tags, rules: Rules) -> bool:
    """Return whether the map says that a way without a barrier suits wheels."""
    if rules.fit_for_wheels.matches(tags) or rules.wheelchair_ramp.matches(tags):
        return True
    if walkable.is_crossing(tags) and not is_kerb_low(tags, rules):
        return False
    return rules.smooth.matches(tags) and not rules.doubtful_for_wheels.matches(tags)
