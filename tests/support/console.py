"""Simulate a walker's phone that shows the web console, for browser tests and benchmarks."""

import os
import time
from dataclasses import dataclass, field
from pathlib import Path

from playwright.async_api import Locator, Page, expect

from tests.support.accessibility import assert_accessible
from tests.support.walks import Walk

SCREEN = {"width": 390, "height": 750}
WITHOUT_WEBGL = "HTMLCanvasElement.prototype.getContext = () => null"
STORE = "/web/any/console/shared/store.js"
KEEP_SESSION = f'async session => (await import("{STORE}")).write("session", session)'
EVERYTHING_STORED = """() => new Promise((resolve) => {
  indexedDB.open("saferoute").onsuccess = ({target}) => {
    const reading = target.result.transaction(["kept", "outbox"]);
    const found = ["kept", "outbox"].map((name) => reading.objectStore(name).getAll());
    const all = () => [{...localStorage}, {...sessionStorage}, found.map(({result}) => result)];
    reading.oncomplete = () => resolve(JSON.stringify(all()));
  };
})"""
IS_IN_REACH = """async element => {
  while (element.closest("[data-settling]")) await new Promise(requestAnimationFrame);
  const box = element.getBoundingClientRect();
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
  const isOnTop = element.contains(document.elementFromPoint(x, y));
  return isOnTop && box.top >= 0 && box.bottom <= innerHeight;
}"""


async def keep_session(page: Page, token: str, person: str) -> None:
    """Store a login session in the IndexedDB of the open page's site, as signing in does."""
    session = {"access": token, "person": person, "ends": (time.time() + 600) * 1000}
    await page.evaluate(KEEP_SESSION, session)


async def sign_in_by_dialog(page: Page, address: str, password: str) -> None:
    await expect(page.locator("#account")).to_have_text("Sign in")
    await page.press("#account", "Enter")
    await page.fill("#address", address)
    await page.fill("#password", password)
    await page.press("#password", "Enter")
    await expect(page.locator("#account")).not_to_have_text("Sign in")


async def is_in_reach(control: Locator) -> bool:
    """Return whether a control is on the screen and uncovered, without scrolling."""
    await control.wait_for()
    return bool(await control.evaluate(IS_IN_REACH))


@dataclass
class Phone:
    """A browser page that plays the role of a walker's phone.

    If SAFEROUTE_TEST_SCREENSHOTS names a folder, `check` also saves a screenshot there.
    """

    page: Page
    url: str
    walker: Walk = field(default_factory=Walk)

    async def sign_in(self) -> None:
        """Open /walk with a stored login session, skipping the sign-in dialog."""
        await self.page.goto(f"{self.url}{STORE}")  # This loads much faster than the console.
        token = self.walker.headers["Authorization"].removeprefix("Bearer ")
        await keep_session(self.page, token, self.walker.person)
        await self.page.goto(f"{self.url}/walk")

    async def move(self, lon: float, lat: float) -> None:
        await self.page.context.grant_permissions(["geolocation"], origin=self.url)
        await self.page.context.set_geolocation({"longitude": lon, "latitude": lat})

    def button(self, name: str) -> Locator:
        """Return the button with this name in the topmost dialog, or else in the page."""
        usable = self.page.locator("dialog[open], body:not(:has(dialog[open]))").last
        return usable.get_by_role("button", name=name, exact=True)

    async def tap(self, name: str) -> None:
        """Press a button, after asserting that it is visible without scrolling."""
        assert await is_in_reach(self.button(name)), name
        await self.button(name).click()

    async def check(self, step: str) -> None:
        """Assert that axe finds no violation and that the page does not scroll sideways."""
        if folder := os.environ.get("SAFEROUTE_TEST_SCREENSHOTS"):
            await self.page.screenshot(path=Path(folder) / f"{step}.png")
        await assert_accessible(self.page)
