"""Accessibility checks that browser tests run on each state of a page."""

from axe_playwright_python.async_playwright import Axe
from playwright.async_api import Page

PHONE = {"width": 390, "height": 750}


async def violations(page: Page) -> list[str]:
    """Return the violations that the accessibility checker axe finds on the page."""
    found = (await Axe().run(page, options={"resultTypes": ["violations"]})).response["violations"]
    return [f"{rule['id']}: {node['html'][:200]}" for rule in found for node in rule["nodes"]]


async def assert_accessible(page: Page) -> None:
    """Assert that axe finds no violation and that the page does not scroll sideways."""
    assert await violations(page) == []
    assert await page.evaluate("document.documentElement.scrollWidth <= innerWidth")
