"""`/docs` shows the API's reference as a page from which functions can be called."""

import re
from uuid import uuid4

import httpx
import pytest
from playwright.async_api import Page, Response, expect

from tests.support.served_town import Town
from tests.support.serving import bearer

FIRST_RESULTS = {
    "route": ["/rpc/safe_routes"],
    "contact": ["/rpc/add_contact"],
    "walk": ["/rpc/start_journey", "/rpc/watch_journey", "/rpc/record_points", "/rpc/end_journey"],
    "end a walk": ["/rpc/end_journey"],
    "journey": ["/rpc/start_journey"],
    "watch": ["/rpc/watch_journey"],
    "position": ["/rpc/record_points"],
    "sos": ["/rpc/raise_sos"],
    "token": ["/auth/sign-in", "/auth/refresh"],
}
RECORD_BLOCKED = """
window.blocked = [];
addEventListener("securitypolicyviolation", (event) => blocked.push(event.blockedURI));
"""


async def send_first_example(page: Page) -> Response:
    await page.get_by_role("button", name="Test Request").first.click()
    async with page.expect_response("**/rpc/*") as sent:
        await page.get_by_role("dialog").get_by_role("button", name="Send").first.click()
    return await sent.value


async def test_a_visitor_asks_for_a_walk_in_two_clicks(town: Town, page: Page) -> None:
    await page.add_init_script(RECORD_BLOCKED)
    await page.goto(f"{town.api.url}/docs")
    for name in ("start_journey", "watch_journey", "raise_sos"):
        await expect(page.locator("body")).to_contain_text(name)
    response = await send_first_example(page)
    assert response.url == town.api.rpc("safe_routes")
    assert "authorization" not in response.request.headers
    trip = {"from_lon": -1.991, "from_lat": 51.213, "to_lon": -1.972, "to_lat": 51.226}
    assert response.request.post_data_json == trip
    # This town is not the demo city, in which test_examples.py tries the examples.
    await expect(page.get_by_role("dialog")).to_contain_text("SR01")
    assert [url for url in await page.evaluate("blocked") if "//" in url] == []


async def test_a_search_finds_calls_by_the_manuals_words(town: Town, page: Page) -> None:
    await page.goto(f"{town.api.url}/docs")
    await expect(page.locator("body")).to_contain_text("raise_sos")
    await page.keyboard.press("Control+k")
    results = page.get_by_role("option")
    await results.first.wait_for()
    for words, paths in FIRST_RESULTS.items():
        await page.keyboard.press("Control+a")
        await page.keyboard.insert_text(words)
        first = results.and_(page.locator(f":nth-child(-n + {len(paths) + 1})"))
        for path in paths:
            await expect(first.filter(has_text=path), words).to_have_count(1)


async def test_a_token_is_checked_and_then_sent(town: Town, page: Page) -> None:
    await page.goto(f"{town.api.url}/docs")
    await expect(page.locator("body")).to_contain_text("raise_sos")
    field, trouble = page.get_by_label("Access token", exact=True), page.locator("#trouble")
    await field.fill("mistyped")
    await field.press("Enter")
    await expect(trouble).to_contain_text("Could not load the endpoints")
    await expect(page.get_by_role("button", name="Test Request")).to_have_count(0)
    header = bearer(sub=str(uuid4()))["Authorization"]
    await field.fill(f'"{header}",')
    await field.press("Enter")
    await expect(trouble).to_be_hidden()
    assert (await send_first_example(page)).request.headers["authorization"] == header


def test_a_call_without_a_token_names_the_field_for_it(town: Town) -> None:
    answer = httpx.post(town.api.rpc("my_contacts"), headers={"Authorization": "Bearer"})
    assert answer.status_code == 401
    assert "the field Token" in answer.json()["hint"]


async def test_a_new_token_keeps_the_id_of_the_examples(town: Town, page: Page) -> None:
    async with page.expect_response("**/docs/openapi.json") as first:
        await page.goto(f"{town.api.url}/docs")
    example_id = (await (await first.value).json())["info"]["x-example-id"]
    await expect(page.locator("body")).to_contain_text("raise_sos")
    await page.evaluate(
        "() => { Scalar.createApiReference = (_, given) => { document.title = given.content; }; }"
    )
    field = page.get_by_label("Access token", exact=True)
    await field.fill(bearer(sub=str(uuid4()))["Authorization"])
    await field.press("Enter")
    await expect(page).to_have_title(re.compile(f'"alert_id":"{example_id}"'))


@pytest.mark.parametrize("path", ["/docs", "/manual/how-to/upgrade"])
async def test_the_header_leads_back_to_the_product(town: Town, page: Page, path: str) -> None:
    await page.set_viewport_size({"width": 375, "height": 667})
    await page.goto(f"{town.api.url}{path}")
    for name, target in (("Console", "/walk"), ("Operate", "/operate")):
        link = page.get_by_role("link", name=name, exact=True).first
        await expect(link).to_be_in_viewport(ratio=1)
        await expect(link).to_have_attribute("href", target)
