"""Browser tests of the planner: its time, its fields, its directions and its map."""

import re
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from playwright.async_api import Page, Route, expect

from tests.contract.pages.steps import (
    ACROSS,
    SEARCH,
    START,
    change_routes,
    of_watch,
    plan_home,
    settle_in,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town

TOWN_TIME = ZoneInfo("Asia/Tokyo")


async def leave_tomorrow(phone: Phone) -> datetime:
    """Plan for 13:20 tomorrow, and return the departure that the page has sent."""
    await phone.tap("When: Now")
    await phone.page.get_by_label("Day", exact=True).select_option(label="Tomorrow")
    async with phone.page.expect_request(lambda sent: "T04:20" in (sent.post_data or "")) as search:
        await phone.page.get_by_label("Time", exact=True).fill("13:20")
    await expect(phone.button("Start")).to_be_enabled()
    return datetime.fromisoformat((await search.value).post_data_json["depart_at"])


async def answer_with(page: Page, call: str, change) -> None:
    async def answer(route: Route) -> None:
        await route.fulfill(json=change(await (await route.fetch()).json()))

    await page.route(f"**/rpc/{call}*", answer)


async def test_a_day_and_a_clock_set_the_citys_time_and_start_searches_for_now(
    town: Town, phone: Phone
) -> None:
    await plan_home(town, phone)
    tomorrow = datetime.now(TOWN_TIME) + timedelta(days=1)
    departure = await leave_tomorrow(phone)
    assert departure == tomorrow.replace(hour=13, minute=20, second=0, microsecond=0)
    await phone.check("planner-time")
    await phone.tap(f"When: {tomorrow:%a} 13:20")
    await expect(phone.page.get_by_label("Day", exact=True)).to_be_hidden()
    async with phone.page.expect_request(SEARCH) as search:
        await phone.tap("Start")
    assert (await search.value).post_data_json["depart_at"] is None
    await expect(phone.page.locator("#watch-state")).to_contain_text("we alert Mum.")


@pytest.mark.parametrize("plan", ["for tomorrow", "eleven minutes ago"])
async def test_start_shows_a_warning_that_only_the_route_for_now_has(
    town: Town, phone: Phone, plan: str
) -> None:
    def at_night(answer):
        for feature in answer["features"]:
            feature["properties"].update(cautions=["isolated"], isolated_m=290)
        return answer

    await plan_home(town, phone)
    if plan == "for tomorrow":
        await leave_tomorrow(phone)
    else:
        await phone.page.clock.set_system_time(datetime.now(UTC) + timedelta(minutes=11))
    await change_routes(phone.page, at_night)
    await phone.tap("Start")
    await expect(phone.page.locator("#facts")).to_contain_text("Isolated for 290 m.")
    await expect(phone.page.get_by_text("This is the route for now")).to_be_visible()
    assert of_watch(town, phone, "count(*)") == 0
    await phone.page.clock.set_system_time(datetime.now(UTC))  # The server's clock has not moved.
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-state")).to_contain_text("we alert Mum.")


async def test_a_reload_keeps_the_plan(town: Town, phone: Phone) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await phone.sign_in()
    await page.goto(f"{phone.url}/{ACROSS}")
    destination = page.get_by_role("combobox", name="To")
    await expect(destination).to_have_value("G Avenue")
    await leave_tomorrow(phone)
    await page.get_by_role("radio").first.press("Space")
    await page.goto(f"{phone.url}/contacts")
    await page.goto(f"{phone.url}/walk")
    await page.reload()
    await expect(destination).to_have_value("G Avenue")
    await expect(page.get_by_role("radio").first).to_be_checked()
    await expect(page.locator("#when-button")).to_contain_text("13:20")
    await phone.tap("Sign out")
    await expect(phone.button("Sign in")).to_be_visible()
    await expect(destination).to_have_value("")
    await page.reload()
    await expect(phone.button("Sign in")).to_be_visible()
    await expect(destination).to_have_value("")


async def test_the_planner_says_that_it_waits_for_her_position(town: Town, phone: Phone) -> None:
    await phone.page.add_init_script("Geolocation.prototype.getCurrentPosition = () => 0")
    await phone.page.add_init_script("Geolocation.prototype.watchPosition = () => 0")
    await phone.page.goto(f"{phone.url}/walk#to=-77.027,38.907")
    await expect(phone.page.get_by_text("Finding your location")).to_be_visible()


async def test_enter_waits_for_the_results_of_what_she_has_typed(town: Town, phone: Phone) -> None:
    page, held = phone.page, []
    await phone.move(*START)
    await page.goto(f"{phone.url}/walk")
    destination = page.get_by_role("combobox", name="To")
    await destination.fill("8th")
    await expect(page.get_by_role("option").first).to_contain_text("8th Street")
    await page.route("**/rpc/search_places*", lambda route: held.append(route))
    async with page.expect_request("**/rpc/search_places*"):
        await destination.fill("C Avenue")
        await destination.press("Enter")
    await expect(destination).to_have_value("C Avenue")
    await page.unroute_all()
    await expect(page.get_by_role("radio").first).to_be_visible()
    await expect(destination).to_have_value("C Avenue")


async def test_a_field_holds_no_place_once_she_types_over_it(town: Town, phone: Phone) -> None:
    page = phone.page
    await phone.move(*START)
    await page.goto(f"{phone.url}/{ACROSS}")
    await expect(page.get_by_role("radio").first).to_be_visible()
    start = page.get_by_role("combobox", name="From")
    await start.fill("C Aven")
    await start.blur()
    await expect(page.get_by_text("Choose a place from the list.")).to_be_visible()
    await expect(start).to_have_value("C Aven")
    await expect(phone.button("Start")).to_be_hidden()

    await page.goto(f"{phone.url}/report")
    place = page.get_by_role("combobox", name="Where")
    await expect(place).to_have_value(re.compile("1st Street|A Avenue"))
    await page.get_by_label("Somebody followed me").check()
    await place.fill("C Aven")
    await page.get_by_label("Anything else").focus()
    await expect(place).to_have_value("C Aven")
    await phone.button("Send").click()
    await expect(page.locator("#trouble")).to_be_visible()


@pytest.mark.parametrize(
    ("width", "height", "shown"), [(320, 568, 1), (390, 844, 2), (1280, 680, 3)]
)
async def test_directions_with_icons_are_one_tap_away(
    town: Town, phone: Phone, width: int, height: int, shown: int
) -> None:
    async def assert_directions(steps: str) -> None:
        await phone.tap("Directions")
        for number in range(shown):
            assert await is_in_reach(phone.page.locator(f"{steps} li:visible").nth(number))
        icons = phone.page.locator(f"{steps} li svg path")
        assert await icons.count() == await phone.page.locator(f"{steps} li").count()
        assert len(set(await icons.evaluate_all("all => all.map(one => one.outerHTML)"))) >= 3
        await phone.check(f"directions-{steps[1:]}-{width}")

    await phone.page.set_viewport_size({"width": width, "height": height})
    await plan_home(town, phone)
    await assert_directions("#steps")
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-state")).to_contain_text("we alert Mum.")
    await assert_directions("#way-steps")


@pytest.mark.webgl
async def test_a_tap_on_a_routes_label_or_line_chooses_it(town: Town, page: Page) -> None:
    await page.emulate_media(reduced_motion="reduce")
    await page.goto(f"{town.api.url}/{ACROSS}")
    routes, labels = page.get_by_role("radio"), page.locator(".route-label")
    await expect(routes.last).to_be_checked()
    await expect(labels).to_have_count(await routes.count())
    await expect(labels.first).to_have_text(re.compile(r"\d+\smin\s*Shortest"))
    await labels.first.click()
    await expect(routes.first).to_be_checked()
    # A label's tip points at its line.
    box = await labels.last.bounding_box()
    await page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] + 12)
    await expect(routes.last).to_be_checked()


async def test_without_a_position_her_time_zone_chooses_the_city(town: Town, phone: Phone) -> None:
    def add_delhi(cities):
        delhi = {"name": "Delhi", "display_name": "Delhi", "time_zone": "Asia/Kolkata"}
        return [*cities, cities[0] | delhi | {"country": "IN", "centre": [77.2, 28.6]}]

    await answer_with(phone.page, "cities", add_delhi)
    await phone.page.goto(f"{phone.url}/walk")
    await expect(phone.page.locator("#city-list button")).to_have_text(["Delhi", "Town"])


async def test_her_time_zone_chooses_the_country_of_phone_numbers(town: Town, phone: Phone) -> None:
    await phone.page.goto(f"{phone.url}/walk")
    await phone.tap("Sign in")
    await phone.page.get_by_label("Phone number or e-mail").fill("098765 43210")
    await expect(phone.page.get_by_role("dialog")).to_contain_text("+91")


async def test_german_with_miles_has_no_english_and_no_kilometres(town: Town, phone: Phone) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await page.add_init_script("Object.defineProperty(navigator, 'languages', {value: ['de']})")
    await page.add_init_script("""localStorage['saferoute.units'] = '"imperial"'""")
    nameless = {"name": "Toilets", "kind": "toilets", "lon": -77.03, "lat": 39.3, "distance_m": 9}
    await answer_with(page, "search_places", lambda _: [nameless])
    await phone.move(*START)
    await phone.sign_in()
    await expect(page.locator("#saved")).to_have_text("Zuhause")
    await page.locator("#to").fill("wc")
    await page.get_by_role("option", name="Toiletten").click()
    await expect(page.locator("#to")).to_have_value("Toiletten")
    await expect(page.locator("#plan-trouble")).to_contain_text("mehr als 18,6\u00a0mi")


@pytest.mark.webgl
async def test_a_city_without_crime_data_says_so_once(town: Town, page: Page) -> None:
    await answer_with(page, "cities", lambda cities: [cities[0] | {"data_until": None}])
    await page.goto(f"{town.api.url}/walk")
    await expect(page.get_by_text("No crime data here")).to_be_visible()
    await expect(page.locator(".legend .key-unknown:visible")).to_have_count(0)


@pytest.mark.parametrize("width", [320, 390, 1280])
async def test_no_tab_is_cut_off(town: Town, phone: Phone, width: int) -> None:
    await phone.page.set_viewport_size({"width": width, "height": 640})
    await phone.page.goto(f"{phone.url}/walk")
    await expect(phone.page.get_by_role("link", name="Contacts")).to_be_visible()
    await expect(phone.button("Sign in")).to_be_visible()
    shown = await phone.page.locator("nav span").evaluate_all(
        "all => all.filter(s => s.clientWidth > 1).map(s => s.scrollWidth - s.clientWidth)"
    )
    assert shown == ([] if width == 320 else [0] * 4)
