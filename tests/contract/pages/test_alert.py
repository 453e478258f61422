"""Browser tests of the pages that emergency contacts open from a message."""

import re
import uuid
from datetime import UTC, datetime, timedelta

import httpx
from playwright.async_api import Page, expect

from tests.support.accessibility import PHONE, assert_accessible
from tests.support.served_town import Town
from tests.support.walks import Walk


def _link(town: Town, alert_id: str, number: str) -> str:
    """Return the link in the alert's SMS to this number."""
    query = (
        "select tasks.claim_delivery(delivery_id) -> 'parameters' ->> 'link'"
        " from core.alert_deliveries where alert_id = %s and address = %s and channel = 'sms'"
    )
    return str(town.one(query, alert_id, number))


def _alarm(town: Town, walk: Walk) -> list[str]:
    """Give the walker two new contacts, raise an SOS, and return each contact's alert link.

    The alert's id is the same as the walk's id.
    """
    invitations = [town.invite(walk) for _ in range(2)]
    for link, _ in invitations:
        _answer(town, "accept_contact", link)
    town.call("set_alert_settings", walk, countdown_s=0)
    town.call("raise_sos", walk, alert_id=walk.journey_id, lon=-77.03, lat=38.9)
    return [_link(town, walk.journey_id, number) for _, number in invitations]


def _answer(town: Town, function: str, link: str) -> None:
    """Call a function with a link's token, as a contact on another device would."""
    token = link.partition("#")[2]
    httpx.post(town.api.rpc(function), json={"token": token}).raise_for_status()


async def test_a_contact_accepts_and_then_acknowledges_an_alert(town: Town, page: Page) -> None:
    walk = town.walk()
    link, number = town.invite(walk)
    await page.set_viewport_size(PHONE)
    await page.goto(link)
    await expect(page.locator("#statement")).to_contain_text("Zoë")
    await assert_accessible(page)
    await page.get_by_role("button", name="I agree").click()
    state = page.get_by_role("status")
    await expect(state).to_contain_text("You have agreed.")
    await assert_accessible(page)

    alert_id = str(uuid.uuid4())
    town.call("set_alert_settings", walk, countdown_s=0)
    # Simulate an SOS that arrives late because the phone was offline.
    pressed = datetime.now(UTC) - timedelta(hours=3, minutes=5)
    what = {"lon": -77.03, "lat": 38.9, "message": "<i>Hurry</i>", "raised_at": str(pressed)}
    town.call("raise_sos", walk, alert_id=alert_id, **what)
    await page.goto(_link(town, alert_id, number))
    await expect(page.get_by_role("heading", level=1)).to_have_text("Zoë needs help")
    await expect(page.locator("#message")).to_have_text("<i>Hurry</i>")
    there = r"\d?\d:\d\d Japan Standard Time"
    await expect(page.locator("#time")).to_have_text(
        re.compile(rf"^SOS pressed at .*{there} \(3 h.* ago\), received at .*{there}$")
    )
    await expect(page.locator("#age")).to_contain_text("This position is old:")
    await expect(page.locator("#age")).to_contain_text("3 h ago")
    await expect(state).to_have_text("No one has responded yet.")
    await page.get_by_role("button", name="I’ll help").click()
    await expect(state).to_contain_text("You are responding.")
    # There is no call button, because this walker has no phone number.
    await expect(page.locator("#call")).to_be_hidden()
    await assert_accessible(page)


async def test_the_call_and_directions_links_are_visible_without_scrolling(
    town: Town, page: Page
) -> None:
    walk = town.walk()
    town.database.execute("update core.cities set country = 'US'")
    town.database.execute(
        "insert into core.users (user_id, phone, phone_verified_at, password_hash, language)"
        " values (%s, '+12025550177', now(), '$argon2id$', 'en')",
        [walk.person],
    )
    link, _ = _alarm(town, walk)
    await page.set_viewport_size(PHONE)
    await page.emulate_media(color_scheme="dark")
    await page.goto(link)
    await expect(page.locator("#place")).to_contain_text("1st Street")
    await expect(page.get_by_role("region", name="Where")).to_be_visible()
    for name, address in (
        ("Call Zoë", "tel:+12025550177"),
        ("Call 911", "tel:911"),
        ("Get directions", re.compile(r"38\.90000,-77\.03000$")),
    ):
        await expect(page.get_by_role("link", name=name)).to_have_attribute("href", address)
        await expect(page.get_by_role("link", name=name)).to_be_in_viewport(ratio=1)
    await assert_accessible(page)

    town.call("resolve_alert", walk, alert_id=walk.journey_id)
    await page.get_by_role("button", name="Refresh").click()
    await expect(page.get_by_role("heading", level=1)).to_contain_text("Zoë is safe.")
    await expect(page.get_by_role("link")).to_have_count(0)
    await assert_accessible(page)
    ended = httpx.post(town.api.rpc("alert_by_link"), json={"token": link.partition("#")[2]})
    assert ended.json()["from_phone"] is None


async def test_an_alert_without_a_position_shows_on_an_old_phone(town: Town, page: Page) -> None:
    town.database.execute("update core.cities set country = 'US'")
    walk = Walk()
    link, number = town.invite(walk)
    _answer(town, "accept_contact", link)
    town.call("raise_sos", walk, alert_id=walk.journey_id)
    await page.set_viewport_size({"width": 320, "height": 568})
    # Block the JavaScript modules, to simulate an old browser that cannot load them.
    await page.route("**/web/**", lambda route: route.abort())
    await page.goto(_link(town, walk.journey_id, number))
    await expect(page.locator("#place")).to_have_text("Location unknown")
    await expect(page.get_by_role("link")).to_have_text(["Call 911"])
    await assert_accessible(page)


async def test_an_open_page_updates_as_the_alert_changes(town: Town, page: Page) -> None:
    walk = town.walk()
    mine, other = _alarm(town, walk)
    state = page.get_by_role("status")
    await page.clock.install()
    await page.goto(mine)
    await expect(state).to_have_text("No one has responded yet.")
    await expect(page.locator("#time")).to_contain_text("(just now)")
    await expect(page.locator("#position")).to_contain_text("38.90000, -77.03000")
    # Advancing the clock makes the page poll the API. Wait for the response, because the page does
    # not poll again while a request is pending.
    async with page.expect_event("requestfinished"):
        await page.clock.pause_at(datetime.now(UTC) + timedelta(minutes=1))

    _answer(town, "acknowledge_by_link", other)
    await page.get_by_role("button", name="I’ll help").focus()
    await page.clock.run_for(16_000)
    await expect(state).to_have_text("Someone is responding.")
    await expect(page.locator(":focus")).to_have_text("I’ll help")

    await page.context.set_offline(True)
    await page.clock.run_for(150_000)
    await expect(state).to_contain_text("No connection")
    await expect(state).to_contain_text("Last known, 2 min ago: Someone is responding.")
    await page.context.set_offline(False)
    town.call("resolve_alert", walk, alert_id=walk.journey_id)
    await page.clock.run_for(16_000)
    await expect(state).to_have_text("Zoë is safe. The alarm is over.")
    await expect(page.get_by_text("needs help")).to_be_hidden()
    await expect(page.get_by_role("button")).to_have_count(0)


async def test_two_contacts_can_acknowledge_more_than_once(town: Town, page: Page) -> None:
    for link in _alarm(town, town.walk()):
        await page.goto(link)
        await page.get_by_role("button", name="I’ll help").dblclick()
        await expect(page.get_by_role("status")).to_contain_text("You are responding.")
        await expect(page.locator("main > button:visible")).to_have_text("Refresh")


async def test_a_contact_who_blocked_our_sms_is_shown_how_to_unblock_it(
    town: Town, page: Page
) -> None:
    link, number = town.invite(town.walk())
    query = "update core.contacts set blocked_by = '+15005550006' where address = %s"
    town.database.execute(query, [number])
    await page.goto(link)
    await expect(page.locator("#blocked")).to_contain_text("text START to +15005550006")


async def test_a_truncated_link_is_explained(town: Town, page: Page) -> None:
    for name in ("alert", "contact"):
        await page.goto(f"{town.api.url}/{name}#half")
        await expect(page.get_by_role("status")).to_contain_text("This link is not complete.")
    await page.goto(f"{town.api.url}/alert#half")
    await expect(page.get_by_role("status")).to_contain_text("may need help: call them.")
