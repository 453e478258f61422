"""A walk that avoids something reads only its surroundings, and both searches agree on it."""

import json
from typing import Any

import psycopg
import pytest

from tests.support import scenes
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.scenes import Scene
from tests.support.sketch import degrees

LIT, BAD = "highway=residential|lit=yes", "highway=steps|lit=no|name=Dim Stairs"
MARKS = range(3000, 5000, 50)
FAR_EDGES = 2 * len(MARKS) * (len(MARKS) - 1)
SCENES: dict[str, Scene] = {
    "town": [
        (LIT, [(0, 0), (150, 0)]),
        (BAD, [(150, 0), (200, 0)]),
        ("highway=footway|lit=yes", [(200, 0), (250, 0)]),
        (LIT, [(250, 0), (400, 0), (3000, 3000)]),
        (LIT, [(0, 0), (0, 60), (400, 60), (400, 0)]),
        *((BAD, [(x, y) for x in MARKS]) for y in MARKS),
        *(("highway=footway", [(x, y) for y in MARKS]) for x in MARKS),
    ]
}
TRIP = scenes.trip(SCENES, "town", "2026-01-15T12:00Z") | {"aversions": [0]}


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


def circle(east: float, north: float, radius_m: float) -> dict[str, float]:
    lon, lat = degrees((east, north))
    return {"lon": lon, "lat": lat, "radius_m": radius_m}


def goes_round(db: psycopg.Connection, wish: dict[str, Any]) -> bool:
    answer = by_postgresql(db, TRIP | wish)
    assert by_engine(db, known(db), TRIP | wish) == answer
    return bool(answer["features"][0]["properties"]["length_m"] > 450)


@pytest.mark.parametrize(
    "wish",
    [
        {"avoid": [" dim STAIRS"]},
        {"avoid": ["the steps"]},
        {"avoid": ["the footpath"]},
        {"avoid": ["unlit streets"]},
        {"step_free": True},
        {"keep_away": [circle(200, 0, 20), circle(4000, 4000, 1000)]},
    ],
)
def test_a_short_walk_does_not_read_a_distant_district(
    shared_db: psycopg.Connection, wish: dict[str, Any]
) -> None:
    query = """
        select sum(seq_tup_read + idx_tup_fetch) from pg_stat_xact_user_tables
        where relname in ('road_edges', 'road_links')
    """
    assert goes_round(shared_db, wish)
    with shared_db.transaction():
        [[before]] = shared_db.execute(query)
        by_postgresql(shared_db, TRIP | wish)
        [[after]] = shared_db.execute(query)
    assert 0 < after - before < FAR_EDGES / 3


def test_a_street_that_a_layer_lights_is_no_longer_avoided(own_db: psycopg.Connection) -> None:
    lamps = json.dumps([{"geom": "POINT({} {})".format(*degrees((x, 2)))} for x in (160, 190)])
    own_db.execute("select ops.replace_layer('Scenes', 'new lamps', 'lamps', %s)", [lamps])
    own_db.commit()
    assert not goes_round(own_db, {"avoid": ["unlit streets"]})
