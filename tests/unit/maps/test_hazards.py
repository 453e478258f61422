"""Tests how OSM tags determine whether a way is too dangerous to walk, and on which vertical level
it lies.
"""

import pytest

from ops.loading.streets.hazards import CAR_TUNNEL, DEEP_FORD, EXPRESSWAY, hazard, speed_kmh
from ops.loading.streets.walkable import level
from ops.loading.tag_rules import Rules


def tags(text):
    return dict(pair.split("=") for pair in text.split("|"))


@pytest.mark.parametrize(
    ("text", "length_m", "reason"),
    [
        ("highway=trunk|tunnel=yes|sidewalk=no|expressway=yes|maxspeed=80", 500, CAR_TUNNEL),
        ("highway=trunk|tunnel=yes", 20, CAR_TUNNEL),
        ("highway=primary|tunnel=yes", 150, CAR_TUNNEL),
        ("highway=primary|tunnel=yes|oneway=yes", 25, CAR_TUNNEL),
        ("highway=primary|tunnel=yes|foot=yes|sidewalk:both=no", 25, CAR_TUNNEL),
        ("highway=service|tunnel=yes", 400, CAR_TUNNEL),
        ("highway=secondary|tunnel=yes", 25, None),
        ("highway=primary|tunnel=yes|sidewalk:right=yes", 500, None),
        ("highway=primary|tunnel=yes|foot=yes", 500, None),
        ("highway=residential|tunnel=building_passage", 200, None),
        ("highway=footway|tunnel=yes", 500, None),
        ("highway=primary|expressway=yes", 500, EXPRESSWAY),
        ("highway=trunk|oneway=yes|sidewalk=none", 500, EXPRESSWAY),
        ("highway=trunk|oneway=yes|maxspeed=55 mph", 500, EXPRESSWAY),
        ("highway=trunk|lanes=4|maxspeed=55 mph", 500, EXPRESSWAY),
        ("highway=trunk_link|maxspeed=55 mph", 500, EXPRESSWAY),
        ("highway=trunk|maxspeed=60 mph|sidewalk=no", 500, None),
        ("highway=trunk|maxspeed=55", 500, None),
        ("highway=trunk|maxspeed=RU:urban", 500, None),
        ("highway=trunk|expressway=yes|sidewalk=left", 500, None),
        ("highway=track|ford=yes|depth=0.8", 10, DEEP_FORD),
        ("highway=path|ford=yes|depth=0,5 m", 10, DEEP_FORD),
        ("highway=path|ford=yes|depth=10-60 cm", 10, DEEP_FORD),
        ("highway=path|ford=yes|depth=2'", 10, DEEP_FORD),
        ("highway=path|ford=yes|depth=5-15 cm", 10, None),
        ("highway=path|ford=yes|depth=shallow", 10, None),
        ("highway=path|ford=stepping_stones|depth=1", 10, None),
    ],
)
def test_dangerous_ways_are_recognised_by_their_tags(rules: Rules, text, length_m, reason):
    assert hazard(tags(text), rules, lambda: length_m) == reason


@pytest.mark.parametrize(
    ("text", "kmh"),
    [
        ("maxspeed=60 mph", 97),
        ("maxspeed=50;100", 100),
        ("maxspeed=DE:rural", 80),
        ("maxspeed=GB:nsl_single", 97),
        ("maxspeed=national", 97),
        ("maxspeed=none", 130),
        ("maxspeed:forward=100|maxspeed:backward=70", 100),
        ("maxspeed:type=GB:nsl_dual", 113),
        ("maxspeed=50|source:maxspeed=DE:rural", 50),
        ("lanes=4|sidewalk=no", 60),
        ("lanes=4|sidewalk=no|maxspeed=40", 40),
        ("lanes=4", 0),
        ("maxspeed=RU:urban", 0),
        ("source:maxspeed=survey 2019", 0),
    ],
)
def test_the_speed_is_read_however_the_map_gives_it(rules: Rules, text, kmh):
    assert round(speed_kmh(tags(text), rules)) == kmh


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("tunnel=yes", -1),
        ("level=-1;-2", -1),
        ("layer=-1|covered=yes", -1),
        ("bridge=viaduct", 1),
        ("level=2", 1),
        ("layer=-1", 0),
        ("level=-1;0", 0),
        ("bridge=no|tunnel=no", 0),
    ],
)
def test_a_ways_level_is_read_from_its_tags(text, expected):
    assert level(tags(text)) == expected
