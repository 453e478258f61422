"""Browser tests of a walk that is seen, changed or ended on more than one device."""

import asyncio
import json

from playwright.async_api import Page, expect

from tests.contract.pages.steps import HOME, START, TIMER, alerts, of_watch, set_out, sweep, wake
from tests.contract.pages.taps import (
    NO_DIALOG,
    tap_twice,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town, somebody_agrees
from tests.support.waiting import eventually


def record_uploads(page: Page) -> list[str]:
    """Return a list that collects the page's requests with positions."""
    uploads: list[str] = []
    page.on("request", lambda sent: sent.url.endswith("_points") and uploads.append(sent.url))
    return uploads


async def test_after_a_flat_battery_she_ends_the_walk_from_another_browser(
    town: Town, phone: Phone, other: Phone
) -> None:
    number = await set_out(town, phone, "time")
    await phone.page.goto("about:blank")
    uploads = record_uploads(other.page)
    await other.move(*HOME)
    await other.sign_in()
    await expect(other.page.get_by_role("heading", name="Walking home")).to_be_visible()
    await expect(other.page.locator("#watch-state")).to_contain_text("another device")
    assert await is_in_reach(other.button("Continue here"))
    await other.check("battery-1-laptop")
    await other.page.get_by_role("link", name="Settings").click()
    await expect(other.page.locator("#walk-bar")).to_contain_text("another device")
    await other.check("battery-2-settings")
    await other.page.locator("#walk-bar").click()
    await other.tap("I’m home")
    await expect(other.page.locator("#ended")).to_contain_text(
        "We sent your contacts no message about that."
    )
    await other.check("battery-3-home")
    for minutes in (30, 40, 50):
        sweep(town, minutes)
    assert (of_watch(town, phone, "state"), alerts(town, phone), uploads) == ("ended", [], [])
    assert town.one("select count(*) from core.outbound_messages where address = %s", number) == 1


async def test_another_browser_takes_part_only_after_continue_here(
    town: Town, phone: Phone, other: Phone
) -> None:
    await set_out(town, phone, "time")
    await phone.page.goto("about:blank")
    uploads = record_uploads(other.page)
    await other.move(START[0], 38.9002)
    await other.sign_in()
    await expect(other.button("Continue here")).to_be_visible()
    await other.tap("Sign out")
    await expect(other.button(TIMER)).to_be_visible()
    assert (of_watch(town, phone, "state"), uploads) == ("active", [])

    await other.sign_in()
    await other.tap("Continue here")
    query = "select count(*) from core.journey_points where user_id = %s and st_y(geom) = 38.9002"
    await asyncio.to_thread(eventually, lambda: town.one(query, phone.walker.person))
    await other.page.reload()
    await expect(other.page.locator("#watch-state")).to_contain_text("you can lock your phone")
    await expect(other.button("Continue here")).to_be_hidden()
    await expect(other.page.get_by_text("set them again on this device")).to_be_visible()
    await other.check("battery-4-continued")


async def test_starting_another_walk_asks_about_the_first(town: Town, phone: Phone) -> None:
    somebody_agrees(town, phone.walker)
    await phone.move(*START)
    await phone.page.route("**/live/events?*", lambda route: route.abort())
    await phone.sign_in()
    await phone.page.wait_for_load_state("networkidle")
    # Hold the page's timers, or it would find the walk by itself and leave the planner.
    await phone.page.evaluate("for (let id = 0; id < 1000; id++) clearInterval(id)")
    first = {"journey_id": phone.walker.journey_id}
    town.call("start_journey", phone.walker, **first, from_lon=START[0], from_lat=START[1])
    town.call("watch_journey", phone.walker, **first)
    await phone.tap(TIMER)
    await phone.tap("Start")
    await expect(phone.page.get_by_role("dialog")).to_contain_text("still watching another walk")
    await phone.check("second-1-question")
    await tap_twice(phone, "End it and start anew", until="#watch-times")
    await expect(phone.page.locator("#watch-times")).to_be_visible()
    states = "array_agg(state order by starts_at)"
    await asyncio.to_thread(
        eventually, lambda: of_watch(town, phone, states) == ["ended", "active"]
    )


async def test_a_laptop_asks_before_her_contacts_read_that_she_was_seen_elsewhere(
    town: Town, phone: Phone, other: Phone
) -> None:
    await set_out(town, phone, "time")
    town.database.execute(
        "update core.watches set tell_arrival = true where user_id = %s", [phone.walker.person]
    )
    await phone.page.goto("about:blank")
    await other.move(*HOME)
    await other.sign_in()
    await expect(other.button("Continue here")).to_be_visible()
    await other.tap("I’m home")
    await expect(other.page.get_by_role("dialog")).to_contain_text("last seen away")
    await other.check("battery-5-question")
    await other.tap("End the walk anyway")
    await expect(other.page.locator("#ended")).to_contain_text("last seen away")


async def test_a_phone_shows_a_destination_that_another_device_has_set(
    town: Town, phone: Phone
) -> None:
    await set_out(town, phone, "screen")
    gym = {"lon": HOME[0], "lat": START[1]}
    town.call("save_place", phone.walker, place_id=phone.walker.journey_id, name="Gym", **gym)
    route = json.dumps({"type": "LineString", "coordinates": [START, list(gym.values())]})
    journey_id = str(of_watch(town, phone, "journey_id"))
    town.call("replace_route", phone.walker, journey_id=journey_id, route=route)
    await wake(phone.page)
    await expect(phone.page.get_by_role("heading", name="Walking to Gym")).to_be_visible()


async def test_two_open_forms_start_one_timer(town: Town, phone: Phone, other: Phone) -> None:
    somebody_agrees(town, phone.walker)
    for device in (phone, other):
        await device.sign_in()
        await device.tap(TIMER)
        await device.page.get_by_label("Minutes from now").wait_for()
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-times")).to_be_visible()
    await other.tap("Start")
    await expect(other.page.get_by_text("still watching another walk")).to_be_visible()
    await tap_twice(other, "Show that walk", until=NO_DIALOG)
    assert of_watch(town, phone, "array_agg(state)") == ["active"]


async def test_after_continue_here_the_first_device_stops_sending(
    town: Town, phone: Phone, other: Phone
) -> None:
    async def lose_response(call):
        await call.fetch()
        await call.abort()

    await set_out(town, phone, "screen")
    await phone.page.goto("about:blank")
    await other.move(START[0], 38.9002)
    await other.sign_in()
    async with other.page.expect_request("**/record_points"):
        await other.tap("Continue here")
    await phone.move(*HOME)
    await phone.page.goto(f"{phone.url}/walk")
    await expect(phone.page.locator("#watch-state")).to_contain_text("has stopped sending")
    await phone.check("battery-6-handed-over")
    at_home = "select count(*) from core.journey_points where user_id = %s and st_y(geom) = %s"
    assert town.one(at_home, phone.walker.person, HOME[1]) == 0

    # She takes the walk back. A lost response must not leave both devices silent.
    await phone.page.route("**/continue_walk", lose_response)
    async with phone.page.expect_request("**/record_points"):
        await phone.tap("Continue here")
    await expect(phone.page.locator("#turn")).to_be_visible()
    await expect(other.page.locator("#watch-state")).to_contain_text("has stopped sending")
    await other.tap("Sign out")
    await expect(other.button("Sign in")).to_be_visible()
    assert of_watch(town, phone, "state") == "active"
