"""Measure the console's first load, and the time from a press of SOS to its request."""

import argparse
import asyncio
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from uuid import uuid4

from playwright.async_api import Browser
from playwright.async_api import TimeoutError as BrowserTimeoutError
from tenacity import retry, retry_if_exception_type, stop_after_attempt

from bench.harness.processes import interrupt_on_sigterm, temporary_folder
from bench.report import Result, write_result
from tests.support import named_town
from tests.support.chromium import ONLY_2D, chromium
from tests.support.console import SCREEN, STORE
from tests.support.postgres import RUN_FOLDER
from tests.support.released_server import CONTACT, Server
from tests.support.stack import Stack, four_ports
from tests.support.upgrading import check_out

RELEASE, COMMIT = "1.6.0", "39500b9"
ROUNDS = 11
START, HOME = {"longitude": -77.034, "latitude": 38.9}, {"lon": -77.027, "lat": 38.907}
SLOW_4G = {
    "offline": False,
    "latency": 150,
    "downloadThroughput": 200_000,
    "uploadThroughput": 94_000,
}
PAUSE_MS = 1000
"""How long the page may finish its own requests before SOS is pressed."""
MEASURES = {
    "ready": "first load of /walk, until SOS works",
    "home": "first load of /walk, until her home is offered",
    "sos": "from a press of SOS to its request",
}
_KEEP_SESSION = 'async ([store, session]) => (await import(store)).write("session", session)'
# The page notes its own times, so they leave out the delays of Playwright.
_STOPWATCH = """{
  window.times = {};
  new MutationObserver(() => {
    if (document.getElementById("alone")?.hidden) times.ready ??= performance.now();
    if (document.getElementById("saved")?.textContent.includes("Lodge")) {
      times.home ??= performance.now();
    }
  }).observe(document, {subtree: true, childList: true, attributeFilter: ["hidden"]});
  let pressedAt;
  addEventListener("click", (event) => { pressedAt = event.timeStamp; }, true);
  const send = fetch;
  window.fetch = (request, options) => {
    if (!String(request.url ?? request).includes("/rpc/raise_sos")) return send(request, options);
    times.sos ??= performance.now() - pressedAt;
    return new Promise(() => {});
  };
}"""


@dataclass
class Console:
    """A running version of the console, and a walker who has a home and a contact there."""

    url: str
    person: str
    token: str


@contextmanager
def serving(commit: str | None, folder: Path) -> Iterator[Console]:
    """Run a commit, or else the working tree, as a public server with a small town."""
    folder.mkdir()
    server = Server(Stack(folder / "state", four_ports()), folder / "clone", folder / "calls")
    check_out(server.clone, commit)
    port, person = server.stack.ports[3], str(uuid4())
    try:
        public = ("--public", f"https://localhost:{port}", "--behind-proxy")
        server.run("stack", "up", *public, "--osm", named_town.write(folder))
        token = server.run("token", "--sub", person).strip()
        server.call("save_place", token, place_id=str(uuid4()), name="Lodge", **HOME)
        server.ask(CONTACT, person)
        yield Console(f"http://127.0.0.1:{port}", person, token)
    finally:
        server.attempt("stack", "clean", "--yes")


# Chromium's emulated link stalls now and then before the page has arrived, with either version.
@retry(retry=retry_if_exception_type(BrowserTimeoutError), stop=stop_after_attempt(3), reraise=True)
async def visit(browser: Browser, console: Console) -> dict[str, float]:
    """Open /walk with an empty cache, press SOS, and return the times in milliseconds."""
    async with await browser.new_context(
        viewport=SCREEN, geolocation=START, permissions=["geolocation"], service_workers="block"
    ) as context:
        page = await context.new_page()
        await page.goto(console.url + STORE)
        ends = (time.time() + 600) * 1000
        session = {"access": console.token, "person": console.person, "ends": ends}
        await page.evaluate(_KEEP_SESSION, [STORE, session])
        tools = await context.new_cdp_session(page)
        await tools.send("Network.enable")
        await tools.send("Network.emulateNetworkConditions", SLOW_4G)
        await page.add_init_script(ONLY_2D + _STOPWATCH)
        await page.goto(f"{console.url}/walk")
        await page.wait_for_function("() => times.ready && times.home", polling=100)
        await page.wait_for_timeout(PAUSE_MS)
        await page.locator("#sos").click()
        await page.wait_for_function("() => times.sos", polling=100)
        return dict(await page.evaluate("times"))


async def compare(ours: Console, theirs: Console, rounds: int) -> list[Result]:
    """Visit both versions in turns, after a round that warms their servers up."""
    visits: dict[str, list[dict[str, float]]] = {ours.url: [], theirs.url: []}
    async with chromium() as browser:
        for number in range(rounds + 1):
            for console in (ours, theirs) if number % 2 else (theirs, ours):
                visits[console.url].append(await visit(browser, console))
    results = []
    for key, measure in MEASURES.items():
        now, before = (median(each[key] for each in visits[c.url][1:]) for c in (ours, theirs))
        against = f"{RELEASE}: {before:,.1f} ms"
        results.append(Result(measure, now, "ms", against, now / before, "<= 1.1", rounds))
    return results


def main() -> None:
    """Start both versions, compare them, and save the result."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--once", action="store_true", help="run one round, and save nothing")
    is_try = parser.parse_args().once
    interrupt_on_sigterm()
    with temporary_folder() as folder:
        os.environ[RUN_FOLDER] = str(folder)  # The release is unpacked there.
        with (
            serving(COMMIT, folder / "theirs") as theirs,
            serving(None, folder / "ours") as ours,
        ):
            results = asyncio.run(compare(ours, theirs, 1 if is_try else ROUNDS))
    write_result(Path(__file__).parent, f"The console against {RELEASE}", results, is_try)


if __name__ == "__main__":
    main()
