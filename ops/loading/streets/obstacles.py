"""Find what stands on squares without being cut out of them: buildings, ponds and fences."""

from collections.abc import Iterable, Iterator
from itertools import product
from typing import Any

import numpy as np

from ops.loading.streets import walkable
from ops.loading.streets.arrays import Floats
from ops.loading.streets.features import Area, Lines
from ops.loading.streets.squares import area_within, is_square
from ops.loading.streets.walkable import Tags

KEYS = ("building", "barrier", "natural", "amenity", "landuse")
_CELL = 10_000
"""The side of a grid cell in degrees times 10^7, which is about 100 m."""
_OVERLAP = 3e-6
"""A building that reaches less than this many degrees (30 cm) into a square only borders it."""


def is_solid(tags: Tags) -> bool:
    """Return whether nobody can walk through an area."""
    return (
        tags.get("building") not in (None, "no", "roof", "carport", "bridge")
        or tags.get("natural") == "water"
        or tags.get("amenity") == "fountain"
        or tags.get("landuse") == "construction"
    ) and _is_on_ground(tags)


def _is_on_ground(tags: Tags) -> bool:
    is_raised = any(
        tags.get(key) not in (None, "0") for key in ("min_height", "building:min_level")
    )
    is_buried = bool(tags.get("building")) and (tags.get("layer") or "").startswith("-")
    return not is_raised and not is_buried and walkable.level(tags) == 0


def on_squares(areas: list[Area], lines: Lines, ways: Iterable[Any]) -> dict[int, list[Any]]:
    """Return the obstacles of each square, by its index in `areas`. `ways` are those of osmium."""
    squares = {n: a for n, a in enumerate(areas) if a.way and is_square(a.way) and not a.way.level}
    if not squares:
        return {}
    obstacles = _Obstacles(dict(zip(squares, _shapes(squares.values(), lines), strict=True)))
    obstacles.read(ways)
    for shape in _shapes((area for area in areas if area.is_solid), lines):
        obstacles.add(shape)
    return obstacles.found


def _shapes(areas: Iterable[Area], lines: Lines) -> Iterator[Any]:
    start = np.append(0, np.cumsum(lines.sizes))
    for area in areas:
        parts = (slice(start[line], start[line + 1]) for line in area.lines)
        outline = [np.column_stack((lines.x[part], lines.y[part])) / 1e7 for part in parts]
        yield area_within([line[np.abs(line[:, 1]) <= 90] for line in outline])


class _Obstacles:
    """Collects the obstacles of each square. `squares` maps a key to an area, in degrees."""

    def __init__(self, squares: dict[int, Any]) -> None:
        import shapely  # Imported late, so that other `saferoute` commands start faster.

        self.found: dict[int, list[Any]] = {}
        self._keys = [key for key, area in squares.items() if not area.is_empty]
        self._tree = shapely.STRtree([squares[key] for key in self._keys])
        self._cells: set[tuple[int, int]] = set()
        boxes = shapely.bounds(self._tree.geometries) * 1e7 // _CELL
        for west, south, east, north in boxes.astype(int).tolist():
            if (east - west) * (north - south) < 10_000:  # Anything larger is a mapping error.
                self._cells.update(product(range(west - 2, east + 3), range(south - 1, north + 2)))

    def read(self, ways: Iterable[Any]) -> None:
        """Add those of osmium's ways that are obstacles."""
        import shapely

        for way in ways:
            nodes = way.nodes
            # Most ways are houses far from any square, so one corner must be enough to skip them.
            if len(nodes) < 2 or not (self._is_near(nodes[0]) or "barrier" in way.tags):
                continue
            tags = way.tags
            is_area = len(nodes) > 3 and way.is_closed() and is_solid(tags)
            is_fence = tags.get("barrier") in walkable.SOLID_BARRIERS and _is_on_ground(tags)
            if is_area or (is_fence and any(map(self._is_near, nodes))):
                line = _line(nodes)
                if (np.abs(line) <= (180, 90)).all():
                    self.add(shapely.polygons(line) if is_area else shapely.linestrings(line))

    def _is_near(self, node: Any) -> bool:
        return (node.x // _CELL, node.y // _CELL) in self._cells

    def add(self, shape: Any) -> None:
        """Note an area or a fence with each square on which it stands."""
        for number in self._tree.query(shape).tolist():
            square = self._tree.geometries[number]
            if shape.area:
                part = shape.buffer(-_OVERLAP, join_style="mitre").buffer(0).intersection(square)
            else:
                part = shape.intersection(square.buffer(-_OVERLAP, join_style="mitre"))
            # A square that lies mostly within a building or a lake is a hall, a roof or a pier.
            if not part.is_empty and part.area < square.area * 0.7:
                self.found.setdefault(self._keys[number], []).append(part)


def _line(nodes: Any) -> Floats:
    return np.array([(nodes[i].x, nodes[i].y) for i in range(len(nodes))]) / 1e7
