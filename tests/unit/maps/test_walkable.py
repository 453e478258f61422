"""The rules that decide from OSM tags where people may walk."""

import pytest

from ops.loading.streets.walkable import (
    CLOSED,
    NOT_FOR_WALKERS,
    TOO_HARD,
    UNUSED,
    closes,
    direction,
    is_lit,
    refusal,
)
from ops.loading.tag_rules import Rules


@pytest.mark.parametrize(
    ("tags", "reason"),
    [
        ("highway=residential", None),
        ("highway=steps", None),
        ("highway=primary oneway=yes", None),
        ("highway=motorway", NOT_FOR_WALKERS),
        ("highway=motorway foot=yes", NOT_FOR_WALKERS),
        ("highway=construction", NOT_FOR_WALKERS),
        ("highway=proposed foot=yes", NOT_FOR_WALKERS),
        ("highway=cycleway", NOT_FOR_WALKERS),
        ("highway=cycleway foot=designated", None),
        ("highway=cycleway sidewalk=right", None),
        ("highway=cycleway sidewalk=no", NOT_FOR_WALKERS),
        ("highway=service access=private", CLOSED),
        ("highway=service access=private foot=yes", None),
        ("highway=service access=customers", None),
        ("highway=residential foot=no", CLOSED),
        ("highway=secondary foot=use_sidepath", CLOSED),
        ("highway=trunk motorroad=yes", CLOSED),
        ("highway=trunk", None),
        ("highway=track access=forestry", CLOSED),
        ("highway=path access=no foot=yes", None),
        ("highway=path sac_scale=hiking", None),
        ("highway=path sac_scale=mountain_hiking", TOO_HARD),
        ("highway=path sac_scale=difficult_alpine_hiking foot=designated", TOO_HARD),
        ("highway=path sac_scale=hiking;alpine_hiking", TOO_HARD),
        ("highway=path via_ferrata_scale=1", TOO_HARD),
        ("highway=path trail_visibility=intermediate", None),
        ("highway=path trail_visibility=horrible", TOO_HARD),
        ("highway=unclassified tidal=yes", TOO_HARD),
        ("highway=footway disused=yes", UNUSED),
        ("highway=steps construction=yes", UNUSED),
        ("highway=secondary construction=narrowing", None),
        ("railway=platform", None),
        ("railway=platform access=private", CLOSED),
        ("railway=rail", NOT_FOR_WALKERS),
    ],
)
def test_an_unwalkable_way_gets_its_reason(rules: Rules, tags: str, reason: str | None) -> None:
    assert refusal(parsed(tags), rules) == reason


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        ("highway=residential oneway=yes", 0),
        ("highway=footway oneway:foot=yes", 1),
        ("highway=footway oneway:foot=-1", -1),
        ("highway=steps conveying=forward", 1),
        ("highway=steps conveying=backward", -1),
        ("highway=steps conveying=reversible", 0),
        ("highway=steps conveying=yes oneway=yes", 1),
        ("highway=steps conveying=yes", 0),
        ("highway=steps conveying=forward oneway:foot=no", 0),
        ("highway=path foot:backward=no", 1),
        ("highway=path foot:forward=no", -1),
    ],
)
def test_the_walking_direction_is_read_from_tags(rules: Rules, tags: str, expected: int) -> None:
    assert direction(parsed(tags), rules) == expected


@pytest.mark.parametrize(
    ("tags", "expected"),
    [
        ("barrier=wall", True),
        ("barrier=fence access=yes", False),
        ("barrier=gate", False),
        ("barrier=gate access=private", True),
        ("barrier=gate access=private foot=yes", False),
        ("barrier=bollard foot=no", True),
        ("barrier=cycle_barrier", False),
        ("access=private", False),
        ("barrier=gate locked=yes", True),
        ("barrier=gate locked=no", False),
        ("barrier=gate locked=yes foot=yes", False),
        ("door=hinged locked=yes foot=yes", True),
        ("barrier=bollard locked=yes", False),
    ],
)
def test_tags_decide_whether_a_barrier_blocks_the_way(
    rules: Rules, tags: str, expected: bool
) -> None:
    assert closes(parsed(tags), rules) is expected


@pytest.mark.parametrize(
    ("tags", "lit"), [("lit=yes", True), ("lit=24/7", True), ("lit=no", False)]
)
def test_lighting_is_read_from_tags_or_unknown(rules: Rules, tags: str, lit: bool) -> None:
    assert is_lit(parsed(tags), rules) is lit
    assert is_lit({}, rules) is None


def parsed(tags: str) -> dict[str, str]:
    pairs = (tag.rpartition("=") for tag in tags.split())
    return {key: value for key, _, value in pairs}
