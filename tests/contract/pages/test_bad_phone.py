"""The console's SOS button works whatever fails in the browser."""

import asyncio

import httpx
import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import SOS, alerts
from tests.contract.people.person import Person
from tests.support.console import KEEP_SESSION, STORE, Phone
from tests.support.served_town import Town, somebody_agrees
from tests.support.waiting import eventually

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
