"""Tests how OSM ways are split into the edges of a street network.

The tests use small maps, and identify each edge by its two end nodes.
"""

from pathlib import Path

import numpy as np
import pytest

from ops.loading.streets.network import TOO_SHORT, Streets, cut, read
from ops.loading.tag_rules import Rules
from ops.shared.errors import OperatorError
from tests.support.small_map import FOOTWAY, STEP, write_map


def network(rules: Rules, path: Path, *ways, **options) -> Streets:
    return cut(read(write_map(path, ways, **options), rules), rules)


def grid_edges(streets: Streets) -> list[tuple[int, int]]:
    """Return the two end nodes of every edge as node ids of the test grid, sorted."""
    column, row = np.rint((streets.vertices - (7.4, 43.7)) / STEP).astype(int).T
    name = 10 * column + row
    edges = zip(name[streets.source].tolist(), name[streets.target].tolist(), strict=True)
    return sorted(edges)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "small.osm.pbf"


def test_ways_are_split_where_they_meet(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10, 20], FOOTWAY), ([11, 10], FOOTWAY))
    assert grid_edges(streets) == [(0, 10), (10, 20), (11, 10)]
    assert len(streets.vertices) == 4


def test_a_bend_that_no_other_way_shares_does_not_become_a_vertex(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10, 11], FOOTWAY))
    assert grid_edges(streets) == [(0, 11)]
    # The lengths of 0.001 degrees of longitude and latitude at 43.7 N on the ellipsoid.
    assert streets.length_m == pytest.approx([80.61 + 111.11], abs=0.02)


def test_ways_that_cross_without_a_shared_node_do_not_meet(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 20], FOOTWAY), ([10, 11], FOOTWAY))
    assert grid_edges(streets) == [(0, 20), (10, 11)]


def test_a_motorway_is_left_out_and_counted(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10], FOOTWAY), ([10, 20], {"highway": "motorway"}))
    assert grid_edges(streets) == [(0, 10)]
    assert (streets.ways_read, streets.rejected.total()) == (2, 1)


def test_a_closed_barrier_disconnects_the_two_sides_of_a_way(rules: Rules, path: Path) -> None:
    ways = ([0, 10, 20], FOOTWAY)
    assert grid_edges(network(rules, path, ways)) == [(0, 20)]
    walled = network(rules, path, ways, tagged={10: {"barrier": "wall"}})
    assert grid_edges(walled) == [(0, 10), (10, 20)]
    assert len(walled.vertices) == 4  # The wall's node is split, with one vertex on each side.
    assert sorted(walled.component.tolist()) == [1, 2]


def test_a_closed_barrier_at_a_junction_disconnects_all_its_ways(rules: Rules, path: Path) -> None:
    ways = (([0, 10], FOOTWAY), ([10, 20], FOOTWAY), ([10, 11], FOOTWAY))
    streets = network(rules, path, *ways, tagged={10: {"barrier": "gate", "access": "no"}})
    assert len(streets.vertices) == 6


def test_a_closed_loop_is_cut_in_two(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10, 11, 1, 0], FOOTWAY), ([0, 20], FOOTWAY))
    assert grid_edges(streets) == [(0, 11), (0, 20), (11, 0)]
    assert (streets.source != streets.target).all()


def test_a_way_that_touches_itself_is_cut_there(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10, 20, 21, 11, 10], FOOTWAY))
    assert grid_edges(streets) == [(0, 10), (10, 21), (21, 10)]


def test_a_way_that_doubles_back_to_its_start_becomes_two_edges_not_a_loop(
    rules: Rules, path: Path
) -> None:
    assert grid_edges(network(rules, path, ([0, 10, 0], FOOTWAY))) == [(0, 10), (10, 0)]


def test_no_edge_spans_a_node_that_is_missing_from_the_file(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10, 20, 30, 40], FOOTWAY), missing=[20])
    assert grid_edges(streets) == [(0, 10), (30, 40)]


def test_a_way_with_only_one_of_its_nodes_in_the_file_is_rejected(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 10], FOOTWAY), ([20, 30], FOOTWAY), missing=[30])
    assert grid_edges(streets) == [(0, 10)]
    assert streets.rejected == {TOO_SHORT: 1}


def test_repeated_nodes_create_no_zero_length_edge(rules: Rules, path: Path) -> None:
    streets = network(rules, path, ([0, 0, 10, 10, 20], FOOTWAY), ([10, 11], FOOTWAY))
    assert grid_edges(streets) == [(0, 10), (10, 11), (10, 20)]


def test_two_nodes_at_one_place_stay_connected(rules: Rules, path: Path) -> None:
    ways = (([0, 10], FOOTWAY), ([10, 20], FOOTWAY), ([20, 30], FOOTWAY))
    streets = network(rules, path, *ways, at={20: 10})
    assert grid_edges(streets) == [(0, 10), (10, 30)]
    assert set(streets.component.tolist()) == {1}


def test_connected_components_are_numbered_from_the_largest_down(rules: Rules, path: Path) -> None:
    streets = network(
        rules,
        path,
        ([40, 41], FOOTWAY),
        ([0, 10, 20], FOOTWAY),
        ([10, 11], FOOTWAY),
        ([60, 61], FOOTWAY),
    )
    parts = dict(zip(streets.way.tolist(), streets.component.tolist(), strict=True))
    assert (parts[1], parts[2]) == (1, 1)
    assert {parts[0], parts[3]} == {2, 3}


def test_the_same_file_always_gives_the_same_vertex_ids(rules: Rules, path: Path) -> None:
    ways = (([0, 10, 20], FOOTWAY), ([10, 11], FOOTWAY), ([20, 21, 11], FOOTWAY))
    one, other = network(rules, path, *ways), network(rules, path, *ways)
    assert one.source.tolist() == other.source.tolist()
    assert one.target.tolist() == other.target.tolist()


def test_an_unreadable_file_gives_a_one_line_error(rules: Rules, tmp_path: Path) -> None:
    whole = write_map(tmp_path / "whole.pbf", [([0, 10], FOOTWAY)]).read_bytes()
    broken = {"empty": b"", "text": b"CCN,DATE\n1,2\n" * 50, "cut": whole[: len(whole) // 2]}
    for name, content in broken.items():
        path = tmp_path / name
        path.write_bytes(content)
        with pytest.raises(OperatorError, match=name) as error:
            read(path, rules)
        assert "\n" not in str(error.value)


def test_nodes_with_invalid_coordinates_are_treated_as_missing(rules: Rules, path: Path) -> None:
    with pytest.raises(OperatorError, match="walkable"):
        network(rules, path, ([0, 10], FOOTWAY), north=95)


def test_text_that_is_not_utf_8_gives_an_operator_error(rules: Rules, path: Path) -> None:
    write_map(path, [([0, 10], FOOTWAY | {"name": "XYZZY"})])
    path.write_bytes(path.read_bytes().replace(b"XYZZY", b"\xff\xfe\xfd\xff\xff"))
    with pytest.raises(OperatorError, match="not a whole OSM file"):
        read(path, rules)


@pytest.mark.parametrize(
    ("ways", "missing"),
    [([([0, 10], {"highway": "motorway"})], []), ([([0, 10], FOOTWAY)], [0, 10])],
    ids=["only a motorway", "no node in the file"],
)
def test_a_file_without_a_walkable_way_is_refused(rules: Rules, path: Path, ways, missing) -> None:
    with pytest.raises(OperatorError, match="walkable"):
        cut(read(write_map(path, ways, missing=missing), rules), rules)
