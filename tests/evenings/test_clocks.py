"""A device's clock is corrected in the same way for its positions and its calls for help."""

import pytest

from tests.evenings.device import Device
from tests.evenings.evening import degrees


def shown(family):
    """Return how far east the page shows her, and how old it says that this is."""
    page = family.page(family.bea)
    metres = (page["lon"] - degrees(0j)["lon"]) / (degrees(1 + 0j)["lon"] - degrees(0j)["lon"])
    return round(metres), family.server.now - family.server.seconds(page["position_at"])


KINDS = ["walk", "no walk", "tracker"]


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("error", [-240, -3600, 3600])
def test_an_sos_shows_where_and_when_she_pressed_it(family, kind, error):
    device = Device(family, kind, error)
    device.keep_sending()
    family.wait(1)
    [message] = (m for m in device.press(240) if m.to == "Bea")
    assert abs(message.place - 240) < 1
    assert message.says_at == pytest.approx(message.at, abs=2)
    assert shown(family) == (240, pytest.approx(6, abs=2))


@pytest.mark.parametrize("kind", KINDS)
def test_a_queue_does_not_replace_the_position_of_a_punctual_sos(family, kind):
    device = Device(family, kind)
    device.press(800)
    device.keep_sending(age=600)
    assert shown(family)[0] == 800


def test_a_slow_clock_is_followed_from_a_walk_into_an_alert_and_its_end(family):
    device = Device(family, "walk", -240)
    device.keep_sending()
    device.press(60)
    device.kind = "no walk"
    device.send(70)
    assert shown(family) == (70, pytest.approx(0, abs=2))
    assert family.ana.rpc("end_all_alerts", said_at=device.time())["ended"] == 1


def test_a_fast_clock_that_was_set_right_is_not_corrected_into_the_past(family):
    device = Device(family, "tracker", 3600)
    device.keep_sending()
    family.wait(2)
    device.error = 0
    device.press(100, age=45)
    assert shown(family) == (100, pytest.approx(51, abs=2))


def test_another_phone_does_not_get_the_correction(family):
    slow = Device(family, "walk", -1200)
    slow.keep_sending()
    other = Device(family, "walk", name="laptop", walk=slow.walk)
    other.send(60, age=1200)
    [message] = (m for m in other.press(70, age=1200) if m.to == "Bea")
    assert message.says_at == pytest.approx(message.at - 1200, abs=2)
    assert shown(family)[0] == 40


def press_without_a_time(family, metres):
    family.ana.rpc("raise_sos", "phone", **degrees(complex(metres)))
    family.wait(0.05)


def send_along(device, places, every_s=5, age=0):
    for metres in places:
        device.send(metres, age)
        device.family.wait(every_s / 60)


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize(("after_s", "every_s"), [(0, 5), (0, 10), (180, 10)])
def test_a_queue_from_elsewhere_is_not_taken_for_a_slow_clock(family, kind, after_s, every_s):
    device = Device(family, kind)
    press_without_a_time(family, 440)
    pressed_at = family.server.now
    family.wait(after_s / 60)
    send_along(device, range(0, 430, 14), every_s, age=1200)  # It ends close to the SOS.
    assert shown(family) == (440, pytest.approx(family.server.now - pressed_at, abs=5))


def test_a_trackers_queue_does_not_replace_a_punctual_sos_of_the_app(family):
    Device(family, "no walk").press(440)
    send_along(Device(family, "tracker", name="pocket"), range(0, 140, 7), age=1200)
    assert shown(family)[0] == 440


def test_an_sos_shows_that_a_learnt_correction_came_from_a_queue(family):
    tracker = Device(family, "tracker", name="pocket")
    send_along(tracker, range(0, 70, 7), age=1200)
    press_without_a_time(family, 500)
    send_along(tracker, range(70, 210, 7), age=1200)
    assert shown(family)[0] == 500


@pytest.mark.parametrize("kind", ["no walk", "tracker"])
def test_a_queue_that_began_after_the_sos_keeps_its_age(family, kind):
    press_without_a_time(family, 0)
    family.wait(5)
    send_along(Device(family, kind), range(0, 71, 7), age=290)
    assert shown(family) == (70, pytest.approx(295, abs=2))


def test_a_queue_from_the_place_of_the_sos_does_not_replace_live_positions(family):
    phone, tracker = Device(family, "no walk"), Device(family, "tracker", name="pocket")
    phone.press(0)
    for metres in range(60, 301, 60):
        phone.send(metres)
        send_along(tracker, [0] * 6, age=1200)
    assert shown(family)[0] == 300


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("has_time", [False, True])
@pytest.mark.parametrize("step_m", [7, 60])
def test_a_slow_clock_is_learnt_during_an_sos(family, kind, has_time, step_m):
    device = Device(family, kind, -1200)
    if has_time:
        device.press(0)
    else:
        press_without_a_time(family, 0)
    send_along(device, range(step_m, 13 * step_m, step_m))
    assert shown(family) == (12 * step_m, pytest.approx(5, abs=2))


def test_a_further_press_shows_that_a_doubted_clock_is_slow(family):
    device = Device(family, "no walk", -1200)
    press_without_a_time(family, 0)
    send_along(device, range(400, 470, 7))
    press_without_a_time(family, 470)
    send_along(device, range(470, 541, 7))
    assert shown(family) == (540, pytest.approx(5, abs=2))
