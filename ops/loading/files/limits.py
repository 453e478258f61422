"""The limit on a file's points, which applies before its shapes are built."""

import json
from typing import Any

from ops.loading.files.errors import FileError

_MOST_POINTS = 10_000_000


def check_points(count: int) -> None:
    """Raise FileError if a file with this many points is too large."""
    if count > _MOST_POINTS:
        raise FileError(f"has more than {_MOST_POINTS:,} points: simplify its outlines")


def check_topology(text: str) -> None:
    """Raise FileError if the shapes of a TopoJSON file have too many points.

    Any number of shapes may share an arc, so a file of 1.5 MB can describe gigabytes.
    """
    try:
        topology = json.loads(text, object_pairs_hook=_in_lower_case, strict=False)
    except ValueError as error:
        raise FileError(f"is cut off or damaged: {error}. Download it again") from error
    if isinstance(arcs := topology.get("arcs"), list):
        sizes = [len(arc) if isinstance(arc, list) else 0 for arc in arcs]
        objects = topology.get("objects")
        check_points(
            _points(list(objects.values()) if isinstance(objects, dict) else objects, sizes)
        )


def _in_lower_case(members: list[tuple[str, Any]]) -> dict[str, Any]:
    """Spell the names that we look up in lower case, because GDAL accepts them in any case."""
    known = ("arcs", "objects", "geometries")
    return {name.lower() if name.lower() in known else name: value for name, value in members}


def _points(part: Any, sizes: list[int]) -> int:
    """Count the points of a geometry, an arc's number, or a list of these. Arc ~n is n reversed."""
    if isinstance(part, dict):
        return _points([part.get("arcs"), part.get("geometries")], sizes)
    if isinstance(part, list):
        return sum(_points(each, sizes) for each in part)
    if isinstance(part, int) and (arc := max(part, ~part)) < len(sizes):
        return sizes[arc]
    return 0
