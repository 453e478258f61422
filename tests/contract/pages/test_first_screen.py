"""A contact sees the walker's pin and the advice without scrolling, however long the texts are."""

import uuid

import pytest
from playwright.async_api import Page, expect

from tests.contract.pages.steps import ALARM_LINK
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town, somebody_agrees
from tests.support.walks import Walk

SCREENS = ((320, 568), (390, 667), (1280, 720))
NAME = "Maria-Magdalena Wolkenstein-Hohenberger"
WORDS = "Ein Mann folgt mir seit dem Bahnhof. Ich verstecke mich hinter den Mülltonnen. "

pytestmark = pytest.mark.webgl


def set_out(town: Town) -> tuple[Walk, str]:
    """Start a watched walk with a long note, and return it with a German contact's number."""
    town.database.execute("update core.cities set country = 'US'")
    walk = town.walk()
    number = somebody_agrees(town, walk)
    town.database.execute(
        "update core.contacts set language = 'de', from_name = %s where address = %s",
        [NAME, number],
    )
    town.call("set_alert_settings", walk, countdown_s=0, cancel_code="1234", duress_code="4321")
    route = '{"type": "LineString", "coordinates": [[-77.03, 38.9], [-77.027, 38.907]]}'
    town.call("watch_journey", walk, journey_id=walk.journey_id, route=route)
    town.call("set_walk_note", walk, journey_id=walk.journey_id, note=WORDS * 2)
    return walk, number


async def assert_on_first_screen(page: Page, link: str, step: str, pin: str, advice: str) -> None:
    await page.add_init_script("Object.defineProperty(navigator, 'language', {value: 'de'})")
    for width, height in SCREENS:
        await page.set_viewport_size({"width": width, "height": height})
        await page.goto("about:blank")
        await page.goto(link)
        await page.locator(pin).wait_for()
        await Phone(page, link).check(f"{step}-{width}")
        await expect(page.locator(advice)).to_be_in_viewport(ratio=1, timeout=1000)
        assert await is_in_reach(page.locator(pin)), width


@pytest.mark.parametrize("cause", ["message", "duress"])
async def test_the_page_of_an_alert(town: Town, page: Page, cause: str) -> None:
    walk, number = set_out(town)
    sos = {"alert_id": str(uuid.uuid4()), "lon": -77.03, "lat": 38.9}
    town.call("raise_sos", walk, message=WORDS * 12, **sos)
    link = town.one(ALARM_LINK, number)
    if cause == "duress":
        town.call("cancel_sos", walk, alert_id=sos["alert_id"], code="4321")
    await assert_on_first_screen(page, link, f"alert-{cause}", ".mark-to", "#advice")
    if cause == "duress":
        await expect(page.locator("#advice a")).to_have_attribute("href", "tel:911")


async def test_the_page_of_a_shared_walk(town: Town, page: Page) -> None:
    walk, _ = set_out(town)
    link = f"{town.share(walk)['link']}&name={NAME}&tel=%2B12025550177"
    town.moves(walk)
    town.call("raise_sos", walk, alert_id=walk.journey_id)
    await assert_on_first_screen(page, link, "watch-sos", ".mark-here", "#outcome")
