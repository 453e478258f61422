"""The console's silent SOS, which must not give the walker away."""

import asyncio
import json
import time
from urllib.parse import unquote

from playwright.async_api import expect

from tests.contract.pages.steps import (
    ALARM_LINK,
    SOS,
    START,
    alerts,
    assert_followed,
    change_watch,
    end_alert,
    leave_route,
    set_out,
    settle_in,
    wake,
)
from tests.contract.pages.taps import DIALOG
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town
from tests.support.waiting import eventually

SILENT = "Silent SOS"
REPLY = "select tasks.note_reply('twilio', %s, %s)"
CLOSE_EARLIER = """
update core.alerts set raised_at = now() - interval '70 min', ended_at = now() - interval '65 min',
    provisional_until = now() + interval '20 min'
where user_id = %s
"""
BE_LATE = "update core.watches set expected_at = now() where user_id = %s"
PUSH = """(data) => new Promise((resolve) => {
  registration.showNotification = async (_, {silent, vibrate}) => resolve([silent, vibrate]);
  dispatchEvent(Object.assign(new PushEvent("push", {data}), {waitUntil: () => null}));
})"""
LOCATED = """
select bool_and(is_silent and core.located_at(alert_id) is not null)
from core.alerts where user_id = %s
"""
CALLS = """
select coalesce(array_agg(e.content -> 'silent' = 'true' order by e.number), '{}')
from core.alert_events as e inner join core.alerts as a using (alert_id)
where a.user_id = %s and e.content ? 'silent'
"""


async def expect_calls(town: Town, phone: Phone, *silent: bool) -> None:
    """Wait until the server has these presses, each of which was silent or not."""
    await asyncio.to_thread(eventually, lambda: town.one(CALLS, phone.walker.person) == [*silent])


async def hold(phone: Phone) -> None:
    """Hold the button down until it has filled. An open dialog may lie over it."""
    mouse, button = phone.page.mouse, phone.page.locator("#silent-sos")
    box = await button.bounding_box()
    await mouse.move(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    await mouse.down()
    await expect(button).not_to_have_class("held")
    await mouse.up()


async def press_silently(phone: Phone) -> None:
    """Raise a silent SOS without a countdown, and wait until the screen shows nothing of it."""
    await phone.page.evaluate("localStorage['saferoute.countdown'] = 0")
    await hold(phone)
    await expect(phone.page.locator("#alert-open")).to_have_text("Sent")
    await phone.check("silent-sent")
    await expect(phone.page.locator("#alert-bar")).to_be_hidden()


async def turn_on_speech(phone: Phone) -> None:
    """Turn on spoken directions, and forget what the voice has said until then."""
    # The first direction waits for an answer of the server, and could be spoken later.
    await expect(phone.page.locator("#turn-spoken")).to_contain_text("Head north")
    await phone.tap("Speak the directions")
    assert await phone.page.evaluate("signals.splice(0)")


async def test_a_long_press_raises_it_and_the_phone_stays_silent(town: Town, phone: Phone) -> None:
    page = phone.page
    number = await set_out(town, phone, "screen")
    await turn_on_speech(phone)
    await press_silently(phone)
    await expect_calls(town, phone, True)
    link = town.one(ALARM_LINK, number)

    # Her silence outlasts a contact's all-clear, and its hour if words have come since.
    with town.database.transaction():
        town.one("select api.resolve_by_link(%s, news => 1)", link.partition("#")[2])
        town.database.execute(CLOSE_EARLIER, [phone.walker.person])
    await expect(page.locator("#help")).to_have_attribute("data-state", "resolved")
    await leave_route(town, phone)
    assert await page.evaluate("signals") == []
    await expect(page.locator("#turn-spoken")).not_to_contain_text("left the route")
    await expect(page.locator(DIALOG)).to_have_count(0)
    await phone.check("silent-walking")

    town.one(REPLY, number, "NOT SAFE")
    await page.reload()
    await expect(page.locator("#help")).to_have_attribute("data-state", "active")
    await expect(page.locator("#alert-bar")).to_be_hidden()
    await phone.tap("More")
    await phone.button("End the walk").click()
    await expect(page.locator("#ended")).to_be_visible()
    await expect(page.locator(DIALOG)).to_have_count(0)
    await assert_followed(town, phone, 38.9011)
    await page.goto(link)
    await expect(page.locator("#next")).to_contain_text("Do NOT call")


async def test_one_from_another_device_stops_a_ringing_warning(town: Town, phone: Phone) -> None:
    page, warning = phone.page, phone.page.get_by_role("alertdialog")
    await set_out(town, phone, "screen")
    town.database.execute(BE_LATE, [phone.walker.person])
    change_watch(town, phone.walker, "concern", "overdue")
    await page.wait_for_function("() => signals.includes('vibration')")

    town.call("raise_sos", phone.walker, silent=True)
    await page.evaluate("signals.length = 0")
    await expect(warning).to_be_hidden(timeout=25_000)
    assert await page.evaluate("signals") == []
    await expect(page.locator("#alert-bar")).to_be_hidden()

    end_alert(town, phone.walker, "resolved", "walker")
    await expect(warning).to_be_visible(timeout=25_000)
    await page.wait_for_function("() => signals.includes('vibration')")


async def test_one_from_another_device_stops_directions_and_notifications(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    number = await set_out(town, phone, "screen")
    await turn_on_speech(phone)
    town.call("raise_sos", phone.walker, silent=True)
    token = town.one(ALARM_LINK, number).partition("#")[2]
    town.one("select api.resolve_by_link(%s, news => 1)", token)
    await leave_route(town, phone)

    # This warning was on its way to the phone when she raised the SOS.
    await page.evaluate("navigator.serviceWorker.ready")
    (worker,) = page.context.service_workers
    shown = await worker.evaluate(PUSH, json.dumps({"id": "1", "event": {"type": "watch"}}))
    assert shown == [True, None]
    assert await page.evaluate("signals") == []
    await expect(page.locator("#turn-spoken")).not_to_contain_text("left the route")


async def test_a_late_position_and_the_red_button_keep_it_silent(town: Town, phone: Phone) -> None:
    settle_in(town, phone.walker)
    await phone.page.add_init_script("""{
      const {geolocation} = navigator, locate = geolocation.getCurrentPosition.bind(geolocation);
      const hasSignal = new Promise((resolve) => { window.findSatellites = resolve; });
      geolocation.getCurrentPosition = (...given) => hasSignal.then(() => locate(...given));
      geolocation.watchPosition = () => 0;
    }""")
    await phone.move(*START)
    await phone.sign_in()
    await press_silently(phone)
    await phone.page.evaluate("findSatellites()")
    await asyncio.to_thread(eventually, lambda: town.one(LOCATED, phone.walker.person))
    assert town.one(CALLS, phone.walker.person) == [True], "a position is no new call"
    await phone.tap(SOS)
    await expect_calls(town, phone, True, True)
    await expect(phone.page.locator("#help")).to_contain_text("This SOS is silent")
    await phone.check("silent-opened")
    await phone.tap("I am safe")
    await expect(phone.page.locator("#help")).to_contain_text("The alert is over")


async def test_a_tap_only_says_what_to_do_and_a_key_raises_it(town: Town, phone: Phone) -> None:
    settle_in(town, phone.walker)
    await phone.sign_in()
    button = phone.page.locator("#silent-sos")
    assert await is_in_reach(button)
    assert (await button.bounding_box())["y"] > 0.8 * phone.page.viewport_size["height"]
    await phone.page.evaluate("""() => {
      const button = document.getElementById("silent-sos");
      const finger = {bubbles: true, pointerType: "touch", width: 20, height: 20};
      for (const type of ["pointerdown", "pointerup", "click"]) {
        button.dispatchEvent(new PointerEvent(type, finger));
      }
      window.hint = button.textContent;
    }""")
    assert await phone.page.evaluate("hint") == "Hold it down"
    await expect(phone.page.locator("#alert-bar")).to_be_hidden()
    await button.press("Enter")
    await expect_calls(town, phone, True)


async def test_sliding_off_cancels_it_and_trembling_does_not(town: Town, phone: Phone) -> None:
    page, button = phone.page, phone.page.locator("#silent-sos")
    settle_in(town, phone.walker)
    await page.clock.install()
    await phone.sign_in()
    await expect(phone.button("Sign out")).to_be_visible()
    await page.clock.pause_at(time.time() + 60)
    box, screen = await button.bounding_box(), await page.context.new_cdp_session(page)

    async def touch(*heights: float) -> None:
        """Move a finger through these heights above the button's edge, rest, and lift it."""
        for step, height in enumerate(heights):
            finger = {"x": box["x"] + 20, "y": box["y"] - height, "radiusX": 9, "radiusY": 9}
            event = {"type": "touchMove" if step else "touchStart", "touchPoints": [finger]}
            await screen.send("Input.dispatchTouchEvent", event)
        await page.clock.run_for(1000)
        await screen.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})

    for heights in ((-20, 250), (-20, 250, -20)):
        await touch(*heights)
        await expect(button).to_have_text("Hold it down")
        await page.clock.run_for(4000)
    await touch(-20, 10, -30, 10)
    await page.clock.resume()
    await expect_calls(town, phone, True)


async def test_it_can_be_cancelled_during_the_countdown(town: Town, phone: Phone) -> None:
    settle_in(town, phone.walker)
    town.call("set_alert_settings", phone.walker, countdown_s=60)
    await phone.sign_in()
    await hold(phone)
    await expect(phone.page.locator("#help")).to_have_attribute("data-state", "countdown")
    await phone.check("silent-countdown")
    await phone.tap("Sending. Open to cancel.")
    await phone.tap("Cancel SOS")
    await expect(phone.page.locator("#help")).to_contain_text("Alert cancelled")
    assert alerts(town, phone) == ["cancelled"]


async def test_it_silences_an_sos_that_has_just_begun(town: Town, phone: Phone) -> None:
    settle_in(town, phone.walker)
    town.call("set_alert_settings", phone.walker, countdown_s=60)
    await phone.move(*START)
    await phone.sign_in()
    await phone.tap(SOS)
    await expect(phone.page.locator("#help-count")).to_be_visible()
    await hold(phone)
    await expect(phone.page.locator(DIALOG)).to_have_count(0)
    silent = "select bool_and(is_silent) from core.alerts where user_id = %s"
    await asyncio.to_thread(eventually, lambda: town.one(silent, phone.walker.person))


async def test_she_is_told_if_it_has_not_got_through(town: Town, phone: Phone) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await expect(phone.button("Sign out")).to_be_visible()
    await page.context.set_offline(True)
    await hold(phone)
    await expect(page.locator("#alert-bar")).to_contain_text("Not delivered")
    await phone.check("silent-unsent")
    text = unquote(await page.locator("#help-text").get_attribute("href"))
    assert "body=Do NOT call me, I am hiding. I need help." in text
    await page.context.set_offline(False)
    await wake(page)
    await expect_calls(town, phone, True)
    await expect(page.locator("#alert-bar")).to_be_hidden()
