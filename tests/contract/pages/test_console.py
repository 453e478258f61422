"""Browser tests of the console: planning, watched walks, SOS, reports and accessibility."""

import asyncio
import re
from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import BrowserContext, Page, Route, expect

from tests.contract.pages.steps import change_routes
from tests.contract.pages.taps import (
    DIALOG,
    double_tap,
)
from tests.support.accessibility import violations
from tests.support.console import WITHOUT_WEBGL, Phone
from tests.support.served_town import Town, open_desk, sign_up, somebody_agrees
from tests.support.walks import Walk

PHONE = {"width": 390, "height": 844}


async def plan(page: Page, end: str) -> None:
    """Choose a destination with the keyboard alone."""
    await page.get_by_role("combobox", name="To").focus()
    await page.keyboard.type(end)
    await expect(page.get_by_role("option").first).to_contain_text(end)
    await page.keyboard.press("ArrowDown")
    await page.keyboard.press("Enter")
    await expect(page.get_by_role("radio").first).to_be_visible()


@pytest.fixture
async def phone(page: Page, town: Town) -> BrowserContext:
    """Return a phone-sized browser context with location access."""
    await page.context.grant_permissions(["geolocation"], origin=town.api.url)
    await page.context.set_geolocation({"longitude": -77.034, "latitude": 38.9})
    await page.set_viewport_size(PHONE)
    return page.context


async def test_text_typed_before_the_script_loads_is_searched(town: Town, page: Page) -> None:
    has_typed = asyncio.Event()

    async def hold(route: Route) -> None:
        await has_typed.wait()
        await route.continue_()

    await page.route("**/console/walk/walk.js", hold)
    await page.goto(f"{town.api.url}/walk", wait_until="commit")
    await page.get_by_role("combobox", name="To").fill("4th")
    # This element is the notice that shows until the script has loaded.
    await expect(page.locator("#alone [lang=en]")).to_be_visible()
    has_typed.set()
    await expect(page.get_by_role("option", name="4th Street").first).to_be_visible()


@pytest.mark.webgl
async def test_a_user_plans_and_shares_a_walk_and_raises_an_sos(
    town: Town, page: Page, phone: BrowserContext
) -> None:
    await page.goto(f"{town.api.url}/walk")
    await plan(page, "8th Street")
    await double_tap(page.get_by_role("button", name="Set as Home"), until=DIALOG)
    await sign_up(town, page)
    await expect(page.get_by_role("combobox", name="To")).to_have_value("Home")
    await page.get_by_role("button", name="Start").press("Enter")
    await page.get_by_role("button", name="Go without a contact").click()
    await page.get_by_role("dialog").get_by_role("button", name="Start", exact=True).press("Enter")
    await expect(page.get_by_role("heading", name="Walking home")).to_be_focused()
    await expect(page.locator(".mark-here")).to_be_visible()
    await Phone(page, town.api.url).check("guidance-map")
    await double_tap(page.locator("#centre"), until=".mark-here")
    turn, sheet = [await page.locator(name).bounding_box() for name in ("#turn", "#sheet")]
    assert sheet["y"] - turn["y"] - turn["height"] >= PHONE["height"] / 2

    await page.get_by_role("button", name="Share").click()
    link = page.get_by_label("Anyone with this link")
    await expect(link).to_have_value(re.compile("/watch#"))
    assert page.context.browser is not None
    friend = await page.context.browser.new_page()
    await friend.goto(await link.input_value())
    await expect(friend.get_by_role("status")).to_have_text("Still walking.")
    await phone.set_geolocation({"longitude": -77.034, "latitude": 38.901})
    await expect(friend.locator("#position")).to_contain_text("38.90100, -77.03400")
    await expect(page.locator(".mark-here.heading")).to_be_visible()
    await expect(friend.get_by_role("region", name="Last position")).to_be_visible()
    async with friend.expect_response(re.compile("once=true")) as asked:
        await friend.get_by_role("button", name="Refresh").click()
    await (await asked.value).finished()
    await expect(friend.get_by_role("button", name="Zoom in")).to_be_visible()

    person = town.one("select user_id from core.journeys order by started_at desc limit 1")
    walk = Walk(person=str(person))
    number = somebody_agrees(town, walk)
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await page.get_by_role("button", name="SOS: alert").click()
    dialog = page.get_by_role("dialog")
    await expect(dialog.get_by_role("heading")).to_have_text("We are alerting your contacts")
    await expect(dialog.get_by_role("listitem")).to_contain_text("Mum")
    alarm = town.one(
        "select tasks.claim_delivery(delivery_id) -> 'parameters' ->> 'link'"
        " from core.alert_deliveries where address = %s and channel = 'sms'",
        number,
    )
    await friend.goto(alarm)
    await expect(friend.locator("#position")).to_contain_text("38.90100, -77.03400")
    await friend.get_by_role("button", name="I’ll help").click()
    await expect(dialog.get_by_role("heading")).to_have_text("Mum will help you")
    await friend.close()
    await dialog.get_by_role("button", name="I am safe").click()
    # The response opens the dialog to show the outcome, so close it only afterwards.
    await expect(page.locator("#help")).to_have_attribute("data-state", "resolved")
    await dialog.get_by_role("button", name="Close").click()
    await page.get_by_role("button", name="I’ve arrived").click()
    await page.get_by_role("button", name="End the walk anyway").click()
    await expect(page.get_by_role("heading", name="Where to?")).to_be_focused()


@pytest.mark.webgl
async def test_the_map_zooms_to_the_route_after_the_options_are_closed(
    town: Town, page: Page, phone: BrowserContext
) -> None:
    await page.emulate_media(reduced_motion="reduce")
    await page.goto(f"{town.api.url}/walk#-77.034,38.9/-77.034,38.903")
    await expect(page.locator(".mark-to")).to_be_visible()
    await plan(page, "8th Street")
    await page.get_by_role("button", name="More").click()
    await page.get_by_role("button", name="More").press("Enter")
    await page.wait_for_function(
        """() => {
          const top = (mark) => document.querySelector(mark).getBoundingClientRect().top;
          return top(".mark-from") - top(".mark-to") > 200;
        }"""
    )


async def test_walks_are_listed_without_a_map(town: Town, page: Page) -> None:
    """Use only the keyboard, in a browser without WebGL."""
    await page.add_init_script(WITHOUT_WEBGL)
    await page.goto(f"{town.api.url}/walk#-77.034,38.903/-77.027,38.903")
    await expect(page.get_by_text("The map can’t be shown.")).to_be_visible()
    await expect(page.get_by_role("radio").first).to_be_visible()
    await page.get_by_role("radio").first.press("Space")
    await expect(page.locator("#facts")).to_contain_text("High crime along")
    await expect(page.get_by_text("Police data up to")).to_be_visible()
    await page.get_by_role("button", name="Directions").press("Enter")
    await expect(page.locator("#steps")).to_contain_text("last year of the data: violence")
    await page.get_by_role("button", name="When").press("Enter")
    await page.get_by_label("Day", exact=True).press("ArrowDown")
    await expect(page.get_by_role("button", name="Back to now")).to_be_visible()
    # The town has no steps, which must not make the search fail.
    await page.get_by_role("button", name="Options").press("Enter")
    await page.get_by_label("Avoid steps").press("Space")
    async with page.expect_request(lambda sent: "the steps" in (sent.post_data or "")):
        await page.get_by_role("button", name="Done").press("Enter")
    await expect(page.get_by_role("button", name="Start", exact=True)).to_be_enabled()
    await double_tap(page.locator("#to-now"), until="body:has(#to-now[hidden])")


async def test_a_route_shows_what_it_avoids_and_whether_crime_data_is_missing(
    town: Town, page: Page
) -> None:
    """The test town is too small to produce detours, so the test adds one to the
    server's response.
    """
    covered = 0.9

    def offer_a_detour(answer):
        shortest = answer["features"][0]
        shortest["properties"].update(label="shortest", exposure=400, isolated_m=500)
        detour = {"label": "safest", "exposure": 100, "isolated_m": 200, "risky_stretches": []}
        detour.update(length_m=1000, covered_share=covered, risk=0.1 if covered else None)
        detour["cautions"] = ["isolated", "partly_known" if covered else "unknown"]
        detour["advantages"] = ["less_isolation", *(["less_crime"] if covered else [])]
        if covered == 1:
            detour.update(exposure=600, cautions=["more_crime"])
            detour["advantages"] = ["less_isolation", "less_traffic"]
            detour["closures"] = [
                {"relation": "ends_at", "name": "Fair <b>", "street": "Mill Lane"},
                {"relation": "goes_round", "name": None, "street": None},
            ]
        detour["guidance"] = answer["features"][-1]["properties"]["guidance"]
        safest = {**shortest, "properties": {**shortest["properties"], **detour}}
        if not covered:
            answer.update(start_distance_m=60, end_distance_m=200, end_obstacle="closed")
            answer.update(is_start_distant=True, is_end_distant=True)
        between = [{**safest, "properties": safest["properties"] | {"label": "balanced"}}]
        safest["properties"]["advantages_over_previous"] = ["less_isolation", "less_traffic"]
        features = [shortest, *(between if covered == 1 else []), safest]
        return {**answer, "features": features}

    await page.add_init_script(WITHOUT_WEBGL)
    await change_routes(page, offer_a_detour)
    await page.goto(f"{town.api.url}/walk#-77.034,38.903/-77.027,38.903")
    facts = page.locator("#facts li")
    good = "75% less reported crime than the shortest."
    bad = ["Isolated for 200 m.", "No crime data for 100 m.", "Police data up to Dec 2017."]
    await expect(facts).to_have_text(bad)
    details = page.locator("#details li")
    await expect(details).to_have_text([good, "Avoids 300 m of isolated ways."])
    await expect(details.first).to_be_hidden()
    covered = 0
    await page.reload()
    unknown = ["Isolated for 200 m.", "No crime data here, so the risk is unknown."]
    unknown += ["Begins 60 m from your start.", "Ends 200 m from your destination."]
    await expect(facts).to_have_text([*unknown, "The entrance may be closed when you arrive."])
    await expect(page.locator(".card .gain").last).to_have_text("fewer isolated ways")
    covered = 1
    await page.reload()
    more = ["Ends at a closure before your destination: Mill Lane (Fair <b>)."]
    more += ["More reported crime than the shortest.", "Police data up to Dec 2017."]
    more += ["Goes round a closure: unnamed way."]
    gains = "Avoids 300 m of isolated ways. Less exposed to traffic."
    gains += " Compared with “Balanced”: fewer isolated ways and less traffic."
    await expect(facts).to_have_text([gains, *more])


@pytest.mark.webgl
async def test_a_small_german_phone_shows_the_route_and_whole_labels(
    town: Town, page: Page
) -> None:
    async def offer_three_walks(route: Route) -> None:
        response = await route.fetch()
        if not response.ok:
            await route.fulfill(response=response)
            return
        answer = await response.json()
        first = answer["features"][0]
        walks = [
            {**first, "properties": {**first["properties"], "label": label}}
            for label in ("shortest", "balanced", "safest")
        ]
        await route.fulfill(json={**answer, "features": walks})

    await page.set_viewport_size({"width": 320, "height": 568})
    await page.emulate_media(reduced_motion="reduce")
    await page.add_init_script("Object.defineProperty(navigator, 'languages', {value: ['de']})")
    await page.route("**/safe_routes", offer_three_walks)
    await page.goto(f"{town.api.url}/walk#-77.034,38.9/-77.034,38.903")
    await expect(page.locator("#cards").get_by_text("Ausgewogen")).to_be_visible()
    assert await page.locator("#cards, .card, .card strong").evaluate_all(
        "all => all.every((one) => one.scrollWidth <= one.clientWidth)"
    )
    await page.wait_for_function(
        """() => {
          const box = (name) => document.querySelector(name)?.getBoundingClientRect();
          const [map, to, from, sheet] = ["#map", ".mark-to", ".mark-from", "#sheet"].map(box);
          return to?.top > map.top && from.top - to.bottom > 60 && from.bottom < sheet.top;
        }"""
    )


async def test_the_planner_retries_while_the_server_is_unavailable(town: Town, page: Page) -> None:
    is_available = False

    async def refuse(route: Route) -> None:
        if is_available:
            await route.continue_()
        else:
            await route.fulfill(status=503, json={"message": "No database server answers"})

    await page.add_init_script(WITHOUT_WEBGL)
    await page.route("**/safe_routes", refuse)
    await page.goto(f"{town.api.url}/walk#-77.034,38.903/-77.027,38.903")
    trouble = page.locator("#plan-trouble")
    await expect(trouble).to_have_text("No database server answers")
    is_available = True
    await expect(page.get_by_role("radio").first).to_be_visible()
    await expect(trouble).to_be_hidden()


async def test_a_wrong_phone_clock_is_ignored(town: Town, page: Page) -> None:
    """The route is planned for the server's current time, even if the phone's clock is wrong."""
    await page.clock.install(time=datetime.now(UTC) + timedelta(days=2, hours=5))
    await page.goto(f"{town.api.url}/walk")
    there = datetime.now(UTC) + timedelta(hours=9)
    await expect(page.locator("#when-day")).to_have_value(f"{there:%F}")
    await expect(page.locator("#when-time")).to_have_value(re.compile(f"^{there:%H}:"))


@pytest.mark.webgl
async def test_an_incident_is_reported_and_moderated(town: Town, page: Page) -> None:
    await page.goto(f"{town.api.url}/report")
    await page.get_by_label("Somebody followed me").check()
    await page.get_by_role("combobox", name="Where").fill("A Avenue")
    await page.get_by_role("option").first.click()
    await page.get_by_label("Anything else").fill("<img src=x onerror=alert(1)>")
    await page.get_by_role("button", name="Send", exact=True).click()
    await sign_up(town, page)
    await expect(page.get_by_text("Thank you. A moderator")).to_be_visible()
    await expect(page.locator("#reports")).to_contain_text("<img src=x onerror=alert(1)>")

    await open_desk(town, page, "web_operator")
    await page.goto(f"{town.api.url}/report#moderate")
    report = page.get_by_role("listitem").filter(has_text="<img src=x onerror=alert(1)>")
    await report.get_by_label("Reason").fill("Thank you.")
    await double_tap(report.get_by_role("button", name="Show on the map"), until=report)
    await report.get_by_role("button", name="Accept").click()
    await expect(report).to_be_hidden()
    await page.goto(f"{town.api.url}/report")
    await expect(page.locator("#reports")).to_contain_text("accepted")


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.webgl
async def test_the_pages_are_accessible(town: Town, page: Page, scheme: str) -> None:
    """Axe finds no violation, and no page is wider than a phone."""
    await page.emulate_media(color_scheme=scheme)  # type: ignore[arg-type]
    await page.set_viewport_size(PHONE)
    found = []
    for path in ("walk#-77.034,38.9/-77.027,38.907", "contacts", "report", "operate"):
        await page.goto(f"{town.api.url}/{path}")
        if path.startswith("walk"):
            await expect(page.get_by_role("radio").first).to_be_visible()
        found += [f"{path}: {problem}" for problem in await violations(page)]
        assert await page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"], path
    assert found == []
