"""A roundabout is one instruction, from the import of an OSM file to the directions."""

import math
from typing import Any

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.route_engine import by_postgresql
from tests.support.sketch import Point, Sketch, degrees

NAMED, SMALL, UNNAMED, HUGE = 0, 1000, 2000, 3000
RINGS = {
    NAMED: (18, "junction=roundabout|name=Victory Circus"),
    SMALL: (8, "junction=roundabout|name=Mill Road"),
    UNNAMED: (30, "junction=circular"),
    HUGE: (150, "junction=roundabout|name=Great Circle"),
}
ARMS = {0: "|name=East Road", 45: "|name=Mill Road", 135: "|name=Hill Road", 300: ""}


def at(ring: int, angle: float, beyond_m: float = 0) -> Point:
    """Return a point outside a ring, at an angle that is counted anticlockwise from the east."""
    radius, turn = RINGS[ring][0] + beyond_m, math.radians(angle)
    return ring + round(radius * math.cos(turn), 1), round(radius * math.sin(turn), 1)


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    sketch = Sketch()
    for ring, (_, tags) in RINGS.items():
        points = [at(ring, angle) for angle in range(0, 360, 15)]
        sketch.way(f"highway=residential|{tags}", *points, points[0])
        sketch.way("highway=residential|name=West Road", (ring - 500, 0), at(ring, 180))
        for angle, name in ARMS.items():
            end = at(ring, angle, 300) if angle else (ring + 500, 0)
            sketch.way(f"highway=residential{name}", at(ring, angle), end)
    path = sketch.write(tmp_path_factory.mktemp("rings") / "rings.osm")
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), path, "Rings")


def walk(db: psycopg.Connection, start: Point, end: Point, language: str = "en") -> Any:
    names = "from_lon", "from_lat", "to_lon", "to_lat"
    trip = dict(zip(names, (*degrees(start), *degrees(end)), strict=True))
    answer = by_postgresql(db, trip | {"guidance": {"language": language}})
    return answer["features"][0]["properties"]


def spoken(found: dict[str, Any]) -> list[str]:
    return [step["maneuver"]["instruction"] for step in found["guidance"]["legs"][0]["steps"][:-1]]


@pytest.mark.parametrize("ring", [NAMED, SMALL, UNNAMED])
@pytest.mark.parametrize("beyond_m", [5, 15, 200])
def test_one_instruction_names_the_side_and_the_street_to_leave_by(
    shared_db: psycopg.Connection, ring: int, beyond_m: int
) -> None:
    for start, end, words in (
        (180, 45, "left and leave by Mill Road"),
        (45, 180, "right and leave by West Road"),
        (135, 0, "left and leave by East Road"),
    ):
        found = walk(shared_db, at(ring, start, 100), at(ring, end, beyond_m))
        assert spoken(found)[1:] == [f"At the roundabout, go round to the {words}"]
        assert [step["instruction"] for step in found["steps"]][1:] == spoken(found)[1:]
        assert sum(step["metres"] for step in found["steps"]) == pytest.approx(found["length_m"])
        side = words.split()[0]
        assert found["guidance"]["legs"][0]["steps"][1]["maneuver"]["roundabout_side"] == side
        assert [step["turn"] for step in found["steps"]] == ["depart", f"roundabout {side}"]


def test_apps_get_a_turn_at_the_entry_and_the_whole_instruction_as_its_banner(
    shared_db: psycopg.Connection,
) -> None:
    found = walk(shared_db, at(NAMED, 180, 100), at(NAMED, 45, 100))
    before, step, _ = found["guidance"]["legs"][0]["steps"]
    banner = before["bannerInstructions"][0]["primary"]
    assert before["distance"] == pytest.approx(100, abs=1)
    assert (step["name"], step["maneuver"]["modifier"]) == ("Mill Road", "slight left")
    assert step["maneuver"]["type"] == banner["type"] == "turn"
    assert banner["text"] == step["maneuver"]["instruction"]


@pytest.mark.parametrize(
    ("language", "words"),
    [
        ("en", "right and leave by the unnamed street, heading south-east"),
        ("de", "rechts herumgehen und auf die Straße ohne Namen Richtung Südosten abbiegen"),
        ("es", "derecha y sal por la calle sin nombre, hacia el sureste"),
        ("fr", "droite et sortez sur la rue sans nom, vers le sud-est"),
        ("pt", "direita e saia pela rua sem nome, para o sudeste"),
        ("hi", "दाईं ओर से घूमें और दक्षिण-पूर्व की ओर बिना नाम की सड़क पर निकलें"),
    ],
)
def test_a_way_out_without_a_name_has_its_direction(
    shared_db: psycopg.Connection, language: str, words: str
) -> None:
    found = walk(shared_db, at(NAMED, 180, 100), at(NAMED, 300, 100), language)
    assert spoken(found)[1].endswith(words)


def test_a_walk_may_begin_or_end_on_the_ring(shared_db: psycopg.Connection) -> None:
    ends = at(UNNAMED, 180, 100), at(UNNAMED, 75)
    there, back = walk(shared_db, *ends), walk(shared_db, *reversed(ends))
    assert spoken(there)[1:] == ["Turn left onto the roundabout"]
    assert [step["instruction"] for step in there["steps"]][1:] == spoken(there)[1:]
    assert spoken(back) == ["Head south-west on the roundabout", "Turn right onto West Road"]


def test_a_very_large_ring_has_an_instruction_at_its_exit(shared_db: psycopg.Connection) -> None:
    found = walk(shared_db, at(HUGE, 180, 100), at(HUGE, 45, 100))
    assert spoken(found)[1:] == ["Turn left onto Great Circle", "Turn left onto Mill Road"]


def test_each_of_two_roundabouts_has_its_instruction(shared_db: psycopg.Connection) -> None:
    found = walk(shared_db, at(NAMED, 135, 100), at(SMALL, 135, 100))
    assert [words.rpartition(" by ")[2] for words in spoken(found) if "roundabout" in words] == [
        "East Road",
        "Hill Road",
    ]
