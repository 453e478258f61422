"""Answers carry the verdicts that an app would otherwise work out from thresholds or sentences."""

import pytest

from saferoute_client import SafeRoute, SafeRouteError
from tests.contract.clients.cast import HERE, Cast
from tests.contract.story import minutes_ago

BEYOND_THE_TOWN = {"from_lon": -77.034, "from_lat": 38.903, "to_lon": -77.026, "to_lat": 38.903}


def test_routes_name_distant_ends_old_data_and_levels_of_risk(cast: Cast) -> None:
    routes = cast.call("safe_routes", **BEYOND_THE_TOWN, guidance=True)
    assert (routes["is_start_distant"], routes["is_end_distant"]) == (False, True)
    assert routes["is_data_old"]
    steps = routes["features"][0]["properties"]["guidance"]["legs"][0]["steps"]
    assert [step["risk_level"] == "unknown" for step in steps] == [False, True]


def test_a_watch_says_whether_its_end_needs_the_code(cast: Cast) -> None:
    def needs_code_at(north: float, minutes: float) -> bool:
        point = {"lon": -77.028, "lat": HERE["lat"] + north, "recorded_at": minutes_ago(minutes)}
        cast.call("record_points", **cast.walk, points=[point])
        return cast.call("my_watch", **cast.walk)["needs_code"]

    assert not needs_code_at(0.005, 0.6)
    cast.call("set_alert_settings", cancel_code="1111")
    assert needs_code_at(0.005, 0.5)
    assert not needs_code_at(0.002, 0)


def test_locked_codes_say_when_to_try_again(cast: Cast) -> None:
    cast.call("set_alert_settings", cancel_code="1111")
    answers = [cast.post("end_all_alerts", {"code": "0000"}, cast.her) for _ in range(5)]
    assert [each.headers.get("Retry-After") for each in answers] == [None] * 4 + ["900"]


async def test_an_error_names_the_argument_that_rules_out_the_only_walk(cast: Cast) -> None:
    avoid = [f"{letter} Avenue" for letter in "ABCDEFGH"]
    trip = {"from_lon": -77.0325, "from_lat": 38.901, "to_lon": -77.0295, "to_lat": 38.906}
    async with SafeRoute(cast.town.api.url) as api:
        with pytest.raises(SafeRouteError) as raised:
            await api.call("safe_routes", {**trip, "avoid": avoid})
    assert (raised.value.code, raised.value.argument) == ("SR012", "avoid")
