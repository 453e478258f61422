"""The page /safety, in a browser: the evening on which she finds out what her partner has done."""

import uuid

import httpx
from playwright.async_api import Page, expect

from tests.support.accessibility import PHONE, assert_accessible
from tests.support.served_town import PASSWORD, Town, sign_up, somebody_agrees
from tests.support.walks import Walk

HERS = "only she knows this one"
LAST = """
select parameters ->> %s from core.outbound_messages
where address = %s and template = %s order by message_id desc limit 1
"""


async def intruded(town: Town, page: Page) -> tuple[str, str, dict[str, str]]:
    """Sign her up, and let him add his mailbox, a tracker and himself as a contact.

    Return her number, his mailbox and his headers.
    """
    await page.set_viewport_size(PHONE)
    await page.goto(f"{town.api.url}/safety")
    await page.locator("#enter").click()
    await sign_up(town, page)
    await expect(page.get_by_text("This device", exact=True)).to_be_visible()
    newest = "select to_json(u) from core.users as u order by created_at desc limit 1"
    user, mailbox = town.one(newest), f"{uuid.uuid4().hex[:8]}@mail.example"
    with httpx.Client(base_url=f"{town.api.url}/auth") as his:
        given = {"phone": user["phone"], "password": PASSWORD, "device": "<b>His laptop"}
        token = his.post("/sign-in", json=given).json()["access_token"]
        headers = {"Authorization": f"Bearer {token}"}
        his.post("/codes", json={"email": mailbox, "purpose": "verify"}, headers=headers)
        code = town.one(LAST, "code", mailbox, "verify")
        given = {"email": mailbox, "code": code, "password": PASSWORD}
        his.post("/verify", json=given, headers=headers).raise_for_status()
    walk = Walk(person=user["user_id"])
    town.call("add_tracker", walk, tracker_id=str(uuid.uuid4()), name="My phone")
    town.call("set_alert_settings", walk, cancel_code="4321", countdown_s=60)
    somebody_agrees(town, walk)
    return user["phone"], mailbox, headers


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
    alerts = "select count(*) from core.alerts join core.users using (user_id) where phone = %s"
    assert town.one(alerts, phone) == 1
