"""Addresses are found as people in different countries write them, and as their maps tag them."""

import unicodedata
from typing import Any

import psycopg
import pytest

from common.system.paths import REPOSITORY
from ops.loading.streets import command as osm
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import owners_conninfo

TOWNS = {"IN": (77.4, 12.8), "CZ": (15.4, 49.6), "JP": (139.4, 36.1)}
# The addr: tags of each house, and the queries that must find it. Bars separate both.
HOUSES = {
    "IN": {
        "street=Rue des Tilleuls|housenumber=100|postcode=18100": (
            "100, rue des Tilleuls|n° 100, rue des Tilleuls|100 - rue des Tilleuls"
            "|rue des Tilleuls, n.º 100, 3º Esq|Rue des Tilleuls (100)|rue des Tilleuls100"
            "|100,rue des Tilleuls,Vierzon|Mme Dupont, 100, rue des Tilleuls"
            "|Vierzon, rue des Tilleuls, 100|rue des Tilleuls No:100 D:3|rue des Tilleuls n. 100"
        ),
        "street=Rue des Tilleuls|housenumber=100 bis": (
            "100 bis, rue des Tilleuls|100bis, rue des Tilleuls"
            "|100 bis, rue des Tilleuls, 18100 Vierzon|100bis rue des Tilleuls 18100"
        ),
        "street=5th Cross Road|housenumber=42": (
            "#42, 5th Cross Road|No. 42, 5th Cross Road|#42, 2nd Floor, 5th Cross Road"
            "|# 42 5th Cross Rd|42, Ground Floor, 5th Cross Road|Flat 5, No. 42, 5th Cross Road"
        ),
        "street=5th Cross Road|housenumber=5": "5, 5th Cross Road|No. 05, 5th Cross Road",
        "street=Temple Street|housenumber=17": (
            "No. 17, Temple Street|#17, Temple Street|H.No. 17, Temple Street|№17 Temple St"
            "|House number 17, Temple Street|Door No: 17, Temple Street|Plot 17, Temple Street"
            "|मकान नंबर १७, Temple Street|১৭, Temple Street|๑๗ Temple Street"
            "|No. 17, Lakshmi Nivas, Temple Street|Block 2, 17 Temple Street"
            "|17, Temple Street, Opposite Big Tank, Shanti Layout, Bidadi, Karnataka, India"
        ),
        "street=Temple Street|housenumber=17A": "17-A, Temple Street|17/a, Temple Street",
        "street=Temple Street|housenumber=B-17": "B-17, Temple Street|No. B-17, Temple Street",
        "street=Temple Street|housenumber=17/2": "17/2, Temple Street|#17/2, Temple Street",
        "street=Temple Street|housenumber=17 1/2": "17½ Temple Street",
        "street=Temple Street|housenumber=8-2-293/82": "H.No 8-2-293/82, Temple Street",
        "street=Temple Street|housenumber=30a,32a": "32a Temple Street",
        "street=Temple Street|housenumber=60|street2=Tank Road|housenumber2=1": (
            "60 Temple Street|1 Tank Road"
        ),
        "street=100 Feet Road|housenumber=42": "42, 100 Feet Road|#42, 100 Feet Road",
        "street=Avenue 3|housenumber=5": "Blk 5 Avenue 3|Avenue 3, House 5",
        "street=Avenue 5|housenumber=3": "Block 3 Ave 5|House 3, Avenue No. 5",
        "street=Avenue 5|housenumber=5": "5 Avenue 5",
        "street=Calle 10|housenumber=10-45": "Calle 10 # 10-45|Cl. 10 No. 10 - 45",
        "street=شارع الياسمين|housenumber=12": "١٢ شارع الياسمين|شارع الياسمين، رقم ۱۲",
        "street=شارع الياسمين|housenumber=٣٤": "34 شارع الياسمين|٣٤، شارع الياسمين",
        "street=شارع ٩|housenumber=20": "20 شارع 9|٢٠ شارع ٩",
        "street=楓林路|housenumber=116號": "楓林路一百一十六號",
        "street=세종대로|housenumber=110": "세종대로110|세종대로 110번지",
        "suburb=Saket|block=C|housenumber=7": "House 7, Block C, Saket|7 Saket Block C",
        "suburb=Saket|block=J|housenumber=7": "House 7, Block J, Saket",
    },
    "CZ": {
        "street=Lipová|housenumber=80/3": "Lipová 3|Lipová 80/3",
        "street=Lipová|housenumber=1355/12": "Lipová 12|Lipová č. 12, Praha 3|Lipová 12/1355",
        "street=Lipová|housenumber=1356/12a": "Lipová 12a",
        "street=Lipová|housenumber=2531/80": "Lipová 80",
        "street=Lipová|conscriptionnumber=700|streetnumber=9": "Lipová 9|Lipová 700/9",
        "place=Lhota|conscriptionnumber=25": "Lhota č.p. 25",
    },
    "JP": {
        "neighbourhood=若葉三丁目|block_number=8|housenumber=5": (
            "若葉三丁目8-5|若葉3-8-5|青山市若葉3丁目8番5号|若葉３ー８ー５|若葉三丁目八番五号"
            "|〒350-1234 埼玉県青山市中央区若葉3-8-5 若葉ハイツ201|若葉3-8-5-201|若葉3の8の5"
            "|3-8-5 Wakaba|3 Chome-8-5 Wakaba, Aoyama"
        ),
        "neighbourhood=若葉三丁目|block_number=5|housenumber=8": "若葉3-5-8",
        "neighbourhood=若葉三丁目|block_number=3|housenumber=3": "若葉3-3-3",
        "quarter=若葉|neighbourhood=8丁目|block_number=3|housenumber=5": "若葉八丁目3-5|若葉8-3-5",
        "quarter=本町|block_number=12|housenumber=4": "青山市本町12番地4|本町12-4-301",
    },
}
AREAS = [{"name": "若葉三丁目", "name:en": "Wakaba 3-chome"}, {"name": "桜台一丁目"}]


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    for country, (lon, lat) in TOWNS.items():
        tags = [dict(f"addr:{t}".split("=") for t in h.split("|")) for h in HOUSES[country]]
        tags += [{"place": "neighbourhood", **names} for names in AREAS if country == "JP"]
        first = round(lon) * 100
        file = write_text(
            tmp_path_factory.mktemp("addresses") / "town.osm",
            *(node(first + n, lon + n / 1e3, lat, each) for n, each in enumerate(tags)),
            node(first + 98, lon, lat - 1e-4, {}),
            node(first + 99, lon + 0.03, lat - 2e-4, {}),
            way(first, [first + 98, first + 99], {"highway": "residential"}),
        )
        with psycopg.connect(shared_database) as connection:
            osm.load(owners_conninfo(connection), file, country)


def first_result(db: psycopg.Connection, country: str, query: str) -> dict[str, Any]:
    [(found,)] = db.execute("select api.search_places(%s, %s, %s)", [query, *TOWNS[country]])
    return found[0] if found else {}


@pytest.mark.parametrize("country", TOWNS)
def test_each_spelling_finds_its_house(shared_db: psycopg.Connection, country: str) -> None:
    wrong = []
    for n, queries in enumerate(HOUSES[country].values()):
        for query in queries.split("|"):
            found = first_result(shared_db, country, query)
            if found.get("lon") != round(TOWNS[country][0] + n / 1e3, 6) or found["notice"]:
                wrong.append(f"{query}: {found.get('name')}, {found.get('notice')}")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize(
    ("country", "query", "notice"),
    [
        ("IN", "#43, 5th Cross Road", "43 is not on the map. This is the street."),
        ("IN", "٩٩ شارع الياسمين", "99 is not on the map. This is the street."),
        ("IN", "2 Temple Street", "2 is not on the map. This is the street."),
        ("IN", "C-17, Temple Street", "c-17 is not on the map."),
        ("CZ", "Lipová 1355", "1355 is only the first part"),
        ("CZ", "Lipová 12b", "12b is not on the map."),
        ("JP", "若葉3-8-6", "8-6 is not on the map. This is number 8-5."),
        ("JP", "若葉三丁目6", "6 is not on the map."),
        ("JP", "若葉4-8-5", "This is 若葉三丁目."),
        ("JP", "桜台1-2-3", "2-3 was not found. This is the area."),
    ],
)
def test_anything_but_the_house_has_a_notice(
    shared_db: psycopg.Connection, country: str, query: str, notice: str
) -> None:
    assert notice in first_result(shared_db, country, query)["notice"]


def test_a_district_is_not_taken_for_the_street(shared_db: psycopg.Connection) -> None:
    assert first_result(shared_db, "IN", "17, Xyzzy Quux, Temple").get("kind") != "address"


def test_digits_agree_with_unicode(shared_db: psycopg.Connection) -> None:
    characters = [chr(code) for code in range(1, 0x10000) if not 0xD800 <= code < 0xE000]
    query = "select core.ascii_digits(%s)"
    [(found,)] = shared_db.execute(query, ["".join(characters)])
    assert list(found) == [str(unicodedata.decimal(each, each)) for each in characters]


def test_the_migration_renews_an_index_with_other_digits(own_db: psycopg.Connection) -> None:
    own_db.execute(
        "update core.search_entries set plain_name = name, words = name::tsvector where name = %s",
        ["شارع ٩"],
    )
    assert first_result(own_db, "IN", "٩") == {}
    [migration] = REPOSITORY.glob("migrations/*_digits_in_the_search_index.sql")
    own_db.execute(migration.read_bytes())
    assert first_result(own_db, "IN", "٩")["name"] == "شارع ٩"
