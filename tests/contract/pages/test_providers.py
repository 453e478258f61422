"""What the pages say about SMS: the terms of consent, and a channel that has no provider."""

from collections.abc import Iterator

import httpx
import pytest
from playwright.async_api import Page, expect

from tests.contract.pages.conftest import PRIVACY, TERMS
from tests.contract.pages.taps import (
    double_tap,
)
from tests.support.accessibility import PHONE, assert_accessible
from tests.support.served_town import Town, sign_up


@pytest.fixture
def only_portugal(town: Town) -> Iterator[None]:
    """Report, as a worker does, that SMS go only to Portugal."""
    town.database.execute("select tasks.offer_channel('sms', '{+351}')")
    yield
    town.database.execute("delete from core.channel_offers")


async def test_a_walker_is_told_that_a_number_has_no_provider(
    town: Town, page: Page, only_portugal: None
) -> None:
    await page.set_viewport_size(PHONE)
    await page.goto(f"{town.api.url}/contacts")
    await page.locator("#enter").click()
    dialog = page.get_by_role("dialog")
    await expect(dialog.get_by_role("link", name="Terms")).to_be_hidden()
    await dialog.get_by_role("button", name="New account").click()
    await expect(dialog.get_by_text("rates may apply")).to_be_visible()
    await expect(dialog.get_by_role("link", name="Terms")).to_have_attribute("href", TERMS)
    await dialog.get_by_label("Phone number or e-mail").fill("+442079460771")
    await dialog.get_by_role("button", name="Send me a code").click()
    await expect(dialog.get_by_role("alert")).to_contain_text("send text messages to this number")
    await assert_accessible(page)

    await double_tap(dialog.get_by_role("button", name="Sign in"), until="#password")
    await sign_up(town, page)
    await page.get_by_label("Your name, as they know you").fill("Zoë")
    await page.get_by_label("Name", exact=True).fill("Mum")
    await page.locator("#contact-address").fill("+442079460772")
    await page.get_by_role("button", name="Send the invitation").click()
    await expect(page.locator("#invited")).to_contain_text("Mum gets no invitation.")
    await expect(page.locator("#people")).to_contain_text("send text messages to this number")


def test_a_request_for_a_code_is_still_accepted(town: Town, only_portugal: None) -> None:
    for phone, more in (("+442079460773", {"has_provider": False}), ("+351912345678", {})):
        given = {"phone": phone, "purpose": "sign_up"}
        answer = httpx.post(f"{town.api.url}/auth/codes", json=given)
        assert (answer.status_code, answer.json()) == (202, {"expires_in": 600} | more)


async def test_an_invitation_links_to_the_privacy_notice_in_its_own_language(
    town: Town, page: Page
) -> None:
    link, number = town.invite(town.walk())
    town.database.execute("update core.contacts set language = 'de' where address = %s", [number])
    await page.goto(link)
    await expect(page.locator("#statement")).to_contain_text("SMS und automatische Anrufe")
    notice = page.get_by_role("link", name="Datenschutzerklärung")
    await expect(notice).to_have_attribute("href", PRIVACY)
    await assert_accessible(page)
