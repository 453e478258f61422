"""The console says truly who can see her, and keeps them informed."""

import re
from urllib.parse import unquote

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    ALARM_LINK,
    SOS,
    START,
    assert_followed,
    set_out,
    settle_in,
    wake,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town, somebody_agrees

NO_GPS = "Geolocation.prototype.getCurrentPosition = Geolocation.prototype.watchPosition = () => 0"


@pytest.mark.parametrize(
    ("path", "button", "is_closed"),
    [("contacts", "Remove", True), ("safety", "Remove access", False)],
)
async def test_a_removal_asks_for_her_code_while_an_alert_is_open_or_can_be_reopened(
    town: Town, phone: Phone, path: str, button: str, is_closed: bool
) -> None:
    page = phone.page
    number = settle_in(town, phone.walker)
    town.call("set_alert_settings", phone.walker, cancel_code="1234")
    town.call("raise_sos", phone.walker)
    link = town.one(ALARM_LINK, number)
    if is_closed:
        town.one("select api.resolve_by_link(%s, news => 1)", link.partition("#")[2])
    await phone.sign_in()
    await page.goto(f"{phone.url}/{path}")
    await page.get_by_role("button", name="Remove: Mum").click()
    await expect(page.get_by_role("dialog")).to_contain_text("unless you enter your code")
    await phone.check(f"remove-during-alert-{path}")
    await phone.button(button).click()
    await expect(page.get_by_role("dialog")).to_contain_text("Enter the same code in both fields")
    await page.get_by_role("dialog").get_by_label("Your code").fill("1243")
    await page.get_by_role("dialog").get_by_label("Repeat the code").fill("1234")
    await phone.button(button).click()
    await expect(page.get_by_role("dialog")).to_contain_text("Enter the same code in both fields")
    await page.get_by_role("dialog").get_by_label("Your code").fill("1234")
    await phone.button(button).click()
    await expect(page.get_by_role("button", name="Remove: Mum")).to_be_hidden()
    await expect(page.get_by_role("dialog")).to_be_hidden()
    seen = await page.request.post(
        town.api.rpc("alert_by_link"), data={"token": link.partition("#")[2]}
    )
    assert (await seen.json())["code"] == "SR054"


@pytest.mark.parametrize(
    ("silent", "statement"), [(False, "remove without the right code"), (True, "Nobody can see")]
)
async def test_a_removal_with_a_wrong_code_promises_nothing_unless_the_alert_is_silent(
    town: Town, phone: Phone, silent: bool, statement: str
) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    town.call("set_alert_settings", phone.walker, cancel_code="1234")
    town.call("raise_sos", phone.walker, silent=silent)
    await phone.sign_in()
    await page.goto(f"{phone.url}/contacts")
    await page.get_by_role("button", name="Remove: Mum").click()
    await expect(phone.page.get_by_role("dialog")).to_contain_text("Remove Mum?")
    fields = page.get_by_role("dialog").get_by_label("code")
    await expect(fields).to_have_count(0 if silent else 2)
    for field in await fields.all():
        await field.fill("9999")
    await phone.button("Remove").click()
    await expect(page.locator("#nobody")).to_be_visible()
    await expect(page.locator("#seen")).to_contain_text(statement)


async def test_a_link_that_cannot_be_turned_off_says_so_in_view(town: Town, phone: Phone) -> None:
    page = phone.page
    await set_out(town, phone, "time")
    journey = town.one(
        "select journey_id from core.journeys where user_id = %s", phone.walker.person
    )
    town.call("share_journey", phone.walker, journey_id=str(journey))
    await page.goto(f"{phone.url}/contacts")
    await expect(page.locator("#walk-bar")).to_be_visible()
    await page.route("**/rpc/revoke_share", lambda route: route.abort())
    await page.locator("#links button").click()
    assert await is_in_reach(page.locator("#trouble"))


@pytest.mark.parametrize("language", ["de", "fr", "pt"])
async def test_the_bar_of_an_open_alert_fits_a_small_phone(
    town: Town, phone: Phone, language: str
) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    town.call("raise_sos", phone.walker)
    await phone.sign_in()
    await page.set_viewport_size({"width": 320, "height": 568})
    await page.goto(f"{phone.url}/settings")
    await page.locator("#language").select_option(language)
    await expect(page.locator("html")).to_have_attribute("lang", re.compile(f"^{language}"))
    await expect(page.locator("#alert-safe")).to_be_in_viewport(ratio=1)
    await phone.check(f"alert-bar-{language}")


async def test_long_names_leave_the_buttons_of_an_alert_in_view(town: Town, phone: Phone) -> None:
    page, name = (
        phone.page,
        "Maximiliane Friederike von Hohenzollern-Sigmaringen, my dear neighbour upstairs",
    )
    numbers = [somebody_agrees(town, phone.walker) for _ in range(3)]
    town.database.execute(
        "update core.contacts set name = %s where address = %s", [name, numbers[0]]
    )
    town.call("set_alert_settings", phone.walker, cancel_code="1234")
    town.call("raise_sos", phone.walker)
    town.one(
        "select api.acknowledge_by_link(%s)", town.one(ALARM_LINK, numbers[0]).partition("#")[2]
    )
    await phone.sign_in()
    await page.click("#alert-open")
    await expect(page.locator("#help-state")).to_contain_text(name)
    for width, height in ((390, 720), (320, 568)):
        await page.set_viewport_size({"width": width, "height": height})
        await phone.check(f"long-name-{width}")
        for control in ("#help .call", "#cancel-code", "#help-safe"):
            assert await is_in_reach(page.locator(control)), control


async def test_a_reopened_alert_gets_her_positions(town: Town, phone: Phone) -> None:
    page = phone.page
    number = settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    async with page.expect_response("**/raise_sos"):
        await phone.tap(SOS)
    token = town.one(ALARM_LINK, number).partition("#")[2]
    town.one("select api.resolve_by_link(%s, news => 1)", token)
    await expect(page.locator("#alert-bar")).to_be_hidden()
    await page.reload()
    town.one("select api.resume_by_link(%s)", token)
    await wake(page)
    await expect(page.locator("#alert-bar")).to_be_visible()
    await assert_followed(town, phone, 38.9011)


async def test_the_offline_text_has_the_position_of_an_earlier_page(
    town: Town, phone: Phone
) -> None:
    page, text = phone.page, phone.page.locator("#help-text")
    number = settle_in(town, phone.walker)
    await phone.sign_in()
    await expect(phone.button("Home")).to_be_visible()
    assert "does not know my position" in unquote(await text.get_attribute("href"))
    await phone.move(*START)
    await page.reload()
    await page.wait_for_function("() => localStorage['saferoute.position']")
    await page.add_init_script(NO_GPS)
    await page.goto(f"{phone.url}/contacts")
    await expect(page.locator("#people")).to_contain_text("Mum")
    await page.context.set_offline(True)
    await phone.tap(SOS)
    await expect(text).to_be_visible()
    message = unquote(await text.get_attribute("href"))
    assert number in message
    assert "body=I need help." in message
    assert "(just now): 38.90000,-77.03400" in message
