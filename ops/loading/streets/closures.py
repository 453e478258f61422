"""Compute the hours at which a city's ways and gates are closed to walkers."""

from collections.abc import Iterator
from itertools import compress
from typing import NamedTuple

import numpy as np

from ops.loading.schedule import Clock
from ops.loading.streets import walkable
from ops.loading.streets.features import Way
from ops.loading.streets.hours import Hours, Ranges, Test, has_dates
from ops.loading.streets.network import Streets
from ops.loading.streets.squares import inside, leads_through
from ops.loading.streets.walkable import TimedTags
from ops.loading.tag_rules import Rules, Tags


class Closure(NamedTuple):
    """The hours at which an edge or a vertex of `Streets` is closed.

    `closed` maps each month (1 to 12) to the times of the week that are closed in that month. Each
    is a range (start, end) in minutes since Monday 00:00, or since 1970 for certain dates.
    """

    edge: int | None
    vertex: int | None
    closed: dict[int, Ranges]


def closures(streets: Streets, rules: Rules, clock: Clock) -> tuple[list[Closure], int]:
    """Return all closures, and the number of ignored conditions.

    A condition in an OSM tag is ignored if it is not a time, as in `no @ (wet)`.
    """
    hours = Hours(clock, rules)
    # Cache the computed hours, because many ways have the same tags.
    found: dict[tuple[TimedTags, Test], dict[int, Ranges]] = {}
    every = []
    of_areas = dict.fromkeys((*_parks(streets, rules), *_car_parks(streets, rules)))
    for edge, vertex, tags, test in (*_gates(streets), *_ways(streets), *of_areas):
        if (tags, test) not in found:
            found[tags, test] = hours.closed(tags, test)
        if found[tags, test]:
            every.append(Closure(edge, vertex, found[tags, test]))
    return every, len(hours.left_out)


def _gates(streets: Streets) -> Iterator[tuple[None, int, TimedTags, Test]]:
    for vertex, tags in streets.gates.items():
        yield None, vertex, tags, walkable.closes


def _ways(streets: Streets) -> Iterator[tuple[int, None, TimedTags, Test]]:
    has_hours = np.array([bool(way.hours or way.season) for way in streets.ways])
    for edge in np.flatnonzero(has_hours[streets.way]).tolist():
        way = streets.ways[streets.way[edge]]
        if way.hours:
            yield edge, None, way.hours, _refuses_residents if way.is_private else _refuses
        if way.season:
            yield edge, None, way.season, walkable.forbids


def _refuses_residents(tags: Tags, rules: Rules) -> bool:
    return walkable.refusal(tags, rules, is_resident=True) is not None


def _refuses(tags: Tags, rules: Rules) -> bool:
    return walkable.refusal(tags, rules) is not None


def _parks(streets: Streets, rules: Rules) -> Iterator[tuple[int, None, TimedTags, Test]]:
    """Yield each path in a park or in other grounds, with their opening hours.

    A path is in the grounds if its midpoint is. Enclosed grounds also close their service roads,
    and the ways on the ground that lead through them with another part.
    """
    if not any(each.entry.hours for each in streets.grounds):
        return
    may_close = np.array([_closes_with_grounds(way, rules) for way in streets.ways])
    edges = np.flatnonzero(may_close[streets.way])
    middle = (streets.first[edges] + streets.last[edges] - 1) // 2
    places = (streets.lonlat[middle] + streets.lonlat[middle + 1]) / 2
    lon, lat = places.T
    reach = streets.length_m[edges] / (110_000 * np.cos(np.radians(lat)))
    left, bottom, right, top = lon - reach, lat - reach, lon + reach, lat + reach
    for (hours, _, _), area, is_enclosed in streets.grounds:
        if not hours:
            continue
        west, south, east, north = area.bounds
        near = np.flatnonzero((left <= east) & (right >= west) & (bottom <= north) & (top >= south))
        ways = {edge: streets.ways[streets.way[edge]] for edge in edges[near].tolist()}
        found = set(edges[near[inside(area, places[near])]].tolist())
        if is_enclosed:
            others = [edge for edge, way in ways.items() if edge not in found and not way.level]
            lines = [streets.lonlat[streets.first[e] : streets.last[e] + 1] for e in others]
            found.update(compress(others, leads_through(area, lines)))
        for edge in sorted(found):
            ends = [streets.first[edge], streets.last[edge]]
            if ways[edge].level and not len(inside(area, streets.lonlat[ends])):
                continue  # This bridge or tunnel only passes over or under the grounds.
            if is_enclosed or ways[edge].highway != "service":
                yield edge, None, hours, walkable.forbids


def _car_parks(streets: Streets, rules: Rules) -> Iterator[tuple[int, None, TimedTags, Test]]:
    for edge, _, hours in streets.in_car_parks:
        if hours and _closes_with_grounds(streets.ways[streets.way[edge]], rules):
            yield edge, None, hours, walkable.forbids


def _closes_with_grounds(way: Way, rules: Rules) -> bool:
    """Return whether a way is a public path or service road without regular hours of its own."""
    if way.is_private or not (way.highway in rules.path or way.highway == "service"):
        return False
    if way.hours is None or way.hours.get(walkable.ASSUMED):
        return True
    return has_dates(way.hours) and not way.hours.get("opening_hours")
