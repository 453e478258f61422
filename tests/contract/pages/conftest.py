"""Fixtures: an API whose links point to itself, and a browser that can reach no other host."""

from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Browser, Page

from common.security import signing_keys
from tests.support import named_town
from tests.support.chromium import ONLY_2D, chromium
from tests.support.console import SCREEN, WITHOUT_WEBGL, Phone
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.served_town import Town
from tests.support.serving import database_to_serve, serve
from tests.support.waiting import MAX_WAIT_S

TERMS, PRIVACY = "https://walks.example/terms?a=1&b=2", "https://walks.example/privacy"
RECORD_SIGNALS = """
window.signals = [];
navigator.vibrate = () => signals.push("vibration");
OscillatorNode.prototype.start = () => signals.push("tone");
OscillatorNode.prototype.stop = () => null;
speechSynthesis.speak = ({text}) => signals.push(text);
"""
# Chromium sometimes ends its emulation of being offline some milliseconds before a page unloads.
# That page would then hear `online`, and could send its queue.
STAY_OFFLINE = """{
  let leavesOffline = false;
  addEventListener("online", (event) => leavesOffline && event.stopImmediatePropagation());
  addEventListener("beforeunload", () => {
    leavesOffline = !navigator.onLine;
    if (leavesOffline) window.fetch = () => Promise.reject(new TypeError("Failed to fetch"));
  });
}"""
# Fakes the push subscription, because the browser must not reach its vendor's push service.
PUSH_SERVICE = """
PushManager.prototype.subscribe = async ({applicationServerKey}) => ({toJSON: () => ({
  endpoint: "https://push.example.org/" + applicationServerKey,
  keys: {p256dh: "B".repeat(87), auth: "a".repeat(22)},
})});
"""


@pytest.fixture(scope="package")
def town(
    primary: Primary,
    template: Any,
    redis_cluster: TestCluster,
    tmp_path_factory: pytest.TempPathFactory,
) -> Iterator[Town]:
    keys = tmp_path_factory.mktemp("keys")
    signing_keys.add(keys)
    with (
        database_to_serve(primary, template, "pages") as database,
        serve(
            *([primary.port], "pages", primary.password),
            awaits_redis=True,
            SAFEROUTE_SESSION_SECRET="the-session-secret-of-the-contract-tests",
            SAFEROUTE_VAPID_PRIVATE_KEY="AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8",
            SAFEROUTE_VAPID_CONTACT="mailto:ops@example.org",
            SAFEROUTE_TERMS_URL=TERMS,
            SAFEROUTE_PRIVACY_URL=PRIVACY,
            SAFEROUTE_SIGNING_KEYS_DIRECTORY=str(keys),
            **redis_cluster.settings,
        ) as api,
    ):
        database.execute("update core.site set public_url = %s", [api.url])
        named_town.build(database, primary.conninfo("pages"), keys)
        yield Town(api, database)


@pytest.fixture(scope="package")
async def browser(request: pytest.FixtureRequest) -> AsyncIterator[Browser]:
    """Chromium's headless shell, which opens pages much faster than the whole browser.

    The shell has no notifications, so a test that needs them passes the parameter "chromium".
    """
    async with chromium(getattr(request, "param", "chromium-headless-shell")) as browser:
        yield browser


@pytest.fixture
def time_zone() -> str:
    """The browser's time zone, which is far from the town's unless a test passes another."""
    return "Asia/Kolkata"


@pytest.fixture
async def page(
    browser: Browser, town: Town, time_zone: str, request: pytest.FixtureRequest
) -> AsyncIterator[Page]:
    """Yield a page. Fail on a script error or a request to another host.

    Drawing the map without a graphics card takes seconds, so it needs the mark `webgl`.
    """
    context = await browser.new_context(locale="en-GB", timezone_id=time_zone)
    if not request.node.get_closest_marker("webgl"):
        await context.add_init_script(ONLY_2D)
    await context.add_init_script(STAY_OFFLINE)
    context.set_default_timeout(MAX_WAIT_S * 1000)
    page = await context.new_page()
    asked: list[str] = []
    mistakes: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    page.on("pageerror", lambda error: mistakes.append(str(error)))
    yield page
    await context.close()
    assert [url for url in asked if not url.startswith(f"{town.api.url}/")] == []
    assert mistakes == []


@pytest.fixture
async def phone(town: Town, page: Page) -> Phone:
    await page.set_viewport_size(SCREEN)
    await page.context.add_init_script(";".join((WITHOUT_WEBGL, RECORD_SIGNALS, PUSH_SERVICE)))
    return Phone(page, town.api.url)


@pytest.fixture
async def other(browser: Browser, town: Town, phone: Phone) -> AsyncIterator[Phone]:
    """Yield a second browser of the same walker, which is set to Sydney's time zone."""
    settings = {"locale": "en-GB", "timezone_id": "Australia/Sydney", "viewport": SCREEN}
    async with await browser.new_context(**settings) as context:
        await context.add_init_script(ONLY_2D)
        page, mistakes = await context.new_page(), []
        page.on("pageerror", lambda error: mistakes.append(str(error)))
        yield Phone(page, town.api.url, phone.walker)
    assert mistakes == []
