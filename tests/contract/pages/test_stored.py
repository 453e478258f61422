"""A browser keeps what the console of an earlier release has stored."""

import httpx
from playwright.async_api import expect

from tests.contract.pages.steps import HOME, START, assert_followed, settle_in
from tests.contract.people.person import Person
from tests.contract.story import minutes_ago, new_id
from tests.support.console import STORE, Phone, keep_session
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

STORE_AS_IN_1_5 = f"""async ({{walk, alert, ...small}}) => {{
  const store = await import("{STORE}");
  await Promise.all([store.write("walk", walk), store.write("alert", alert)]);
  for (const [key, value] of Object.entries({{alert, ...small}})) {{
    localStorage[`saferoute.${{key}}`] = JSON.stringify(value);
  }}
}}"""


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


async def test_a_walk_a_silent_alert_and_places_survive_the_update_offline(
    town: Town, phone: Phone
) -> None:
    page, walker = phone.page, town.walk()
    phone.walker = walker
    settle_in(town, walker)
    town.call("watch_journey", walker, journey_id=walker.journey_id)
    home = {"name": "Home", "lon": HOME[0], "lat": HOME[1]}
    walk = {"journey_id": walker.journey_id, "person": walker.person, "to": home, "line": []}
    stored = {
        "walk": walk | {"watchBy": "screen", "link": "https://walks.example/watch#old"},
        "alert": town.call("raise_sos", walker, silent=True) | {"isHere": True},
        "places": town.call("my_places", walker),
        "keepAway": [home | {"radius_m": 100}],
    }
    await page.goto(phone.url + STORE)
    await keep_session(page, walker.headers["Authorization"].removeprefix("Bearer "), walker.person)
    await page.evaluate(STORE_AS_IN_1_5, stored)
    await phone.move(*START)
    await page.route("**/rpc/*", lambda route: route.abort())
    await page.goto(f"{phone.url}/walk")
    await expect(page.locator("#way-to")).to_have_text("Walking home")
    await expect(page.locator("#help-silent")).to_contain_text("This SOS is silent")
    await expect(page.locator("#saved")).to_have_text("Home")
    await expect(page.locator("#option-count")).to_have_text("1")
    await page.unroute("**/rpc/*")
    await expect(page.locator("#alert-bar")).to_be_hidden()
    await assert_followed(town, phone, 38.9011)
