"""Compute the hours at which a city's ways and gates are closed to walkers."""

from collections.abc import Callable, Iterator
from typing import NamedTuple

import numpy as np

from ops.loading.schedule import Clock
from ops.loading.streets import walkable
from ops.loading.streets.hours import Hours, Ranges
from ops.loading.streets.network import Streets
from ops.loading.streets.squares import inside
from ops.loading.streets.walkable import Tags, TimedTags

Rule = Callable[[Tags], bool]


class Closure(NamedTuple):
    """The hours at which an edge or a vertex of `Streets` is closed.

    `closed` maps each month (1 to 12) to the times of the week that are closed in that month. Each
    is a range (start, end) in minutes since Monday 00:00.
    """

    edge: int | None
    vertex: int | None
    closed: dict[int, Ranges]


def closures(streets: Streets, clock: Clock) -> tuple[list[Closure], int]:
    """Return all closures, and the number of ignored conditions.

    A condition in an OSM tag is ignored if it is not a time, as in `no @ (wet)`.
    """
    hours = Hours(clock)
    # Cache the computed hours, because many ways have the same tags.
    found: dict[tuple[TimedTags, Rule], dict[int, Ranges]] = {}
    every = []
    for edge, vertex, tags, rule in (*_gates(streets), *_ways(streets), *_parks(streets)):
        if (tags, rule) not in found:
            found[tags, rule] = hours.closed(tags, rule)
        if found[tags, rule]:
            every.append(Closure(edge, vertex, found[tags, rule]))
    return every, len(hours.left_out)


def _gates(streets: Streets) -> Iterator[tuple[None, int, TimedTags, Rule]]:
    for vertex, tags in streets.gates.items():
        yield None, vertex, tags, walkable.closes if tags.get("barrier") else walkable.forbids


def _ways(streets: Streets) -> Iterator[tuple[int, None, TimedTags, Rule]]:
    has_hours = np.array([way.hours is not None for way in streets.ways])
    for edge in np.flatnonzero(has_hours[streets.way]).tolist():
        if hours := streets.ways[streets.way[edge]].hours:
            yield edge, None, hours, _refuses


def _refuses(tags: Tags) -> bool:
    return walkable.refusal(tags) is not None


def _parks(streets: Streets) -> Iterator[tuple[int, None, TimedTags, Rule]]:
    """Yield each path in a park, with the park's opening hours.

    A path is in a park if its midpoint is. Paths that have opening hours of their own are skipped.
    """
    if not streets.parks:
        return
    is_path = np.array([way.highway in walkable.PATHS and not way.hours for way in streets.ways])
    paths = np.flatnonzero(is_path[streets.way])
    middle = (streets.first[paths] + streets.last[paths] - 1) // 2
    places = (streets.lonlat[middle] + streets.lonlat[middle + 1]) / 2
    for hours, area in streets.parks:
        for path in paths[inside(area, places)].tolist():
            yield path, None, hours, walkable.forbids
