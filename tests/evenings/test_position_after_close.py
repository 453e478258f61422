"""After a mistaken close, her contacts get her newest position with its true age."""

import pytest

from tests.evenings.device import Device
from tests.evenings.evening import degrees
from tests.evenings.family import Family
from tests.life_cycle.walker import DURESS_CODE

WAYS = {
    "app": lambda family: family.ana.rpc("raise_sos"),
    "tracker": lambda family: family.server.run(
        "select tasks.raise_tracker_sos(%s, now(), now(), null)", family.ana.tracker("pocket")
    ),
    "delayed call": lambda family: Device(family, "no walk").press(10, age=1200),
    "cry for help": lambda family: family.text(family.ana, "help"),
    "texted duress code": lambda family: family.text(family.ana, DURESS_CODE),
    "duress code": lambda family: family.ana.rpc("end_all_alerts", code=DURESS_CODE),
    "objection": lambda family: family.page(family.mum, "resume_by_link"),
}


def move(device, places):
    """Send a position every six seconds, and return the time of the last."""
    for metres in places:
        device.family.wait(0.1)
        device.send(metres)
    return device.server.now


def closed_after_570_m(server, kind):
    family = Family(server, code=True)
    device = Device(family, kind)
    device.press(0)
    sent_at = move(device, range(57, 571, 57))
    family.page(family.bea, "resolve_by_link")
    family.wait(0.1)
    return family, device, sent_at


def assert_told(family, way, metres, sent_at):
    messages = family.evening.record.messages
    before = len(messages)
    WAYS[way](family)
    family.wait(1.1)
    news = (m for m in messages[before:] if m.to == "Bea" and m.alert)
    told = next(m for m in news if m.template != "no_all_clear")  # That ends the first alert.
    assert abs(told.place - metres) < 1
    page = family.server.call("api.alert_by_link", token=told.token)
    assert page["lon"] == pytest.approx(degrees(complex(metres))["lon"], abs=1e-5)
    assert family.server.seconds(page["position_at"]) == pytest.approx(sent_at, abs=2)


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("minutes", [0, 15])
def test_the_newest_position_of_the_closed_alert_is_told(server, way, minutes):
    family, _, sent_at = closed_after_570_m(server, "no walk")
    family.wait(minutes)
    assert_told(family, way, 570, sent_at)


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("kind", ["no walk", "tracker"])
def test_a_position_from_after_the_close_is_told_only_then(server, way, kind):
    family, device, _ = closed_after_570_m(server, kind)
    sent_at = move(device, [620, 670, 720])
    page = family.page(family.bea)
    assert (page["lon"], page["path"]) == (pytest.approx(degrees(0j)["lon"], abs=1e-5), [])
    assert_told(family, way, 720, sent_at)


def test_a_tracker_that_lies_elsewhere_does_not_move_a_closed_alert(server):
    family, _, sent_at = closed_after_570_m(server, "no walk")
    move(Device(family, "tracker", name="tablet"), [5000] * 3)
    assert_told(family, "app", 570, sent_at)


@pytest.mark.parametrize("kind", ["no walk", "tracker"])
def test_no_position_is_stored_once_she_has_confirmed_the_close(family, kind):
    device = Device(family, kind)
    device.press(0)
    family.page(family.bea, "resolve_by_link")
    family.ana.rpc("end_all_alerts")
    move(device, [10])
    stored = "select count(*) from core.alert_positions where st_x(geom) > %s"
    assert family.server.run(stored, degrees(5 + 0j)["lon"]) == (0,)
