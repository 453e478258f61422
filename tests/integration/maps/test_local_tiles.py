"""Maps and analysts are shown the local layers."""

import math
from pathlib import Path
from typing import Any

import mapbox_vector_tile
import psycopg
import pytest

from tests.support.layer_town import ALLEY_LAMPS, load_town, replace, shape
from tests.support.postgres import Primary
from tests.support.sketch import degrees

WORKS = {"geom": shape((200, 3)), "level": -1, "name": "Works", "ends_at": "2033-05-18 03:33:20Z"}
PORTER = {"geom": shape((5, 50)), "name": "Porter", "opening_hours": "24/7"}


@pytest.fixture
def town(own_db: psycopg.Connection, primary: Primary, tmp_path: Path) -> psycopg.Connection:
    load_town(primary.conninfo(own_db.info.dbname), tmp_path)
    replace(own_db, "works", "closures", WORKS, {"geom": shape((100, 200)), "name": "Nowhere"})
    replace(own_db, "help", "help", PORTER)
    replace(own_db, "lamps", "lamps", *({"geom": shape(lamp)} for lamp in ALLEY_LAMPS))
    return own_db


def drawn(db: psycopg.Connection, zoom: int, columns_east: int = 0) -> dict[str, Any]:
    """Return the features of the tile with the underpass, by the type of their geometry."""
    lon, lat = degrees((200, 0))
    x = int((lon + 180) / 360 * 2**zoom) + columns_east
    y = int((1 - math.asinh(math.tan(math.radians(lat))) / math.pi) / 2 * 2**zoom)
    [(tile,)] = db.execute("select tile from tiles.answer('local', %s, %s, %s, '{}')", [zoom, x, y])
    features = mapbox_vector_tile.decode(tile)["local"]["features"] if tile else []
    shown = {one["geometry"]["type"]: one["properties"] for one in features}
    assert len(shown) == len(features)
    return shown


def test_a_tile_has_the_closed_way_and_the_help_point_until_they_are_removed(town) -> None:
    assert drawn(town, 12) == {
        "LineString": {"kind": "closure", "name": "Works", "ends_at": 2_000_000_000},
        "Point": {"kind": "help_point", "name": "Porter", "opening_hours": "24/7"},
    }
    assert drawn(town, 16, columns_east=3) == drawn(town, 7) == {}
    address = "select tiles.description('local', '', '{}')::json #>> '{tiles,0}'"
    before = town.execute(address).fetchone()
    town.commit()
    town.execute("select ops.remove_layer('Town', 'works')")
    assert set(drawn(town, 12)) == {"Point"}
    assert town.execute(address).fetchone() != before


def test_analysts_see_every_feature_and_what_the_lamps_have_changed(town) -> None:
    town.execute("set role analyst")
    features = "select kind, count(*), count(*) filter (where is_matched), min(name) "
    features += "from analytics.local_features group by kind order by kind"
    assert town.execute(features).fetchall() == [
        ("closures", 2, 1, "Nowhere"),
        ("help", 1, 1, "Porter"),
        ("lamps", len(ALLEY_LAMPS), len(ALLEY_LAMPS), None),
    ]
    alley = "select is_lit, isolation_reason from analytics.risk_by_street where street = 'Alley'"
    assert town.execute(alley).fetchall() == [(True, "service road")]
    town.execute("reset role; select ops.remove_layer('Town', 'lamps'); set role analyst")
    assert town.execute(alley).fetchall() == [(None, "service road")]
