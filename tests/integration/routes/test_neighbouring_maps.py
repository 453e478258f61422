"""Walks that cross from one imported map into a neighbouring one."""

from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.postgres import conninfo
from tests.support.small_map import STEP, write_map

EAST, NORTH = 7.4, 43.7
Corner = tuple[int, int]


def load(db: psycopg.Connection, path: Path, name: str, first: int, last: int) -> None:
    """Import a city whose streets are a range of columns of a grid with eight rows."""
    rows = range(8)
    columns = range(first, last + 1)
    streets = [([10 * c + r for c in columns], r) for r in rows]
    avenues = [([10 * c + r for r in rows], c) for c in columns]
    ways = [(nodes, {"highway": "residential", "name": f"Street {r}"}) for nodes, r in streets]
    ways += [(nodes, {"highway": "residential", "name": f"Avenue {c}"}) for nodes, c in avenues]
    osm.load(conninfo(db), write_map(path / "map.osm.pbf", ways, east=EAST, north=NORTH), name)


def length(db: psycopg.Connection, start: Corner, end: Corner) -> tuple[str, float, bool]:
    """Return the shortest walk's city, its length in metres, and whether it is proven optimal."""
    ends = [x for c, r in (start, end) for x in (EAST + STEP * c, NORTH + STEP * r)]
    query = """
        select a ->> 'city', (w ->> 'length_m')::float8, (w ->> 'proven_optimal')::boolean
        from api.safe_routes(%s, %s, %s, %s, aversions => '{0}') as a,
            lateral (select a #> '{features,0,properties}') as f (w)
    """
    row = db.execute(query, ends).fetchone()
    assert row is not None
    return row


def test_a_walk_passes_from_one_map_to_the_next(db: psycopg.Connection, tmp_path: Path) -> None:
    load(db, tmp_path, "West", 0, 4)
    load(db, tmp_path, "East", 4, 8)  # Both maps contain Avenue 4.
    west, across, back = [
        length(db, *trip) for trip in (((0, 1), (3, 6)), ((1, 1), (7, 6)), ((7, 6), (1, 1)))
    ]
    assert (west[0], across[0], back[0]) == ("West", "West", "East")
    assert across[1] == pytest.approx(back[1])
    load(db, tmp_path, "Whole", 0, 8)
    whole = length(db, (1, 1), (7, 6))
    assert whole[0] == "Whole"
    assert across[1] == pytest.approx(whole[1])
    assert across[2]


def test_the_error_names_both_cities_if_their_maps_share_no_street(
    db: psycopg.Connection, tmp_path: Path
) -> None:
    load(db, tmp_path, "West", 0, 3)
    load(db, tmp_path, "East", 4, 8)
    with pytest.raises(psycopg.errors.DatabaseError) as refused:
        length(db, (1, 1), (7, 6))
    assert refused.value.sqlstate == "SR012"
    assert "West and East share no streets" in str(refused.value.diag.message_detail)
