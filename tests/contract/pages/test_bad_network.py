"""The console keeps her walk and her SOS on a network that hangs, fails or lies."""

import asyncio

from playwright.async_api import Route, expect

from tests.contract.pages.steps import START, TIMER, of_watch
from tests.support.console import Phone
from tests.support.served_town import Town, somebody_agrees


async def test_a_reload_during_start_keeps_the_walk_on_this_phone(town: Town, phone: Phone) -> None:
    page, is_watched = phone.page, asyncio.Event()

    async def withhold_answer(route: Route) -> None:
        await route.fetch()
        is_watched.set()

    somebody_agrees(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await page.route("**/rpc/watch_journey", withhold_answer, times=1)
    await phone.tap(TIMER)
    await page.get_by_label("Minutes from now").wait_for()
    await phone.tap("Start")
    await is_watched.wait()
    deadline = of_watch(town, phone, "expected_at")
    await page.reload()
    await expect(page.locator("#watch-state")).to_contain_text("you can lock your phone")
    assert of_watch(town, phone, "expected_at") == deadline
