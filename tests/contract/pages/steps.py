"""Steps that the browser tests of walks and alerts share."""

import asyncio
import uuid
from collections.abc import Callable

import httpx
from playwright.async_api import Page, Response, Route, expect

from tests.support.console import Phone
from tests.support.served_town import PASSWORD, Town, somebody_agrees
from tests.support.waiting import eventually
from tests.support.walks import Walk

START, HOME = (-77.034, 38.9), (-77.027, 38.907)
WEST, EAST = (-77.033, 38.903), (-77.028, 38.9034)
# The town's crimes lie between these two points, so there is more than one route.
ACROSS = "walk#-77.033,38.903/-77.028,38.9034"
SEARCH = "**/safe_routes"
DECIDE = "select count(*) from ops.decide_incidents(array[%s]::uuid[], %s, %s, 'Kim')"
SOS = "SOS: alert my contacts"
TIMER = "Timer"
DISTANCE = "select st_distance(%s::geography, st_point(%s, %s)::geography)"
WALKERS_LOCKED = """(
    select count(core.lock_walker(w.user_id))
    from (select distinct user_id from core.watches order by user_id) as w
) as locked"""
ALARM_LINK = """
select tasks.claim_delivery(delivery_id) -> 'parameters' ->> 'link' from core.alert_deliveries
where address = %s and channel = 'sms' order by due_at limit 1
"""
WARNING_LINK = """
select parameters ->> 'link' from core.outbound_messages where user_id = %s and template = %s
"""


def settle_in(town: Town, walker: Walk) -> str:
    """Give the walker a saved home and a contact, and return the contact's phone number."""
    home = {"place_id": str(uuid.uuid4()), "name": "Home", "lon": HOME[0], "lat": HOME[1]}
    town.call("save_place", walker, **home)
    return somebody_agrees(town, walker)


async def set_out(town: Town, phone: Phone, watch_by: str) -> str:
    """Start a returning user's walk home in two taps, and return her contact's phone number."""
    number = settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await phone.page.evaluate(
        "by => localStorage['saferoute.watchBy'] = JSON.stringify(by)", watch_by
    )
    await phone.tap("Home")
    await expect(phone.button("Start")).to_be_enabled()
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-state")).to_contain_text("we alert Mum.")
    return number


def set_out_earlier(town: Town, walker: Walk) -> None:
    """Age the walk, because a position that is seconds old proves that she cannot be home yet."""
    town.database.execute("delete from core.journey_points where user_id = %s", [walker.person])
    town.database.execute(
        "update core.journeys set started_at = started_at - interval '28 min' where user_id = %s",
        [walker.person],
    )


async def start_timer(town: Town, phone: Phone) -> None:
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    await phone.tap(TIMER)
    await phone.page.get_by_label("Minutes from now").wait_for()
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-times")).to_be_visible()


async def fall_asleep(town: Town, phone: Phone, template: str, *minutes: int) -> str:
    """Walk with a locked phone, let time pass, and open the link in this message.

    Return her contact's phone number.
    """
    town.database.execute(
        "insert into core.users (user_id, email, email_verified_at, password_hash, language)"
        " values (%s, %s, now(), '$argon2id$', 'en')",
        [phone.walker.person, f"{phone.walker.person}@mail.example"],
    )
    number = await set_out(town, phone, "time")
    await phone.page.goto("about:blank")
    set_out_earlier(town, phone.walker)
    for later in minutes:
        sweep(town, later)
    await phone.page.goto(town.one(WARNING_LINK, phone.walker.person, template))
    return number


async def leave_route(town: Town, phone: Phone) -> tuple[float, float]:
    """Move the phone away from its route until the page notices, and return the last position."""
    route = of_watch(town, phone, "st_astext(route)")
    corners = ((START[0], HOME[1]), (HOME[0], START[1]), (-77.031, 38.904))
    lon, lat = max(corners, key=lambda corner: town.one(DISTANCE, route, *corner))
    # Neither longitude is that of the start, whose upload may still be under way.
    for step in (-0.0002, 0.0002):
        # Wait for each position. The page needs two, and a busy browser reports only the last.
        async with phone.page.expect_response(position_at(lon + step)):
            await phone.move(lon + step, lat)
    await expect(phone.page.locator("#turn")).to_contain_text("You have left the route")
    return lon + step, lat


async def assert_followed(town: Town, phone: Phone, lat: float) -> None:
    """Move the phone, and wait until the contacts of the open alert see it there."""
    await phone.move(START[0], lat)
    query = "select count(*) from core.alert_positions where user_id = %s and st_y(geom) = %s"
    await asyncio.to_thread(eventually, lambda: town.one(query, phone.walker.person, lat))


def of_watch(town: Town, phone: Phone, value: str):
    return town.one(f"select {value} from core.watches where user_id = %s", phone.walker.person)


def alerts(town: Town, phone: Phone) -> list[str]:
    query = "select coalesce(array_agg(state), '{}') from core.alerts where user_id = %s"
    return town.one(query, phone.walker.person)


def sweep(town: Town, minutes: float) -> None:
    """Run the workers' periodic check of journeys as if this many minutes had passed.

    A check leaves a walker whose own call is running to the next one. Here no next one follows, so
    it waits for those calls.
    """
    later = "now() + %s * interval '1 minute'"
    town.one(f"select core.sweep_journeys({later}, 1000) from {WALKERS_LOCKED}", minutes)
    while town.one(f"select tasks.sound_alarm({later}) from {WALKERS_LOCKED}", minutes):
        pass


async def wake(page: Page) -> None:
    """Simulate the user switching back to the page, which makes the page poll the API
    immediately.
    """
    await page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")


def end_alert(town: Town, walker: Walk, event: str, actor: str) -> None:
    """End the walker's open alert by an event of `core.alert_transitions`."""
    query = (
        "select core.apply_alert_event(core.lock_alert(alert_id), %s, %s, '{}')"
        " from core.alerts where user_id = %s and ended_at is null"
    )
    town.one(query, event, actor, walker.person)


def change_watch(town: Town, walker: Walk, event: str, reason: str | None = None) -> None:
    """Apply an event of `core.watch_transitions` to the watch of the walker's walk."""
    query = (
        "select core.apply_watch_event(w, %s, clock_timestamp(), %s)"
        " from core.watches as w where user_id = %s"
    )
    town.one(query, event, reason, walker.person)


def position_at(lon: float) -> Callable[[Response], bool]:
    """Return a predicate for the response to the upload of a position with this longitude."""
    return lambda sent: (
        sent.url.endswith("/record_points")
        and any(abs(point["lon"] - lon) < 1e-5 for point in sent.request.post_data_json["points"])
    )


async def change_routes(page: Page, change: Callable[[dict], dict]) -> None:
    """Pass each answer of `safe_routes` through `change`, before the page gets it."""

    async def answer(route: Route) -> None:
        response = await route.fetch()
        if response.ok:
            await route.fulfill(json=change(await response.json()))
        else:  # On a busy machine the API may answer 503, and the page retries.
            await route.fulfill(response=response)

    await page.route("**/safe_routes", answer)


async def plan_home(town: Town, phone: Phone) -> None:
    settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await phone.page.evaluate("""localStorage['saferoute.watchBy'] = '"screen"'""")
    await phone.tap("Home")
    await expect(phone.button("Start")).to_be_enabled()


def code_for(town: Town, email: str) -> str:
    query = (
        "select parameters ->> 'code' from core.outbound_messages"
        " where address = %s and parameters ? 'code' order by created_at desc limit 1"
    )
    return str(town.one(query, email))


def german_account(town: Town) -> tuple[str, Walk]:
    """Sign somebody up in German, and return her address, and her as a caller of the API."""
    account = {"email": f"{uuid.uuid4().hex}@mail.example", "language": "de"}
    httpx.post(
        f"{town.api.url}/auth/codes", json=account | {"purpose": "sign_up"}
    ).raise_for_status()
    form = account | {"code": code_for(town, account["email"]), "password": PASSWORD}
    person = httpx.post(f"{town.api.url}/auth/sign-up", json=form).json()["user_id"]
    return account["email"], Walk(person=person)
