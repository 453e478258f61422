"""Places, addresses and the base map, from the import of an OSM file to the API's responses."""

import math
from datetime import date
from pathlib import Path
from typing import Any

import mapbox_vector_tile
import psycopg
import pytest
import shapely
from phonenumbers import shortnumberinfo
from shapely.geometry import shape

from ops.loading.streets import command as osm
from tests.support.command import owners_environment, saferoute_here
from tests.support.osm_text import multipolygon, node, way, write_text
from tests.support.postgres import conninfo, owners_conninfo

LON, LAT = 24.94, 60.16
NODES = {
    # Nodes of a street that runs east, and of a coastline south of it. Positions are in thousandths
    # of a degree.
    1: (0, 0, {}),
    2: (4, 0, {}),
    3: (-1, -1, {}),
    4: (5, -1, {}),
    # A house, and a wood that is a multipolygon of two ways.
    5: (1, 0.2, {}),
    6: (1.3, 0.2, {}),
    7: (1.3, 0.4, {}),
    8: (2, 0.5, {}),
    9: (4, 0.5, {}),
    10: (4, 1.5, {}),
    11: (2, 1.5, {}),
    20: (0.5, 0.1, {"amenity": "pub", "name": "<b>Anchor", "opening_hours": "16:00-02:00"}),
    21: (1, 0.1, {"shop": "kiosk", "name": "Summer", "opening_hours": "Jun-Aug 00:00-24:00"}),
    22: (2, 0.1, {"amenity": "pharmacy", "name": "Vague", "opening_hours": "ask at the door"}),
    23: (3, 0.1, {"railway": "station", "name": "Satama", "name:sv": "Hamnen", "staffed": "no"}),
    24: (2, 0.3, {"place": "city", "name": "Merelä"}),
    # A village whose boundary begins at x = 3, and two houses that name no street.
    25: (3.5, 0.3, {"place": "village", "name": "Kylä"}),
    26: (3, -0.5, {}),
    27: (30, -0.5, {}),
    28: (30, 3, {}),
    29: (3, 3, {}),
    30: (2.5, 0.1, {"addr:housenumber": "33"}),
    31: (2.7, 0.1, {"addr:housenumber": "35"}),
    32: (28, 0, {}),
}
WAYS = {
    1: ([1, 2], {"highway": "residential", "name": "Rantakatu", "name:sv": "Strandgatan"}),
    2: ([3, 4], {"natural": "coastline"}),
    3: ([5, 6, 7, 5], {"building": "yes", "addr:street": "Rantakatu", "addr:housenumber": "7;9"}),
    4: ([8, 9, 10], {}),
    5: ([10, 11, 8], {}),
    # Node 999 is missing from the file, as happens at the edge of an extract.
    6: ([8, 11, 999], {"railway": "rail"}),
    7: ([26, 27, 28, 29, 26], {}),
    8: ([2, 32], {"highway": "secondary", "ref": "B 999;E 18"}),
}
RELATIONS = """
<relation id="3" version="1"><member type="way" ref="7" role="outer"/><tag k="type" v="boundary"/>
<tag k="boundary" v="administrative"/><tag k="admin_level" v="8"/><tag k="name" v="Kylä"/>
</relation>
<relation id="4" version="1"><member type="node" ref="30" role="house"/>
<tag k="type" v="associatedStreet"/><tag k="name" v="Rantakatu"/></relation>
<relation id="5" version="1"><member type="node" ref="31" role="house"/>
<member type="way" ref="1" role="street"/><tag k="type" v="associatedStreet"/></relation>
"""


@pytest.fixture(scope="module")
def file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_text(
        tmp_path_factory.mktemp("places") / "town.osm",
        *(node(n, LON + x / 1e3, LAT + y / 1e3, tags) for n, (x, y, tags) in NODES.items()),
        *(way(n, nodes, tags) for n, (nodes, tags) in WAYS.items()),
        multipolygon(1, [4, 5], [], {"natural": "wood", "name": "Whole Wood"}),
        multipolygon(2, [4, 998], [], {"natural": "wood", "name": "Broken Wood"}),
        RELATIONS,
    )


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, file: Path) -> None:
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), file, "merela-latest")


def ask(db: psycopg.Connection, call: str, *arguments: object) -> Any:
    return db.execute(f"select {call}", arguments).fetchone()[0]


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("rantakatu 9", "Rantakatu 9"),
        ("strandgatan 7", "Rantakatu 7"),
        ("rantakatu 33", "Rantakatu 33"),
        ("rantakatu 35", "Rantakatu 35"),
        ("hamnen", "Satama"),
        ("anchor", "<b>Anchor"),
        ("broken wood", "Broken Wood"),
    ],
)
def test_the_files_places_are_found(shared_db: psycopg.Connection, query: str, name: str) -> None:
    assert ask(shared_db, "api.search_places(%s)", query)[0]["name"] == name


@pytest.mark.parametrize(
    ("language", "notice"),
    [("de-AT", "Hausnummer 999 ist nicht"), ("it", "House number 999 is"), (None, "House number")],
)
def test_a_notice_is_in_her_language(
    shared_db: psycopg.Connection, language: str | None, notice: str
) -> None:
    found = ask(shared_db, "api.search_places('rantakatu 999', language => %s)", language)
    assert found[0]["notice"].startswith(notice)


def test_a_found_house_keeps_its_address_unless_the_position_is_coarse(
    shared_db: psycopg.Connection,
) -> None:
    house = ask(shared_db, "api.search_places('rantakatu 9')")[0]
    place_at = "api.place_at(%s, %s, 'en', %s)"
    address = ask(shared_db, place_at, house["lon"], house["lat"], "exact")["address"]
    assert address == "Rantakatu 7-9", "the building has both numbers"
    assert ask(shared_db, place_at, house["lon"], house["lat"], "street")["address"] is None
    assert ask(shared_db, place_at, house["lon"], house["lat"] + 1e-4, "exact")["address"] is None


@pytest.mark.parametrize(
    ("x", "text"),
    [
        (2.5, "Rantakatu near B 999, Merelä"),
        (3.2, "Rantakatu near B 999, Kylä"),
        (27, "B 999, Kylä"),
    ],
)
def test_a_position_is_in_the_town_whose_boundary_contains_it(
    shared_db: psycopg.Connection, x: float, text: str
) -> None:
    assert ask(shared_db, "api.place_at(%s, %s)", LON + x / 1e3, LAT)["text"] == text


@pytest.mark.parametrize(
    ("at", "expected"),
    [
        ("01-10 01:00+02", {"<b>Anchor": "open", "Vague": "unknown"}),
        ("07-10 09:00+03", {"Summer": "open", "Vague": "unknown"}),
    ],
)
def test_nearby_help_is_filtered_by_opening_hours(
    shared_db: psycopg.Connection, at: str, expected: dict[str, str]
) -> None:
    at = f"{date.today().year + 1}-{at}"  # An import knows seasons only from its own year on.
    places = ask(shared_db, "api.help_nearby(%s, %s, %s)", LON, LAT, at)["places"]
    assert {place["name"]: place["status"] for place in places} == expected


def test_the_base_map_has_every_layer_and_the_sea_is_on_the_correct_side_of_the_coast(
    shared_db: psycopg.Connection,
) -> None:
    x = (LON + 0.002 + 180) / 360 * 2**15
    y = (1 - math.asinh(math.tan(math.radians(LAT))) / math.pi) / 2 * 2**15
    layers = mapbox_vector_tile.decode(ask(shared_db, "tiles.base(15, %s, %s)", int(x), int(y)))
    described = ask(shared_db, "core.base_layers()")
    assert set(layers) == {layer["id"] for layer in described}
    assert [each["properties"] for each in layers["parks"]["features"]] == [
        {"kind": "wood", "name": "Whole Wood"}
    ]
    [sea] = [shape(each["geometry"]) for each in layers["water"]["features"]]
    street = shapely.Point(x % 1 * 4096, 4096 - y % 1 * 4096)
    assert sea.bounds[3] < street.y
    assert ask(shared_db, "tiles.base(15, 0, 0)") == b""


def test_a_streets_only_import_removes_the_places_imported_earlier(
    own_db: psycopg.Connection, file: Path
) -> None:
    loaded = osm.load(owners_conninfo(own_db), file, "merela-latest", streets_only=True)
    assert (loaded.places["places"], loaded.places["map features"]) == (0, 0)
    assert ask(own_db, "api.search_places('anchor')") == []
    assert ask(own_db, "api.search_places('rantakatu 9')")[0]["missing_house_number"] == "9"


def test_city_details_set_by_an_operator_survive_an_import(
    own_db: psycopg.Connection, file: Path
) -> None:
    def facts():
        [city] = ask(own_db, "api.cities()")
        own_db.commit()
        return city["display_name"], city["country"], city["emergency_number"]

    def city(*arguments):
        return saferoute_here("cities", "set", *arguments, **owners_environment(own_db))

    assert facts() == ("Merelä", "FI", "112")
    done = city("merela-latest", "--display-name", "Port", "--emergency-number", "999")
    assert done.returncode == 0, done.stderr
    osm.load(owners_conninfo(own_db), file, "merela-latest", streets_only=True)
    assert facts() == ("Port", "FI", "999")
    assert city("merela-latest", "--country", "Finland").returncode == 2
    assert city("atlantis", "--country", "FI").returncode == 2


def test_the_checklist_reports_a_city_without_an_emergency_number(
    own_db: psycopg.Connection,
) -> None:
    own_db.execute("update core.cities set country = 'AQ'")
    own_db.commit()
    done = saferoute_here("check", **owners_environment(own_db))
    assert "merela-latest has no emergency number" in done.stdout


def test_an_alert_does_not_wait_for_a_locked_map(shared_db: psycopg.Connection) -> None:
    words = "core.place_in_words(c, st_point(%s, %s, 4326), null, 'en') from core.cities as c"
    assert ask(shared_db, words, LON, LAT) == "Rantakatu near B 999, Merelä"
    shared_db.commit()
    with psycopg.connect(conninfo(shared_db)) as other:
        other.execute("lock table core.places")
        shared_db.execute("set local statement_timeout = '20s'")
        assert ask(shared_db, words, LON, LAT) is None


def test_emergency_numbers_agree_with_libphonenumber(shared_db: psycopg.Connection) -> None:
    query = "select emergency_number, country from core.countries where emergency_number <> ''"
    rows = shared_db.execute(query).fetchall()
    assert len(rows) > 230
    assert {("113", "BT"), ("917", "FJ"), ("112", "CD")} <= set(rows), "numbers of the police"
    from_other_sources = {"CD", "HN", "IO", "LS", "LY", "MR", "PG", "RS", "UZ", "VU"}
    unknown = {row[1] for row in rows if not shortnumberinfo.is_emergency_number(*row)}
    assert unknown <= from_other_sources
