"""For each repeatable write, a call and the later calls that its duplicate could undo.

Each case yields the call's arguments, and goes on with the later calls.
"""

from collections.abc import Callable, Iterator
from typing import Any

from tests.contract.clients.cast import HERE, TRIP, Cast
from tests.contract.story import minutes_ago, new_id

Steps = Iterator[dict[str, Any]]
CASES: dict[str, Callable[[Cast], Steps]] = {}
BY_CONTACT = ("acknowledge_alert", "leave_walker")


def case(*names: str) -> Callable[[Callable[[Cast], Steps]], None]:
    return lambda steps: CASES.update(dict.fromkeys(names, steps))


def _points() -> dict[str, Any]:
    return {"points": [{**HERE, "recorded_at": minutes_ago(0)}]}


def _incident(cast: Cast) -> dict[str, Any]:
    return {"report_id": cast.id, "kind": "followed", "occurred_at": minutes_ago(5), **HERE}


@case("raise_sos", "raise_drill")
def _(cast: Cast) -> Steps:
    assert cast.invitation
    yield {"alert_id": cast.id, "raised_at": minutes_ago(0)}
    cast.call("cancel_sos", alert_id=cast.id)


@case("acknowledge_alert", "cancel_sos", "resolve_alert")
def _(cast: Cast) -> Steps:
    yield cast.alert
    cast.press()


@case("resume_by_link")
def _(cast: Cast) -> Steps:
    link = cast.link_to(cast.alert, cast.id)
    cast.post("resolve_by_link", link, {}).raise_for_status()
    yield link
    assert cast.post("resolve_by_link", {**link, "news": 2}, {}).json()["state"] == "resolved"


@case("acknowledge_by_link", "resolve_by_link")
def _(cast: Cast) -> Steps:
    yield cast.link_to(cast.alert, cast.id)
    cast.press()


@case("end_all_alerts")
def _(cast: Cast) -> Steps:
    cast.press()
    yield {}
    cast.press()


@case("check_in_by_link")
def _(cast: Cast) -> Steps:
    yield {**cast.warning, "answer": "help"}
    cast.call("end_all_alerts")


@case("add_contact")
def _(cast: Cast) -> Steps:
    yield cast.new_contact()
    cast.call("remove_contact", contact_id=cast.id)


@case("leave_walker")
def _(cast: Cast) -> Steps:
    link = cast.invitation
    yield {"contact_id": cast.id}
    cast.post("accept_contact", link, {}).raise_for_status()
    cast.post("connect_contact", link, cast.him).raise_for_status()


@case("connect_messenger")
def _(cast: Cast) -> Steps:
    cast.town.one("select tasks.offer_messenger('telegram', 'https://t.me/a?start=')")
    yield (given := {**cast.invitation, "channel": "telegram"})
    cast.call("disconnect_messenger", **given)


@case("start_journey")
def _(cast: Cast) -> Steps:
    yield {"journey_id": cast.id, **TRIP}
    cast.call("end_journey", journey_id=cast.id)
    cast.call("remove_journey", journey_id=cast.id)


@case("end_journey", "remove_journey")
def _(cast: Cast) -> Steps:
    cast.call("end_journey", **cast.walk)
    yield cast.walk
    cast.press()


@case("watch_journey", "set_ride")
def _(cast: Cast) -> Steps:
    yield {**cast.walk, "expected_at": minutes_ago(-10)}
    cast.call("set_ride", **cast.walk, expected_at=minutes_ago(-60))


@case("continue_walk")
def _(cast: Cast) -> Steps:
    yield {**cast.walk, "device_id": new_id()}
    cast.call("continue_walk", **cast.walk, device_id=new_id())


@case("set_walk_note")
def _(cast: Cast) -> Steps:
    yield {**cast.walk, "note": "Bus"}
    cast.call("set_walk_note", **cast.walk, note="Taxi")


@case("record_points")
def _(cast: Cast) -> Steps:
    yield {**cast.walk, **_points()}
    cast.call("record_points", **cast.walk, **_points())


@case("record_alert_points")
def _(cast: Cast) -> Steps:
    cast.press()
    yield _points()
    cast.call("record_alert_points", **_points())


@case("record_points_by_link")
def _(cast: Cast) -> Steps:
    cast.press()
    yield {**cast.warning, **_points()}
    cast.call("record_alert_points", **_points())


@case("save_place")
def _(cast: Cast) -> Steps:
    yield {"place_id": cast.id, "name": "Home", **HERE}
    cast.call("save_place", place_id=cast.id, name="Work", **HERE)


@case("remove_place")
def _(cast: Cast) -> Steps:
    cast.call("save_place", place_id=cast.id, name="Home", **HERE)
    yield {"place_id": cast.id}
    cast.call("save_place", place_id=cast.id, name="Home", **HERE)


@case("remove_tracker")
def _(cast: Cast) -> Steps:
    cast.call("add_tracker", tracker_id=cast.id, name="Phone")
    yield {"tracker_id": cast.id}
    cast.post("add_tracker", {"tracker_id": cast.id, "name": "Phone"}, cast.her)


@case("start_code_reset")
def _(cast: Cast) -> Steps:
    cast.call("set_alert_settings", cancel_code="1111")
    yield {}
    cast.call("stop_code_reset")


@case("stop_code_reset")
def _(cast: Cast) -> Steps:
    cast.call("set_alert_settings", cancel_code="1111")
    yield {}
    cast.call("start_code_reset")


@case("request_report")
def _(cast: Cast) -> Steps:
    yield {"report_id": cast.id, "kind": "export"}
    cast.call("remove_report", report_id=cast.id)


@case("report_incident")
def _(cast: Cast) -> Steps:
    yield _incident(cast)
    cast.call("withdraw_incident_report", report_id=cast.id)


@case("withdraw_incident_report")
def _(cast: Cast) -> Steps:
    cast.call("report_incident", **_incident(cast))
    yield {"report_id": cast.id}
    cast.post("report_incident", _incident(cast), cast.her)


@case("analyze_route")
def _(cast: Cast) -> Steps:
    yield {
        "analysis_id": cast.id,
        "route": cast.call("safe_routes", **TRIP)["features"][0]["geometry"],
    }
    cast.call("route_analysis", analysis_id=cast.id)
