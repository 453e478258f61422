"""The pages /settings and /contacts, in a browser."""

import re
import uuid

import httpx
import pytest
from playwright.async_api import Page, expect

from tests.contract.pages.taps import (
    DIALOG,
    double_tap,
)
from tests.support.accessibility import PHONE, assert_accessible
from tests.support.served_town import PASSWORD, Town, sign_up
from tests.support.walks import Walk

CODE_SENT = "select parameters ->> 'code' from core.outbound_messages where address = %s"


async def _open(town: Town, page: Page, path: str) -> Walk:
    """Open the page, sign up, and return a `Walk` for the new user."""
    await page.set_viewport_size(PHONE)
    await page.goto(f"{town.api.url}/{path}")
    await page.locator("#enter").click()
    await sign_up(town, page)
    await expect(page.locator("#enter")).to_be_hidden()
    newest = "select user_id from core.users order by created_at desc limit 1"
    return Walk(person=str(town.one(newest)))


async def test_the_sos_countdown_cancel_codes_places_and_trackers_can_be_set(
    town: Town, page: Page
) -> None:
    walker = await _open(town, page, "settings")
    await expect(page.get_by_label("Time to cancel an SOS")).to_have_value("5")
    await page.get_by_label("Time to cancel an SOS").select_option("30")
    await page.get_by_role("button", name="Set a cancel code").click()
    await page.get_by_role("button", name="Save codes").click()
    await expect(page.get_by_role("alert")).to_contain_text("Each code needs 4 to 8 digits")
    await page.get_by_label("New cancel code").fill("1234")
    await page.get_by_label("Duress code").fill("4321")
    await page.keyboard.press("Enter")
    await expect(page.get_by_text("You need your cancel code to end an alert.")).to_be_visible()

    await page.get_by_role("combobox", name="Address").fill("8th Street")
    await page.get_by_role("option", name="8th Street").first.click()
    await page.get_by_role("button", name="Save place").click()
    await expect(page.locator("#place-rows")).to_contain_text(re.compile("Home.*8th Street"))
    tracker = town.call("add_tracker", walker, tracker_id=str(uuid.uuid4()), name="Old phone")
    town.call("set_alert_settings", walker, countdown_s=15, current_code="1234")
    await page.reload()
    countdown = page.get_by_label("Time to cancel an SOS")
    await expect(countdown).to_have_accessible_description(
        re.compile("15 seconds for your account")
    )
    await expect(countdown.locator("option").first).to_have_text("15 seconds")
    await expect(countdown).to_have_value("30")
    await expect(page.locator("#tracker-list")).to_contain_text("Has not sent anything yet")
    await page.get_by_role("button", name="Change codes").click()
    await page.get_by_label("Current code").fill("1234")
    await page.get_by_role("button", name="Remove the duress code").click()
    await expect(page.get_by_text("Saved.")).to_be_visible()
    duress = "select duress_code_digest from core.alert_settings where user_id = %s"
    assert town.one(duress, walker.person) is None
    # A field that is left empty keeps its code.
    for label, code in (("Duress code", "4321"), ("New cancel code", "5678")):
        await page.get_by_role("button", name="Change codes").click()
        await page.get_by_label("Current code").fill("1234")
        await page.get_by_label(label).fill(code)
        await page.keyboard.press("Enter")
        await expect(page.get_by_text("Saved.")).to_be_visible()
    await page.get_by_role("button", name="Change codes").click()
    await page.get_by_label("Current code").fill("9999")
    await page.get_by_role("button", name="Remove both codes").click()
    await expect(page.get_by_role("alert")).to_contain_text("wrong")
    await assert_accessible(page)

    await page.get_by_role("button", name="Remove: Old phone").click()
    await page.get_by_role("dialog").get_by_role("button", name="Remove").click()
    await expect(page.locator("#tracker-list")).to_be_empty()
    assert httpx.get(f"{town.api.url}/track", params={"id": tracker["key"]}).status_code == 401

    async with page.expect_response("**/rpc/raise_sos") as raised:
        await page.locator("#sos").click()
    alert_id = (await (await raised.value).json())["alert_id"]
    waits = "select extract(epoch from due_at - raised_at) from core.alerts where alert_id = %s"
    assert town.one(waits, alert_id) == pytest.approx(30, abs=1)
    town.call("cancel_sos", walker, alert_id=alert_id, code="4321")
    assert town.one("select is_duress from core.alerts where alert_id = %s", alert_id)


async def test_a_user_changes_language_exports_and_deletes_the_account(
    town: Town, page: Page
) -> None:
    await page.emulate_media(color_scheme="dark")
    walker = await _open(town, page, "settings")
    async with page.expect_download() as download:
        async with page.expect_response("**/rpc/request_report"):
            await page.get_by_role("button", name="Download my data").click()
        # No worker runs here, so mark the export as ready.
        # tests/integration/privacy/test_export.py checks what a real export holds.
        town.database.execute(
            "update core.reports set state = 'ready', content = 'PK',"
            " media_type = 'application/zip' where user_id = %s and kind = 'export'",
            [walker.person],
        )
    assert (await (await download.value).path()).read_bytes() == b"PK"

    await page.get_by_label("Distances").select_option("imperial")
    await page.get_by_role("combobox", name="Language").select_option("de")
    await expect(page.get_by_role("heading", level=1)).to_have_text("Einstellungen")
    await expect(page.get_by_label("Entfernungen")).to_have_value("imperial")
    assert town.one("select language from core.users where user_id = %s", walker.person) == "de"
    await assert_accessible(page)

    await page.get_by_role("button", name="Mein Konto löschen").click()
    dialog = page.get_by_role("dialog")
    await dialog.get_by_label("Passwort").fill("not the password")
    await page.keyboard.press("Enter")
    await expect(dialog.get_by_role("alert")).to_have_text("Das Passwort ist falsch.")
    await assert_accessible(page)
    await dialog.get_by_label("Passwort").fill(PASSWORD)
    await page.keyboard.press("Enter")
    await expect(page.get_by_text("Ihr Konto wurde gelöscht.")).to_be_focused()
    assert town.one("select count(*) from core.users where user_id = %s", walker.person) == 0
    await assert_accessible(page)


@pytest.mark.parametrize(
    ("country", "typed", "stored"),
    [("US", "(202) 555-0143", "+12025550143"), ("GB", "020 7946 0555", "+442079460555")],
)
@pytest.mark.parametrize("time_zone", ["Asia/Tokyo"])
async def test_sign_up_accepts_a_phone_number_without_a_country_code(
    town: Town, page: Page, request: pytest.FixtureRequest, country: str, typed: str, stored: str
) -> None:
    before = town.one("select country from core.cities")
    request.addfinalizer(
        lambda: town.database.execute("update core.cities set country = %s", [before])
    )
    town.database.execute("update core.cities set country = %s", [country])
    await page.set_viewport_size(PHONE)
    await page.goto(f"{town.api.url}/settings")
    await double_tap(page.locator("#enter"), until=DIALOG)
    dialog = page.get_by_role("dialog")
    await dialog.get_by_role("button", name="New account").click()
    await dialog.get_by_label("Phone number or e-mail").fill(typed)
    await expect(dialog).to_contain_text("We will use the country code +")
    await dialog.get_by_role("button", name="Send me a code").click()
    await expect(dialog.get_by_label("Code from the message")).to_be_focused()
    assert town.one(CODE_SENT, stored)


@pytest.mark.parametrize("time_zone", ["Asia/Tokyo"])
async def test_contacts_can_be_invited_confirmed_and_reordered(town: Town, page: Page) -> None:
    town.database.execute("update core.cities set country = 'US'")
    walker = await _open(town, page, "contacts")
    await expect(page.get_by_text("Nobody can see where you are.")).to_be_visible()
    await page.get_by_label("Your name, as they know you").fill("Zoë")
    for name, typed, stored in (
        ("Mum <b>", "0044 20 7946 0666", "+442079460666"),
        ("Sam", "1 (202) 555-0144", "+12025550144"),
    ):
        await page.get_by_label("Name", exact=True).fill(name)
        await page.locator("#contact-address").fill(typed)
        await page.get_by_role("button", name="Send the invitation").click()
        await expect(page.locator("#invited")).to_contain_text(f"Invitation sent to {stored}.")
    again = page.get_by_role("button", name="Invite again: Mum")
    await double_tap(again, until="text=Invitation sent to +442079460666")
    assert (
        town.one("select count(*) from core.outbound_messages where address = %s", "+442079460666")
        == 2
    )
    await page.get_by_label("Code that Sam reads").fill(town.one(CODE_SENT, stored))
    await double_tap(page.get_by_role("button", name="Confirm").last, until=".tag.accepted")
    await expect(page.get_by_text("Agreed", exact=True)).to_be_visible()
    await page.get_by_role("button", name="Move Sam up").press("Enter")
    await expect(page.locator("#people strong")).to_have_text(["Sam", "Mum <b>"])
    await expect(page.get_by_role("button", name="Move Sam down")).to_be_focused()
    for direction, first in (("down", "Mum <b>"), ("up", "Sam")):
        arrow = page.get_by_role("button", name=f"Move Sam {direction}")
        await double_tap(arrow, until=f"#people li:first-child:has-text('{first}')")
        assert town.call("my_contacts", walker)[0]["name"] == first
    await page.locator("#contact-address").fill("202 555 0145")
    await assert_accessible(page)

    town.call("raise_sos", walker, alert_id=walker.journey_id)
    await page.reload()
    await expect(page.locator("#seen")).to_contain_text("An alert is open, so Sam can see")


async def test_a_contact_connects_an_account_and_withdraws(town: Town, page: Page) -> None:
    walker = Walk()
    link, _ = town.invite(walker)
    await page.set_viewport_size(PHONE)
    await page.goto(link)
    await page.get_by_role("button", name="I agree").click()
    await page.get_by_role("link", name="Also get alerts as notifications").click()
    await sign_up(town, page)
    await double_tap(page.get_by_role("button", name="Get alerts here"), until="#relying")
    await expect(page.locator("#walkers")).to_contain_text("Zoë")
    assert "#" not in page.url
    await assert_accessible(page)
    await double_tap(page.get_by_role("button", name="Withdraw: Zoë"), until=DIALOG)
    withdraw = page.get_by_role("dialog").get_by_role("button", name="Withdraw")
    await double_tap(withdraw, until="body:has(#relying[hidden])")
    await expect(page.locator("#relying")).to_be_hidden()
    assert town.call("my_contacts", walker)[0]["state"] == "withdrawn"
