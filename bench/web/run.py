"""Measure the web pages in a browser.

The main figures are how soon the walker's page is usable on a slow phone, and how soon a person who
watches a walk sees a new position.
"""

import asyncio
import os
import re
import statistics
import time
import uuid
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path

import httpx
from playwright.async_api import Browser, Page, async_playwright, expect

from api.endpoints.pages.console import CONSOLE
from bench.harness.postgres import bench_server
from bench.harness.processes import temporary_folder
from bench.harness.servers import bench_redis
from bench.report import Result, write_result
from tests.support import named_town
from tests.support.console import SCREEN, Phone
from tests.support.postgres import RUN_FOLDER
from tests.support.serving import serve
from tests.support.walks import Walk

HERE = Path(__file__).parent
ROUNDS, POSITIONS, SLOWER = 7, 100, 4
FLAGS = ["--disable-background-networking", "--enable-unsafe-swiftshader"]
WINDOW_S = 2
"""Seconds to wait after opening a Chromium window, because its start-up competes with the page for
CPU.

On a phone the browser is already open, so that cost should not be measured.
"""
# This script types a street name as soon as the page's own script has run, and logs "found" when
# the street is suggested. We avoid Playwright's locators, because they would run in the
# CPU-throttled page and inflate the measured time.
TYPE = """addEventListener("DOMContentLoaded", () => {
  const list = document.getElementById("to-list");
  const tell = () => requestAnimationFrame(() => setTimeout(() => console.log("found")));
  new MutationObserver(() => !list.hidden && list.textContent.includes("4th Street") && tell())
    .observe(list, { childList: true });
  document.getElementById("to").focus();
  document.execCommand("insertText", false, "4th");
});"""
# This script records the time of each move of the map's marker.
FOLLOW = """() => {
  window.moves = [];
  const mark = document.querySelector(".mark-here");
  const note = () => window.moves.push(Date.now());
  new MutationObserver(note).observe(mark, { attributeFilter: ["style"] });
}"""


def packed(url: str) -> int:
    """Add up the compressed bytes of our scripts on each page, and return the largest total."""
    sizes = []
    with httpx.Client(base_url=url) as client:
        for name in CONSOLE:
            scripts = set(re.findall(r'"(/web/\w+/console/[\w-]+\.js)"', client.get(name).text))
            answers = [client.get(script) for script in scripts]
            sizes.append(sum(int(answer.headers["content-length"]) for answer in answers))
    return max(sizes)


async def usable(browser: Browser, url: str) -> float:
    """Return the seconds from requesting the page until it suggests a street that was typed in."""
    context = await browser.new_context(viewport=SCREEN)
    page = await context.new_page()
    await asyncio.sleep(WINDOW_S)
    session = await context.new_cdp_session(page)
    await session.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
    await page.add_init_script(TYPE)
    async with page.expect_console_message(lambda message: message.text == "found"):
        began = time.perf_counter()
        await page.goto(f"{url}/walk", wait_until="commit")
    elapsed = time.perf_counter() - began
    await context.close()
    return elapsed


async def taps_to_walk_home(browser: Browser, url: str) -> int:
    """Count the taps that a returning user needs to start a watched walk home.

    This fails if the user has to scroll.
    """
    context = await browser.new_context(viewport=SCREEN)
    phone = Phone(await context.new_page(), url)
    home = {"place_id": str(uuid.uuid4()), "name": "Home", "lon": -77.027, "lat": 38.907}
    httpx.post(f"{url}/rpc/save_place", json=home, headers=phone.walker.headers).raise_for_status()
    await phone.move(-77.034, 38.9)
    await phone.sign_in()
    # Take a first walk without counting its taps, because on the first walk the user must also
    # choose how to be watched, and is asked for a contact.
    start = ("Home", "Start", "Go without a contact", "Start")
    for name in (*start, "I’ve arrived", "End the walk anyway"):
        await phone.tap(name)
    await phone.page.locator("#ended").wait_for()
    await phone.page.add_init_script("window.taps = 0; addEventListener('click', () => taps++)")
    await phone.page.reload()
    await phone.tap("Home")
    await phone.check("plan")
    await phone.tap("Start")
    await expect(phone.page.locator("#watch-times")).to_be_visible(timeout=30000)
    await phone.check("walk")
    taps: int = await phone.page.evaluate("taps")
    await context.close()
    return taps


async def delays(page: Page, url: str, walk: Walk) -> list[float]:
    """Return the milliseconds from sending each position until the watcher's marker moves."""
    found = []
    async with httpx.AsyncClient(base_url=url, headers=walk.headers) as client:

        async def move(step: int) -> float:
            # Move back and forth by 40 m. That is enough to move the marker on the map, but too
            # little to be treated as a GPS error.
            at = {"lon": -77.034, "lat": 38.9 + step % 2 * 0.00036}
            points = [{**at, "recorded_at": datetime.now(UTC).isoformat()}]
            sent = time.time() * 1000
            body = {"journey_id": walk.journey_id, "points": points}
            (await client.post("/rpc/record_points", json=body)).raise_for_status()
            return sent

        await move(0)
        await page.locator(".mark-here").wait_for()
        await page.wait_for_timeout(1000)  # Let the map settle.
        await page.evaluate(FOLLOW)
        for step in range(1, POSITIONS + 1):
            sent = await move(step)
            await page.wait_for_function("step => window.moves.length >= step", arg=step)
            found.append(await page.evaluate("window.moves.at(-1)") - sent)
            await page.evaluate("step => (window.moves.length = step)", step)
            await asyncio.sleep(0.1)
    return found


async def measure(url: str) -> list[Result]:
    walk = Walk()
    with httpx.Client(base_url=url, headers=walk.headers) as client:
        where = {"from_lon": -77.034, "from_lat": 38.9, "to_lon": -77.027, "to_lat": 38.907}
        begun = {"journey_id": walk.journey_id, **where}
        client.post("/rpc/start_journey", json=begun).raise_for_status()
        share = client.post("/rpc/share_journey", json={"journey_id": walk.journey_id}).json()
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path="/usr/bin/chromium", args=FLAGS)
        await usable(browser, url)  # Warm up the server's gzip cache.
        times = [await usable(browser, url) for _ in range(ROUNDS)]
        taps = await taps_to_walk_home(browser, url)
        page = await browser.new_page()
        await page.goto(share["link"])
        late = await delays(page, url, walk)
    slowest = statistics.quantiles(late, n=20)[-1]
    slow = f"in Chromium, {SLOWER} times slower"
    return [
        Result("taps from opening to a watched walk home", taps, "taps", goal="<= 2"),
        Result("our own script, packed", packed(url) / 1000, "kB", goal="<= 300"),
        Result(f"usable {slow}", statistics.median(times), "s", goal="<= 2", rounds=ROUNDS),
        Result(
            "position on the watcher's map, p50", statistics.median(late), "ms", rounds=POSITIONS
        ),
        Result(
            "position on the watcher's map, p95", slowest, "ms", goal="<= 500", rounds=POSITIONS
        ),
    ]


def main() -> None:
    with ExitStack() as stack:
        folder = stack.enter_context(temporary_folder())
        os.environ.setdefault(RUN_FOLDER, str(folder))
        server = stack.enter_context(bench_server())
        redis = stack.enter_context(bench_redis())
        with server.connect() as database:
            named_town.build(database, server.conninfo(), folder)
            settings = {"awaits_redis": True, **redis.settings}
            api = stack.enter_context(
                serve([server.port], "saferoute", server.password, **settings)  # type: ignore[arg-type]
            )
            database.execute("update core.site set public_url = %s", [api.url])
        results = asyncio.run(measure(api.url))
    write_result(HERE, "The pages, in a browser", results)


if __name__ == "__main__":
    main()
