"""Repair the outlines of areas, and reject those that would keep GEOS busy for minutes."""

import math
from dataclasses import dataclass, field
from typing import Any

from ops.loading.files import limits
from ops.loading.files.errors import FileError

NO_POLYGON = "it is a point or a line"
_MOST_POINTS = 1_000_000
_MOST_CROSSINGS, _MOST_CROSSINGS_IN_FILE = 1000, 20_000
_LONGEST_OUTLINE = 500
"""The limit of an outline's length, in diagonals of its bounding box."""
_MOST_NEIGHBOURS = 200
_MOST_SQUARE_DEGREES = 1000  # About the size of Brazil and Argentina together.


@dataclass
class Outlines:
    """The valid polygons, and why the other shapes are left out, by their index in the file."""

    polygons: dict[int, Any] = field(default_factory=dict)
    left_out: dict[int, str] = field(default_factory=dict)
    repaired: list[int] = field(default_factory=list)


def are_projected(shapes: Any) -> bool:
    """Return whether most shapes lie wholly outside the range of degrees."""
    import numpy as np
    import shapely

    bounds = shapely.bounds(shapes)
    bounds = bounds[np.isfinite(bounds).all(axis=1)]
    is_outside = (bounds[:, :2] > 360) | (bounds[:, 2:] < -360)
    return bool(2 * is_outside.any(axis=1).sum() > len(bounds))


def repair(shapes: Any) -> Outlines:
    """Make valid polygons of shapes in degrees. Raises FileError if the file exceeds a limit."""
    import shapely

    limits.check_points(shapely.get_num_coordinates(shapes).sum())
    found, all_crossings = Outlines(), 0
    for row, shape in enumerate(shapes):
        if fault := _fault(shape):
            found.left_out[row] = fault
            continue
        polygon = _polygons(shape)
        if not polygon.is_valid:
            all_crossings += (crossings := _crossings(polygon))
            if all_crossings > _MOST_CROSSINGS_IN_FILE:
                raise FileError(
                    f"has outlines that cross themselves more than {_MOST_CROSSINGS_IN_FILE:,} "
                    "times in all: check the order of their points"
                )
            if crossings > _MOST_CROSSINGS:
                found.left_out[row] = f"it meets itself more than {_MOST_CROSSINGS:,} times"
                continue
            polygon = _made_valid(polygon)
            found.repaired.append(row)
        if polygon.area > _MOST_SQUARE_DEGREES:
            found.left_out[row] = f"it covers more than {_MOST_SQUARE_DEGREES:,} square degrees"
        elif polygon.area > 0:
            found.polygons[row] = polygon
        else:
            found.left_out[row] = "its outline encloses nothing"
    most = _MOST_NEIGHBOURS * len(found.polygons) // 2
    if _count_pairs(list(found.polygons.values()), "intersects", most) > most:
        raise FileError(
            f"has shapes that meet more than {_MOST_NEIGHBOURS} others on average: import areas "
            "that lie side by side"
        )
    return found


def _fault(shape: Any) -> str | None:
    """Return why no repair of the shape is tried, or None."""
    import shapely

    if shape is None or shape.is_empty:
        return "its outline is missing or unreadable"
    if shapely.get_dimensions(shape) < 2:
        return NO_POLYGON
    points = shapely.get_coordinates(shape)
    if len(points) > _MOST_POINTS:
        return f"it has more than {_MOST_POINTS:,} points"
    if not (abs(points) <= (180, 90)).all():
        return "it has a point that is no longitude and latitude"
    if shape.length > _LONGEST_OUTLINE * math.dist(points.min(axis=0), points.max(axis=0)):
        return f"its outline is more than {_LONGEST_OUTLINE} times as long as it is wide"
    return None


def _polygons(shape: Any) -> Any:
    """Return a collection's polygons as one multipolygon, without its labels and lines."""
    import shapely

    if shape.geom_type.endswith("Polygon"):
        return shape
    members = shape.geoms if shape.geom_type == "GeometryCollection" else []
    return shapely.MultiPolygon([p for each in members for p in shapely.get_parts(_polygons(each))])


def _made_valid(polygon: Any) -> Any:
    import shapely

    # The default method would cut a hole where two parts overlap. But only that method saves a
    # polygon whose hole is listed before its outer ring.
    valid = shapely.make_valid(polygon, method="structure", keep_collapsed=False)
    return _polygons(shapely.make_valid(polygon) if valid.is_empty else valid)


def _crossings(polygon: Any) -> int:
    import numpy as np
    import shapely

    rings = shapely.get_rings(shapely.get_parts(polygon))
    points, ring = shapely.get_coordinates(rings, return_index=True)
    is_segment = (ring[:-1] == ring[1:]) & (points[:-1] != points[1:]).any(axis=1)
    segments = shapely.linestrings(np.stack([points[:-1], points[1:]], axis=1)[is_segment])
    # A ring that is drawn over and over crosses nothing, but takes as long to repair.
    most = _MOST_NEIGHBOURS * len(segments) // 2
    if _count_pairs(segments, None, most) > most:
        return _MOST_CROSSINGS + 1
    return _count_pairs(segments, "crosses", _MOST_CROSSINGS)


def _count_pairs(shapes: Any, predicate: str | None, most: int) -> int:
    """Count the pairs whose boxes meet and that fulfil `predicate`, but stop at `most` + 1."""
    import shapely

    tree, count, step = shapely.STRtree(shapes), 0, 20
    for start in range(0, len(shapes), step):
        first, second = tree.query(shapes[start : start + step], predicate)
        count += int((start + first < second).sum())
        if count > most:
            return most + 1
    return count
