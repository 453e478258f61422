"""The site in Chromium: its navigation, diagrams and search need no other server."""

from collections.abc import AsyncIterator

import httpx
import pytest
from playwright.async_api import Page, expect

from tests.support.chromium import chromium

QUESTIONS = {
    "how do I restore a backup?": "how-to/back-up-and-restore",
    "upgrading": "how-to/upgrade",
    "delete my account": "reference/auth",
    "panic button": "reference/alerts",
    "sms not arriving": "how-to/look-after-dead-letters",
    "false alarm": "how-to/look-after-alerts",
    "site is down": "how-to/troubleshoot",
    "logout": "reference/auth",
    "change a default": "how-to/change-a-rule",
    "GDPR": "how-to/erase-or-export-a-person",
    "firewall": "repository/deploy/index",
    "SR070": "reference/limits",
    "alert_recipients": "reference/tables/alarms",
}


@pytest.fixture
async def page(site: httpx.Client) -> AsyncIterator[Page]:
    """Yield a page. Fail on any error, and on a request that leaves the manual or is blocked."""
    front, asked, mistakes = str(site.base_url), [], []
    async with chromium() as browser:
        page = await browser.new_page(base_url=front)
        page.context.on("request", lambda request: asked.append(request.url))
        page.on("pageerror", lambda error: mistakes.append(str(error)))
        page.on("console", lambda line: line.type == "error" and mistakes.append(line.text))
        yield page
    assert [url for url in asked if not url.startswith(front)] == []
    assert mistakes == []


async def test_an_engineer_navigates_to_the_diagrams(page: Page) -> None:
    await page.goto("./")
    for link, heading in (("Work on the code", "Architecture"), ("Tables: alarms",) * 2):
        await page.get_by_role("navigation").get_by_role("link", name=link).first.click()
        await expect(page.get_by_role("heading", level=1)).to_contain_text(heading)
        await expect(page.locator("article img").first).not_to_have_js_property("naturalWidth", 0)


async def test_the_site_turns_dark_with_the_device(page: Page) -> None:
    await page.goto("./")
    await expect(page.locator("body")).to_have_attribute("data-md-color-scheme", "default")
    await page.emulate_media(color_scheme="dark")
    await page.reload()
    await expect(page.locator("body")).to_have_attribute("data-md-color-scheme", "slate")


async def test_people_find_pages_with_their_own_words_on_a_phone(page: Page) -> None:
    await page.set_viewport_size({"width": 360, "height": 740})
    await page.goto("how-to/roll")
    await page.get_by_role("button", name="Search").click()
    for question, answer in QUESTIONS.items():
        await page.get_by_role("textbox").fill(question)
        await expect(page.locator(".pagefind-ui__message")).to_contain_text(question.split()[-1])
        found = page.locator(f'#search li:nth-child(-n+3) a[href^="/manual/{answer}.html"]').first
        await expect(found).to_be_visible()
    await found.click()
    await expect(page.get_by_role("heading", level=1)).to_contain_text("Tables: alarms")
    assert await page.evaluate("document.documentElement.scrollWidth") <= 360
