"""The houses, shops, water and railway of the demo city. Adding them changes no street."""

from collections import Counter
from collections.abc import Callable, Mapping
from math import sqrt

from ops.loading.demo.street_map import Block, Map

Point = tuple[float, float]

CENTRE_M = 600
"""Every block (a segment of a street) within this many metres of the centre has houses on both
sides.

Farther out, one block in five has a single address, and the others have none.
"""
_PLACES: tuple[tuple[Point, Mapping[str, str]], ...] = (
    ((-150, 250), {"amenity": "pub", "name": "The Swan", "opening_hours": "12:00-01:00"}),
    ((250, 100), {"amenity": "bar", "name": "Lantern Bar", "opening_hours": "We-Su 18:00-03:00"}),
    ((-700, -650), {"amenity": "pub", "name": "The Miller's Arms"}),
    ((100, 400), {"amenity": "pharmacy", "name": "Wex Pharmacy", "opening_hours": "08:00-22:00"}),
    ((-350, 100), {"amenity": "police", "name": "Wexbourne Police", "opening_hours": "24/7"}),
    ((900, 900), {"amenity": "hospital", "name": "St Anne's Hospital", "opening_hours": "24/7"}),
    ((450, 450), {"shop": "convenience", "name": "Night Owl Stores", "opening_hours": "24/7"}),
    ((-200, -700), {"shop": "supermarket", "name": "Larder", "opening_hours": "07:00-23:00"}),
    ((0, 150), {"amenity": "cafe", "name": "Café Léonie", "opening_hours": "Mo-Sa 08:00-18:00"}),
    ((-900, 600), {"amenity": "school", "name": "Priory School"}),
)
_SETTLEMENTS = (
    (0, 50, "city", "Wexbourne"),
    (1_700, 1_500, "suburb", "Beacon Hill"),
    (-1_400, 700, "suburb", "Westfield"),
    (-300, -1_200, "suburb", "Southbank"),
)


def add(city: Map, river: Callable[[float], float], platform: Point) -> None:
    """Add the places to a finished street map.

    `river(east)` returns how many metres north of the centre the river is at that point. `platform`
    is the position of the station's platform.
    """
    blocks = [block for block in city.blocks() if _is_built_up(block, river)]
    _add_houses(city, blocks)
    for near, tags in _PLACES:
        block = min(blocks, key=lambda block: _distance(block.start, near))
        east, north = _beside(block, 0.2, 10)
        city.node(east, north, **tags, **{"addr:street": block.street})
    for east, north, kind, name in _SETTLEMENTS:
        city.node(east, north, place=kind, name=name)

    eastings = [-2_280 + 60.0 * step for step in range(77)]
    banks = [(x, river(x) + 18) for x in eastings] + [(x, river(x) - 18) for x in eastings[::-1]]
    _add_area(city, banks, {"natural": "water", "water": "river"})

    x, y = platform
    hours = "05:00-00:30"
    city.node(x + 20, y + 6, railway="station", name="Wexbourne Central", opening_hours=hours)
    city.line([(x - 2_600, y - 315), (x + 2_000, y + 260)], {"railway": "rail"})


def _add_houses(city: Map, blocks: list[Block]) -> None:
    """Number the houses along each street: odd on the left, even on the right."""
    passed: Counter[str] = Counter()
    for block in blocks:
        passed[block.street] += 1
        is_central = _distance(block.start, (0, 0)) < CENTRE_M
        for side in (1, -1):
            number = 2 * passed[block.street] - (side > 0)
            tags = {"addr:street": block.street, "addr:housenumber": str(number)}
            if is_central:
                corners = ((0.35, 9), (0.65, 9), (0.65, 21), (0.35, 21))
                outline = [_beside(block, along, side * away) for along, away in corners]
                _add_area(city, outline, {"building": "house", **tags})
            elif number % 10 == 2:
                east, north = _beside(block, 0.5, side * 14)
                city.node(east, north, **tags)


def _add_area(city: Map, outline: list[Point], tags: Mapping[str, str]) -> None:
    nodes = [city.node(*corner) for corner in outline]
    city.way([*nodes, nodes[0]], tags)


def _is_built_up(block: Block, river: Callable[[float], float]) -> bool:
    """Return whether a block gets houses. Bridges, river paths and the island do not."""
    ends = (block.start, block.end)
    is_dry = all(abs(north - river(east)) > 50 and east < 2_600 for east, north in ends)
    return is_dry and 25 < _distance(*ends) < 110


def _beside(block: Block, along: float, left_m: float) -> Point:
    """Return the point at the fraction `along` of the block, `left_m` metres to its left."""
    (x1, y1), (x2, y2) = block.start, block.end
    left = left_m / _distance(block.start, block.end)
    return x1 + (x2 - x1) * along - (y2 - y1) * left, y1 + (y2 - y1) * along + (x2 - x1) * left


def _distance(one: Point, other: Point) -> float:
    # Use sqrt instead of hypot, whose result may differ between machines.
    return sqrt((one[0] - other[0]) ** 2 + (one[1] - other[1]) ** 2)
