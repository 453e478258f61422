"""Many small made-up maps in one city. The walk of each leads from (0, 0) to (400, 0) in metres."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import psycopg

from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Point, Sketch, degrees

Scene = Sequence[tuple[str, Sequence[Point]]]
"""The tags and points of each way or, with a single point, node."""
_APART_M = 1000


def load(conninfo: str, folder: Path, scenes: Mapping[str, Scene]) -> None:
    """Import the scenes, each north of the one before."""
    sketch = Sketch()
    joint = ("highway=residential", [(0, 0), (-400, 0), (-400, _APART_M)])
    for number, scene in enumerate(scenes.values()):
        for tags, points in [*scene, joint]:
            moved = [(x, y + number * _APART_M) for x, y in points]
            (sketch.way if len(moved) > 1 else sketch.node)(tags, *moved)
    with psycopg.connect(conninfo) as connection:
        osm.load(owners_conninfo(connection), sketch.write(folder / "scenes.osm"), "Scenes")


def trip(scenes: Mapping[str, Scene], name: str, at: str, is_back: bool = False) -> dict[str, Any]:
    """Return the arguments of safe_routes for a scene's walk."""
    north = list(scenes).index(name) * _APART_M
    start, end = (degrees((x, north)) for x in sorted((0, 400), reverse=is_back))
    names = "from_lon", "from_lat", "to_lon", "to_lat", "depart_at"
    return dict(zip(names, (*start, *end, at), strict=True))


def spoken(walk: dict[str, Any]) -> list[str]:
    """Return the instructions of a walk's guidance, without the departure and the arrival."""
    return [step["maneuver"]["instruction"] for step in walk["guidance"]["legs"][0]["steps"][1:-1]]
