"""Tests the closing times of imported ways and gates, as the route search reads them."""

from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.osm_text import multipolygon, node, way, write_text
from tests.support.postgres import conninfo

FOOTWAY = {"highway": "footway"}
NIGHT = {"opening_hours": "06:00-21:00"}
AT_ELEVEN_AND_AT_NOON = """
    select coalesce(e.name, 'gate'), array_agg(distinct k.month)::int[] = array(
        select generate_series(1, 12)), bool_and(k.closed @> 23 * 60), bool_or(k.closed @> 12 * 60)
    from core.road_closures as k
    left join core.road_edges as e using (edge_id) group by 1 order by 1
"""


def corners(gate: dict[str, str] | None = None) -> list[str]:
    """Build four nodes in a row, the third of them a gate, and one node north of each."""
    places = [(column, row) for row in range(2) for column in range(4)]
    return [
        node(number, 7.4 + 0.001 * column, 43.7 + 0.001 * row, gate if number == 3 else None)
        for number, (column, row) in enumerate(places, start=1)
    ]


def test_a_way_and_a_gate_are_closed_outside_their_hours(
    db: psycopg.Connection, tmp_path: Path
) -> None:
    ways = [way(1, [1, 2, 3, 4], FOOTWAY), way(2, [1, 5], {**FOOTWAY, **NIGHT, "name": "Arcade"})]
    gate = {"barrier": "gate", "access:conditional": "no @ (21:00-06:00)"}
    path = write_text(tmp_path / "town.osm", *corners(gate), *ways)
    assert osm.load(conninfo(db), path, "Town").closures == 2
    assert db.execute(AT_ELEVEN_AND_AT_NOON).fetchall() == [
        ("Arcade", True, True, False),
        ("gate", True, True, False),
    ]
    ends = """
        select count(*) from core.road_closures as k
        join core.road_edges as e on k.vertex_id in (e.source, e.target) where k.month = 1
    """
    assert db.execute(ends).fetchone() == (2,)  # The way is split in two at the gate.
    write_text(path, *corners(), ways[0])
    osm.load(conninfo(db), path, "Town")
    assert db.execute("select count(*) from core.road_closures").fetchone() == (0,)


@pytest.mark.parametrize("is_relation", [False, True])
def test_paths_close_with_their_park(
    db: psycopg.Connection, tmp_path: Path, is_relation: bool
) -> None:
    """Streets through the park, and paths outside it, stay open."""
    park = {"leisure": "park", **NIGHT}
    fence = [node(11, 7.3995, 43.6995), node(12, 7.4015, 43.6995)]
    fence += [node(13, 7.4015, 43.7015), node(14, 7.3995, 43.7015)]
    outline = [way(21, [11, 12, 13], {}), way(22, [13, 14, 11], {})]
    ways = [
        way(1, [1, 2], {**FOOTWAY, "name": "Path"}),
        way(2, [1, 5], {"highway": "residential", "name": "Road"}),
        way(3, [2, 3], {**FOOTWAY, "name": "Across the fence"}),
        way(4, [3, 4], {**FOOTWAY, "name": "Outside"}),
    ]
    if is_relation:
        ways += [*outline, multipolygon(1, [21, 22], [], park)]
    else:
        ways.append(way(20, [11, 12, 13, 14, 11], park))
    osm.load(conninfo(db), write_text(tmp_path / "town.osm", *corners(), *fence, *ways), "Town")
    found = [row[0] for row in db.execute(AT_ELEVEN_AND_AT_NOON).fetchall()]
    assert found == ["Path"]
