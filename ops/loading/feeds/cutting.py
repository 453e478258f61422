"""Cut a city out of a larger map, in memory that depends only on the size of the city.

osmium's own id sets are bitmaps over the whole range of ids, which take 1.6 GB for the nodes of any
town. Sorted arrays take 8 bytes for each object that is kept.

Cutting takes about two minutes for each 100 MB of the larger map.
"""

from array import array
from bisect import bisect_left
from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path
from typing import Any

import numpy as np
import osmium
from osmium.osm import NODE, RELATION, WAY

from ops.loading.feeds.datasets import Box
from ops.shared.progress import bar

_PROGRESS_STEP = 10_000


def cut(whole: Path, box: Box, target: Path) -> None:
    """Keep the nodes in the box, the whole ways that touch it, and the relations of both."""
    west, south, east, north = (round(degrees * 1e7) for degrees in box)
    inside, beyond, ways = array("q"), array("q"), array("q")
    for node in _read(whole, NODE, "1 of 5: finding its nodes"):
        at = node.location
        if west <= at.x <= east and south <= at.y <= north:
            inside.append(node.id)
    is_inside = _membership(inside)
    for way in _read(whole, WAY, "2 of 5: finding its ways"):
        nodes = way.nodes
        outside = [node.ref for node in nodes if not is_inside(node.ref)]
        if len(outside) < len(nodes):
            ways.append(way.id)
            beyond.extend(outside)
    is_needed, is_kept_way = _membership(inside + beyond), _membership(ways)
    has_member = {"n": is_inside, "w": is_kept_way}
    with osmium.SimpleWriter(str(target)) as writer:
        for node in _read(whole, NODE, "3 of 5: writing nodes"):
            if is_needed(node.id):
                writer.add_node(node)
        for way in _read(whole, WAY, "4 of 5: writing ways"):
            if is_kept_way(way.id):
                writer.add_way(way)
        for relation in _read(whole, RELATION, "5 of 5: writing relations"):
            members = islice(relation.members, len(relation.members))
            if any(each.type != "r" and has_member[each.type](each.ref) for each in members):
                writer.add_relation(relation)


def _read(path: Path, kind: Any, step: str) -> Iterator[Any]:
    with bar(f"Cutting out the city, {step}") as advance, osmium.io.Reader(str(path), kind) as file:
        for count, entity in enumerate(osmium.OsmFileIterator(file), start=1):
            yield entity
            if count % _PROGRESS_STEP == 0:
                advance(_PROGRESS_STEP)


def _membership(ids: array[int]) -> Callable[[int], bool]:
    """Sort the ids in place, and return a function that tests whether an id is among them."""
    np.asarray(ids).sort()
    count = len(ids)
    return lambda number: (at := bisect_left(ids, number)) < count and ids[at] == number
