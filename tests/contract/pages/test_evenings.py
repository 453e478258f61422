"""Browser tests of whole walks on a phone without WebGL.

The tests simulate the passing of time by running the workers' periodic check of journeys with a
later timestamp.
"""

import asyncio
import json
import re
import uuid
from urllib.parse import unquote

import httpx
import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    HOME,
    SOS,
    START,
    alerts,
    leave_route,
    of_watch,
    position_at,
    set_out,
    sweep,
    wake,
)
from tests.contract.pages.taps import (
    DIALOG,
    NO_DIALOG,
    tap_twice,
)
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town, sign_up, somebody_agrees
from tests.support.waiting import eventually


async def test_a_first_time_user_is_guided_to_the_destination(town: Town, phone: Phone) -> None:
    page = phone.page
    await phone.move(*START)
    await page.goto(f"{phone.url}/walk")
    await page.get_by_role("combobox", name="To").fill("H Ave and 8th")
    await expect(page.get_by_role("option").first).to_contain_text("8th Street")
    await phone.check("first-1-search")
    await page.get_by_role("option").first.click()
    await expect(page.locator("#found")).to_contain_text(re.compile(r"\d.min"))
    assert await is_in_reach(page.get_by_role("radio").last)
    await phone.check("first-2-walks")
    await phone.tap("Start")
    await sign_up(town, page)
    question = page.get_by_role("dialog", name="Who should we alert?")
    await phone.tap("Send the invitation")
    await expect(question.get_by_role("alert")).to_be_visible()
    await question.get_by_label("Name", exact=True).fill("Mia")
    await question.get_by_label("Phone number or e-mail").fill("+442079460321")
    await question.get_by_label("Your name").fill("Ana")
    await phone.check("first-3-contact")
    await tap_twice(phone, "Send the invitation", until=phone.button("Done"))
    await expect(question).to_contain_text("Invitation sent to +442079460321")
    await tap_twice(phone, "Done", until="text=Use a tracker app")
    await expect(page.get_by_role("dialog")).to_contain_text("We only notice if you’re late.")
    await page.get_by_label("Use a tracker app").check()
    await phone.check("first-3-lock")
    await phone.tap("Start")
    link = page.get_by_role("link", name="Set up Traccar Client")
    await expect(link).to_have_attribute("href", re.compile("^org.traccar.client://config"))
    await expect(page.get_by_role("img", name="scan this code")).to_be_visible()
    await phone.check("first-4-tracker")
    await phone.tap("Done")
    # The tracker app has not sent a position yet, so choose to walk with the screen on.
    await page.get_by_label("Keep the screen on").check()
    await phone.tap("Start")
    state = page.locator("#watch-state")
    await expect(state).to_contain_text("Waiting for Mia to agree. Until then, nobody")
    await expect(page.get_by_role("link", name="Add a contact")).to_be_hidden()
    await phone.check("first-5-walking")

    phone.walker.person = str(
        town.one("select user_id from core.journeys order by started_at desc limit 1")
    )
    await phone.tap("Speak the directions")
    assert await page.locator("#turn-text").text_content() in await page.evaluate("signals.at(-1)")
    await page.get_by_role("link", name="Contacts").click()
    await expect(page.locator("#walk-bar")).to_contain_text("Walking to")
    async with page.expect_response(lambda sent: "38.9002" in (sent.request.post_data or "")):
        await phone.move(-77.034, 38.9002)
    await phone.tap("Sign out")
    await expect(page.get_by_role("dialog")).to_contain_text("Signing out ends your walk")
    await phone.tap("Keep walking")
    await page.locator("#walk-bar").click()
    await phone.tap("I’ve arrived")
    await expect(page.get_by_role("dialog")).to_contain_text("from your destination")
    await phone.tap("End the walk anyway")
    await expect(page.locator("#ended")).to_contain_text("Your walk ended at")
    await phone.check("first-6-arrived")
    # Her last position is far from the destination, so the server does not call this an arrival.
    assert of_watch(town, phone, "reason") == "journey_ended"


async def test_a_locked_phone_arrives_without_an_alarm(town: Town, phone: Phone) -> None:
    await set_out(town, phone, "time")
    await expect(phone.page.locator("#watch-state")).to_contain_text("you can lock your phone")
    await phone.check("locked-1-walking")
    await phone.page.goto("about:blank")
    # The walk takes 17 minutes. No alarm may be raised even after 23 minutes without a position,
    # although a walk with the screen on would raise an alarm after 20 minutes.
    for minutes in (0, 11, 17, 23):
        sweep(town, minutes)
        assert of_watch(town, phone, "state") == "active"
    await phone.move(*HOME)
    async with phone.page.expect_response(position_at(HOME[0])):
        await phone.page.goto(f"{phone.url}/walk")
    # Only seconds have really passed, so the server would take the move home for a GPS error.
    # Delete the start only now, because the page's queue may have kept it until the reload.
    earlier = "delete from core.journey_points where journey_id = %s and st_x(geom) <> %s"
    town.database.execute(earlier, [of_watch(town, phone, "journey_id"), HOME[0]])
    await expect(phone.page.locator("#turn")).to_contain_text("You are at your destination")
    await phone.check("locked-2-at-the-door")
    async with phone.page.expect_response("**/end_journey"):
        await phone.tap("I’ve arrived")
    await expect(phone.page.locator("#ended")).to_contain_text("You arrived at")
    for minutes in (30, 40, 50):
        sweep(town, minutes)
    assert (of_watch(town, phone, "reason"), alerts(town, phone)) == ("arrived", [])


async def test_the_page_warns_while_the_tracker_app_sends_nothing(town: Town, phone: Phone) -> None:
    tracker = town.call("add_tracker", phone.walker, tracker_id=str(uuid.uuid4()), name="Phone")
    await set_out(town, phone, "tracker")
    state = phone.page.locator("#watch-state")
    await expect(state).to_contain_text("Your tracker app isn’t sending.")
    position = {"id": tracker["key"], "lon": START[0], "lat": START[1]}
    httpx.post(f"{phone.url}/track", data=position).raise_for_status()
    await wake(phone.page)
    await expect(state).to_contain_text("Your tracker app sent a position just now.")


async def test_a_silent_walker_is_warned_and_then_her_contacts_are_alerted(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    number = await set_out(town, phone, "screen")
    assert of_watch(town, phone, "still_after::text") == "00:05:00"
    # A phone that has never sent a position is not silent.
    sent = "select count(*) from core.live_positions where user_id = %s"
    await asyncio.to_thread(eventually, lambda: town.one(sent, phone.walker.person))
    await page.get_by_role("link", name="Contacts").click()
    # Tap the page first, because browsers play no sound before a user gesture.
    await page.get_by_role("heading", level=1).click()
    sweep(town, 0)
    await page.context.clear_permissions()
    sweep(town, 11)
    await wake(page)
    warning = page.get_by_role("alertdialog", name="Are you OK?")
    await expect(warning).to_contain_text("Your phone stopped sending its position.")
    due = of_watch(
        town, phone, "to_char((state_since + 2 * grace) at time zone 'Asia/Kolkata', 'HH24:MI')"
    )
    await expect(warning).to_contain_text(f"{due}, or we alert your contacts.")
    await page.wait_for_function("() => signals.includes('vibration')")
    await phone.check("missing-1-warning")
    await tap_twice(phone, "I’m OK", until=NO_DIALOG)
    await expect(warning).to_be_hidden()
    assert of_watch(town, phone, "state") == "active"

    await page.goto("about:blank")
    for minutes in (12, 18, 24):
        sweep(town, minutes)
    assert town.one("select count(*) > 0 from core.alert_deliveries where address = %s", number)
    for path in ("walk", "contacts", "report"):
        await page.goto(f"{phone.url}/{path}")
        assert await is_in_reach(phone.button("I am safe")), path
    await page.goto(f"{phone.url}/walk")
    await expect(page.locator("#watch-state")).to_have_text("Your contacts have been alerted.")
    await phone.check("missing-2-alert")
    await phone.tap("I’ve arrived")
    await expect(page.get_by_role("dialog")).to_contain_text("The alert is over")
    await phone.check("missing-3-arrived")
    assert alerts(town, phone) == ["resolved"]


async def test_an_offline_sos_offers_an_sms_and_is_sent_later(town: Town, phone: Phone) -> None:
    page, dialog = phone.page, phone.page.get_by_role("dialog")
    number = await set_out(town, phone, "screen")
    await page.evaluate("navigator.serviceWorker.ready.then(() => null)")
    await page.context.route("**/rpc/my_watch*", lambda call: call.abort())
    await page.reload()
    await expect(page.locator("#watch-state")).to_contain_text("confirm that your walk")
    await page.context.unroute_all(behavior="wait")
    await page.context.set_offline(True)
    await page.reload()
    await expect(page.locator("#watch-state")).to_contain_text("No connection")
    await phone.move(-77.034, 38.9003)
    await phone.tap(SOS)
    await expect(dialog).to_contain_text("Nobody has been alerted yet")
    await expect(dialog.get_by_role("link", name="Call 911")).to_have_attribute("href", "tel:911")
    text = unquote(await dialog.get_by_role("link", name="Text my").get_attribute("href") or "")
    assert text.startswith(f"sms:{number}?body=I need help.")
    assert "38.90030,-77.03400" in text
    await phone.check("offline-1-sos")
    await page.reload()
    await tap_twice(phone, "Nobody has been alerted yet", until=DIALOG)
    assert alerts(town, phone) == []

    await page.context.set_offline(False)
    await expect(dialog).to_contain_text("Alerting your contacts in a few seconds")
    await expect(dialog).not_to_contain_text("o connection")
    await phone.check("offline-2-countdown")
    person = phone.walker.person
    assert town.one("select st_y(geom) from core.alerts where user_id = %s", person) == 38.9003
    query = "select count(*) from core.journey_points where st_y(geom) = 38.9003"
    await asyncio.to_thread(eventually, lambda: town.one(query))


async def test_the_contacts_page_recovers_from_being_offline_and_sends_a_drill(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    number = await set_out(town, phone, "time")
    await page.evaluate("navigator.serviceWorker.ready.then(() => null)")
    await page.context.set_offline(True)
    await page.goto(f"{phone.url}/contacts")
    await expect(page.locator("#trouble")).to_contain_text("No connection")
    await expect(page.locator("#people")).to_have_text("Mum")
    await page.context.set_offline(False)
    await expect(page.locator("#people")).to_contain_text(number)
    await expect(page.locator("#trouble")).to_be_hidden()

    await page.get_by_role("button", name="Send a test alert").click()
    await expect(page.get_by_role("dialog")).to_contain_text("The call button makes a real call.")
    await expect(page.locator("#help .call")).to_have_css("background-color", "rgba(0, 0, 0, 0)")
    await phone.check("drill-1-dialog")


async def test_an_accidental_sos_tap_can_be_cancelled_before_anybody_is_alerted(
    town: Town, phone: Phone
) -> None:
    page, dialog = phone.page, phone.page.get_by_role("dialog")
    await page.goto(f"{phone.url}/walk")
    await phone.tap(SOS)
    await expect(dialog).to_contain_text("You are not signed in")
    # Without a position, the number is that of the phone's time zone, which is India's.
    await expect(dialog.get_by_role("link", name="Call 112")).to_be_visible()
    await phone.check("stray-1-signed-out")
    somebody_agrees(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    async with page.expect_response("**/raise_sos"):
        await phone.tap(SOS)
    countdown = "select extract(epoch from due_at - raised_at) from core.alerts where user_id = %s"
    assert town.one(countdown, phone.walker.person) == 5
    await expect(dialog).to_contain_text("in a few seconds")
    await phone.tap("Cancel SOS")
    await expect(dialog).to_contain_text("Alert cancelled")
    await tap_twice(phone, "Help nearby", until="#nearby")
    await expect(dialog.last).to_contain_text("no place nearby")
    await phone.tap("Close")
    await phone.tap("Close")

    await page.context.set_offline(True)
    async with page.expect_event("requestfailed", lambda sent: sent.url.endswith("/raise_sos")):
        await phone.tap(SOS)
    await phone.tap("Cancel SOS")
    await expect(dialog).to_contain_text("SOS cancelled")
    async with page.expect_response("**/cancel_sos"):
        await page.context.set_offline(False)
    assert alerts(town, phone) == ["cancelled"]


async def start_with_location_blocked(phone: Phone) -> None:
    page = phone.page
    await page.context.grant_permissions([])
    await phone.sign_in()
    for field, street in (("To", "8th Street"), ("From", "1st Street")):
        await page.get_by_role("combobox", name=field).fill(street)
        await page.get_by_role("option", name=street).first.click()
    await phone.tap("Start")
    await page.get_by_role("button", name="Go without a contact").click()
    await page.get_by_label("Keep the screen on").check()
    await phone.tap("Start")
    await expect(page.locator("#watch-state")).to_contain_text("Location is blocked")


async def test_with_location_blocked_the_walker_is_warned_and_silence_raises_no_alarm(
    town: Town, phone: Phone
) -> None:
    await start_with_location_blocked(phone)
    sweep(town, 11)
    assert of_watch(town, phone, "state") == "active"
    sweep(town, 30)
    assert of_watch(town, phone, "reason") == "overdue"


async def test_a_new_route_moves_the_deadline_of_a_walk_that_began_without_a_position(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    await start_with_location_blocked(phone)
    due = of_watch(town, phone, "expected_at")
    await page.context.grant_permissions(["geolocation"])
    await phone.move(*START)
    await page.reload()
    await leave_route(town, phone)
    async with page.expect_response("**/watch_journey"):
        await phone.tap("New route")
    assert of_watch(town, phone, "is_deadline_estimated")
    assert of_watch(town, phone, "expected_at") != due


@pytest.mark.parametrize("browser", ["chromium"], indirect=True)
async def test_a_warning_arrives_as_a_push_notification_whose_button_checks_in(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    await set_out(town, phone, "screen")
    await page.context.grant_permissions(["notifications"], origin=phone.url)
    await phone.tap("More")
    await phone.tap("Screen stays on")
    await phone.tap("Turn on notifications")
    await expect(page.get_by_text("Notifications are on")).to_be_visible()
    (endpoint,) = town.call("my_endpoints", phone.walker)
    assert re.fullmatch(r"https://push.example.org/B[\w-]{86}", endpoint["url"])

    sweep(town, 0)
    sweep(town, 11)
    query = "select parameters -> 'event' from core.outbound_messages where address = %s"
    message = {"title": "Are you OK?", "body": "", "event": town.one(query, endpoint["url"])}
    browser = await page.context.new_cdp_session(page)
    async with page.expect_event("console", lambda line: line.text == "pushed"):
        await page.evaluate("navigator.serviceWorker.onmessage = () => console.log('pushed')")
        await browser.send("ServiceWorker.enable")
        push = {"origin": phone.url, "registrationId": "0", "data": json.dumps(message)}
        await browser.send("ServiceWorker.deliverPushMessage", push)
    await expect(page.get_by_role("alertdialog")).to_be_visible()
    (worker,) = page.context.service_workers
    title = await worker.evaluate("""async () => {
      const [notification] = await registration.getNotifications();
      const [{action, title}] = notification.actions;
      const click = new NotificationEvent("notificationclick", {notification, action});
      await new Promise((resolve) => dispatchEvent(Object.assign(click, {waitUntil: resolve})));
      return title;
    }""")
    assert (title, of_watch(town, phone, "state")) == ("I’m OK", "active")

    # News that is not an alarm must not vibrate like one, and leads to the page that explains it.
    news = {"title": "News", "id": "1", "event": {"type": "contact", "event": "contact_withdrew"}}
    async with page.expect_event("console", lambda line: line.text == "pushed"):
        await browser.send("ServiceWorker.deliverPushMessage", push | {"data": json.dumps(news)})
    shown = "async () => (await registration.getNotifications()).map((n) => [n.data, n.vibrate])"
    assert await worker.evaluate(shown) == [["/contacts", []]]

    # A watch that has ended takes no check-in.
    end = {"event": {"type": "watch", "event": "ended", "link": "/walk#timer"}}
    async with page.expect_event("console", lambda line: line.text == "pushed"):
        await browser.send("ServiceWorker.deliverPushMessage", push | {"data": json.dumps(end)})
    assert ["/walk#timer", []] in await worker.evaluate(shown.replace("vibrate", "actions"))
