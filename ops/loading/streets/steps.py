"""Decide from OSM tags what stops a wheelchair or a pram, and what carries a walker.

A way without a barrier is known to be step-free if it has `wheelchair=yes`, or is paved or smooth.
A paved crossing also needs low kerbs on both sides. A width under 90 cm, or a doubtful barrier such
as a chain, makes the whole way unknown. So does a slope, a rough surface or such a sidewalk.
"""

import math
import re

from ops.loading.streets import walkable
from ops.loading.streets.hazards import metres
from ops.loading.tag_rules import Rules, Tags

BARRIERS = (None, "steps", "escalator", "stile", "ladder", "kerb", "narrow", "unfit", "difficult")
"""The values of core.road_edges.step_barrier."""
_SLOPE = re.compile(r"(\d*[.,]?\d+)(?:\s*(?::|in)\s*([1-9]\d*(?:\.\d+)?))?")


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
    if rules.has_steps(tags) and not rules.wheelchair_ramp.matches(tags):
        return "steps"
    if rules.stile.matches_part(tags):
        return "stile"
    if rules.ladder.matches_part(tags):
        return "ladder"
    if crosses_kerb and is_kerb_low(tags, rules) is False:
        return "kerb"
    if _is_broken_lift(tags, rules):
        return "unfit"
    if rules.fit_for_wheels.matches(tags):
        return None
    if rules.narrow.matches_part(tags) or _clear_width_m(tags, rules) < rules.narrowest_passage_m:
        return "narrow"
    return "unfit" if rules.unfit_for_wheels.matches_part(tags) else None


def _is_broken_lift(tags: Tags, rules: Rules) -> bool:
    if rules.lift.matches(tags):
        return rules.out_of_order.matches(tags) or rules.not_in_use.matches(tags)
    return tags.get("disused:highway") in rules.lift.get("highway", ())


def _clear_width_m(tags: Tags, rules: Rules) -> float:
    """Return the width of a way, a door or the gap in a barrier; infinity if it is not tagged."""
    keys = ["maxwidth:physical", "door:width", "opening"]
    kind = tags.get("barrier")
    if kind:
        keys.append("maxwidth")
    # The width of a bollard or a block is its own, and not that of the gap beside it.
    if not kind or kind in rules.gate:
        keys += ["width", "est_width"]
    least = math.inf
    for text in filter(None, map(tags.get, keys)):
        # Feet and inches add up, as in 2'6".
        width = sum(metres(text)) if "'" in text or "ft" in text else min(metres(text), default=0)
        least = min(least, width or math.inf)
    return least


def is_kerb_low(tags: Tags, rules: Rules) -> bool | None:
    """Return whether wheels can pass a kerb, or None if the tags show no kerb."""
    is_kerb = "kerb" in (tags.get("barrier") or "")
    height = tags.get("kerb:height") or (is_kerb and tags.get("height")) or tags.get("kerb")
    if rules.raised_kerb.matches_part(tags):
        return False
    if height and (found := metres(height)):
        return max(found) <= rules.highest_kerb_m
    if rules.low_kerb.matches(tags):
        return True
    return rules.fit_for_wheels.matches(tags) if is_kerb or height else None


def _slope_percent(tags: Tags) -> float:
    """Return the steeper of the slopes along and across a way, or 0."""
    return max(_percent((tags.get(key) or "").lower()) for key in ("incline", "incline:across"))


def _percent(text: str) -> float:
    """Return the steepest slope in a value such as "-8 %", "5-12%", "10°" or "1:12", or 0."""
    slope = max(
        (
            float(rise.replace(",", ".")) * (100 / float(run) if run else 1)
            for rise, run in _SLOPE.findall(text)
        ),
        default=0,
    )
    is_angle = any(unit in text for unit in ("°", "º", "deg"))
    return 100 * math.tan(math.radians(min(slope, 89))) if is_angle else slope


def _is_soft_or_steep(tags: Tags, rules: Rules) -> bool:
    return (
        rules.difficult_for_wheels.matches_part(tags)
        or _slope_percent(tags) > rules.steepest_slope_percent
    )


def is_difficult(tags: dict[str, str], rules: Rules, *, is_street: bool = False) -> bool:
    """Return whether a way is so soft or steep that wheels should take another."""
    if rules.fit_for_wheels.matches(tags) or rules.wheelchair_ramp.matches(tags):
        return False
    if not is_street:
        return _is_soft_or_steep(tags, rules)
    # Sidewalks have the slope of their street, but not its surface.
    shared = {"incline": tags.get("incline", "")} if walkable.has_sidewalk(tags, rules) else tags
    sides = (shared | _sidewalk(tags, side) for side in ("left", "right"))
    return all(rules.unfit_for_wheels.matches_part(s) or is_difficult(s, rules) for s in sides)


def is_known_as_fit(tags: dict[str, str], rules: Rules) -> bool:
    """Return whether a tag says that a way without a barrier suits wheels, and none denies it."""
    if rules.wheelchair_ramp.matches(tags) and rules.has_steps(tags):
        return True  # The other tags describe the steps beside the ramp.
    parts = tags, _sidewalk(tags, "left"), _sidewalk(tags, "right")
    if any(_speaks_against(part, rules) for part in parts if part):
        return False
    if rules.fit_for_wheels.matches(tags) or rules.wheelchair_ramp.matches(tags):
        return True
    if walkable.is_crossing(tags) and not is_kerb_low(tags, rules):
        return False
    return rules.smooth.matches(tags)


def _sidewalk(tags: dict[str, str], side: str) -> dict[str, str]:
    """Return the tags of one sidewalk, such as surface=sett for sidewalk:left:surface=sett."""
    return {
        key.removeprefix(prefix): value
        for prefix in ("footway:", "sidewalk:", "sidewalk:both:", f"sidewalk:{side}:")
        for key, value in tags.items()
        if key.startswith(prefix)
    }


def _speaks_against(tags: Tags, rules: Rules) -> bool:
    return (
        bool(barrier(tags, rules, crosses_kerb=False))
        or rules.unfit_for_wheels.matches_part(tags)
        or _is_soft_or_steep(tags, rules)
        or is_doubtful(tags, rules)
    )


def is_doubtful(tags: Tags, rules: Rules) -> bool:
    """Return whether a way, a door or a barrier may stop some wheelchairs."""
    return not rules.fit_for_wheels.matches(tags) and (
        rules.doubtful_for_wheels.matches_part(tags)
        or _clear_width_m(tags, rules) < rules.ample_passage_m
        or _slope_percent(tags) > rules.gentle_slope_percent
    )
