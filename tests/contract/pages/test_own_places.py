"""Browser tests of saved places, and of what a second phone keeps of a deleted account."""

import httpx
import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import HOME, german_account, settle_in
from tests.support.console import EVERYTHING_STORED, STORE, Phone, sign_in_by_dialog
from tests.support.served_town import PASSWORD, Town

EXPIRE = f"""async () => {{
  const store = await import("{STORE}");
  await store.write("session", {{...(await store.read("session")), ends: 0}});
}}"""


async def test_a_word_for_home_in_another_language_is_an_ordinary_name(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await phone.sign_in()
    await page.goto(f"{phone.url}/settings")
    await page.get_by_label("Name of the place").fill("Casa")
    await page.locator("#place").fill("C Avenue")
    await page.get_by_role("option", name="C Avenue Street ·").click()
    await phone.button("Save place").click()
    await expect(page.locator("#place-rows strong")).to_have_text(["Home", "Casa"])
    home = town.call("my_places", phone.walker)[0]
    assert (home["name"], home["lon"], home["lat"]) == ("Home", *HOME)


@pytest.mark.parametrize("is_expired", [False, True])
async def test_a_second_phone_forgets_a_deleted_account(
    town: Town, phone: Phone, is_expired: bool
) -> None:
    page = phone.page
    email, walker = german_account(town)
    await page.goto(f"{phone.url}/settings")
    await sign_in_by_dialog(page, email, PASSWORD)
    await expect(page.locator("#account")).to_have_text("Abmelden")
    await page.goto(f"{phone.url}{STORE}")
    assert walker.person in await page.evaluate(EVERYTHING_STORED)
    if is_expired:
        await page.evaluate(EXPIRE)
    address, password = f"{phone.url}/auth/account", {"password": PASSWORD}
    httpx.request("DELETE", address, json=password, headers=walker.headers).raise_for_status()

    await page.goto(f"{phone.url}/settings")
    await expect(page.locator("#account")).to_have_text("Anmelden")
    stored = await page.evaluate(EVERYTHING_STORED)
    assert walker.person not in stored
    assert "eyJ" not in stored, "a token begins with these letters"
