"""An import records steps, kerbs, lifts and separate sidewalks."""

from collections.abc import Callable
from typing import Any

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Sketch

PATH, STREET = "highway=footway", "highway=residential"
CROSSING = f"{PATH}|footway=crossing|surface=asphalt"
PAVED = f"{PATH}|surface=asphalt"
# A scene is a way of 100 m, and the tags of the node in its middle.
AT_A_POINT = {
    (PATH, "barrier=stile"): "stile",
    (PATH, "barrier=step|step_count=3"): "steps",
    (PATH, "entrance=yes|step_count=2"): "steps",
    (PATH, "highway=ladder"): "ladder",
    (PATH, "barrier=kerb"): "kerb",
    (PATH, "kerb=lowered|kerb:height=6 cm"): "kerb",
    (CROSSING, "highway=crossing|kerb=raised"): "kerb",
    (PATH, "barrier=kissing_gate"): "narrow",
    (PATH, "barrier=turnstile|fee=yes"): "narrow",
    (PATH, "highway=elevator|wheelchair=no"): "unfit",
    (PATH, "highway=elevator|wheelchair=yes|operational_status=closed"): "unfit",
    (PATH, "highway=elevator|disused=yes"): "unfit",
    (PATH, "disused:highway=elevator"): "unfit",
    (PATH, "door=revolving"): "narrow",
    (PATH, "barrier=bollard|maxwidth:physical=0.5"): "narrow",
    (PATH, "barrier=gate|width=60 cm"): "narrow",
    (PATH, "barrier=gate;stile"): "stile",
    (PATH, "barrier=bollard; kerb"): "kerb",
}
ALL_ALONG = {
    (f"{PAVED}|width=0.4", ""): "narrow",
    (f"{PATH}|surface=asphalt;sand", ""): "unfit",
    ("highway=steps|ramp=yes", ""): "steps",
    ("highway=steps|conveying=yes", ""): "escalator",
    (f"{CROSSING}|kerb=raised", ""): "kerb",
    (f"{PATH}|wheelchair=no|surface=asphalt", ""): "unfit",
    (f"{PATH}|smoothness=horrible", ""): "unfit",
}
IS_KNOWN = {
    (PATH, "barrier=kerb|height=20 mm"): False,
    (PATH, "barrier=turnstile|wheelchair=yes"): False,
    (PATH, "highway=bus_stop|wheelchair=no|kerb=raised"): False,
    (f"{PATH}|footway=sidewalk|kerb=raised", "entrance=yes|wheelchair=no"): False,
    (f"{PATH}|surface=asphalt|wheelchair=limited", ""): False,
    (f"{STREET}|surface=asphalt", "highway=crossing|kerb=raised"): True,
    ("highway=steps|ramp:wheelchair=yes", ""): True,
    (CROSSING, "barrier=kerb|kerb=lowered"): False,
    (CROSSING, "highway=crossing|kerb=lowered"): True,
    (PAVED, "barrier=bollard|width=0.2"): True,
    (PAVED, "door=revolving|wheelchair=yes"): True,
    (PAVED, "highway=elevator"): True,
    (PAVED, "barrier=chain"): False,
    (PAVED, "door=hinged|width=2 ft 8 in"): False,
    (PAVED, "entrance=yes|wheelchair=limited"): False,
    (f"{PAVED}|footway=sidewalk", "entrance=yes|wheelchair=limited"): True,
    (f"{PAVED}|width=0.8", ""): False,
    (f"{PAVED}|width=0", ""): True,
    **{
        (f"{PAVED}|incline={slope}", ""): False
        for slope in ("25%", "-10 %", "+7,5%", "5°", "15", "1:8", "3-9%", "steep", "up")
    },
    **{(f"{PAVED}|incline={slope}", ""): True for slope in ("0", "-5 %", "2°", "1:20", "no")},
    (f"{PAVED}|incline=5%|incline:across=1°", ""): True,
    (f"{PAVED}|incline=2°|incline:across=5%", ""): True,
    (f"{PAVED}|incline=5°|incline:across=1%", ""): False,
    (f"{PAVED}|incline=1%|incline:across=5°", ""): False,
    (f"{PAVED}|incline=8%|wheelchair=yes", ""): True,
    (f"{PAVED}|incline=25%|wheelchair=yes", ""): False,
    ("highway=steps|ramp:wheelchair=yes|incline=40%", ""): True,
    (f"{PATH}|surface=sand|wheelchair=yes", ""): False,
    (f"{PATH}|surface=asphalt;grass", ""): False,
    (f"{PATH}|surface=sett|smoothness=intermediate", ""): False,
    (f"{PATH}|surface=compacted|smoothness=good", ""): True,
    (f"{PAVED}|footway:surface=cobblestone", ""): False,
    (f"{STREET}|surface=asphalt|sidewalk:both:surface=paving_stones", ""): True,
    **{
        (f"{STREET}|surface=asphalt|sidewalk:{tag}", ""): False
        for tag in (
            "wheelchair=no",
            "left:surface=gravel",
            "both:width=0.5",
            "right:smoothness=bad",
        )
    },
}
COBBLED = f"{STREET}|surface=cobblestone"
FACTS = {
    **{
        (f"{COBBLED}|sidewalk{tag}", ""): ("step_barrier", {None})
        for tag in ("=both", "=left", ":both=yes", ":right=yes")
    },
    (f"{COBBLED}|sidewalk:both=no", ""): ("step_barrier", {"difficult"}),
    (f"{COBBLED}|sidewalk:both=yes|incline=25%", ""): ("step_barrier", {"difficult"}),
    (f"{STREET}|sidewalk=separate", ""): ("has_separate_sidewalk", {True}),
    (f"{STREET}|sidewalk:left=separate|sidewalk:right=yes", ""): ("has_separate_sidewalk", {False}),
    ("highway=elevator", ""): ("conveyance", {"lift"}),
    (f"{PATH}|conveying=forward", ""): ("conveyance", {"moving walkway"}),
    (PATH, "highway=elevator"): ("lift_ends", {1, 2}),
    (f"{PATH}|level=-1.5", ""): ("floor", {-1.5}),
    (f"{PATH}|level=0;1", ""): ("floor", {None}),
}
SCENES = [*AT_A_POINT, *ALL_ALONG, *IS_KNOWN, *FACTS]
Metres = Callable[[tuple[str, str], str], dict[Any, int]]


@pytest.fixture(scope="module")
def metres(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> Metres:
    """A function that returns how many metres of a scene have each value of a column."""
    sketch = Sketch()
    for n, (way, node) in enumerate(SCENES):
        sketch.way(way, (0, 50 * n), (50, 50 * n), (100, 50 * n))
        sketch.node(node, (50, 50 * n))
    sketch.way(STREET, *((0, 50 * n) for n in range(len(SCENES))))
    path = sketch.write(tmp_path_factory.mktemp("steps") / "town.osm")
    with psycopg.connect(shared_database, autocommit=True) as connection:
        osm.load(owners_conninfo(connection), path, "Town", streets_only=True)
        edges = [e for (e,) in connection.execute("select to_jsonb(e) from core.road_edges as e")]

    def by_value(scene: tuple[str, str], column: str) -> dict[Any, int]:
        own = [edge for edge in edges if edge["osm_way_id"] == SCENES.index(scene) + 1]
        return {
            value: round(sum(edge["length_m"] for edge in own if edge[column] == value))
            for value in {edge[column] for edge in own}
        }

    return by_value


@pytest.mark.parametrize("scene", AT_A_POINT, ids=" ".join)
def test_a_barrier_at_a_point_leaves_the_way_up_to_it_free(metres: Metres, scene) -> None:
    assert metres(scene, "step_barrier") == {AT_A_POINT[scene]: 1, None: 99}


@pytest.mark.parametrize("scene", ALL_ALONG, ids=" ".join)
def test_a_whole_way_can_be_a_barrier(metres: Metres, scene) -> None:
    assert metres(scene, "step_barrier") == {ALL_ALONG[scene]: 100}
    assert metres(scene, "is_step_free_known") == {False: 100}


@pytest.mark.parametrize("scene", IS_KNOWN, ids=" ".join)
def test_a_way_is_known_as_step_free_only_if_the_map_says_so(metres: Metres, scene) -> None:
    assert metres(scene, "step_barrier") in ({None: 100}, {"difficult": 100})
    assert metres(scene, "is_step_free_known") == {IS_KNOWN[scene]: 100}


@pytest.mark.parametrize("scene", FACTS, ids=" ".join)
def test_sidewalks_lifts_and_floors_are_stored(metres: Metres, scene) -> None:
    column, values = FACTS[scene]
    assert set(metres(scene, column)) == values
