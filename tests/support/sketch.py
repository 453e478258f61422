"""A made-up map that is drawn in metres."""

import math
from pathlib import Path

from tests.support.osm_text import node, way, write_text

Point = tuple[float, float]
LON, LAT = -3.5, 52.6
_NORTH = 111_270
_EAST = 111_550 * math.cos(math.radians(LAT))


def degrees(point: Point) -> Point:
    return round(LON + point[0] / _EAST, 7), round(LAT + point[1] / _NORTH, 7)


def metres(position: Point) -> Point:
    return (position[0] - LON) * _EAST, (position[1] - LAT) * _NORTH


class Sketch:
    """Ways that share a point are joined. Tags are written as "key=value|key=value"."""

    def __init__(self) -> None:
        self._nodes: dict[Point, str] = {}
        self._ways: list[tuple[str, tuple[Point, ...]]] = []

    def node(self, tags: str, point: Point) -> None:
        self._nodes[point] = tags

    def way(self, tags: str, *points: Point) -> None:
        self._ways.append((tags, points))
        self._nodes = dict.fromkeys(points, "") | self._nodes

    def box(self, tags: str, west: float, south: float, east: float, north: float) -> None:
        self.way(tags, (west, south), (east, south), (east, north), (west, north), (west, south))

    def write(self, path: Path) -> Path:
        ids = {point: n for n, point in enumerate(self._nodes, 1)}
        return write_text(
            path,
            *(node(ids[p], *degrees(p), _parsed(tags)) for p, tags in self._nodes.items()),
            *(
                way(n, [ids[p] for p in points], _parsed(tags))
                for n, (tags, points) in enumerate(self._ways, 1)
            ),
        )


def _parsed(tags: str) -> dict[str, str]:
    return dict(tag.split("=") for tag in tags.split("|") if tag)
