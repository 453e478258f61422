"""Browser tests of what a walker does on the way: rerouting, sharing and finding help nearby."""

import re
from collections.abc import Iterator
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import DISTANCE, START, leave_route, of_watch, set_out, settle_in
from tests.contract.pages.taps import (
    tap_twice,
)
from tests.support.console import SCREEN, Phone
from tests.support.served_town import Town


async def test_rerouting_replaces_the_route_that_the_server_monitors(
    town: Town, phone: Phone
) -> None:
    await set_out(town, phone, "screen")
    here = await leave_route(town, phone)
    await phone.check("detour-1-off-route")
    await phone.tap("New route")
    await expect(phone.page.locator("#turn-distance")).to_be_visible()
    assert town.one(DISTANCE, of_watch(town, phone, "st_astext(route)"), *here) < 20


async def test_a_friend_sees_the_route_only_if_the_walker_shares_it(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    await set_out(town, phone, "time")
    async with await page.context.browser.new_page(viewport=SCREEN) as friend:
        await phone.tap("Share")
        await friend.goto(
            await page.get_by_label("after your walk").filter(visible=True).input_value()
        )
        await expect(friend.locator("#place")).to_contain_text("1st Street")
        await expect(friend.get_by_role("heading", name="Destination")).to_be_hidden()

        await phone.tap("More")
        await page.get_by_label("Show my route and destination").check()
        await phone.tap("Share")
        link = page.get_by_label("your route and your destination")
        await expect(link).to_be_visible()
        await friend.goto(await link.input_value())
        await expect(friend.locator("#destination")).to_contain_text("8th Street")
        await expect(friend.locator(".mark-to")).to_be_visible()
        await expect(friend.get_by_text("Blue is the planned route.")).to_be_visible()
        await Phone(friend, phone.url).check("share-2-friend")
    await page.get_by_role("link", name="Contacts").click()
    await expect(page.locator("#links").get_by_text("also shows your route")).to_have_count(1)


@pytest.fixture
def help_places(town: Town) -> Iterator[None]:
    """Add a pharmacy that is always open, a police station without hours, and a closed shop.

    No walk reaches the hospital, which is far from every street.
    """
    town.database.execute(
        """insert into core.places (city_id, kind, help_kind, name, geom, open_minutes)
        select c.city_id, p.kind, p.kind, p.name, st_point(p.lon, 38.902, 4326), p.minutes
        from core.cities as c, (values
            ('pharmacy', 'Owl <b>', -77.031, array['{[0,10080)}'::int4multirange]),
            ('police', null, -77.033, null),
            ('hospital', null, -77.045, null),
            ('shop', 'Closed', -77.034, array['{}'::int4multirange])
        ) as p (kind, name, lon, minutes)"""
    )
    yield
    town.database.execute("delete from core.places where help_kind is not null")


@pytest.mark.usefixtures("help_places")
async def test_help_nearby_leads_to_an_open_place(town: Town, phone: Phone) -> None:
    page = phone.page
    await set_out(town, phone, "time")
    # She has had no new position for five minutes, as under an arcade.
    await page.evaluate("""async () => {
        navigator.geolocation.getCurrentPosition = (_, fail) => fail({code: 2});
        const url = performance.getEntries().find(({name}) => name.includes("/position.js")).name;
        (await import(url)).lastFix().at -= 300000;
    }""")
    await phone.tap("Help nearby")
    places = page.locator("#nearby-list").get_by_role("link")
    expected = [r"^Owl <b>\d+ min · \d+\smPharmacyAlways open$", r"^Police.*Hours unknown$"]
    expected += [r"^Hospital.*No route found\. .* in a straight line\.$"]
    await expect(places).to_have_text([re.compile(text) for text in expected])
    await phone.check("nearby-1-list")

    await phone.tap("Close")
    circle = {"name": "Mill Lane", "lon": START[0], "lat": START[1], "radius_m": 50}
    await page.evaluate("all => localStorage['saferoute.keepAway'] = JSON.stringify(all)", [circle])
    await phone.tap("Help nearby")
    await expect(places.first).to_contain_text("near a place that you keep away from")
    await phone.check("nearby-1-warnings")
    await page.evaluate("localStorage.removeItem('saferoute.keepAway')")

    await places.first.click()
    await expect(page.locator("#turn")).to_contain_text("Walk to Owl <b> instead?")
    await phone.check("nearby-2-question")
    route = of_watch(town, phone, "route")
    await tap_twice(phone, "Not now", until="body:has(#keep-route[hidden])")
    assert of_watch(town, phone, "route") == route
    await phone.tap("Help nearby")
    await places.first.click()
    await phone.tap("New route")
    await expect(page.get_by_role("heading", name="Walking to Owl <b>")).to_be_visible()
    assert of_watch(town, phone, "st_x(st_transform(destination_m, 4326))") == pytest.approx(
        -77.031
    )
    assert of_watch(town, phone, "deviation_m") is None


async def test_offline_the_deadline_stays_and_more_time_is_queued(town: Town, phone: Phone) -> None:
    page = phone.page
    await set_out(town, phone, "time")
    due = of_watch(town, phone, "expected_at")
    shown = f"{due.astimezone(ZoneInfo('Asia/Kolkata')):%H:%M}"
    await page.evaluate("navigator.serviceWorker.ready.then(() => null)")
    await page.context.set_offline(True)
    await page.reload()
    await expect(page.locator("#watch-times")).to_contain_text(shown)
    await phone.tap("+10 min")
    await expect(page.get_by_text("has not reached us yet")).to_be_visible()
    await expect(page.locator("#watch-times")).to_contain_text(shown)
    await phone.check("offline-3-more-time")
    async with page.expect_response("**/extend_watch"):
        await page.context.set_offline(False)
    await expect(page.get_by_text("has not reached us yet")).to_be_hidden()
    assert round((of_watch(town, phone, "expected_at") - due).total_seconds() / 60) == 10


async def test_the_server_chooses_the_deadline_and_later_changes_keep_it(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.watchBy'] = '\"time\"'")
    await phone.tap("Home")
    await expect(phone.button("Start")).to_be_enabled()
    await phone.tap("More")
    await page.get_by_label("Ask me if I’m OK").select_option("30 minutes")
    promised = await page.locator("#plan-times").inner_text()
    await phone.tap("Start")
    await expect(page.locator("#watch-state")).to_contain_text("we alert Mum.")
    checks = "concat_ws(' ', check_in_every, silence_after, still_after, deviation_m)"
    assert of_watch(town, phone, checks) == "00:30:00"
    assert of_watch(town, phone, "is_deadline_estimated")
    due = of_watch(town, phone, "expected_at")
    local = due.astimezone(ZoneInfo("Asia/Kolkata"))
    assert any(f"{local - timedelta(minutes=n):%H:%M}" in promised for n in range(3))

    await phone.tap("More")
    await page.locator("#way-watch-by").click()
    await page.get_by_label("Keep the screen on").check()
    async with page.expect_response("**/watch_journey"):
        await phone.tap("Done")
    assert of_watch(town, phone, checks) == "00:30:00 00:10:00 00:05:00 100"
    assert of_watch(town, phone, "expected_at") == due
