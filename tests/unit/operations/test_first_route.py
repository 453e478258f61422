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
