"""A browser keeps what the console of version 1.1 has stored."""

import httpx
from playwright.async_api import expect

from tests.contract.people.person import Person
from tests.contract.story import minutes_ago, new_id
from tests.support.console import STORE, Phone
from tests.support.served_town import Town

STORE_AS_BEFORE = """([tokens, sos]) => new Promise((resolve) => {
  const opening = indexedDB.open("saferoute", 1);
  opening.onupgradeneeded = () => {
    const {access_token: access, refresh_token: refresh, user_id: person} = tokens;
    const kept = opening.result.createObjectStore("kept");
    kept.put({access, refresh, ends: 0, person}, "session");
    kept.put({...sos, state: "unsent", isHere: true}, "alert");
    opening.result.createObjectStore("outbox", {keyPath: "id", autoIncrement: true})
      .put({name: "raise_sos", given: sos, person});
  };
  opening.onsuccess = () => resolve();
})"""


async def test_a_session_and_a_queued_sos_survive_the_update(town: Town, phone: Phone) -> None:
    with httpx.Client(base_url=town.api.url) as client:
        tokens = Person(client, town.database).sign_up()
    sos = {"alert_id": new_id(), "raised_at": minutes_ago(5)}
    await phone.page.goto(phone.url + STORE)
    await phone.page.evaluate(STORE_AS_BEFORE, [tokens, sos])
    async with phone.page.expect_response("**/rpc/my_contacts") as after_renewal:
        await phone.page.goto(f"{phone.url}/walk")
    assert (await after_renewal.value).ok
    await expect(phone.page.locator("#sos")).to_have_attribute("data-state", "active")
    raised_by = "select user_id::text from core.alerts where alert_id = %s"
    assert town.one(raised_by, sos["alert_id"]) == tokens["user_id"]
