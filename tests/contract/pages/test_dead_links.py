"""A page asks again before it believes that its link is no longer valid."""

import re

import pytest
from playwright.async_api import Page, Route, expect

from tests.support.links import add_links
from tests.support.served_town import Town, somebody_agrees

PAGES = {
    # Each page's kind of link, the request that opens it, and an element that needs the response.
    "alert": ("alert_links", "**/rpc/alert_by_link", "#position"),
    "watch": ("journey_shares", "**/live/events?once=*", "#position"),
    "check-in": ("check_in_links", "**/rpc/warning_by_link", "#banner.alarm"),
    "contact": ("contact_links", "**/rpc/contact_invitation", "#withdraw"),
    "safety": ("access_notices", "**/auth/undo-preview", "#undo-section"),
}
UNKNOWN = "x" * 43


@pytest.fixture
def tokens(town: Town) -> dict[str, str]:
    walk = town.walk()
    somebody_agrees(town, walk)
    town.call("watch_journey", walk, journey_id=walk.journey_id, check_in_every="1 hour")
    town.moves(walk)
    town.call("set_alert_settings", walk, countdown_s=0)
    town.call("raise_sos", walk, alert_id=walk.journey_id, journey_id=walk.journey_id)
    return add_links(town.database, walk.person)


async def refuse(route: Route) -> None:
    """Let the server answer as it does for a link that it does not know."""
    if route.request.method == "POST":
        await route.continue_(post_data={"token": UNKNOWN})
    else:
        await route.continue_(headers={"Authorization": f"Bearer {UNKNOWN}"})


@pytest.mark.parametrize("name", PAGES)
async def test_a_link_opens_although_it_is_refused_once(
    town: Town, page: Page, tokens: dict[str, str], name: str
) -> None:
    kind, request, shown = PAGES[name]
    await page.route(request, refuse, times=1)
    await page.goto(f"{town.api.url}/{name}#{tokens[kind]}")
    await expect(page.locator(shown)).to_be_visible(timeout=8000)  # The first poll comes later.


async def test_an_answer_that_is_refused_once_still_arrives(
    town: Town, page: Page, tokens: dict[str, str]
) -> None:
    await page.route("**/rpc/acknowledge_by_link", refuse, times=1)
    await page.goto(f"{town.api.url}/alert#{tokens['alert_links']}")
    await page.locator("#care").click()
    await expect(page.locator("#not_found")).to_be_visible()


@pytest.mark.parametrize("name", ["alert", "watch", "check-in", "contact"])
async def test_a_dead_link_shows_nothing_and_is_still_polled(
    town: Town, page: Page, tokens: dict[str, str], name: str
) -> None:
    kind, request, shown = PAGES[name]
    notice = page.get_by_text(re.compile("^This link"))

    async def lose_link() -> None:
        await expect(page.locator(shown)).to_be_visible()
        await expect(notice).to_be_hidden()
        await page.route(request, refuse)
        await page.clock.fast_forward(35_000)
        await expect(notice).to_be_visible()
        assert await page.locator(shown).is_hidden()
        assert not await page.locator("a[href*='38.9']:visible").count()
        await page.unroute(request)

    await page.clock.install()
    await page.goto(f"{town.api.url}/{name}#{tokens[kind]}")
    await lose_link()
    await page.clock.fast_forward(3_600_000)
    await lose_link()
