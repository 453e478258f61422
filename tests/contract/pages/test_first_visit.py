"""Browser tests of how the console opens: far from its maps, from a link, and with large text."""

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import ALARM_LINK, SOS, TIMER, fall_asleep, of_watch
from tests.contract.pages.taps import (
    tap_twice,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import PASSWORD, Town, sign_up, somebody_agrees

LISBON = (-9.139, 38.722)


@pytest.mark.parametrize("position", [LISBON, None], ids=["lisbon", "denied"])
async def test_a_visitor_is_offered_the_cities(town: Town, phone: Phone, position) -> None:
    page = phone.page
    somebody_agrees(town, phone.walker)
    await (phone.move(*position) if position else page.context.grant_permissions([]))
    await phone.sign_in()
    city = town.call("cities", phone.walker)[0]["display_name"]
    await tap_twice(phone, city, until="#city-list")
    await phone.check("visitor-1-city")
    await page.get_by_role("combobox", name="To").fill("8th Street")
    await page.get_by_role("option").first.click()
    await expect(page.get_by_role("radio").first).to_be_visible()
    await tap_twice(phone, "Set as Home", until="body:has(#save-home[hidden])")
    assert len(town.call("my_places", phone.walker)) == 1

    await phone.tap("More")
    await phone.tap(TIMER)
    await phone.tap("Start")
    await expect(page.locator("#watch-times")).to_contain_text("in 20 min")
    (timer,) = town.call("my_journeys", phone.walker)
    places = (timer["from_lon"], timer["from_lat"]), timer["to_lon"]
    assert places == (position or (0, 0), None), "an alarm must not name a city that she browsed"


async def test_a_link_leads_through_the_sign_in_to_a_timer(town: Town, phone: Phone) -> None:
    await phone.page.goto(f"{phone.url}/walk#timer")
    await phone.tap("Start")
    await sign_up(town, phone.page)
    await tap_twice(phone, "Go without a contact", until="#watch-times")
    await expect(phone.page.get_by_role("heading", name="Your timer is running")).to_be_visible()
    await phone.page.goto(f"{phone.url}/contacts")
    await expect(phone.page.locator("#walk-bar")).to_contain_text("We check on you at")


async def test_an_evening_is_accessible_with_text_at_200_percent(town: Town, phone: Phone) -> None:
    page = phone.page
    number = await fall_asleep(town, phone, "arrival_due", 28)
    browser = await page.context.new_cdp_session(page)
    await browser.send("Page.setFontSizes", {"fontSizes": {"standard": 32}})

    async def check(step: str, selector: str) -> None:
        await page.locator(selector).first.wait_for()
        await phone.check(f"large-{step}")

    await page.reload()
    await check("check-in", "#more_time")
    await page.goto(f"{phone.url}/walk")
    await check("warning", "#warning")
    await phone.tap("Not yet")
    await expect(page.locator("#warning")).to_be_hidden()
    await check("walk", "#watch-told")
    for selector in ("#deadline-time", "#longer", "#watch-told", "#arrived"):
        assert await is_in_reach(page.locator(selector)), selector
    journey = {"journey_id": str(of_watch(town, phone, "journey_id"))}
    await page.goto(town.call("share_journey", phone.walker, **journey)["link"])
    await check("watch", "#place")
    town.call("end_journey", phone.walker, **journey)
    pages = {
        "contacts": "#people li",
        "settings": "#export",
        "safety": "#end-all",
        "report": "form",
    }
    for name, selector in pages.items():
        await page.goto(f"{phone.url}/{name}")
        await check(name, selector)
    await page.goto(f"{phone.url}/walk")
    for name in ("Home", "Ride", TIMER):
        await phone.button(name).click()
        await check(name.lower(), "#start")
        assert await is_in_reach(phone.button("Start"))
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await phone.tap(SOS)
    await check("sos", "#help-safe")
    await page.goto(town.one(ALARM_LINK, number))
    await check("alert", "#care")
    await page.goto(town.invite(phone.walker)[0])
    await check("invitation", "#accept")


SPY_ON_THE_MAP = """async () => {
  const files = performance.getEntriesByType("resource").map(({name}) => name);
  const {scene} = await import(files.find(name => name.endsWith("/scene.js")));
  scene.fit = view => { window.view = view; };
}"""


@pytest.mark.parametrize("city_first", [True, False])
async def test_a_visitor_keeps_her_route(town: Town, phone: Phone, city_first: bool) -> None:
    page, city = phone.page, town.call("cities", phone.walker)[0]["display_name"]
    somebody_agrees(town, phone.walker)
    await phone.move(*LISBON)
    await phone.sign_in()
    await (phone.tap(city) if city_first else phone.button(city).wait_for())
    destination = page.get_by_role("combobox", name="To")
    await destination.fill("8th Street")
    await page.get_by_role("option").first.click()
    if not city_first:
        await phone.tap(city)
    assert "8th Street" in await destination.input_value()
    await expect(page.get_by_role("radio").first).to_be_visible()
    await page.evaluate(SPY_ON_THE_MAP)
    await phone.tap("Start")
    await page.get_by_role("dialog").get_by_role("button", name="Start", exact=True).click()
    await expect(page.locator("#watch-times")).to_be_visible()
    assert len(await page.evaluate("view")) > 1, "the map shows the route, not an empty Lisbon"


async def test_a_code_that_does_not_come_is_sent_again(town: Town, phone: Phone) -> None:
    page, mailbox = phone.page, f"{phone.walker.person}@mail.example"
    await page.goto(f"{phone.url}/contacts")
    await page.locator("#account").click()
    await phone.button("New account").click()
    await expect(phone.button("Send the code again")).to_be_hidden()
    await page.locator("#address").fill(f"mistyped-{mailbox}")
    await phone.button("Send me a code").click()
    await page.get_by_label("New password").fill(PASSWORD)
    await page.locator("#address").fill(mailbox)
    await phone.button("Send the code again").click()
    await expect(page.get_by_text("We have sent a new code")).to_be_visible()
    await phone.check("code-again")
    sent = "select parameters ->> 'code' from core.outbound_messages where address = %s"
    await page.get_by_label("Code from the message").fill(town.one(sent, mailbox))
    await phone.button("New account").click()
    await expect(page.locator("#account")).to_have_text("Sign out")
