"""Browser tests of a night at home with a locked phone, and of shaking hands."""

import asyncio

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    SOS,
    START,
    alerts,
    assert_followed,
    fall_asleep,
    of_watch,
    set_out,
    sweep,
    wake,
)
from tests.contract.pages.taps import (
    double_tap,
    tap_twice,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town, somebody_agrees
from tests.support.waiting import eventually

# Browsers report no positions while the phone stands still.
AGE_POSITION = """async () => {
  navigator.geolocation.getCurrentPosition = () => null;
  const position = await import(document.querySelector("link[href$='/position.js']").href);
  position.lastFix().at -= 60000;
}"""
# WebKit grants a page's first wake lock only during a tap.
LIKE_SAFARI = """
let wasGranted = false, isTapping = false;
addEventListener("pointerdown", () => { isTapping = true; }, true);
addEventListener("click", () => setTimeout(() => { isTapping = false; }), true);
navigator.wakeLock.request = async () => {
  wasGranted ||= isTapping;
  if (!wasGranted) throw new DOMException("No tap", "NotAllowedError");
  const lock = Object.assign(new EventTarget(), { released: false });
  return Object.assign(lock, { release: async () => { lock.released = true; } });
};
"""


async def test_from_the_warning_she_is_home_in_two_taps(town: Town, phone: Phone):
    await fall_asleep(town, phone, "arrival_due", 28)
    await expect(phone.page.get_by_role("heading")).to_have_text("Are you home?")
    await expect(phone.page.get_by_role("status")).to_contain_text("or we alert your contacts")
    assert await is_in_reach(phone.page.get_by_role("link", name="Call 911"))
    await phone.check("night-1-warning")
    await phone.page.context.set_offline(True)
    await tap_twice(phone, "I’m home", until="text=it keeps trying")
    await expect(phone.page.get_by_role("alert")).to_contain_text("it keeps trying")
    await phone.page.context.set_offline(False)
    await expect(phone.page.get_by_role("heading")).to_contain_text("Your walk is over")
    await expect(phone.button("I need help")).to_be_hidden()  # A double tap could hit it.
    await phone.check("night-2-home")
    sweep(town, 60)
    assert (of_watch(town, phone, "state"), alerts(town, phone)) == ("ended", [])


async def test_she_wakes_after_the_alarm_and_ends_it_with_her_code(town: Town, phone: Phone):
    town.call("set_alert_settings", phone.walker, cancel_code="1234")
    await fall_asleep(town, phone, "own_alarm_raised", 28, 34, 40)
    await expect(phone.page.get_by_role("heading")).to_have_text("We are alerting your contacts")
    await tap_twice(phone, "I am safe", until="text=Enter your code first.")
    await expect(phone.page.get_by_role("alert")).to_have_text("Enter your code first.")
    await phone.check("night-3-alarm")
    await phone.page.keyboard.type("1234\n")
    await expect(phone.page.get_by_role("heading")).to_contain_text("Your walk is over")
    assert alerts(town, phone) == ["resolved"]


async def test_after_i_am_safe_in_the_console_she_can_end_the_walk_too(town: Town, phone: Phone):
    await set_out(town, phone, "time")
    late = "update core.watches set expected_at = now() where user_id = %s returning 1"
    town.one(late, phone.walker.person)
    for later in (1, 7, 13):
        sweep(town, later)
    await phone.page.reload()
    await double_tap(phone.page.locator("#alert-safe"), until="text=I’m home: end the walk")
    await expect(phone.page.get_by_role("dialog")).to_contain_text("still watching your walk")
    await phone.check("night-5-safe")
    await tap_twice(phone, "I’m home: end the walk", until="#ended")
    await asyncio.to_thread(eventually, lambda: of_watch(town, phone, "state") == "ended")
    assert alerts(town, phone) == ["resolved"]


async def test_help_by_the_link_is_retried_and_follows_her_after_the_duress_code(
    town: Town, phone: Phone
):
    page = phone.page
    town.call("set_alert_settings", phone.walker, cancel_code="1234", duress_code="4321")
    await fall_asleep(town, phone, "arrival_due", 28)
    await phone.move(START[0], 38.9004)
    await page.set_viewport_size({"width": 320, "height": 568})
    await page.context.set_offline(True)
    await phone.tap("I need help")
    await expect(page.get_by_role("alert")).to_contain_text("We can’t confirm that anybody")
    # Any other answer would replace the call for help that is still waiting.
    assert await page.get_by_role("button").all_inner_texts() == ["I need help"]
    assert await page.get_by_label("Your code").is_hidden()
    await page.context.set_offline(False)
    await expect(page.get_by_role("status")).to_contain_text("Keep this page open")
    assert (
        town.one("select st_y(geom) from core.alerts where user_id = %s", phone.walker.person)
        == 38.9004
    )
    await phone.check("night-4-help")
    await page.get_by_label("Your code").fill("4321")
    await page.keyboard.press("Enter")
    await expect(page.get_by_role("heading")).to_contain_text("Your walk is over")
    await assert_followed(town, phone, 38.9008)


async def test_the_console_follows_her_after_a_code_was_used_elsewhere(town: Town, phone: Phone):
    town.call("set_alert_settings", phone.walker, cancel_code="1234", duress_code="4321")
    await set_out(town, phone, "screen")
    journey_id = str(of_watch(town, phone, "journey_id"))
    town.call("end_journey", phone.walker, journey_id=journey_id, code="4321")
    await wake(phone.page)
    await expect(phone.page.locator("#ended")).to_be_visible()
    await assert_followed(town, phone, 38.9008)


async def test_a_double_tap_keeps_the_sos_and_enter_submits_the_code(town: Town, phone: Phone):
    town.call("set_alert_settings", phone.walker, cancel_code="1234", countdown_s=60)
    await set_out(town, phone, "time")
    box = await phone.button(SOS).bounding_box()
    await phone.page.mouse.dblclick(box["x"] + box["width"] / 2, box["y"] + 8, delay=50)
    await expect(phone.page.locator("#help-count")).to_be_visible()
    await phone.check("hands-1-code")
    await phone.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + 8)
    assert await is_in_reach(phone.button("Cancel SOS"))
    await phone.page.get_by_label("Your code").fill("1234")
    await phone.page.keyboard.press("Enter")
    await expect(phone.page.locator("#help-state")).to_have_text("Alert cancelled")


async def test_sos_stays_in_view_with_large_text_on_a_small_phone(town: Town, phone: Phone):
    await set_out(town, phone, "time")
    # Text that is enlarged by a style sheet does not change which media queries apply.
    await phone.page.evaluate("document.documentElement.style.fontSize = '200%'")
    assert await phone.page.locator(".top").evaluate("top => top.scrollWidth <= innerWidth")
    browser = await phone.page.context.new_cdp_session(phone.page)
    for width, font_px in ((320, 16), (390, 32), (320, 32)):
        await phone.page.set_viewport_size({"width": width, "height": 640})
        await browser.send("Page.setFontSizes", {"fontSizes": {"standard": font_px}})
        await phone.page.reload()
        assert await is_in_reach(phone.button(SOS))
        assert await is_in_reach(phone.page.get_by_role("link", name="Hide page"))
        assert await is_in_reach(phone.button("I’ve arrived"))
        assert await phone.page.evaluate("document.body.scrollWidth") <= width
    await phone.check("hands-2-large-text")


async def test_a_refused_wake_lock_is_said_and_asked_for_at_the_next_tap(town: Town, phone: Phone):
    await phone.page.add_init_script(LIKE_SAFARI)
    await set_out(town, phone, "screen")
    state = phone.page.locator("#watch-state")
    await expect(state).not_to_contain_text("Tap to keep the screen on")
    await phone.page.reload()
    await expect(state).to_contain_text("Tap to keep the screen on")
    await state.click()
    await expect(state).not_to_contain_text("Tap to keep the screen on")


async def test_a_poll_that_overtakes_the_sos_does_not_end_it(town: Town, phone: Phone):
    page = phone.page
    somebody_agrees(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    calls, polls = asyncio.Queue(), asyncio.Queue()
    await page.route("**/raise_sos", calls.put, times=1)
    await page.route("**/alert_status", polls.put)
    await phone.tap(SOS)
    poll = await polls.get()
    not_found = await poll.fetch()
    await (await calls.get()).continue_()
    await expect(page.locator("#help-state")).to_contain_text("lerting your contacts")
    async with page.expect_request("**/alert_status"):
        await poll.fulfill(response=not_found)
    assert "is over" not in await page.locator("#help-state").inner_text()
    await assert_followed(town, phone, 38.9004)


async def test_arriving_far_from_home_asks_although_she_has_stood_still(town: Town, phone: Phone):
    page = phone.page
    await set_out(town, phone, "time")
    await page.evaluate(AGE_POSITION)
    await phone.tap("I’ve arrived")
    await expect(page.locator("dialog[open], #ended:visible")).to_be_visible()
    assert await phone.button("Keep walking").is_visible()
    await phone.tap("End the walk anyway")
    await expect(page.locator("#ended")).to_contain_text("Your walk ended at")


async def test_the_link_asks_before_it_ends_a_walk_far_from_home(town: Town, phone: Phone):
    page = phone.page
    await fall_asleep(town, phone, "arrival_due", 28)
    point = {"recorded_at": town.one("select now()").isoformat(), "lon": START[0], "lat": START[1]}
    journey_id = str(of_watch(town, phone, "journey_id"))
    town.call("record_points", phone.walker, journey_id=journey_id, points=[point])
    await page.reload()
    await expect(page.get_by_role("status")).to_contain_text("Answer by")
    await tap_twice(phone, "I’m home", until="#end_anyway")
    assert "far from your destination" in await page.locator("#outcome").inner_text()
    assert of_watch(town, phone, "state") == "late"
    await phone.check("night-6-far")
    await tap_twice(phone, "End the walk anyway", until="h1:has-text('Your walk is over')")
    await expect(page.get_by_role("heading")).to_contain_text("Your walk is over")


async def test_at_the_arrival_time_the_console_asks_whether_she_is_there(town: Town, phone: Phone):
    await set_out(town, phone, "time")
    late = "update core.watches set expected_at = now() where user_id = %s returning 1"
    town.one(late, phone.walker.person)
    sweep(town, 1)
    await wake(phone.page)
    warning = phone.page.get_by_role("alertdialog")
    assert await warning.get_by_role("button").first.inner_text() == "I’ve arrived"
    await phone.check("night-7-console")
    await phone.tap("Not yet")
    await expect(warning).to_be_hidden()
    assert of_watch(town, phone, "state") == "active"


async def test_she_can_call_for_help_while_another_answer_hangs(town: Town, phone: Phone):
    await fall_asleep(town, phone, "arrival_due", 28)
    await phone.page.route("**/check_in_by_link", lambda route: None, times=1)
    await phone.tap("I need more time")
    assert await phone.button("I need help").is_enabled()
    await phone.tap("I need help")
    await expect(phone.page.get_by_role("heading")).to_have_text("We are alerting your contacts")


async def test_i_am_home_does_not_end_an_sos_that_has_overtaken_it(town: Town, phone: Phone):
    page, held = phone.page, []
    await fall_asleep(town, phone, "arrival_due", 28)
    await page.route(
        "**/check_in_by_link",
        lambda route: route.continue_() if held else held.append(route),
    )
    await phone.tap("I’m home")
    await phone.tap("I need help")
    await expect(page.get_by_role("heading")).to_have_text("We are alerting your contacts")
    assert of_watch(town, phone, "state") != "ended"
    async with page.expect_response("**/check_in_by_link"):
        await held[0].continue_()
    assert (of_watch(town, phone, "state"), alerts(town, phone)) == ("ended", ["active"])
    await expect(page.get_by_role("heading")).to_have_text("We are alerting your contacts")


@pytest.mark.parametrize(("code", "hidden"), [("1234", 0), ("9876", 1)])
async def test_nor_does_one_with_a_code(town: Town, phone: Phone, code, hidden):
    page, held = phone.page, []
    town.call("set_alert_settings", phone.walker, cancel_code="1234", duress_code="9876")
    await fall_asleep(town, phone, "arrival_due", 28)
    await page.route("**/check_in_by_link", lambda r: r.continue_() if held else held.append(r))
    await page.get_by_label("Your code").fill(code)
    await phone.tap("I’m home")
    await phone.tap("I need help")
    await expect(page.get_by_role("heading")).to_have_text("We are alerting your contacts")
    async with page.expect_response("**/check_in_by_link"):
        await held[0].continue_()
    assert alerts(town, phone) == ["active"] * (1 + hidden)
    await page.reload()
    await page.get_by_label("Your code").fill("1234")
    await phone.tap("I am safe")
    await expect(page.get_by_role("heading")).not_to_have_text("We are alerting your contacts")
    assert "active" not in alerts(town, phone)


async def test_another_tab_of_her_phone_follows_the_sos_too(town: Town, phone: Phone):
    somebody_agrees(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await phone.page.evaluate("localStorage['saferoute.countdown'] = 0")
    other = await phone.page.context.new_page()
    await other.route("**/live/events?*", lambda route: route.abort())  # A stream is never idle.
    await other.goto(f"{phone.url}/contacts", wait_until="networkidle")
    await phone.tap(SOS)
    await expect(phone.page.locator("#help-state")).to_have_text("We are alerting your contacts")
    await phone.page.goto("about:blank")
    await wake(other)
    await expect(other.locator("#alert-bar")).to_be_visible()
    await assert_followed(town, phone, 38.9004)


async def test_a_deadline_just_after_midnight_is_written_without_a_date(town: Town, phone: Phone):
    async def before_midnight(route) -> None:
        warning = await (await route.fetch()).json()
        warning |= {"due_at": "2030-01-02T00:05:00+00:00", "time_zone": "UTC"}
        await route.fulfill(json=warning, headers={"Date": "Tue, 01 Jan 2030 23:55:00 GMT"})

    await phone.page.route("**/warning_by_link", before_midnight)
    await fall_asleep(town, phone, "arrival_due", 28)
    await expect(phone.page.locator("#outcome")).to_contain_text("Answer by 00:05")
