"""The four evenings, the wake lock and the pages behind links, in Safari's engine.

WebKitGTK shows the pages through the real gateway. Taps, storage, the service worker and the
wake lock are WebKit's own. Three things are emulated, because WebDriver lacks them:

- Positions come from `tests/support/webkit_phone.js`.
- Offline, the gateway closes every connection. The browser still believes that it is online.
- A locked phone is a browser that has left the page.

Time passes as in `test_evenings.py`.
"""

import uuid
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest

from tests.contract.pages.steps import (
    HOME,
    SOS,
    START,
    alerts,
    of_watch,
    set_out_earlier,
    settle_in,
    sweep,
)
from tests.support.served_town import PASSWORD, Town
from tests.support.waiting import eventually
from tests.support.webkit import WebKitPhone, webkit_phone

pytestmark = [
    pytest.mark.servers,
    # Selenium's class for WebKitGTK uses an argument that Selenium itself has deprecated.
    pytest.mark.filterwarnings("ignore:setting remote_server_addr:DeprecationWarning"),
]

DIALOG, STATE = "dialog[open]", "#watch-state"
TAP_FOR_SCREEN = "Tap to keep the screen on"
with_map = pytest.mark.parametrize("phone", ["webgl"], indirect=True)
"""Turns WebGL on. Most tests do without, because drawing the map in software is slow."""


@pytest.fixture
def phone(town: Town, tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[WebKitPhone]:
    has_webgl = hasattr(request, "param")
    with webkit_phone(urlsplit(town.api.url).port, tmp_path, has_webgl) as phone:
        phone.move(*START)
        yield phone


def plan_walk_home(town: Town, phone: WebKitPhone, watch_by: str) -> str:
    """Sign a returning user in, tap Home, and return her contact's phone number."""
    number = settle_in(town, phone.walker)
    phone.run("localStorage['saferoute.watchBy'] = JSON.stringify(arguments[0])", watch_by)
    phone.sign_in()
    phone.tap("Home")
    return number


def set_out(town: Town, phone: WebKitPhone, watch_by: str) -> str:
    """Start a returning user's walk home in two taps, and return her contact's phone number."""
    number = plan_walk_home(town, phone, watch_by)
    phone.tap("Start")
    phone.sees(STATE, "we alert Mum.")
    return number


def wait_for_position(town: Town, phone: WebKitPhone, lon: float, lat: float) -> None:
    """Wait until the server has stored this position of the walk."""
    query = (
        "select count(*) from core.journey_points"
        " where journey_id = %s and st_x(geom) = %s and st_y(geom) = %s"
    )
    journey_id = of_watch(town, phone, "journey_id")
    eventually(lambda: town.one(query, journey_id, lon, lat))


def path_of(link: str) -> str:
    """Return a link without its origin, so that it opens through the phone's gateway."""
    return urlsplit(link)._replace(scheme="", netloc="").geturl()


@with_map
def test_a_first_time_user_is_guided_to_the_destination(town: Town, phone: WebKitPhone) -> None:
    phone.open("/walk")
    phone.fill("To", "H Ave and 8th")
    phone.sees("[role=option]", "8th Street")
    phone.check("first-1-search")
    phone.driver.find_element("css selector", "[role=option]").click()
    assert phone.is_in_reach("Start")
    eventually(lambda: phone.driver.find_elements("css selector", ".maplibregl-canvas"))
    phone.check("first-2-walks")
    phone.tap("Start")
    number = f"+35191{uuid.uuid4().int % 10**7:07}"
    phone.tap("New account")
    phone.fill("Phone number or e-mail", number)
    phone.tap("Send me a code")
    phone.control("Code from the message")
    query = "select parameters ->> 'code' from core.outbound_messages where address = %s"
    phone.fill("Code from the message", town.one(query, number))
    phone.fill("New password, 10 characters or more", PASSWORD)
    phone.tap("New account")
    phone.tap("Go without a contact")
    phone.tap("Use a tracker app")
    phone.check("first-3-lock")
    phone.tap("Start")
    link = phone.control("Set up Traccar Client").get_attribute("href")
    assert link.startswith("org.traccar.client://config")
    phone.check("first-4-tracker")
    phone.tap("Done")
    phone.tap("Keep the screen on")
    phone.tap("Start")
    phone.sees(STATE, "Nobody would be alerted")
    eventually(lambda: "held" in phone.wake_locks())
    phone.check("first-5-walking")

    phone.walker.person = town.one("select user_id::text from core.users where phone = %s", number)
    phone.tap("Contacts")
    phone.sees("#walk-bar", "Walking to")
    phone.move(-77.034, 38.9002)
    wait_for_position(town, phone, -77.034, 38.9002)
    phone.tap("Sign out")
    phone.sees(DIALOG, "Signing out ends your walk")
    phone.tap("Keep walking")
    phone.tap("Walk")
    phone.tap("I’ve arrived")
    phone.sees(DIALOG, "from your destination")
    phone.tap("End the walk anyway")
    phone.sees("#ended", "Your walk ended at")
    phone.check("first-6-arrived")
    eventually(lambda: of_watch(town, phone, "reason") == "journey_ended")


def test_a_locked_phone_arrives_without_an_alarm(town: Town, phone: WebKitPhone) -> None:
    set_out(town, phone, "time")
    phone.sees(STATE, "you can lock your phone")
    wait_for_position(town, phone, *START)
    phone.check("locked-1-walking")
    phone.lock()
    for minutes in (0, 11, 17, 23):
        sweep(town, minutes)
        assert of_watch(town, phone, "state") == "active"
    phone.move(*HOME)
    phone.open("/walk")
    wait_for_position(town, phone, *HOME)
    # Only seconds have really passed, so the server would take the move home for a GPS error.
    earlier = "delete from core.journey_points where journey_id = %s and st_x(geom) <> %s"
    town.database.execute(earlier, [of_watch(town, phone, "journey_id"), HOME[0]])
    phone.sees("#turn", "You are at your destination")
    phone.check("locked-2-at-the-door")
    phone.tap("I’ve arrived")
    phone.sees("#ended", "You arrived at")
    eventually(lambda: of_watch(town, phone, "state") == "ended")
    for minutes in (30, 40, 50):
        sweep(town, minutes)
    assert (of_watch(town, phone, "reason"), alerts(town, phone)) == ("arrived", [])


def test_a_silent_walker_is_warned_and_then_her_contacts_are_alerted(
    town: Town, phone: WebKitPhone
) -> None:
    number = set_out(town, phone, "screen")
    wait_for_position(town, phone, *START)
    phone.run("delete localStorage.testPosition")
    phone.tap("Contacts")
    phone.sees("#walk-bar", "Walking home")
    sweep(town, 0)
    sweep(town, 11)
    phone.sees("#warning", "Your phone stopped sending its position.")
    due = "to_char((state_since + 2 * grace) at time zone 'Asia/Kolkata', 'HH24:MI')"
    phone.sees("#warning", of_watch(town, phone, due))
    phone.check("missing-1-warning")
    phone.tap("I’m OK")
    eventually(lambda: not phone.text("#warning"))
    assert of_watch(town, phone, "state") == "active"

    phone.lock()
    for minutes in (12, 18, 24):
        sweep(town, minutes)
    assert town.one("select count(*) > 0 from core.alert_deliveries where address = %s", number)
    for path in ("/contacts", "/report", "/walk"):
        phone.open(path)
        assert phone.is_in_reach("I am safe"), path
    phone.sees(STATE, "Your contacts have been alerted.")
    phone.check("missing-2-alert")
    phone.tap("I’ve arrived")
    phone.sees(DIALOG, "The alert is over")
    phone.check("missing-3-arrived")
    assert alerts(town, phone) == ["resolved"]


def test_an_offline_sos_offers_an_sms_and_is_sent_later(town: Town, phone: WebKitPhone) -> None:
    number = set_out(town, phone, "screen")
    eventually(lambda: phone.run("return navigator.serviceWorker.controller !== null"))
    phone.set_offline(True)
    phone.driver.refresh()
    phone.sees(STATE, "No connection")
    phone.move(-77.034, 38.9003)
    phone.tap(SOS)
    phone.sees(DIALOG, "We can’t confirm that anybody has been alerted")
    assert phone.control("Call 911").get_attribute("href") == "tel:911"
    text = unquote(phone.control("Text my contacts").get_attribute("href"))
    assert text.startswith(f"sms:{number}?body=I need help.")
    assert "38.90030,-77.03400" in text
    phone.check("offline-1-sos")
    phone.driver.refresh()
    phone.tap("We can’t confirm that anybody has been alerted")
    assert alerts(town, phone) == []

    phone.set_offline(False)
    phone.sees(DIALOG, "Alerting your contacts in a few seconds")
    phone.check("offline-2-countdown")
    person = phone.walker.person
    assert town.one("select st_y(geom) from core.alerts where user_id = %s", person) == 38.9003
    wait_for_position(town, phone, -77.034, 38.9003)


def test_start_asks_for_the_wake_lock_inside_the_tap(town: Town, phone: WebKitPhone) -> None:
    plan_walk_home(town, phone, "screen")
    # Delay the start of the walk, as a slow network would, until WebKit has forgotten the tap.
    with town.database.transaction():
        town.database.execute("lock table core.watches in exclusive mode")
        phone.tap("Start")
        eventually(lambda: not phone.run("return navigator.userActivation.isActive"))
    phone.sees(STATE, "we alert Mum.")
    eventually(lambda: set(phone.wake_locks()) - {"released"})
    assert phone.wake_locks()[-1] == "held"
    assert TAP_FOR_SCREEN not in phone.text(STATE)


def test_after_a_change_of_page_she_is_told_to_tap_until_the_wake_lock_is_held(
    town: Town, phone: WebKitPhone
) -> None:
    set_out(town, phone, "screen")
    for page, state in (("Contacts", "#walk-bar"), ("Walk", STATE)):
        phone.tap(page)
        phone.sees(state, TAP_FOR_SCREEN)
        assert set(phone.wake_locks()) == {"NotAllowedError"}
        phone.check(f"screen-{page.lower()}")
        phone.driver.find_element("css selector", ".top > svg").click()
        eventually(lambda: "held" in phone.wake_locks())
        eventually(lambda state=state: TAP_FOR_SCREEN not in phone.text(state))
    phone.tap("I’ve arrived")
    phone.tap("End the walk anyway")
    eventually(lambda: "held" not in phone.wake_locks())


def test_a_change_of_page_during_an_upload_does_not_block_later_calls(
    town: Town, phone: WebKitPhone
) -> None:
    """WebKit 2.48 lets a page in its back/forward cache keep its locks."""
    set_out(town, phone, "screen")
    wait_for_position(town, phone, *START)
    with town.database.transaction():
        town.database.execute("lock table core.journey_points in exclusive mode")
        phone.move(-77.034, 38.9002)
        eventually(lambda: phone.run("return navigator.locks.query()")["held"])
        phone.tap("Contacts")
        phone.sees("#walk-bar", "Walking home")
    phone.move(-77.034, 38.9006)
    wait_for_position(town, phone, -77.034, 38.9006)
    phone.driver.back()
    phone.tap("I’ve arrived")
    phone.tap("End the walk anyway")
    eventually(lambda: of_watch(town, phone, "state") == "ended")


def test_a_lock_that_is_never_released_only_delays_the_positions(
    town: Town, phone: WebKitPhone
) -> None:
    set_out(town, phone, "screen")
    phone.run("navigator.locks.request('outbox', () => new Promise(() => {})).catch(() => null)")
    phone.move(-77.034, 38.9002)
    wait_for_position(town, phone, -77.034, 38.9002)


def test_from_the_warning_she_is_home_in_two_taps(town: Town, phone: WebKitPhone) -> None:
    town.database.execute(
        "insert into core.users (user_id, email, email_verified_at, password_hash, language)"
        " values (%s, %s, now(), '$argon2id$', 'en')",
        [phone.walker.person, f"{phone.walker.person}@mail.example"],
    )
    set_out(town, phone, "time")
    phone.lock()
    set_out_earlier(town, phone.walker)
    sweep(town, 28)
    link = (
        "select parameters ->> 'link' from core.outbound_messages"
        " where user_id = %s and template = 'arrival_due'"
    )
    phone.open(path_of(town.one(link, phone.walker.person)))
    phone.sees("h1", "Are you home?")
    assert phone.is_in_reach("Call 911")
    phone.check("night-1-warning")
    phone.tap("I’m home")
    phone.sees("h1", "Your walk is over")
    phone.check("night-2-home")
    sweep(town, 60)
    assert (of_watch(town, phone, "state"), alerts(town, phone)) == ("ended", [])


@with_map
def test_a_friend_opens_the_alarm_and_responds(town: Town, phone: WebKitPhone) -> None:
    town.call("set_alert_settings", phone.walker, countdown_s=0)
    number = settle_in(town, phone.walker)
    town.call("raise_sos", phone.walker, alert_id=str(uuid.uuid4()), lon=START[0], lat=START[1])
    link = (
        "select tasks.claim_delivery(delivery_id) -> 'parameters' ->> 'link'"
        " from core.alert_deliveries where address = %s and channel = 'sms' order by due_at limit 1"
    )
    phone.open(path_of(town.one(link, number)))
    phone.sees("h1", "Zoë needs help")
    phone.sees("#place", "1st Street")
    assert phone.is_in_reach("Call 911")
    assert phone.control("Get directions").get_attribute("href").endswith("38.90000,-77.03400")
    phone.check("friend-1-alarm")
    phone.control("I’ll help").click()
    phone.sees("[role=status]", "You are responding.")
    phone.check("friend-2-responding")
