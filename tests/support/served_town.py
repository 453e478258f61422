"""The API and database behind the browser tests, and the steps that those tests share."""

import uuid
from dataclasses import dataclass
from typing import Any

import httpx
import psycopg
from playwright.async_api import Page, expect

from tests.support.serving import Api, bearer
from tests.support.walks import Walk, at, point

PASSWORD = "correct horse battery"


@dataclass
class Town:
    """A running API and its database, which contains the test town from `named_town.py`."""

    api: Api
    database: psycopg.Connection

    def call(self, function: str, walk: Walk, /, **arguments: object) -> Any:
        """Call an API function as the walker, and return its result."""
        answer = httpx.post(self.api.rpc(function), json=arguments, headers=walk.headers)
        assert answer.is_success, answer.text
        return answer.json() if answer.content else None

    def walk(self) -> Walk:
        """Start a journey for a new user, and return its `Walk`."""
        walk = Walk()
        where = {"from_lon": -77.03, "from_lat": 38.9, "to_lon": -77.02, "to_lat": 38.91}
        self.call("start_journey", walk, journey_id=walk.journey_id, **where)
        return walk

    def moves(self, walk: Walk, ahead_s: float = 1, **more: object) -> None:
        """Record a position whose timestamp is `ahead_s` seconds in the future.

        A future timestamp makes the position newer than a share link created just now, so that the
        link shows it.
        """
        points = [point(at(seconds=-ahead_s), **more)]
        self.call("record_points", walk, journey_id=walk.journey_id, points=points)

    def share(self, walk: Walk, **more: object) -> Any:
        """Create a share link for the walk."""
        return self.call("share_journey", walk, journey_id=walk.journey_id, **more)

    def invite(self, walk: Walk) -> tuple[str, str]:
        """Invite a contact, and return the invitation link and the contact's phone number."""
        number = f"+4420{uuid.uuid4().int % 10**8:08}"
        contact = {"name": "Mum", "channel": "sms", "address": number, "from_name": "Zoë"}
        self.call("add_contact", walk, contact_id=str(uuid.uuid4()), **contact)
        sent = self.one("select parameters from core.outbound_messages where address = %s", number)
        return sent["link"], number

    def one(self, query: str, *values: object) -> Any:
        """Return the first value of a query's first row."""
        row = self.database.execute(query, values).fetchone()
        assert row is not None
        return row[0]


async def sign_up(town: Town, page: Page) -> None:
    """Create an account in the open sign-in dialog, using the code from the SMS."""
    number = f"+35191{uuid.uuid4().int % 10**7:07}"
    dialog = page.get_by_role("dialog")
    await dialog.get_by_role("button", name="New account").click()
    await dialog.get_by_label("Phone number or e-mail").fill(number)
    await dialog.get_by_role("button", name="Send me a code").click()
    await expect(dialog.get_by_label("Code from the message")).to_be_focused()
    query = "select parameters ->> 'code' from core.outbound_messages where address = %s"
    await dialog.get_by_label("Code from the message").fill(town.one(query, number))
    await dialog.get_by_label("New password").fill(PASSWORD)
    await dialog.get_by_role("button", name="New account").click()


def somebody_agrees(town: Town, walk: Walk) -> str:
    """Add a contact who accepts the invitation, and return their phone number."""
    link, number = town.invite(walk)
    token = link.partition("#")[2]
    httpx.post(town.api.rpc("accept_contact"), json={"token": token}).raise_for_status()
    return number


async def open_desk(town: Town, page: Page, role: str) -> None:
    """Open the operator page /operate, and sign in with a token for this role."""
    await page.goto(f"{town.api.url}/operate")
    token = bearer(role, sub=str(uuid.uuid4()))["Authorization"].removeprefix("Bearer ")
    await page.get_by_label("Token").fill(token)
    await page.get_by_role("button", name="Open").click()
    await expect(page.locator("#desk:visible, #trouble:visible")).to_be_visible()
