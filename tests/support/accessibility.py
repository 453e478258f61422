"""Accessibility checks that browser tests run on each state of a page."""

from axe_playwright_python.base import AXE_SCRIPT
from playwright.async_api import Page

PHONE = {"width": 390, "height": 750}
# A button that is fading to another colour may lack contrast for a moment.
END_TRANSITIONS = "document.getAnimations().forEach(a => a instanceof CSSTransition && a.finish())"
RUN_AXE = """async () => (await axe.run({resultTypes: ["violations"]})).violations.flatMap(
  ({id, nodes}) => nodes.map(({html}) => `${id}: ${html.slice(0, 200)}`))"""


async def violations(page: Page) -> list[str]:
    """Return the violations that the accessibility checker axe finds on the page."""
    if not await page.evaluate("'axe' in window"):
        await page.evaluate(AXE_SCRIPT)
    await page.evaluate(END_TRANSITIONS)
    return list(await page.evaluate(RUN_AXE))


async def assert_accessible(page: Page) -> None:
    """Assert that axe finds no violation and that the page does not scroll sideways."""
    found = await violations(page)
    assert found == [], found
    assert await page.evaluate("document.documentElement.scrollWidth <= innerWidth")
