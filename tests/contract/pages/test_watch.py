"""Browser tests of /watch, the page behind a share link."""

import asyncio
import json
import re
from datetime import UTC, datetime, timedelta

import pytest
from playwright.async_api import Page, Route, expect

from tests.contract.pages.steps import change_watch
from tests.contract.pages.taps import (
    double_tap,
)
from tests.support.accessibility import PHONE, assert_accessible
from tests.support.console import WITHOUT_WEBGL
from tests.support.served_town import Town
from tests.support.walks import Walk, at, point


async def test_a_friend_watches_a_walk_until_the_link_is_revoked(town: Town, page: Page) -> None:
    walk = town.walk()
    soon = datetime.now(UTC) + timedelta(minutes=30)
    town.call("watch_journey", walk, journey_id=walk.journey_id, expected_at=soon.isoformat())
    share = town.share(walk)
    await page.goto(share["link"])
    state = page.get_by_role("status")
    await expect(state).to_contain_text("The phone has not sent a position yet.")
    await expect(page.locator("#place")).to_have_text("not known yet")
    await expect(page.locator("#arrival")).to_contain_text("GMT+9")

    town.moves(walk, battery_pct=41)
    await expect(state).to_have_text("Still walking.")
    await expect(page.locator("#position")).to_have_text("38.90000, -77.03000")
    await expect(page.locator("#age")).to_contain_text("just now, at ")
    # Date the position 25 s ahead, so that the move implies a plausible speed.
    town.moves(walk, ahead_s=25, lat=38.9027)
    await expect(page.locator("#position")).to_have_text("38.90270, -77.03000")
    await expect(page.locator("#length")).to_contain_text("about 300 m")
    await expect(page.locator("#way")).to_have_attribute("points", "50.0,95.0 50.0,5.0")

    for events, reason, text in (
        (["concern"], "stopped", "Has stopped moving."),
        (
            ["silent_grace_over", "alert_raised", "alert_closed_early"],
            None,
            "Still walking",
        ),
    ):
        for event in events:
            change_watch(town, walk, event, reason)
        await page.reload()
        await expect(state).to_contain_text(text)

    town.call("revoke_share", walk, share_id=share["share_id"])
    await expect(state).to_contain_text("This link no longer shows the walk")
    await expect(page.locator("#walk")).to_be_hidden()
    await expect(page.get_by_text("Call the person who sent you this link.")).to_be_visible()


@pytest.mark.webgl
async def test_a_link_with_the_walkers_name_shows_an_sos_and_the_arrival(
    town: Town, page: Page
) -> None:
    town.database.execute("update core.cities set country = 'US'")
    # The walk is short, because the server reports an arrival only near the destination.
    walk = Walk()
    where = {"from_lon": -77.03, "from_lat": 38.9, "to_lon": -77.03, "to_lat": 38.901}
    town.call("start_journey", walk, journey_id=walk.journey_id, **where)
    soon = datetime.now(UTC) + timedelta(minutes=30)
    town.call("watch_journey", walk, journey_id=walk.journey_id, expected_at=soon.isoformat())
    town.moves(walk, battery_pct=80)
    await page.set_viewport_size(PHONE)
    await page.goto(f"{town.share(walk)['link']}&name=Zo%C3%AB%3Cb%3E&tel=%2B12025550177.")
    await expect(page.get_by_role("heading", level=1)).to_have_text("Zoë<b> is sharing a walk")
    await expect(page.locator("#place")).to_contain_text("1st Street")
    await expect(page.locator("#call")).to_have_attribute("href", "tel:+12025550177")
    await expect(page.get_by_role("region", name="Last position")).to_be_visible()
    await assert_accessible(page)

    town.call("raise_sos", walk, alert_id=walk.journey_id)
    await page.reload()
    await expect(page.locator("#banner")).to_have_css("background-color", "rgb(179, 16, 31)")
    await expect(page.get_by_role("link", name="Call 911")).to_be_in_viewport(ratio=1)
    await assert_accessible(page)

    town.call("resolve_alert", walk, alert_id=walk.journey_id)
    town.call("end_journey", walk, journey_id=walk.journey_id, arrived=True)
    await expect(page.get_by_role("status")).to_contain_text("Arrived at ")
    await expect(page.get_by_role("heading", name="Are you worried?")).to_be_hidden()
    await assert_accessible(page)


async def test_a_coarse_link_shows_the_destination_but_no_route(town: Town, page: Page) -> None:
    walk = town.walk()
    line = json.dumps({"type": "LineString", "coordinates": [[-77.03, 38.9], [-77.02, 38.91]]})
    town.call("watch_journey", walk, journey_id=walk.journey_id, route=line)
    await page.add_init_script(WITHOUT_WEBGL)
    async with page.expect_response(re.compile("once=true")) as snapshot:
        await page.goto(town.share(walk, precision="area", show_route=True)["link"])
    assert (await (await snapshot.value).json())["route"] is None
    on_grid = re.compile(r"mlat=38.905857&mlon=-77.019973&")
    await expect(page.locator("#destination")).to_have_attribute("href", on_grid)
    await expect(page.locator("#destination")).to_contain_text("Town")
    await expect(page.locator("#destination")).not_to_contain_text(re.compile("Street|Avenue"))


async def test_an_invalid_phone_number_or_name_in_the_link_is_ignored(
    town: Town, page: Page
) -> None:
    await page.goto(f"{town.share(town.walk())['link']}&tel=*21*5550100%23&name=Zo%C3")
    await expect(page.get_by_role("status")).to_contain_text("has not sent a position yet.")
    await expect(page.get_by_role("heading", level=1)).to_have_text("A walk shared with you")
    await expect(page.locator("#call")).to_be_hidden()


async def test_a_slow_snapshot_does_not_replace_a_newer_position(town: Town, page: Page) -> None:
    walk = town.walk()
    await page.goto(town.share(walk)["link"])
    town.moves(walk)
    await expect(page.locator("#position")).to_have_text("38.90000, -77.03000")
    held: asyncio.Queue[Route] = asyncio.Queue()
    await page.route(lambda url: "once=true" in url, lambda route: held.put(route))
    await page.get_by_role("button", name="Refresh").click()
    slow = await held.get()
    old = await (await slow.fetch()).json()

    town.moves(walk, ahead_s=25, lat=38.9027)
    await expect(page.locator("#position")).to_have_text("38.90270, -77.03000")
    # Mark the stale response with a battery level of 33 %, so that the test can see when the page
    # has processed it.
    await slow.fulfill(json={**old, "battery_pct": 33})
    await expect(page.locator("#battery")).to_contain_text("33 %")
    assert await page.locator("#position").inner_text() == "38.90270, -77.03000"
    await expect(page.locator("#length")).to_contain_text("about 300 m")


async def test_a_stalled_stream_does_not_move_her_back(town: Town, page: Page) -> None:
    held: asyncio.Queue[Route] = asyncio.Queue()
    await page.route(lambda url: "heartbeat" in url, lambda route: held.put(route))
    walk = town.walk()
    await page.goto(town.share(walk)["link"])
    stream = await held.get()
    town.moves(walk)
    town.moves(walk, ahead_s=25, lat=38.9027)
    async with page.expect_response(lambda answer: "once=true" in answer.url) as snapshot:
        await page.get_by_role("button", name="Refresh").click()
    lon, lat, seq = (await (await snapshot.value).json())["path"][0]
    await expect(page.locator("#position")).to_have_text("38.90270, -77.03000")

    frames = (
        {"type": "position", "lon": lon, "lat": lat, "seq": seq, "recorded_at": at()},
        {"type": "journey_alert", "alert": "sos", "seq": seq},
    )
    await stream.fulfill(body="".join(f"data: {json.dumps(frame)}\n\n" for frame in frames))
    await expect(page.get_by_role("status")).to_contain_text("asked for help")
    assert await page.locator("#position").inner_text() == "38.90270, -77.03000"


async def test_the_status_shows_an_sos_and_then_the_end(town: Town, page: Page) -> None:
    walk = town.walk()
    town.moves(walk, battery_pct=7)
    link = town.share(walk, precision="street")["link"]
    await page.goto(link)
    state = page.get_by_role("status")
    await expect(state).to_have_text("Still walking.")
    await expect(page.locator("#battery")).to_have_text("Phone battery: 7 %")
    await expect(page.locator("#precision")).to_have_text("Shown to about 100 m.")
    alert_id = walk.journey_id
    town.call("set_alert_settings", walk, countdown_s=0)
    town.call("raise_sos", walk, alert_id=alert_id, journey_id=walk.journey_id)
    await double_tap(page.get_by_role("button", name="Refresh"), until="text=has asked for help")
    await expect(state).to_have_text("The walker has asked for help. Please call now.")
    town.call("resolve_alert", walk, alert_id=alert_id)
    town.call("end_journey", walk, journey_id=walk.journey_id)
    await expect(state).to_have_text("The walk has ended.")
    await expect(page.locator("#arrival")).to_contain_text("Ended at ")


async def test_the_stream_alone_shows_an_sos(town: Town, page: Page) -> None:
    walk = town.walk()
    await page.goto(town.share(walk)["link"])
    state = page.get_by_role("status")
    await expect(state).to_contain_text("has not sent a position yet.")
    town.moves(walk)
    await expect(state).to_have_text("Still walking.")
    town.call("set_alert_settings", walk, countdown_s=0)
    await page.route(lambda url: "once=true" in url, lambda route: route.abort())
    town.call("raise_sos", walk, alert_id=walk.journey_id, journey_id=walk.journey_id)
    await expect(state).to_have_text("The walker has asked for help. Please call now.")


async def test_the_page_says_when_the_phone_has_stopped_sending_positions(
    town: Town, page: Page
) -> None:
    walk = town.walk()
    begun = "update core.journeys set started_at = now() - interval '1 hour' where journey_id = %s"
    town.database.execute(begun, [walk.journey_id])
    points = [point(at(minutes=20))]
    town.call("record_points", walk, journey_id=walk.journey_id, points=points)
    await page.goto(town.share(walk)["link"])
    silent = "The phone has not sent a position for a while"
    await expect(page.get_by_role("status")).to_contain_text(silent)


async def test_broken_and_ended_links_are_explained(town: Town, page: Page) -> None:
    walk = town.walk()
    town.moves(walk)
    link = town.share(walk)["link"]
    state = page.get_by_role("status")
    await page.goto(link[:-20])
    await expect(state).to_contain_text("This link is not complete.")
    await page.goto(f"{link[:-1]}{'A' if link[-1] != 'A' else 'B'}")
    await expect(state).to_contain_text("This link does not show a walk.")
    # Simulate a mail program that includes the sentence's full stop in the link.
    await page.goto(f"{link}.")
    await expect(state).to_have_text("Still walking.")
    town.database.execute(
        "update core.journeys set started_at = now() - interval '1 hour',"
        " ended_at = now() - interval '20 minutes' where journey_id = %s",
        [walk.journey_id],
    )
    await page.reload()
    await expect(state).to_have_text("This walk has ended and is no longer shown.")


async def test_the_page_polls_if_the_stream_is_blocked(town: Town, page: Page) -> None:
    await page.clock.install()
    await page.route(lambda url: "once" not in url and "events" in url, lambda route: route.abort())
    walk = town.walk()
    await page.goto(town.share(walk)["link"])
    await expect(page.get_by_role("status")).to_contain_text("has not sent a position yet.")
    town.moves(walk)
    await page.clock.run_for(20_000)
    await expect(page.locator("#position")).to_have_text("38.90000, -77.03000")
    await page.context.set_offline(True)
    await page.clock.run_for(210_000)
    await expect(page.get_by_role("status")).to_contain_text("No connection")
    await expect(page.locator("#news")).to_have_text("Last known, 3 min ago: Still walking.")


@pytest.mark.webgl
async def test_the_page_works_by_keyboard_and_with_a_screen_reader(town: Town, page: Page) -> None:
    walk = town.walk()
    town.moves(walk)
    await page.goto(town.share(walk)["link"])
    await expect(page.get_by_role("status")).to_have_text("Still walking.")
    await expect(page.locator("main")).to_match_aria_snapshot(
        """
        - heading "A walk shared with you" [level=1]
        - status: Still walking.
        - heading "Last position" [level=2]
        - link "Get directions"
        - paragraph:
          - link "Show on the map"
        - button "Refresh"
        - heading "Are you worried?" [level=2]
        """
    )
    assert await page.locator("[aria-live], [role=status], [role=alert]").count() == 1
    reached = []
    while "Refresh" not in reached:
        await page.keyboard.press("Tab")
        reached.append(await page.locator(":focus").inner_text())
        assert len(reached) < 12
    assert "Show on the map" in reached
    await page.set_viewport_size({"width": 320, "height": 600})
    await page.evaluate("document.documentElement.style.fontSize = '200%'")
    assert await page.evaluate("document.documentElement.scrollWidth") <= 320, "all can be read"


async def test_without_javascript_the_page_shows_instructions(town: Town, page: Page) -> None:
    browser = page.context.browser
    assert browser is not None
    async with await browser.new_context(java_script_enabled=False) as context:
        plain = await context.new_page()
        await plain.goto(f"{town.api.url}/watch")
        await expect(plain.get_by_text("Call the person who sent you the link.")).to_be_visible()
    await page.goto(f"{town.api.url}/watch")
    await expect(page.get_by_text("This page needs JavaScript")).to_be_hidden()
