"""Browser tests of the cancel and duress codes, and of what the console does during an alert."""

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    HOME,
    SOS,
    START,
    alerts,
    assert_followed,
    change_watch,
    end_alert,
    of_watch,
    set_out,
    wake,
)
from tests.support.console import EVERYTHING_STORED, Phone, keep_session
from tests.support.served_town import Town, somebody_agrees
from tests.support.serving import bearer

CODES = {"cancel_code": "1234", "duress_code": "4321"}
STORE_SESSION = """async (session) => {
  const store = await import(document.querySelector("link[href$='/store.js']").href);
  await store.write("session", session);
}"""


async def enter(phone: Phone, code: str) -> None:
    await phone.page.get_by_role("dialog").get_by_label("Your code").fill(code)
    await phone.page.keyboard.press("Enter")


@pytest.mark.parametrize(("code", "hidden"), [("1234", []), ("4321", ["active"])])
async def test_ending_a_walk_far_from_home_asks_for_the_code(
    town: Town, phone: Phone, code: str, hidden: list[str]
) -> None:
    page = phone.page
    await set_out(town, phone, "screen")
    # The page must notice a code that was set on another device.
    town.call("set_alert_settings", phone.walker, **CODES)
    await phone.tap("I’ve arrived")
    await expect(page.get_by_role("dialog")).to_contain_text("ended without the code")
    await enter(phone, "9999")
    await expect(page.get_by_role("dialog")).to_contain_text("That code is wrong.")
    await phone.check("code-1-wrong")
    assert of_watch(town, phone, "state") == "active"
    await enter(phone, code)
    await expect(page.locator("#ended")).to_contain_text("Your walk ended at")
    assert alerts(town, phone) == hidden
    async with page.expect_request("**/record_alert_points"):
        await page.reload()
    if hidden:
        await assert_followed(town, phone, 38.9004)
    await expect(page.locator("#alert-bar")).to_be_hidden()
    assert f'"{code}"' not in await page.evaluate(EVERYTHING_STORED)


async def test_a_queued_end_with_a_wrong_code_brings_the_walk_back(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    town.call("set_alert_settings", phone.walker, **CODES)
    await set_out(town, phone, "screen")
    await page.context.set_offline(True)
    await phone.tap("I’ve arrived")
    await enter(phone, "9999")
    await expect(page.locator("#ended")).to_be_visible()
    await page.context.set_offline(False)
    await expect(page.get_by_role("dialog")).to_contain_text("Your walk has not ended.")
    assert '"9999"' not in await page.evaluate(EVERYTHING_STORED)
    await phone.tap("Keep walking")
    await expect(page.locator("#watch-state")).to_contain_text("we alert Mum.")

    await phone.tap("I’ve arrived")
    # The page shows the end before its queue has sent it.
    async with page.expect_response("**/end_journey"):
        await phone.tap("End without the code")
    await expect(page.locator("#ended")).to_contain_text("Your walk ended at")
    assert of_watch(town, phone, "state") == "ended"


async def test_a_walk_that_was_late_keeps_needing_the_code(town: Town, phone: Phone) -> None:
    page = phone.page
    town.call("set_alert_settings", phone.walker, **CODES)
    await set_out(town, phone, "screen")
    change_watch(town, phone.walker, "concern", "stopped")
    await wake(page)
    await expect(page.get_by_role("alertdialog")).to_contain_text("You haven’t moved for a while.")
    for event in ("silent_grace_over", "alert_raised", "alert_closed_early"):
        change_watch(town, phone.walker, event)
    await wake(page)
    await expect(page.get_by_role("alertdialog")).to_be_hidden()
    town.call("check_in", phone.walker, journey_id=str(of_watch(town, phone, "journey_id")))
    await phone.move(*HOME)
    await page.reload()
    await expect(page.locator("#watch-state")).to_contain_text("Last position received")
    await phone.tap("I’ve arrived")
    await expect(page.locator("dialog[open] input")).to_be_visible()


async def test_arriving_on_time_needs_no_code(town: Town, phone: Phone) -> None:
    page = phone.page
    town.call("set_alert_settings", phone.walker, **CODES)
    await set_out(town, phone, "screen")
    await expect(page.locator("#watch-state")).to_contain_text("Last position received")
    # After her first position, the server would take the sudden move for a jump of the GPS.
    forget = "delete from core.journey_points where journey_id = %s"
    town.database.execute(forget, [of_watch(town, phone, "journey_id")])
    await phone.move(*HOME)
    await page.reload()
    await expect(page.locator("#watch-state")).to_contain_text("Last position received")
    await phone.tap("I’ve arrived")
    await expect(page.locator("#ended")).to_contain_text("You arrived at")

    # If these words stayed in the page, they would show again for a moment when the next walk ends.
    await phone.button("Timer").click()
    await phone.button("Start").click()
    await expect(page.locator("#watch-times")).to_be_visible()
    assert await page.locator("#ended").text_content() == ""


async def test_an_sos_follows_the_walker_until_the_real_code_is_entered(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    somebody_agrees(town, phone.walker)
    town.call("set_alert_settings", phone.walker, **CODES)
    await phone.move(*START)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await phone.tap(SOS)
    await assert_followed(town, phone, 38.9004)
    await page.get_by_role("dialog").get_by_label("Your code").fill("4321")
    await phone.tap("I am safe")
    await expect(page.get_by_role("dialog")).to_contain_text("The alert is over")
    await page.goto(f"{phone.url}/settings")
    await assert_followed(town, phone, 38.9008)

    field = page.get_by_label("Enter your code")
    for code, state in (("4321", "active"), ("1234", "resolved"), ("1234", "resolved")):
        await field.fill(code)
        await field.press("Enter")
        await expect(field).to_be_empty()
        await expect(page.locator("#all-clear-state")).to_have_text("Done. No alert is open.")
        assert alerts(town, phone) == [state]
    await phone.check("code-2-settings")
    for _ in range(5):
        await field.fill("9999")
        await field.press("Enter")
        await expect(field).to_be_empty()
    await expect(page.locator("#all-clear")).to_contain_text("Try again in 15 min.")


async def test_an_sos_goes_out_although_the_token_cannot_be_renewed(
    town: Town, phone: Phone
) -> None:
    page, person = phone.page, phone.walker.person
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await page.route("**/auth/refresh", lambda route: route.fulfill(status=503))
    an_hour_ago = int(town.one("select extract(epoch from now())")) - 3600
    expired = bearer(sub=person, exp=an_hour_ago)["Authorization"].removeprefix("Bearer ")
    await page.evaluate(STORE_SESSION, {"access": expired, "person": person, "ends": 0})
    await phone.tap(SOS)
    await expect(page.get_by_role("dialog")).to_contain_text("We are alerting your contacts")
    assert alerts(town, phone) == ["active"]

    await phone.tap("Close")
    await keep_session(page, phone.walker.headers["Authorization"].removeprefix("Bearer "), person)
    end_alert(town, phone.walker, "lapsed", "time")
    await expect(page.get_by_role("dialog")).to_contain_text("The alert has expired")
    await expect(page.locator("#alert-bar")).to_be_hidden()


async def test_the_page_says_so_while_a_cancellation_gets_no_response(town, phone):
    page, dialog, held = phone.page, phone.page.get_by_role("dialog"), []
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    await page.route("**/rpc/alert_status", lambda _: None)
    await page.route("**/rpc/cancel_sos", lambda route: held.append(route))
    async with page.expect_request("**/rpc/alert_status"):
        await phone.tap(SOS)
    await expect(dialog).to_contain_text("in a few seconds")
    await phone.tap("Cancel SOS")
    await expect(dialog).to_contain_text("the alert has not been ended")
    await expect(dialog).to_contain_text("The alert goes on")
    assert "said_at" in held[0].request.post_data_json, "a late call must not end a later alarm"
    await held[0].continue_()
    await expect(page.locator("#alert-bar")).to_be_hidden()
    await expect(dialog).not_to_contain_text("No connection")
