"""A number in a street's name is found in words and in digits, whichever the map has."""

from typing import Any

import psycopg
import pytest

from common.system.paths import REPOSITORY
from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Sketch

# Each street has the houses 2, 7 and 12. Bars separate its other spellings.
SPELLINGS = {
    "8 Mile Road": "Eight Mile Road",
    "Mile Road": "",
    "Seven Sisters Road": "7 Sisters Road",
    "Twelfth Street": "12th Street|12th St",
    "42nd Street": "Forty-Second Street|forty second st",
    "40th Street": "Fortieth Street",
    "2nd Street": "Second Street",
    "West 125th Street": "West One Hundred and Twenty-Fifth Street",
    "Twenty-First Avenue": "21st Avenue",
    "17 Avenue": "Seventeenth Avenue|17th Avenue",
    "100 Feet Road": "Hundred Feet Road|One Hundred Feet Road",
    "Straße des 17. Juni": "Straße des Siebzehnten Juni",
    "Drei-Linden-Weg": "3 Linden Weg",
    "Platz des 23. April": "Platz des dreiundzwanzigsten April",
    "Rua 25 de Abril": "Rua Vinte e Cinco de Abril",
    "Rua Trinta e Um de Janeiro": "Rua 31 de Janeiro",
    "Rua 1º de Maio": "Rua Primeiro de Maio|Rua 1 de Maio",
    "Rua dos Clérigos": "",
    "Rua do Norte": "",
    "Rua das Flores": "",
    "Calle Dos de Mayo": "Calle 2 de Mayo",
    "Calle 36": "Calle Treinta y Seis",
    "Quinta Avenida": "5ª Avenida|5ta Avenida",
    "Calle de Alfonso XIII": "Calle de Alfonso Trece",
    "Rue du 14 Juillet": "Rue du Quatorze-Juillet",
    "Rue des Trois Frères": "Rue des 3 Frères",
    "Rue du Quatre-Vingt-Treizième Régiment": "Rue du 93 Régiment|Rue du 93e Régiment",
    "सेक्टर 10 मार्ग": "सेक्टर दस मार्ग",
    "सेक्टर 15 मार्ग": "सेक्टर पंद्रह मार्ग",
}
PAIRS = [(name, each) for name, typed in SPELLINGS.items() for each in typed.split("|") if each]


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    sketch = Sketch()
    rows = range(0, 200 * len(SPELLINGS), 200)
    sketch.way("highway=residential|name=Long Lane", *((0, north) for north in rows))
    for north, name in zip(rows, SPELLINGS, strict=True):
        sketch.way(f"highway=residential|name={name}", (0, north), (600, north))
        for house in (2, 7, 12):
            sketch.node(f"addr:street={name}|addr:housenumber={house}", (40 * house, north + 15))
    path = sketch.write(tmp_path_factory.mktemp("numbers") / "numbers.osm")
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), path, "Numbers")


def found(db: psycopg.Connection, query: str, function: str = "search_places") -> Any:
    [[places]] = db.execute(f"select api.{function}(%s)", [query])
    return places


def first(db: psycopg.Connection, query: str) -> tuple[str, str, Any]:
    place = found(db, query)[0]
    return place["kind"], place["name"], place["notice"]


@pytest.mark.parametrize(("name", "typed"), PAIRS)
def test_a_street_and_its_houses_are_found_in_every_spelling(
    shared_db: psycopg.Connection, name: str, typed: str
) -> None:
    assert first(shared_db, name) == first(shared_db, typed) == ("street", name, None)
    assert found(shared_db, typed, "search_streets")[0]["name"] == name
    for house in (7, 12):
        for query in (f"{house} {typed}", f"{typed} {house}", f"{house} {name}"):
            assert first(shared_db, query) == ("address", f"{house} {name}", None), query


def test_a_crossing_is_found_too(shared_db: psycopg.Connection) -> None:
    assert first(shared_db, "Long Lane & Forty-Second Street")[1] == "Long Lane & 42nd Street"


def test_a_word_that_only_looks_like_a_number_is_no_house(shared_db: psycopg.Connection) -> None:
    assert first(shared_db, "Rua dos Clérigos") == ("street", "Rua dos Clérigos", None)
    assert first(shared_db, "Rua Clérigos 2") == ("address", "2 Rua dos Clérigos", None)
    assert first(shared_db, "Rua 2 Norte") == ("address", "2 Rua do Norte", None)
    assert first(shared_db, "Rua 10 Flores")[2].startswith("House number 10 is not on the map")
    assert first(shared_db, "12 Mile Road") == ("address", "12 Mile Road", None)
    assert "address" not in [place["kind"] for place in found(shared_db, "Seven Sisters Road")]


def test_an_upgrade_indexes_the_stored_maps(own_db: psycopg.Connection) -> None:
    own_db.execute("delete from core.search_entries where plain_name = '12th street'")
    [migration] = (REPOSITORY / "migrations").glob("*_numbers_in_the_search_index.sql")
    own_db.execute(migration.read_bytes())
    assert first(own_db, "7 12th Street") == ("address", "7 Twelfth Street", None)
