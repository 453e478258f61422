"""The page /safety, in a browser: the evening on which she finds out what her partner has done."""

import httpx
from playwright.async_api import Page, expect

from tests.contract.pages.intruder import HERS, LAST, intruded
from tests.support.accessibility import assert_accessible
from tests.support.served_town import PASSWORD, Town


async def test_she_is_told_who_could_notice_and_removes_everything(town: Town, page: Page):
    phone, mailbox, his = await intruded(town, page)
    await page.reload()
    await expect(page.get_by_text("<b>His laptop")).to_be_visible()
    await expect(page.get_by_text("Every SOS waits 60 seconds")).to_be_visible()
    await page.get_by_role("button", name="Remove the code in 24 hours").click()
    await expect(page.get_by_role("dialog")).to_contain_text(mailbox)
    await page.get_by_role("dialog").get_by_role("button", name="Remove the code").click()
    await expect(page.get_by_role("button", name="Keep my code")).to_be_visible()
    await assert_accessible(page)

    dialog = page.get_by_role("dialog")
    await page.get_by_role("button", name="Remove: My phone").click()
    await expect(dialog).to_contain_text("A tracker app shows errors")
    await dialog.get_by_role("button", name="Remove access").click()
    await expect(page.get_by_role("button", name="Remove: My phone")).to_be_hidden()

    await page.get_by_role("button", name="Remove everything").click()
    await expect(dialog).to_contain_text("an SOS will alert nobody")
    await dialog.get_by_label(mailbox).check()
    await expect(dialog).to_contain_text(f"{phone} is your account’s main address")
    await dialog.get_by_label(phone).check()
    await expect(dialog).to_contain_text(f"{mailbox} gets no message")
    await assert_accessible(page)
    await dialog.get_by_label("Current password").fill(PASSWORD)
    await dialog.get_by_label("New password").fill(HERS)
    await page.keyboard.press("Enter")
    await expect(page.locator("#lists li")).to_have_count(2)
    await expect(page.locator("#lists")).to_contain_text(phone)
    assert httpx.post(town.api.rpc("my_places"), json={}, headers=his).status_code == 401


async def test_the_link_in_her_message_takes_the_account_back(town: Town, page: Page):
    phone, mailbox, his = await intruded(town, page)
    changed = {"password": PASSWORD, "new_password": "now it is his alone"}
    httpx.post(f"{town.api.url}/auth/password", json=changed, headers=his).raise_for_status()
    token = town.one(LAST, "link", phone, "new_address").partition("#")[2]
    await page.goto(f"{town.api.url}/safety#{token}.")
    await expect(page.get_by_text(f"Your account will then use only {phone}.")).to_be_visible()
    await page.locator("#undo").get_by_label("New password").fill(HERS)
    await page.keyboard.press("Enter")
    await expect(page.get_by_text("The account is yours again")).to_be_visible()
    await expect(page.get_by_role("button", name="Remove: My phone")).to_be_visible()
    await expect(page.locator("#lists")).not_to_contain_text(mailbox)

    await page.goto(f"{town.api.url}/safety#{token}")
    await expect(page.get_by_text("This link has been used")).to_be_visible()
    await expect(page.get_by_text("This device", exact=True)).to_be_visible()


async def test_her_sos_goes_out_after_he_has_signed_her_out(town: Town, page: Page):
    phone, _, his = await intruded(town, page)
    httpx.delete(f"{town.api.url}/auth/sessions", headers=his).raise_for_status()
    await page.reload()
    await expect(page.locator("#enter")).to_be_visible()
    await page.locator("#sos").click()
    await expect(page.get_by_text("Your SOS has gone out, but somebody has signed")).to_be_visible()
    await expect(page.locator("#help-sign-in")).to_have_text("Sign in")
    alerts = "select count(*) from core.alerts join core.users using (user_id) where phone = %s"
    assert town.one(alerts, phone) == 1
