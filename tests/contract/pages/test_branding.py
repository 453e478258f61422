"""Browser tests of a service with its own name and logo, and with limited sign-ups."""

import asyncio
import json
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from PIL import Image
from playwright.async_api import expect

from api.endpoints.pages.console import CONSOLE, NAMES
from ops.site import logo
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town
from tests.support.waiting import MAX_WAIT_S, eventually

NAME = '</script><b>"A&B\'s" $& \\ Walks'
WIDTH = "image => image.decode().then(() => image.naturalWidth)"
RECORD_NOTIFICATION = """() => {
  const show = registration.showNotification.bind(registration);
  globalThis.shown = new Promise((resolve) => {
    registration.showNotification = (title, options) =>
      show(title, options).then(() => resolve([title, options.icon]));
  });
}"""


def manifest(town: Town) -> dict:
    return httpx.get(f"{town.api.url}/app.webmanifest").json()


@pytest.fixture
def icons(town: Town, tmp_path: Path) -> Iterator[list[bytes]]:
    """Rename the running service, and yield its logo's files."""
    Image.new("RGB", (256, 256), "teal").save(tmp_path / "logo.jpg")
    found = logo.icons(tmp_path / "logo.jpg")
    change = "update core.branding set name = %s, logo_64 = %s, logo_192 = %s, logo_512 = %s"
    town.database.execute(change, [NAME, *found])
    eventually(lambda: manifest(town)["name"] == NAME)
    yield found
    town.database.execute(change, ["Safe Route", None, None, None])
    eventually(lambda: manifest(town)["name"] == "Safe Route")


async def test_every_page_has_the_name_as_text_and_the_logo(
    town: Town, phone: Phone, icons
) -> None:
    page = phone.page
    for name in {*NAMES, *CONSOLE} - {"operate"}:
        await page.goto(f"{phone.url}/{name}")
        await expect(page.locator("#alone")).to_be_hidden()
        await expect(page.locator(".brand")).to_contain_text(NAME)
        assert await page.locator(".brand img").evaluate(WIDTH) == 64
        assert "Safe Route" not in await page.content(), name
        assert name in NAMES or (await page.title()).endswith(f" · {NAME}")
    assert [httpx.get(phone.url + i["src"]).content for i in manifest(town)["icons"]] == icons[1:]


@pytest.mark.parametrize("width", [320, 900])
async def test_a_long_name_leaves_the_buttons_in_reach(phone: Phone, icons, width: int) -> None:
    await phone.page.set_viewport_size({"width": width, "height": 640})
    await phone.page.goto(f"{phone.url}/contacts")
    for control in ("#sos", "#leave", "#account", "nav a[href='/settings']"):
        assert await is_in_reach(phone.page.locator(control)), control


@pytest.mark.parametrize("browser", ["chromium"], indirect=True)
async def test_a_notification_has_the_name_and_the_logo(phone: Phone, icons) -> None:
    page = phone.page
    await page.context.grant_permissions(["notifications"], origin=phone.url)
    await phone.sign_in()
    await page.evaluate("navigator.serviceWorker.ready.then(() => null)")
    await page.wait_for_function("() => navigator.serviceWorker.controller")
    (worker,) = page.context.service_workers
    await worker.evaluate(RECORD_NOTIFICATION)
    browser = await page.context.new_cdp_session(page)
    await browser.send("ServiceWorker.enable")
    push = {"origin": phone.url, "registrationId": "0", "data": json.dumps({"body": "News"})}
    await browser.send("ServiceWorker.deliverPushMessage", push)
    title, icon = await asyncio.wait_for(worker.evaluate("globalThis.shown"), MAX_WAIT_S)
    assert (title, httpx.get(phone.url + icon).content) == (NAME, icons[1])


@pytest.mark.parametrize(
    ("state", "domains", "says"),
    [
        ("closed", [], "This service takes no new accounts."),
        ("limited", ["uni.example"], "Sign up with an e-mail address at uni.example."),
    ],
)
async def test_a_refused_sign_up_says_why(town: Town, phone: Phone, state, domains, says) -> None:
    change = "update core.sign_ups set state = %s, domains = %s"
    town.database.execute(change, [state, domains])
    try:
        await phone.page.goto(f"{phone.url}/contacts")
        await phone.page.locator("#account").click()
        await phone.tap("New account")
        dialog = phone.page.get_by_role("dialog")
        await expect(dialog.get_by_role("status")).to_contain_text(says)
        assert "phone number" not in (await dialog.inner_text()).lower()
        if state == "limited":
            await dialog.get_by_label("E-mail", exact=True).fill("ana@mail.example")
            await phone.tap("Send me a code")
            await expect(dialog.get_by_role("alert")).to_contain_text(says)
        await phone.tap("Sign in")
        await expect(dialog.get_by_label("Phone number or e-mail")).to_be_visible()
    finally:
        town.database.execute(change, ["open", []])
