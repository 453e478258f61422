"""Start a Chromium that can reach no other host."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

from playwright.async_api import Browser, async_playwright, expect

from tests.support.skips import skip_outside_ci
from tests.support.waiting import MAX_WAIT_S

ADDRESSES = "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
FLAGS = (
    f"--host-resolver-rules={ADDRESSES}",
    "--disable-background-networking",
    # These flags save the messages between Chromium's processes.
    "--in-process-gpu",
    "--enable-features=NetworkServiceInProcess2",
    "--disable-audio-output",
    # A test's page is closed before its optimized scripts would repay their compilation.
    "--js-flags=--max-lazy,--no-opt,--no-maglev",
)
# Disables WebGL but keeps the 2D canvas, which axe uses to check contrast.
ONLY_2D = """{
  const {getContext} = HTMLCanvasElement.prototype;
  HTMLCanvasElement.prototype.getContext = function (kind, options) {
    return kind === "2d" ? getContext.call(this, kind, options) : null;
  };
}"""


@asynccontextmanager
async def chromium(name: str = "chromium-headless-shell") -> AsyncIterator[Browser]:
    """Start the browser of Debian's package `name`."""
    program = Path("/usr/bin", name)
    if not program.exists():
        skip_outside_ci(f"the browser tests need Debian's package {name}")
    async with async_playwright() as playwright:
        browser = await playwright.chromium.launch(executable_path=program, args=FLAGS)
        expect.set_options(timeout=MAX_WAIT_S * 1000)
        yield browser
        await browser.close()
