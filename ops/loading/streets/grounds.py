"""Decide which areas pass their opening hours, their access or their fee on to the ways in them.

The grounds of hospitals, police and fire stations stay open. Grounds do not pass their access on to
through roads, bridges or tunnels.
"""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import numpy as np

from ops.loading.streets import walkable
from ops.loading.streets.arrays import Flags
from ops.loading.streets.edges import Edges
from ops.loading.streets.features import Entry, Way
from ops.loading.streets.walkable import TimedTags
from ops.loading.tag_rules import Rules, Tags

_MARGIN, _LEAST_WITHIN = 3e-5, 2e-4
"""A way is in the grounds if half of it, or about 20 m, lies over 3 m within them (in degrees)."""
_BATCH = 10_000


class Grounds(NamedTuple):
    """An area that is not always open to all. `shape` is a Shapely geometry in degrees."""

    entry: Entry
    shape: Any
    is_enclosed: bool


def is_fence(tags: Tags, rules: Rules) -> bool:
    """Return whether a way or an area's outline is a fence, a wall or a hedge."""
    return tags.get("barrier") in rules.wall or tags.get("fenced") == "yes"


def is_enclosed(tags: Tags, rules: Rules) -> bool:
    """Return whether an area's own tags show that it can be locked."""
    if tags.get("building"):
        return rules.mall.matches(tags)
    if any(map(tags.get, ("tourism", "historic"))) and walkable.charges(tags, rules):
        return True
    return (
        is_fence(tags, rules) or rules.enclosed.matches(tags) or rules.private_grounds.matches(tags)
    )


def keys(rules: Rules) -> set[str]:
    """Return the keys of which an area needs one to have an `entry`."""
    return {*walkable.TIMED, "seasonal", "access", "foot"}.union(
        rules.customers, rules.fee, rules.private_grounds, rules.usually_restricted
    )


def entry(tags: Tags, rules: Rules, *, is_fenced: bool) -> Entry | None:
    """Return who may enter an area and when, or None if that does not restrict its ways."""
    is_park = rules.park.matches(tags)
    hours = _hours(tags, rules) if is_fenced or is_park else None
    # A passage under a house stays open, whoever may enter the house.
    is_house = tags.get("building") and not rules.mall.matches(tags)
    if not is_house and (is_fenced or is_park or rules.grounds.matches(tags)):
        if _is_private(tags, rules):
            return Entry(None, "customers" if rules.place_of_help.matches(tags) else "residents")
        is_paid = walkable.is_for_customers(tags, rules) or walkable.charges(tags, rules)
        if is_paid and not rules.for_vehicles.matches(tags):
            return Entry(hours, "customers")
        if rules.usually_restricted.matches(tags) and not _is_open_to_all(tags, rules):
            return Entry(hours, "customers", is_assumed=True)
    return Entry(hours, "everybody") if hours else None


def _is_open_to_all(tags: Tags, rules: Rules) -> bool:
    return walkable.is_free(tags.get("fee"), rules) or walkable.is_public(tags, rules)


def _is_private(tags: Tags, rules: Rules) -> bool:
    if walkable.opens_at_times(tags, rules) or walkable.access(tags, rules) in rules.allowed:
        return False
    return walkable.forbids(tags, rules) or rules.private_grounds.matches(tags)


def _hours(tags: Tags, rules: Rules) -> TimedTags | None:
    """Return the hours that an area passes on if it is a park or enclosed, or None."""
    if not (hours := tagged_hours(tags, rules)) or rules.place_of_help.matches(tags):
        return None
    # A passage under a house stays open when the shop in that house closes.
    if tags.get("building") and not (is_enclosed(tags, rules) or rules.park.matches(tags)):
        return None
    return hours


def tagged_hours(tags: Tags, rules: Rules) -> TimedTags | None:
    """Return the tags that say when an area is open, or None if it has none."""
    found = {key: value for key in walkable.TIMED if (value := tags.get(key))}
    if not found:
        return walkable.with_season(None, tags) if tags.get("seasonal") else None
    if rules.park.matches(tags) or found.keys() != {"opening_hours"}:
        found |= {key: value for key in ("access", "foot") if (value := tags.get(key))}
    return walkable.with_season(TimedTags(tuple(found.items())), tags)


def edges_within(
    areas: Sequence[Grounds], edges: Edges, ways: Sequence[Way], rules: Rules
) -> Flags:
    """Return for each edge whether it takes on the access of one of these grounds."""
    found = np.zeros(len(edges.way), bool)
    for edge, area in overlaps([area.shape for area in areas], edges):
        found[edge] |= _belongs_to(ways[edges.way[edge]], areas[area], rules)
    return found


def overlaps(shapes: Sequence[Any], edges: Edges) -> Iterator[tuple[int, int]]:
    """Yield the indexes of each edge and each shape that it lies in, as `_MARGIN` defines it."""
    import shapely  # Imported late, so that other `saferoute` commands start faster.

    if not shapes:
        return
    inner = shapely.buffer(shapes, -_MARGIN, quad_segs=1)
    tree = shapely.STRtree(inner)
    for begin in range(0, len(edges.way), _BATCH):
        first, last = edges.spans[begin : begin + _BATCH].T
        sizes = last - first + 1
        line = np.repeat(np.arange(len(sizes)), sizes)
        points = np.arange(len(line)) + (last + 1 - np.cumsum(sizes))[line]
        lines = np.asarray(shapely.linestrings(edges.lonlat[points], indices=line))
        for edge, shape in tree.query(lines, "intersects").T.tolist():
            least = min(_LEAST_WITHIN, lines[edge].length / 2)
            if inner[shape].intersection(lines[edge]).length > least:
                yield begin + edge, shape


def is_minor(way: Way, rules: Rules) -> bool:
    """Return whether a way is a path or a service road, and no sidewalk."""
    return (way.highway in rules.path or way.highway == "service") and not way.is_sidewalk


def _belongs_to(way: Way, area: Grounds, rules: Rules) -> bool:
    """Return whether a way within the outline is part of the grounds, and not a public one."""
    if way.level or way.highway.removesuffix("_link") in rules.through_road:
        return False
    if area.entry.is_assumed and not is_minor(way, rules):
        return False
    if area.is_enclosed:
        # A zoo's paths often have foot=yes, which does not spare anybody the ticket.
        return not way.is_public or area.entry.admits == "customers"
    return not way.is_public and (area.entry.admits == "residents" or is_minor(way, rules))
