"""The site in Chromium: its navigation, diagrams and search need no other server."""

import re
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
    "sms not arriving": "how-to/look-after-alerts",
    "false alarm": "how-to/look-after-alerts",
    "site is down": "how-to/troubleshoot",
    "iphone": "how-to/use-the-console",
    "how much does it cost": "how-to/plan-capacity",
    "logout": "reference/auth",
    "change a default": "how-to/change-a-rule",
    "GDPR": "how-to/erase-or-export-a-person",
    "firewall": "repository/deploy/index",
    "changelog": "repository/CHANGELOG",
    "database wont start": "how-to/troubleshoot",
    "OOM killed": "how-to/troubleshoot",
    "split brain": "explanations/faults",
    "rollback release": "how-to/upgrade",
    "SR070": "reference/limits",
    "alert_recipients": "reference/tables/alarms",
}
TYPOS = {
    "resotre": "restore",
    "bakcup": "backup",
    "Twillio": "twilio",
    "databse down": "database down",
    "certif": "certif",
    "SR079": "SR079",
    '"bakcup"': '"bakcup"',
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
    await page.goto("how-to/upgrade")
    await page.get_by_role("button", name="Search").click()
    for question, answer in QUESTIONS.items():
        await page.get_by_role("textbox").fill(question)
        await expect(page.locator(".pagefind-ui__message")).to_contain_text(question.split()[-1])
        found = page.locator(f'dialog li:nth-child(-n+3) a[href^="/manual/{answer}.html"]').first
        await expect(found).to_be_visible()
    await found.click()
    await expect(page.get_by_role("heading", level=1)).to_contain_text("Tables: alarms")
    assert await page.evaluate("document.documentElement.scrollWidth") <= 360


async def test_the_search_corrects_a_typo_and_says_so(page: Page) -> None:
    await page.goto("reference/places")  # One of its headings is "Search".
    await page.get_by_role("button", name="Search").click()
    for typed, searched in TYPOS.items():
        await page.get_by_role("textbox").fill(typed)
        await expect(page.get_by_text(re.compile(f"results? for {typed}"))).to_be_visible()
        note = "" if searched == typed else f"Showing results for “{searched}”."
        await expect(page.locator("dialog output")).to_have_text(note)
        if note:
            await expect(page.locator("dialog mark", has_text=searched[:5]).first).to_be_visible()


async def test_a_transcript_cannot_be_copied_with_one_click(page: Page) -> None:
    """It has prompts, and may hold a preview together with the command that deletes."""
    await page.goto("reference/alerts")
    await expect(
        page.locator("pre", has_text="rpc/raise_sos").get_by_role("button")
    ).to_be_visible()
    await page.goto("how-to/back-up-and-restore", wait_until="networkidle")
    transcript = page.locator("pre", has_text="only shows the plan")
    await transcript.hover()
    await expect(transcript.get_by_role("button")).to_have_count(0)


async def test_the_header_leads_back_to_the_product_on_a_phone(page: Page) -> None:
    await page.set_viewport_size({"width": 360, "height": 740})
    await page.goto("how-to/upgrade")
    for name, target in (("Console", "/walk"), ("API", "/docs"), ("Operate", "/operate")):
        link = page.get_by_role("navigation", name="The platform").get_by_role(
            "link", name=name, exact=True
        )
        await expect(link).to_be_in_viewport(ratio=1)
        await expect(link).to_have_attribute("href", target)
