"""An account that somebody else has entered, for the tests of the safety check."""

import uuid

import httpx
from playwright.async_api import Page, expect

from tests.support.accessibility import PHONE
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
