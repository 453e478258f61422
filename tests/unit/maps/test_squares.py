"""Walks cross squares and platforms in a straight line, but not through obstacles on them."""

from pathlib import Path

import numpy as np
import pytest

from ops.loading.streets.network import Streets, cut, read
from ops.loading.tag_rules import Rules
from tests.support.osm_text import Tags, multipolygon, node, way, write_text

PEDESTRIAN = {"highway": "pedestrian"}
OUTLINE = {1: (0, 0), 2: (4, 0), 3: (4, 4), 4: (0, 4)}
STREETS = {5: (-2, 0), 6: (6, 4)}  # The streets meet the square at opposite corners.
FOUNTAIN = {7: (1, 1), 8: (3, 1), 9: (3, 3), 10: (1, 3)}
STEP = 0.0005  # In degrees. Four steps are 222 m at the equator.


def town(rules: Rules, path: Path, *square: str) -> Streets:
    """Build a network with a street to each of two opposite corners of a square."""
    places = {**OUTLINE, **STREETS, **FOUNTAIN}
    nodes = [node(number, STEP * x, STEP * y) for number, (x, y) in places.items()]
    streets = [way(1, [5, 1], {"highway": "residential"}), way(2, [3, 6], PEDESTRIAN)]
    return cut(read(write_text(path / "town.osm", *nodes, *streets, *square), rules), rules)


def walk_m(streets: Streets) -> float:
    """Return the shortest distance across the town in metres, or infinity if there is no way."""
    from scipy.sparse import coo_array
    from scipy.sparse.csgraph import dijkstra

    ends = [
        int(np.hypot(*(streets.vertices - np.array(place) * STEP).T).argmin())
        for place in STREETS.values()
    ]
    shortest: dict[tuple[int, int], float] = {}
    for pair in sorted(zip(streets.length_m, streets.source, streets.target, strict=True)):
        shortest.setdefault((min(pair[1:]), max(pair[1:])), pair[0])
    size = len(streets.vertices)
    links = coo_array((list(shortest.values()), tuple(zip(*shortest, strict=True))), (size, size))
    return float(dijkstra(links, directed=False, indices=ends[0])[ends[1]])


STRAIGHT = 111.0 + 313.8 + 111.3
PAST_THE_FOUNTAIN = 111.3 + 2 * 175.4 + 111.3
ROUND = 111.3 + 4 * 111.0 + 111.3


@pytest.mark.parametrize(
    "tags",
    [
        {"highway": "pedestrian", "area": "yes"},
        {"highway": "footway", "area": "yes"},
        {"railway": "platform"},
        {"public_transport": "platform"},
    ],
    ids=str,
)
def test_a_route_crosses_a_square_or_platform_in_a_straight_line(
    rules: Rules, tmp_path: Path, tags: Tags
) -> None:
    outline = way(3, [1, 2, 3, 4, 1], tags)
    assert walk_m(town(rules, tmp_path, outline)) == pytest.approx(STRAIGHT, abs=1)


@pytest.mark.parametrize("tags", [PEDESTRIAN, {"railway": "platform"}], ids=str)
def test_a_square_drawn_as_a_relation_is_crossed(rules: Rules, tmp_path: Path, tags: Tags) -> None:
    halves = [way(3, [1, 2, 3], {}), way(4, [3, 4, 1], {"barrier": "kerb"})]
    square = multipolygon(1, [3, 4], [], tags)
    assert walk_m(town(rules, tmp_path, *halves, square)) == pytest.approx(STRAIGHT, abs=1)


def test_a_route_does_not_pass_through_a_fountain(rules: Rules, tmp_path: Path) -> None:
    outlines = [way(3, [1, 2, 3, 4, 1], {}), way(4, [7, 8, 9, 10, 7], {"natural": "water"})]
    square = multipolygon(1, [3], [4], PEDESTRIAN)
    assert walk_m(town(rules, tmp_path, *outlines, square)) >= PAST_THE_FOUNTAIN - 1


@pytest.mark.parametrize(
    "obstacle",
    [
        [way(4, [7, 8, 9, 10, 7], {"natural": "water"})],
        [way(4, [7, 8, 9, 10, 7], {"building": "church"})],
        [way(4, [7, 8, 9, 10, 7], {"barrier": "wall"})],
        [way(4, [8, 10], {"barrier": "fence"})],
        [way(4, [7, 8, 9, 10, 7], {}), multipolygon(1, [4], [], {"building": "yes"})],
    ],
    ids=["pond", "church", "wall", "fence", "relation"],
)
def test_a_route_goes_round_what_stands_on_a_square(
    rules: Rules, tmp_path: Path, obstacle: list[str]
) -> None:
    square = way(3, [1, 2, 3, 4, 1], {**PEDESTRIAN, "area": "yes"})
    assert PAST_THE_FOUNTAIN - 1 <= walk_m(town(rules, tmp_path, square, *obstacle)) < ROUND - 40


@pytest.mark.parametrize(
    "tags", [{"building": "roof"}, {"building": "yes", "layer": "-1"}], ids=str
)
def test_what_is_above_or_below_a_square_is_no_obstacle(
    rules: Rules, tmp_path: Path, tags: Tags
) -> None:
    square = way(3, [1, 2, 3, 4, 1], {**PEDESTRIAN, "area": "yes"})
    streets = town(rules, tmp_path, square, way(4, [7, 8, 9, 10, 7], tags))
    assert walk_m(streets) == pytest.approx(STRAIGHT, abs=1)


def test_a_walk_can_turn_in_the_middle_of_a_wide_square(rules: Rules, tmp_path: Path) -> None:
    streets = town(rules, tmp_path, way(3, [1, 2, 3, 4, 1], {**PEDESTRIAN, "area": "yes"}))
    assert np.hypot(*(streets.vertices - 2 * STEP).T).min() < STEP


def test_a_street_round_a_block_is_not_a_square(rules: Rules, tmp_path: Path) -> None:
    block = way(3, [1, 2, 3, 4, 1], PEDESTRIAN)
    assert walk_m(town(rules, tmp_path, block)) == pytest.approx(ROUND, abs=1)


def test_a_closed_square_is_not_crossed(rules: Rules, tmp_path: Path) -> None:
    halves = [way(3, [1, 2, 3], {}), way(4, [3, 4, 1], {})]
    square = multipolygon(1, [3, 4], [], {**PEDESTRIAN, "access": "no"})
    assert walk_m(town(rules, tmp_path, *halves, square)) == np.inf


def test_a_square_with_an_incomplete_outline_can_still_be_walked_round(
    rules: Rules, tmp_path: Path
) -> None:
    """Node 99 of the outline is missing from the file, as happens at the edge of an extract."""
    halves = [way(3, [1, 2, 3], {}), way(4, [3, 99, 4, 1], {})]
    park = way(5, [7, 8, 99, 7], {"leisure": "park", "opening_hours": "06:00-21:00"})
    square = multipolygon(1, [3, 4, 98], [], PEDESTRIAN)
    assert walk_m(town(rules, tmp_path, *halves, park, square)) <= ROUND + 1


def test_a_platform_that_nothing_leads_to_is_left_out(rules: Rules, tmp_path: Path) -> None:
    """If an unconnected platform were kept, a route that starts at a bus stop could snap to the
    platform and find no way off it.
    """
    stop = way(3, [7, 8], {"public_transport": "platform"})
    assert "platform" not in {way.highway for way in town(rules, tmp_path, stop).ways}
