"""Names, time spans and points cannot slip past their rules, and the types describe them."""

import json
from xml.etree import ElementTree

import pytest

from api.openapi.__main__ import FILE
from common.providers import twilio
from tests.contract.clients.cast import HERE, Cast
from tests.contract.story import minutes_ago, new_id
from tests.support.answers import assert_error

ARGUMENTS = [
    (path.removeprefix("/rpc/"), name, schema)
    for path, item in json.loads(FILE.read_text())["paths"].items()
    if path.startswith("/rpc/") and (body := item["post"].get("requestBody"))
    for name, schema in body["content"]["application/json"]["schema"]["properties"].items()
]
SPANS = [each[:2] for each in ARGUMENTS if each[2].get("x-sql-type") == "interval"]


@pytest.mark.parametrize(("function", "name"), SPANS)
def test_the_parts_of_a_time_span_cannot_cancel_out(cast: Cast, function: str, name: str) -> None:
    for parts in ("1 year -360 days", "-1 month 30 days", "P1Y-360D", "9999 days -239976 hours"):
        span = f"{parts}T5M" if parts.startswith("P") else f"{parts} 5 minutes"
        assert_error(cast.post(function, {**cast.walk, name: span}, cast.her), 400, "SR018")
    cast.call(function, **cast.walk, **{name: "1 day -23 hours"})


def test_every_route_and_list_of_points_has_its_type() -> None:
    types = {"route": "schemas/LineString", "points": "schemas/Point"}
    assert not [each for each, name, schema in ARGUMENTS if types.get(name, "") not in str(schema)]


@pytest.mark.parametrize("function", ["record_alert_points", "record_points_by_link"])
def test_unusable_points_are_reported_with_and_without_an_alert(cast: Cast, function: str) -> None:
    changes = ({}, {"lon": None}, {"recorded_at": "noon"}, {"lat": "x"}, {"accuracy_m": -1})
    points = [{**HERE, "recorded_at": minutes_ago(0), **change} for change in changes]
    given = {"points": points, **(cast.warning if "link" in function else {})}
    reasons = enumerate(("position", "time", "unreadable", "accuracy"), 1)
    expected = {"received": 5, "discarded": [{"index": n, "reason": why} for n, why in reasons]}
    assert cast.call(function, **given) == expected
    cast.press()
    assert cast.call(function, **given) == expected


def test_the_oldest_of_too_many_points_are_reported(cast: Cast) -> None:
    points = [{**HERE, "recorded_at": minutes_ago(n / 60)} for n in range(101)]
    discarded = cast.call("record_alert_points", points=points)["discarded"]
    assert discarded == [{"index": 100, "reason": "surplus"}]


@pytest.mark.parametrize(
    "name", ["Dr.Ng", "Pay at https://pay.example/x", "evil dot com", "Call 202 555 0100"]
)
def test_a_contacts_name_reaches_others_only_if_it_is_a_name(cast: Cast, name: str) -> None:
    reader = new_id()
    cast.befriend(cast.new_contact(name))
    cast.befriend({**cast.new_contact(), "contact_id": reader})
    alert = cast.press()
    closing, reading = (cast.link_to(alert, contact) for contact in (cast.id, reader))
    cast.post("resolve_by_link", closing, {}).raise_for_status()
    shown = cast.post("alert_by_link", reading, {}).json()
    assert (shown["ended_by"], shown["ended_by_name"]) == (
        "contact",
        name if name == "Dr.Ng" else None,
    )


def test_twiml_drops_the_characters_that_xml_forbids() -> None:
    response = ElementTree.Element("Response")
    twilio.say(response, "Zo\x01\ud800ë\ufffe\uffff <😀>\n", "en")
    assert ElementTree.fromstring(twilio.twiml(response)).findtext("Say") == "Zoë <😀>\n"
