"""Decide from an OSM object's tags whether it is a way into a place, or stands in the way."""

from ops.loading.places.tags import Drawing, Tags
from ops.loading.tag_rules import Rules

_HOURS = ("opening_hours", "access:conditional", "foot:conditional", "locked:conditional")


def entrance(tags: Tags, rules: Rules) -> str | None:
    """Return the rank of a node's usable entrance.

    It is main, doubtful (a main one that may be at the back), station, other or private.
    """
    kind, access = tags.get("entrance"), tags.get("foot") or tags.get("access")
    if access in rules.closed_entrance or tags.get("amenity") == "parking_entrance":
        return None
    if tags.get("emergency") == "emergency_ward_entrance":
        return "main"
    if kind in rules.no_entrance or tags.get("exit") == "emergency":
        return None
    if tags.get("railway") in ("subway_entrance", "train_station_entrance"):
        return "station"
    if kind is None:
        return None
    # Residents have the key to a front door, but a locked side door may be nobody's way in.
    if kind == "main":
        is_doubtful = tags.get("locked") == "yes" or tags.get("level", "").startswith("-")
        return "doubtful" if is_doubtful else "main"
    if kind in ("home", "staircase"):
        return "other"
    if tags.get("locked") == "yes":
        return None
    return "other" if _is_public(tags, rules) and kind != "secondary" else "private"


def wheelchair(tags: Tags, rules: Rules, *, is_door: bool) -> str | None:
    """Return whether wheels get in at a door, or into a place: "yes", "limited", "no" or None."""
    # The surface of a place says nothing about its door.
    tags = {
        key.removeprefix("entrance:"): value
        for key, value in tags.items()
        if is_door or key.startswith(("wheelchair", "step_count", "ramp:", "door", "entrance:"))
    }
    # A mapper's verdict outweighs the details, because a single step may have a portable ramp.
    if rules.doubtful_for_wheels.matches_part({"wheelchair": tags.get("wheelchair", "")}):
        return "limited"
    if not rules.fit_for_wheels.matches(tags):
        has_ramp = rules.wheelchair_ramp.matches(tags)
        barriers = rules.unfit_for_wheels, rules.narrow, rules.raised_kerb
        if (rules.has_steps(tags) and not has_ramp) or any(b.matches_part(tags) for b in barriers):
            return "no"
        if not has_ramp:
            return None
    # A door for the staff must not draw visitors away from the main one.
    return "yes" if not is_door or _is_public(tags, rules) else None


def is_open_gate(tags: Tags, rules: Rules) -> bool:
    """Return whether a node lets everybody through a fence at all hours."""
    return (
        tags.get("barrier") in rules.gap_in_fence
        and _is_public(tags, rules)
        and tags.get("locked") != "yes"
        and not any(key in tags for key in _HOURS)
    )


def _is_public(tags: Tags, rules: Rules) -> bool:
    access = tags.get("foot") or tags.get("access")
    return access is None or access in rules.public_entrance


def barrier(tags: Tags, rules: Rules, drawing: Drawing | None) -> str | None:
    """Return the kind of barrier that a line or an outline is on the ground, if it is one."""
    if tags.get("bridge", "no") != "no" or tags.get("location") == "underground":
        return None
    if tags.get("barrier") in rules.fence:
        return "fence"
    if tags.get("natural") == "cliff":
        return "cliff"
    if tags.get("natural") == "coastline" or (drawing and drawing.layer == "water"):
        return None if tags.get("amenity") == "fountain" else "water"
    if drawing and drawing.layer == "railways" and drawing.kind not in ("tram", "monorail"):
        return None if tags.get("embedded") == "yes" else "railway"
    return None
