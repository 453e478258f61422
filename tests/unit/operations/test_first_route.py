"""The table of `make up` says why its safest walk is the safest."""

import pytest

from ops.loading import first_route


def test_a_longer_and_more_exposed_walk_names_both_sides(
    capsys: pytest.CaptureFixture[str],
) -> None:
    same = dict.fromkeys(("isolated_m", "fast_road_m", "forbidden_crossings", "duration_s"), 0)
    walks = [
        {"label": "balanced", "length_m": 1957, "exposure": 896, "unmarked_crossings": 2},
        {"label": "safest", "length_m": 2699, "exposure": 902, "unmarked_crossings": 0},
    ]
    walks[1]["isolated_m"] = 866
    features = [{"properties": same | walk | {"covered_share": 1}} for walk in walks]
    trip = dict.fromkeys(("from_lon", "from_lat", "to_lon", "to_lat"), 0.0)
    first_route.show("", trip, {"city": "Town", "local_time": "", "features": features})
    printed = " ".join(capsys.readouterr().out.split())
    assert "exposure isolated unmarked crossings balanced 1,957 m 0 896 0 m 2" in printed
    assert "742 m longer than the balanced one, and has fewer unmarked crossings," in printed
    assert "crossings, but more exposure to crime and more isolation." in printed


@pytest.mark.parametrize("advantages", [[], ["slightly_less_crime"]])
def test_less_crime_is_claimed_only_if_the_answer_claims_it(capsys, advantages):
    same = ("isolated_m", "fast_road_m", "forbidden_crossings", "unmarked_crossings", "duration_s")
    walks = [{"label": "balanced", "exposure": 733}, {"label": "safest", "exposure": 703}]
    walks[1] |= {"advantages": ["less_crime"], "advantages_over_previous": advantages}
    common = dict.fromkeys(same, 0) | {"covered_share": 1, "length_m": 2000}
    features = [{"properties": common | walk} for walk in walks]
    trip = dict.fromkeys(("from_lon", "from_lat", "to_lon", "to_lat"), 0.0)
    first_route.show("", trip, {"city": "Town", "local_time": "", "features": features})
    assert ("less exposure" in " ".join(capsys.readouterr().out.split())) == bool(advantages)
