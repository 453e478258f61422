"""The console of a server that could not download the browser libraries."""

import pytest
from playwright.async_api import Page, expect

from tests.support.console import Phone
from tests.support.served_town import Town, somebody_agrees


@pytest.mark.webgl
async def test_routes_and_the_sos_button_work(town: Town, page: Page) -> None:
    # A service worker's requests would not pass through the route below.
    await page.add_init_script("delete Navigator.prototype.serviceWorker")
    await page.route("**/vendor/**", lambda route: route.fulfill(status=404))
    await page.goto(f"{town.api.url}/walk#-77.034,38.903/-77.027,38.903")
    await expect(page.get_by_text("The map can’t be shown.")).to_be_visible()
    await expect(page.get_by_role("radio").first).to_be_visible()

    phone = Phone(page, town.api.url)
    somebody_agrees(town, phone.walker)
    await phone.sign_in()
    await expect(page.locator("#account")).to_have_text("Sign out")
    await page.locator("#sos").click()
    dialog = page.get_by_role("dialog")
    await expect(dialog).to_contain_text("alerting your contacts", ignore_case=True)
