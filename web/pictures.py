"""Take screenshots of the pages of the local profile. After `make up`:

    .venv/bin/python -m web.pictures            # the manual's pictures, into docs/images
    .venv/bin/python -m web.pictures /tmp/all   # all pages, light and dark, phone and desktop
    .venv/bin/python -m web.pictures /tmp/all walk operate play

The screenshots follow Robin, the demo user of `saferoute demo walk`, who plans a walk, shares it
with a contact, and presses SOS while offline. The picture `play` is an animation of the playground.
"""

import asyncio
import io
import sys
import uuid
from collections.abc import Awaitable, Callable
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from PIL import Image
from playwright.async_api import Browser, Locator, Page, async_playwright

from common.settings import settings
from common.system.paths import REPOSITORY
from ops.cli.demo.mail import Mail
from ops.cli.demo.outing import Outing, places_along
from ops.cli.demo.people import Person, meet
from ops.deployment.local.profile import find_profile
from ops.loading import first_route
from ops.loading.demo.city import NAME as DEMO_CITY
from ops.people.token import sign
from ops.servers.processes import PLAYGROUND
from tests.support.console import SCREEN, STORE, keep_session

PHONE, DESK = SCREEN, {"width": 1280, "height": 800}
IMAGES = REPOSITORY / "docs" / "images"
_WAKE_LOCK = """() => {
  navigator.wakeLock.request = async () => Object.assign(new EventTarget(), {release() {}});
}"""
"""A stand-in for the lock that a browser without a screen refuses, of which the page would warn."""

Shot = tuple[str, Callable[[Page], Awaitable[None]], dict[str, int], str]
"""A screenshot's name, the function that prepares the page, the viewport and the colour scheme."""


class Scene:
    """A walk by the demo user Robin, with one method per screenshot to prepare the page."""

    def __init__(self, robin: Person, url: str, trip: dict[str, float], way: Any) -> None:
        self.robin, self.url, self.trip, self.way = robin, url, trip, way

    async def reset(self) -> None:
        """Save Robin's home, and end her walks, which every page would otherwise show."""
        home = {"name": "Home", "lon": self.trip["to_lon"], "lat": self.trip["to_lat"]}
        place_id = uuid.uuid5(uuid.NAMESPACE_URL, self.robin.api.auth.user_id())
        await self.robin.call("save_place", place_id=place_id, **home)
        await self.robin.end_everything()

    async def walk(self, page: Page) -> None:
        """Show the planner with the routes to Robin's home, and their labels on the map."""
        await page.context.grant_permissions(["geolocation"])
        start = {"longitude": self.trip["from_lon"], "latitude": self.trip["from_lat"]}
        await page.context.set_geolocation(start)  # type: ignore[arg-type]
        await self._signed_in(page, "walk")
        await page.get_by_role("button", name="Home", exact=True).click()
        await page.locator(".route-label").first.wait_for()

    async def directions(self, page: Page) -> None:
        """Open the directions of the safest route."""
        await self.walk(page)
        await page.get_by_role("button", name="Directions").click()

    async def navigate(self, page: Page) -> None:
        """Start the walk, which shows the next turn, her heading and who would be alerted."""
        await self.walk(page)
        await page.evaluate(_WAKE_LOCK)
        await page.locator("#start").click()
        await page.get_by_label("Keep the screen on").check()
        await page.get_by_role("dialog").get_by_role("button", name="Start", exact=True).click()
        await page.locator("#turn").wait_for()
        for lon, lat in places_along(self.way["geometry"]["coordinates"])[1:3]:
            await page.context.set_geolocation({"longitude": lon, "latitude": lat})
        await page.get_by_text("Last position received").wait_for()

    async def sos(self, page: Page) -> None:
        """Press SOS while offline, so that the request never reaches the server."""
        await page.route("**/live/events?*", lambda route: route.abort())  # A stream is never idle.
        await self.walk(page)
        await page.wait_for_load_state("networkidle")
        await page.context.set_offline(True)
        await page.locator("#sos").click()
        await page.locator("#help-text").wait_for()

    async def watch(self, page: Page) -> None:
        """Walk half of the way, and open the share link."""
        outing = await Outing.start(self.robin, self.trip)
        await asyncio.sleep(1)  # The link shows only positions that are newer than itself.
        await outing.advance_to(len(outing.places) // 2)
        await page.goto(outing.link)
        await page.locator("#streets canvas").wait_for()

    async def contacts(self, page: Page) -> None:
        """Show Robin's contacts."""
        await self._signed_in(page, "contacts")
        await page.locator("#people > li").first.wait_for()

    async def safety(self, page: Page) -> None:
        """Open the safety check, and ask to remove everything."""
        await self._signed_in(page, "safety")
        await page.locator("#end-all").click()

    async def report(self, page: Page) -> None:
        """Fill in an incident report."""
        await self._signed_in(page, "report")
        await page.locator("[value=followed]").check()
        await page.locator("canvas").wait_for()
        await page.locator("#place").fill("Alder")
        await page.get_by_role("option").first.click()
        await page.evaluate("scrollTo(0, 0)")

    async def operate(self, page: Page) -> None:
        """Open the operator's page."""
        await page.goto(f"{self.url}/operate")
        await page.locator("#token").fill(sign(settings(), "web_operator", uuid.uuid4()))
        await page.locator("#enter button").click()
        await page.locator("table.places").first.wait_for()

    async def _signed_in(self, page: Page, name: str) -> None:
        await page.goto(f"{self.url}{STORE}")
        await keep_session(page, await self.robin.token(), self.robin.api.auth.user_id())
        await page.goto(f"{self.url}/{name}")


@asynccontextmanager
async def _browser() -> Any:
    async with async_playwright() as playwright:
        flags = ["--disable-background-networking", "--enable-unsafe-swiftshader"]
        yield await playwright.chromium.launch(executable_path="/usr/bin/chromium", args=flags)


async def _take(browser: Browser, shot: Shot, folder: Path) -> None:
    name, go, size, scheme = shot
    context = await browser.new_context(
        viewport=size,  # type: ignore[arg-type]
        color_scheme=scheme,  # type: ignore[arg-type]
        device_scale_factor=2 if size == PHONE else 1,
        locale="en-GB",
        service_workers="block",
    )
    page = await context.new_page()
    page.on("pageerror", lambda error: print(f"{name}: {error}", file=sys.stderr))
    await go(page)
    await page.wait_for_timeout(8000)  # Wait for the map, which draws its labels last.
    Image.open(io.BytesIO(await page.screenshot())).save(folder / f"{name}.webp", quality=82)
    await context.close()


async def _film(browser: Browser, file: Path) -> None:
    """Save an animation of the playground, from the start of a walk to its answered SOS."""
    page = await browser.new_page(viewport={"width": 1200, "height": 820}, locale="en-GB")
    frames: list[Image.Image] = []
    durations: list[int] = []

    async def shoot(wait_ms: int, shown_ms: int) -> None:
        await page.wait_for_timeout(wait_ms)
        frames.append(Image.open(io.BytesIO(await page.screenshot())))
        durations.append(shown_ms)

    async def press(button: Locator) -> None:
        await button.focus()
        await shoot(0, 700)
        await button.press("Enter")

    await page.goto(f"http://127.0.0.1:{find_profile().ports[PLAYGROUND]}")
    await page.locator("canvas").wait_for()
    await page.get_by_role("button", name="Play a walk").press("Enter")
    await page.get_by_role("button", name="She presses SOS").wait_for()
    await shoot(3000, 600)
    for _ in range(20):
        await shoot(1000, 170)
    await press(page.get_by_role("button", name="She presses SOS"))
    await page.get_by_role("log").get_by_role("link").wait_for()
    await shoot(500, 2000)
    await press(page.get_by_role("button", name="Answer as Sam"))
    await shoot(3000, 1600)
    await press(page.frame_locator("iframe").locator("#care"))
    await page.get_by_role("heading", name="Sam is helping").wait_for()
    await shoot(500, 3000)
    await page.get_by_role("button", name="she is safe").press("Enter")
    await page.get_by_role("button", name="Play a walk").wait_for()
    # Without key frames, each frame holds only what has changed, so the file stays under 1 MB.
    options = {"duration": durations, "quality": 90, "kmax": 0}
    frames[0].save(file, save_all=True, append_images=frames[1:], **options)


async def _take_all(scene: Scene, folder: Path | None) -> None:
    pages = (
        scene.walk,
        scene.directions,
        scene.navigate,
        scene.sos,
        scene.watch,
        scene.contacts,
        scene.safety,
        scene.report,
        scene.operate,
    )
    if folder is None:
        folder = IMAGES
        schemes = {"walk": "dark", "navigate": "dark", "sos": "dark"}
        sizes = {"operate": DESK | {"height": 648}}
        shots: list[Shot] = [
            (go.__name__, go, sizes.get(go.__name__, PHONE), schemes.get(go.__name__, "light"))
            for go in pages
        ]
    else:
        shots = [
            (f"{go.__name__}-{device}-{scheme}", go, size, scheme)
            for go in pages
            if not sys.argv[2:] or go.__name__ in sys.argv[2:]
            for device, size in (("phone", PHONE), ("desk", DESK))
            for scheme in ("light", "dark")
        ]
    folder.mkdir(parents=True, exist_ok=True)
    async with _browser() as browser:
        for shot in shots:
            await scene.reset()
            await _take(browser, shot, folder)
            print(folder / f"{shot[0]}.webp")
        await scene.reset()
        if not sys.argv[2:] or "play" in sys.argv[2:]:
            await _film(browser, folder / "play.webp")
            print(folder / "play.webp")


async def main() -> None:
    """Take the screenshots."""
    profile, known = find_profile(), settings()
    city = first_route.newest_city(known.owner_conninfo, DEMO_CITY)
    assert city is not None, "the demo city is missing: run `make up` first"
    mail = Mail.of(known)
    async with Person("Robin", profile.url, mail) as robin, Person("Sam", profile.url, mail) as sam:
        await meet(robin, sam, mail)
        trip, answer = first_route.ask(profile.url, known.owner_conninfo, city)
        scene = Scene(robin, profile.url, trip, answer["features"][-1])
        await _take_all(scene, Path(sys.argv[1]) if len(sys.argv) > 1 else None)


if __name__ == "__main__":
    asyncio.run(main())
