"""Geometry of areas: paths across squares, and points inside parks.

Walks cross a square on fixed lines around its obstacles, which are not always the shortest.
"""

from typing import Any

import numpy as np
from numpy.typing import NDArray

from ops.loading.streets.arrays import Flags, Floats, Integers, segment_metres
from ops.loading.streets.features import Area, Way

FIRST_ADDED_ID = 2**62
"""Added nodes get ids far above those of OSM, so that none of them is taken for a barrier."""
MOST_ENTRANCES = 40
"""At most this many entrances of a square get straight paths across it. The other entrances are
still connected by the walkable outline.
"""
WORTH_IT = 1.2, 1e-4
"""The thresholds for adding a straight path across a square that has a single outline.

The path is added only if walking along the outline is longer than 1.2 times the path, plus 1e-4
degrees (about 10 m).
"""
_SPACING_M, _MOST_POINTS = 30, 80
"""Short cuts begin about this far apart on an outline, or farther if there would be more points."""
_DETOUR, _SLACK_M, _ENTRANCE_SLACK_M = 1.2, 60, 25
"""Two such points get a short cut if their walk exceeds 1.2 times the straight line plus a slack.

Most walks lead to an entrance. The other pairs have more slack, so that they add fewer edges.
"""
_DETOUR_OF_LEG = 1.05
_BATCH = 32
_LEAST_OUTLINE_M, _LEAST_HOLE_M = 160, 60
_CLEARANCE_M, _GRID_M = 2, 60
"""Paths turn this far from the corners of obstacles, and on a grid within a wide square."""


def is_square(way: Way) -> bool:
    """Return whether a way outlines an area on which a walk may begin anywhere."""
    return way.is_area and way.highway not in ("platform", "corridor") and way.level >= 0


def subdivided(
    sizes: Integers, node: Integers, lonlat: Floats, is_outline: Flags
) -> tuple[Integers, Integers, Floats]:
    """Add nodes to the long sides of squares. Line i consists of the next `sizes[i]` nodes."""
    ends = np.cumsum(sizes)
    at = np.flatnonzero(np.repeat(is_outline, sizes))
    at = at[at + 1 < ends[np.searchsorted(ends, at, "right")]]
    metres = segment_metres(lonlat[np.column_stack((at, at + 1)).ravel()])[::2]
    added = np.clip(np.nan_to_num(metres) / _SPACING_M - 0.5, 0, _MOST_POINTS).astype(np.int64)
    if not added.any():
        return sizes, node, lonlat
    share = np.concatenate([np.arange(1, n + 1) / (n + 1) for n in added[added > 0]])
    at = np.repeat(at, added)
    points = lonlat[at] + share[:, None] * (lonlat[at + 1] - lonlat[at])
    return (
        sizes + np.bincount(np.searchsorted(ends, at, "right"), minlength=len(sizes)),
        np.insert(node, at + 1, FIRST_ADDED_ID + np.arange(len(at))),
        np.insert(lonlat, at + 1, points, axis=0),
    )


def area_within(lines: list[Floats]) -> Any:
    """Return the area that the lines enclose, without its holes.

    The area is empty if the lines do not form a closed ring. Points that are missing from the file
    (NaN) are skipped.
    """
    # Imported late, so that other `saferoute` commands start faster.
    import shapely

    known = [line[~np.isnan(line[:, 0])] for line in lines]
    drawn = [shapely.linestrings(line) for line in known if len(line) > 1]
    if not drawn:
        return shapely.Polygon()
    # Take the union first: it splits lines where they cross, so that a self-crossing outline still
    # encloses an area.
    return shapely.build_area(shapely.union_all(drawn))


def paths(
    outline: list[Floats], entrances: Integers, area: Area
) -> tuple[Integers, Integers, Floats]:
    """Return the paths across an area that avoid its steps, those over them, and the added points.

    `outline` holds the boundary lines, in degrees. A path is a pair of points. Entrances and pairs
    are indexes into the points of all those lines, followed by the added ones.
    """
    import shapely

    pairs, places = _crossings(outline, entrances), np.concatenate(outline)
    if not (area.way and is_square(area.way)):
        return pairs, pairs[:0], places[:0]
    blocked = shapely.STRtree([*area.obstacles, *area.steps])
    direct, hit = blocked.query(shapely.linestrings(places[pairs]), "intersects")
    over_steps = pairs[np.setdiff1d(direct, direct[hit < len(area.obstacles)])]
    pairs, added = _with_short_cuts(outline, entrances, np.delete(pairs, direct, 0), blocked, hit)
    return pairs, over_steps, added


def _crossings(outline: list[Floats], entrances: Integers) -> Integers:
    """Return the pairs of entrances that get a straight path, if no obstacle is in the way."""
    used = _thinned(entrances)
    one, other = (used[side] for side in np.triu_indices(len(used), 1))
    places = np.concatenate(outline)
    straight = np.hypot(*(places[one] - places[other]).T)
    if len(outline) == 1:
        walked = np.concatenate(([0.0], np.cumsum(np.hypot(*np.diff(places, axis=0).T))))
        along = np.abs(walked[one] - walked[other])
        longer, saved = WORTH_IT
        is_worth_it = np.minimum(along, walked[-1] - along) > longer * straight + saved
        one, other = one[is_worth_it], other[is_worth_it]
    pairs = np.column_stack((one, other))
    if not len(pairs):
        return pairs
    import shapely

    area = area_within(outline)
    shapely.prepare(area)
    is_within: NDArray[np.bool_] = shapely.covers(area, shapely.linestrings(places[pairs]))
    return pairs[is_within]


def _thinned(points: Integers) -> Integers:
    return points[:: max(1, -(-len(points) // MOST_ENTRANCES))]


def _with_short_cuts(
    outline: list[Floats], entrances: Integers, pairs: Integers, obstacles: Any, hit: Integers
) -> tuple[Integers, Floats]:
    """Add paths to the `pairs` of `_crossings`, so that no side of a square needs a long detour.

    They serve walks that begin on the square, or that must pass a corner or an obstacle. Shorter
    paths come first, and each is added only if it is still needed (a greedy spanner). `hit` lists
    the obstacles that lie between two entrances.
    """
    import shapely

    places = np.concatenate(outline)
    scale = np.array((111_200 * np.cos(np.radians(places[0, 1])), 111_200))
    xy = (places - places[0]) * scale
    line = np.repeat(np.arange(len(outline)), list(map(len, outline)))
    walked = np.append(0, np.cumsum(np.hypot(*np.diff(xy, axis=0).T) * (np.diff(line) == 0)))
    if not walked[-1] >= _LEAST_OUTLINE_M:  # It is NaN if the file lacks a node.
        return pairs, places[:0]
    points = np.union1d(_thinned(entrances), _landmarks(xy, line, walked))
    if len(points) > 4 * _MOST_POINTS:
        return pairs, places[:0]
    area = area_within(outline)
    shapely.prepare(area)
    inner = _inner_points(area, obstacles, hit, places[0], scale)
    first_inner = len(places)
    points = np.append(points, first_inner + np.arange(len(inner)))
    places, xy = np.vstack((places, inner)), np.vstack((xy, (inner - places[0]) * scale))
    line, walked = np.append(line, -1 - np.arange(len(inner))), np.pad(walked, (0, len(inner)))
    straight = np.linalg.norm(xy[points, None] - xy[points], axis=2)
    along = np.abs(walked[points, None] - walked[points])
    walk = np.where(line[points, None] == line[points], along, np.inf)
    walk[straight == 0] = 0
    one, other = np.searchsorted(points, pairs).T
    walk[one, other] = walk[other, one] = straight[one, other]
    for via in range(len(points)):
        np.minimum(walk, walk[:, via, None] + walk[via], out=walk)

    slack = np.where(np.isin(points, entrances), _ENTRANCE_SLACK_M, _SLACK_M)
    longest = _DETOUR * straight + np.minimum(slack[:, None], slack)
    if len(hit):
        # A walk round an obstacle has several legs, whose detours add up.
        legs = np.ix_(np.isin(points, entrances), points >= first_inner)
        longest[legs] = _DETOUR_OF_LEG * straight[legs] + _ENTRANCE_SLACK_M / 2
    wanted = np.argwhere(np.triu(walk > longest))
    wanted = wanted[inside(area, places[points[wanted]].mean(axis=1))]
    found = [pairs]
    wanted = wanted[np.argsort(straight[tuple(wanted.T)], kind="stable")]
    while len(wanted):
        # Test several paths at once, because a call to shapely costs more than the test itself.
        batch, wanted = wanted[:_BATCH], wanted[_BATCH:]
        lines = shapely.linestrings(places[points[batch]])
        is_free = shapely.covers(area, lines)
        is_free[np.flatnonzero(is_free)[obstacles.query(lines[is_free], "intersects")[0]]] = False
        for a, b in batch[is_free].tolist():
            if walk[a, b] > longest[a, b]:
                found.append(points[[a, b]][None])
                through = walk[:, a, None] + straight[a, b] + walk[b]
                walk = np.minimum(walk, np.minimum(through, through.T))
        wanted = wanted[(walk > longest)[tuple(wanted.T)]]
    # Points within a closed fence are joined only to each other.
    is_reached = np.isfinite(walk[:, points < first_inner]).any(axis=1)
    pairs = np.concatenate(found)
    return pairs[np.isin(pairs[:, 0], points[is_reached])], inner


def _inner_points(
    area: Any, obstacles: Any, hit: Integers, origin: Floats, scale: Floats
) -> Floats:
    """Return the points within a square (in degrees) at which paths may turn.

    They lie off the corners of obstacles that are large or in `hit`, and in wide open spaces.
    """
    import shapely

    free, *shapes = shapely.transform([area, *obstacles.geometries], lambda p: (p - origin) * scale)
    corners = [np.zeros((0, 2))]
    for number in np.argsort(-shapely.length(shapes), kind="stable").tolist():
        if number in hit or shapes[number].length >= _LEAST_HOLE_M:
            around = shapes[number].buffer(_CLEARANCE_M, cap_style="square", join_style="mitre")
            ring = around.simplify(_CLEARANCE_M * 0.75).segmentize(_GRID_M)
            corners.append(np.unique(shapely.get_coordinates(ring), axis=0))
    if shapes:
        free = free.difference(shapely.union_all(shapely.buffer(shapes, 0.5, quad_segs=1)))
    points = np.concatenate(corners)
    points = points[inside(free, points)][:_MOST_POINTS]
    if free.area > _GRID_M**2 and not (middle := free.buffer(-_GRID_M / 2, quad_segs=2)).is_empty:
        step = max(_GRID_M, np.sqrt(middle.envelope.area / _MOST_POINTS))
        low, high = np.reshape(middle.bounds, (2, 2))
        axes = (np.arange(a + (b - a) % step / 2, b, step) for a, b in zip(low, high, strict=True))
        grid = np.stack(np.meshgrid(*axes), axis=-1).reshape(-1, 2)
        points = np.vstack((points, grid[inside(middle, grid)]))
    return np.round(points / scale + origin, 7)


def _landmarks(xy: Floats, line: Integers, walked: Floats) -> Integers:
    """Return the ends, the main corners and evenly spaced points of an outline's lines (metres)."""
    import shapely

    spacing_m = max(_SPACING_M, walked[-1] / _MOST_POINTS)
    found = [np.zeros(0, np.int64)]
    for own in np.split(np.arange(len(line)), np.flatnonzero(np.diff(line)) + 1):
        if (xy[own[0]] == xy[own[-1]]).all() and np.ptp(walked[own]) < _LEAST_HOLE_M:
            continue
        # The third coordinate carries each point's index through the simplification.
        simple = shapely.linestrings(np.column_stack((xy[own], own))).simplify(spacing_m / 6)
        corners = shapely.get_coordinates(simple, include_z=True)[:, 2].astype(np.int64)
        spaced = np.unique(walked[own] // spacing_m, return_index=True)[1]
        found += [_thinned(corners), own[spaced], own[-1:]]
    return np.concatenate(found)


def leads_through(area: Any, lines: list[Floats]) -> list[bool]:
    """Return for each line (in degrees) whether about 20 m of it lie clearly within the area."""
    import shapely

    inner = area.buffer(-3e-5, quad_segs=1)
    shapely.prepare(inner)
    drawn = map(shapely.LineString, lines)
    return [inner.intersects(line) and inner.intersection(line).length > 2e-4 for line in drawn]


def inside(area: Any, places: Floats) -> Integers:
    """Return the indexes of the points (in degrees) that lie in the area."""
    import shapely

    shapely.prepare(area)
    return np.flatnonzero(shapely.contains_xy(area, *places.T))
