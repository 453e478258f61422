"""Browser tests of the planner's map: its recovery, its labels, and what a tap on it shows."""

import uuid
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import combinations

import pytest
from playwright.async_api import Page, Route, expect

from tests.contract.pages.steps import ACROSS, DECIDE, change_routes
from tests.support.console import Phone
from tests.support.served_town import Town
from tests.support.walks import Walk

BOXES = "all => all.map((one) => one.getBoundingClientRect().toJSON())"


@pytest.mark.webgl
async def test_the_map_recovers_and_keeps_its_labels_apart(town: Town, page: Page) -> None:
    async def refuse(route: Route) -> None:
        await route.fulfill(status=503, body="")

    def three_alike(answer):
        return answer | {"features": [answer["features"][-1]] * 3}

    await page.set_viewport_size({"width": 320, "height": 568})
    await page.emulate_media(reduced_motion="reduce")
    await change_routes(page, three_alike)
    await page.route("**/maplibre-gl.mjs", refuse)
    await page.route("**/tiles/*.json*", refuse)
    await page.goto(f"{town.api.url}/{ACROSS}")
    notice = page.locator("#no-map")
    await expect(notice).to_contain_text("may be missing from the map")
    await page.route("**/tiles/streets/**", refuse)
    async with page.expect_response("**/tiles/streets/**"):
        await page.unroute("**/tiles/*.json*")
    async with page.expect_response(lambda r: "/tiles/streets/" in r.url and r.ok):
        await page.unroute("**/tiles/streets/**")
    await expect(notice).to_be_hidden()

    await expect(page.locator(".route-label")).to_have_count(3)
    for a, b in combinations(await page.locator(".route-label").evaluate_all(BOXES), 2):
        gaps = (a["left"] - b["right"], b["left"] - a["right"])
        assert max(*gaps, a["top"] - b["bottom"], b["top"] - a["bottom"]) > 0

    await page.locator(".mark-to").click(position={"x": 13, "y": 28})
    await expect(page.get_by_role("dialog", name="Recorded nearby")).to_contain_text("Police")


@pytest.fixture
def reported_at(town: Town) -> Iterator[datetime]:
    """Report two incidents among the town's crimes, accept one, and yield their time."""
    walker, when = Walk(), (datetime.now(UTC) - timedelta(days=1)).replace(minute=37)
    what = {"lon": -77.0305, "lat": 38.903, "occurred_at": when.isoformat(), "note": "a secret"}
    reports = {kind: str(uuid.uuid4()) for kind in ("robbed", "followed")}
    for kind, report_id in reports.items():
        town.call("report_incident", walker, report_id=report_id, kind=kind, **what)
    town.one(DECIDE, reports["followed"], "accepted", None)
    town.one("select core.publish_incidents()")
    yield when
    for report_id in reports.values():
        town.call("withdraw_incident_report", walker, report_id=report_id)
    town.database.execute("delete from core.incident_reports")
    town.one("select core.publish_incidents()")


async def test_a_risky_stretch_lists_the_crimes_and_the_accepted_reports_near_it(
    phone: Phone, reported_at: datetime
) -> None:
    page = phone.page
    await page.goto(f"{phone.url}/{ACROSS}")
    await page.locator(".card input").first.press("Space")
    await phone.tap("Directions")
    await page.get_by_role("button", name="Recorded nearby").first.click()
    records = page.locator("#records")
    await expect(records.locator("summary")).to_have_text(["Being followed 1", "violence 100"])
    await expect(records).to_contain_text("Police, Jan 2017 to Dec 2017")
    await expect(records.locator("li").first).to_contain_text(
        f"{(reported_at.hour + 9) % 24:02}:00"
    )
    await expect(records).not_to_contain_text("a secret")
    await phone.check("records")


@pytest.mark.webgl
async def test_the_map_does_not_wait_for_a_silent_server(town: Town, page: Page) -> None:
    await page.goto(f"{town.api.url}/walk")
    await page.wait_for_function("() => localStorage['saferoute.cities']")
    await page.route("**/rpc/cities*", lambda _: None)
    await page.reload()
    given_up: list[str] = []
    page.on("requestfailed", lambda request: given_up.append(request.url))
    await expect(page.locator("#map canvas")).to_be_visible()
    assert not [url for url in given_up if "/rpc/cities" in url]
