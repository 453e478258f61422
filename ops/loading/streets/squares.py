"""Geometry of areas: paths across squares, and points inside parks."""

from typing import Any

import numpy as np
from numpy.typing import NDArray

Integers = NDArray[np.int64]
Floats = NDArray[np.float64]

MOST_ENTRANCES = 40
"""At most this many entrances of a square get straight paths across it. The other entrances are
still connected by the walkable outline.
"""
WORTH_IT = 1.2, 1e-4
"""The thresholds for adding a straight path across a square that has a single outline.

The path is added only if walking along the outline is longer than 1.2 times the path, plus 1e-4
degrees (about 10 m).
"""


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


def crossings(outline: list[Floats], entrances: Integers) -> Integers:
    """Return the pairs of entrances that get a straight path across a square.

    `outline` holds the square's boundary lines, in degrees. Each entrance is an index into the
    points of all those lines, concatenated.
    """
    used = entrances[:: max(1, -(-len(entrances) // MOST_ENTRANCES))]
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


def inside(area: Any, places: Floats) -> Integers:
    """Return the indexes of the points (in degrees) that lie in the area."""
    import shapely

    shapely.prepare(area)
    return np.flatnonzero(shapely.contains_xy(area, *places.T))
