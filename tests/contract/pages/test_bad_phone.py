"""The console's SOS button works whatever fails in the browser."""

import asyncio
import time

import httpx
import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import SOS, alerts
from tests.contract.people.person import PASSWORD, Person
from tests.support.console import KEEP_SESSION, STORE, Phone, keep_session
from tests.support.served_town import Town, somebody_agrees
from tests.support.serving import bearer
from tests.support.waiting import eventually
from tests.support.walks import Walk

FAULTS = {
    "closed": """const {transaction} = IDBDatabase.prototype;
        IDBDatabase.prototype.transaction = function (...given) {
          this.close();
          return transaction.apply(this, given);
        }""",
    "full": "IDBObjectStore.prototype.put = () => { throw new Error('full') }",
    "hanging": "Object.defineProperty(IDBTransaction.prototype, 'oncomplete', {set() {}})",
    "locked": "navigator.locks.request = () => new Promise(() => {})",
    "without GPS": "navigator.geolocation.getCurrentPosition = undefined",
    "erased": "indexedDB.deleteDatabase('saferoute')",
}
# Pages still load during this outage. There is no service worker, which could send the queue.
OUTAGE = """delete Navigator.prototype.serviceWorker;
    const send = fetch;
    fetch = (...given) => sessionStorage.outage ? Promise.reject(new TypeError()) : send(...given)
"""
RECONNECT = "delete sessionStorage.outage; dispatchEvent(new Event('online'))"
NO_COUNTDOWN = "localStorage['saferoute.countdown'] = 0"
GPS_LOST = f"navigator.geolocation.getCurrentPosition = (_, fail) => fail(); {NO_COUNTDOWN}"
NOTE_OLD_FIX = """async () => {
  const {src} = document.querySelector("script[src*='/console/']");
  const coords = {longitude: -77.03, latitude: 38.9, accuracy: 5};
  const {noteFix} = await import(new URL("../shared/position.js", src));
  noteFix({coords, timestamp: Date.now() - 75000});
}"""


@pytest.mark.parametrize(
    ("fault", "from_start"),
    [*((each, False) for each in FAULTS), ("closed", True), ("hanging", True)],
)
async def test_the_sos_goes_out(town: Town, phone: Phone, fault: str, from_start: bool) -> None:
    page, dialog = phone.page, phone.page.get_by_role("dialog")
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    await expect(page.locator("#account")).to_have_text("Sign out")
    if from_start:
        await page.add_init_script(FAULTS[fault])
        await page.reload()
    else:
        await page.evaluate(f"() => {{ {FAULTS[fault]} }}")
    tap = "button => (button.click(), document.querySelector('dialog[open] .call')?.href)"
    assert await page.locator("#sos").evaluate(tap) in ("tel:911", "tel:112")
    await expect(dialog).to_contain_text("alerting your contacts", ignore_case=True)
    assert len(alerts(town, phone)) == 1


async def test_a_lost_response_is_not_shown_as_nobody_alerted(town: Town, phone: Phone) -> None:
    async def lose_response(route) -> None:
        await route.fetch()
        await route.abort()

    await phone.sign_in()
    await phone.page.route("**/rpc/alert_status", lambda route: route.abort())
    await phone.page.route("**/rpc/raise_sos", lose_response)
    await phone.tap(SOS)
    await asyncio.to_thread(eventually, lambda: alerts(town, phone))
    await expect(phone.page.locator("#help-state")).to_contain_text("confirm that anybody")
    await phone.page.unroute_all(behavior="wait")


async def test_a_replaced_account_is_asked_to_sign_in(town: Town, phone: Phone) -> None:
    with httpx.Client(base_url=town.api.url) as client:
        tokens = Person(client, town.database).sign_up()
    session = {"access": tokens["access_token"], "refresh": tokens["refresh_token"], "ends": 1e15}
    await phone.page.goto(phone.url + STORE)
    await phone.page.evaluate(KEEP_SESSION, session | {"person": tokens["user_id"]})
    await phone.page.goto(f"{phone.url}/walk")
    town.database.execute("delete from core.users where user_id = %s", [tokens["user_id"]])
    await phone.tap(SOS)
    await expect(phone.page.locator("#help-sign-in")).to_be_visible()
    await expect(phone.page.locator("#account")).to_have_text("Sign in")


@pytest.mark.parametrize(("fault", "at_tap"), [("closed", True), ("full", True), ("closed", False)])
async def test_a_waiting_sos_survives_a_change_of_page(
    town: Town, phone: Phone, fault: str, at_tap: bool
) -> None:
    page = phone.page
    somebody_agrees(town, phone.walker)
    await page.add_init_script(OUTAGE)
    if fault == "full":  # Even her session cannot be stored.
        await page.add_init_script(FAULTS[fault])
    await phone.sign_in()
    if at_tap:
        await page.evaluate(f"() => {{ {FAULTS[fault]} }}")
    await page.evaluate("sessionStorage.outage = 'yes'")
    await phone.tap(SOS)
    await expect(page.locator("#help-state")).to_contain_text("confirm that anybody")
    await page.add_init_script(FAULTS[fault])
    await page.goto(f"{phone.url}/contacts")
    await expect(page.locator("#alert-open")).to_contain_text("confirm that anybody")
    await page.evaluate(RECONNECT)
    await expect(page.locator("#alert-open")).to_contain_text("lerting your contacts")
    assert len(alerts(town, phone)) == 1


async def test_an_old_position_is_sent_with_its_time(town: Town, phone: Phone) -> None:
    somebody_agrees(town, phone.walker)
    await phone.page.add_init_script(GPS_LOST)
    await phone.sign_in()
    await phone.page.evaluate(NOTE_OLD_FIX)
    await phone.tap(SOS)
    await expect(phone.page.locator("#help-more")).to_contain_text("find your current position")
    age = """select extract(epoch from a.raised_at - p.recorded_at)
        from core.alerts as a, core.alert_point(a, false) as p where a.user_id = %s"""
    await asyncio.to_thread(eventually, lambda: town.one(age, phone.walker.person))
    assert town.one(age, phone.walker.person) > 70


async def test_she_can_sign_in_to_end_an_sos_if_her_token_cannot_be_renewed(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    with httpx.Client(base_url=town.api.url) as client:
        her = Person(client, town.database)
        user_id = her.sign_up()["user_id"]
    phone.walker = Walk(person=user_id)
    somebody_agrees(town, phone.walker)
    expired = bearer(sub=user_id, exp=int(time.time()) - 600)["Authorization"].split()[1]
    await page.add_init_script(f"{FAULTS['closed']}; {NO_COUNTDOWN}")
    await page.goto(phone.url + STORE)
    await keep_session(page, expired, user_id)
    await page.goto(f"{phone.url}/walk")
    await phone.tap(SOS)
    await expect(page.locator("#help-more")).to_contain_text("The alert goes on. Sign in")
    await phone.tap("Sign in")
    await page.locator("#address").fill(her.phone)
    await page.locator("#password").fill(PASSWORD)
    await page.locator("#sign-in-go").click()
    await expect(page.locator("#help-sign-in")).to_be_hidden()
    await phone.tap("I am safe")
    await expect(page.locator("#help-state")).to_have_text("The alert is over")


async def test_an_unreadable_session_is_not_blamed_on_the_network(phone: Phone) -> None:
    await phone.page.add_init_script(FAULTS["closed"])
    await phone.page.goto(f"{phone.url}/walk")
    await phone.tap(SOS)
    await expect(phone.button("Sign in and alert my contacts")).to_be_visible()


async def test_signing_out_leaves_no_token_and_reaches_other_tabs(town: Town, phone: Phone) -> None:
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    second = await phone.page.context.new_page()
    await second.add_init_script(FAULTS["closed"])
    await second.goto(f"{phone.url}/contacts")
    await expect(second.locator("#people")).to_contain_text("Mum")
    await phone.page.locator("#account").dispatch_event("click")
    await expect(second.locator("#people")).to_be_hidden()
    assert "eyJ" not in await second.evaluate("JSON.stringify(localStorage)")


async def test_the_dialog_stops_blaming_a_network_that_is_back(town: Town, phone: Phone) -> None:
    page, dialog = phone.page, phone.page.get_by_role("dialog")
    somebody_agrees(town, phone.walker)
    await page.add_init_script(f"{OUTAGE}; {NO_COUNTDOWN}")
    await phone.sign_in()
    await page.evaluate("sessionStorage.outage = 'yes'")
    await phone.tap(SOS)
    await expect(dialog).to_contain_text("confirm that anybody")
    await phone.tap("Cancel SOS")
    await expect(dialog).to_contain_text("once you have a connection")
    await page.evaluate(RECONNECT)
    await expect(dialog).not_to_contain_text("connection")

    await phone.tap("Close")
    await phone.tap(SOS)
    await expect(page.locator("#help-told")).to_contain_text("Mum")
    await page.evaluate("sessionStorage.outage = 'yes'")
    await phone.tap("I am safe")
    await expect(dialog).to_contain_text("has not been ended")
    await page.evaluate(RECONNECT)
    await expect(dialog).not_to_contain_text("connection")
    await expect(dialog).to_contain_text("has not been ended")
