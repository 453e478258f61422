"""Browser tests of choosing another route than the safest, whose guidance is fetched later."""

import asyncio

import pytest
from playwright.async_api import Route, expect

from bench.harness.calls import CONSOLE_OPTIONS
from tests.contract.pages.steps import EAST, SEARCH, WEST, settle_in
from tests.support.console import Phone
from tests.support.served_town import Town

# The town's crimes lie between these two points.
BRIEF = "only brief directions"
MIRRORED = "matrix(-1, 0, 0, 1, 24, 0)"  # A left turn's arrow.


@pytest.fixture(autouse=True)
async def planned(town: Town, phone: Phone) -> None:
    """Show the routes of a trip that has more than one."""
    settle_in(town, phone.walker)
    await phone.move(*WEST)
    await phone.sign_in()
    await phone.page.evaluate("""localStorage['saferoute.watchBy'] = '"screen"'""")
    async with phone.page.expect_response(lambda r: "safe_routes" in r.url and r.ok) as search:
        await phone.page.goto("{}/walk#{},{}/{},{}".format(phone.url, *WEST, *EAST))
    response = await search.value
    assert response.request.post_data_json["guidance"] == CONSOLE_OPTIONS["guidance"]
    *others, safest = (each["properties"] for each in (await response.json())["features"])
    assert "guidance" in safest
    assert {"guidance" in walk for walk in others} == {False}


async def choose_shortest(phone: Phone) -> None:
    await phone.page.locator(".card input").first.press("Space")


async def test_a_chosen_route_gets_its_guidance_once(phone: Phone) -> None:
    page = phone.page
    await expect(page.locator("#details")).to_contain_text("Avoids 4th Street.")
    async with page.expect_request(SEARCH) as search:
        await choose_shortest(phone)
    assert (await search.value).post_data_json["depart_at"], "a later hour may have other routes"
    await expect(page.locator("#steps")).to_contain_text("You have arrived")
    await page.route(SEARCH, lambda route: route.abort())
    await phone.tap("Start")
    await expect(page.locator("#way-steps")).to_contain_text("You have arrived")
    await expect(page.locator("#way-notices")).to_be_hidden()


async def test_without_a_network_she_has_brief_directions_until_it_returns(phone: Phone) -> None:
    page = phone.page
    await page.context.set_offline(True)
    await choose_shortest(phone)
    await expect(page.locator("#details")).to_contain_text(BRIEF)
    await expect(page.locator("#steps")).to_contain_text("Turn left onto")

    await page.route(SEARCH, lambda route: route.abort())
    await page.context.set_offline(False)
    await phone.tap("Start")
    await expect(page.locator("#way-notices")).to_contain_text(BRIEF)
    await page.reload()
    await expect(page.locator("#turn-text")).to_contain_text("Turn left onto")
    await expect(page.locator("#turn-arrow path")).to_have_css("transform", MIRRORED)
    await phone.check("other-route-brief")

    await page.context.set_offline(True)
    await page.unroute(SEARCH)
    await page.context.set_offline(False)
    await expect(page.locator("#way-steps")).to_contain_text("You have arrived")
    await expect(page.locator("#way-notices")).to_be_hidden()


async def test_start_does_not_wait_for_guidance(phone: Phone) -> None:
    has_started = asyncio.Event()

    async def hold(route: Route) -> None:
        await has_started.wait()
        await route.continue_()

    await phone.page.route(SEARCH, hold)
    await choose_shortest(phone)
    await phone.tap("Start")
    await expect(phone.page.locator("#way-notices")).to_contain_text(BRIEF)
    has_started.set()
    await expect(phone.page.locator("#way-steps")).to_contain_text("You have arrived")


async def test_the_guidance_of_a_different_line_is_not_used(phone: Phone) -> None:
    async def search_elsewhere(route: Route) -> None:
        await route.continue_(post_data=route.request.post_data_json | {"to_lon": -77.03})

    await phone.page.route(SEARCH, search_elsewhere)
    await choose_shortest(phone)
    await expect(phone.page.locator("#details")).to_contain_text(BRIEF)
    await expect(phone.page.locator("#steps")).not_to_contain_text("You have arrived")
