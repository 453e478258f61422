"""The pages listen to their streams, and poll as before when those fall silent."""

import asyncio
from datetime import UTC, datetime, timedelta

from playwright.async_api import Page, Request, expect

from tests.contract.pages.steps import START, change_watch, position_at, set_out
from tests.support.console import Phone
from tests.support.served_town import Town

# Counts the heartbeats of the console's stream, and drops its frames once `isSilent` is set.
TAP_STREAM = """{
  window.heartbeats = 0;
  const send = fetch;
  window.fetch = async (address, options) => {
    const response = await send(address, options);
    if (!String(address).includes("changes=true")) return response;
    const transform = (chunk, stream) => {
      heartbeats += new TextDecoder().decode(chunk).includes("heartbeat");
      if (!window.isSilent) stream.enqueue(chunk);
    };
    return new Response(response.body.pipeThrough(new TransformStream({transform})));
  };
}"""


def record_requests(page: Page, part: str) -> list[Request]:
    requests: list[Request] = []
    page.on("request", lambda request: part in request.url and requests.append(request))
    return requests


async def test_the_console_rests_while_its_stream_works_and_polls_when_it_is_silent(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    await page.add_init_script(TAP_STREAM)
    await set_out(town, phone, "screen")
    polls = record_requests(page, "/rpc/my_watch")

    # Three heartbeats span more than the five seconds between two polls.
    for _ in range(10):
        polls.clear()
        await page.wait_for_function(
            "n => heartbeats >= n + 3", arg=await page.evaluate("heartbeats")
        )
        if not polls:
            break
    assert polls == []

    await page.evaluate("window.isSilent = true")
    change_watch(town, phone.walker, "concern", "stopped")
    # The safety net alone would take up to a minute.
    await expect(page.locator("#warning")).to_be_visible(timeout=20_000)


async def test_positions_go_in_pairs_but_none_waits_during_a_warning(
    town: Town, phone: Phone
) -> None:
    page = phone.page
    await page.clock.install()
    await set_out(town, phone, "screen")
    await expect(page.locator("#watch-state")).to_contain_text("just now")
    uploads = record_requests(page, "/rpc/record_points")

    async def step(lon: float) -> None:
        await phone.move(lon, START[1])
        while not await page.evaluate(
            "lon => localStorage['saferoute.position'].includes(lon)", lon
        ):
            await asyncio.sleep(0.05)

    # With the clock stopped, a position that is held back leaves only with the next.
    await page.clock.pause_at(datetime.now(UTC) + timedelta(seconds=2))
    async with page.expect_response(position_at(-77.033)):
        await step(-77.033)
    async with page.expect_response(position_at(-77.0326)):
        await step(-77.0328)
        await step(-77.0326)
    assert [point["lon"] for point in uploads[-1].post_data_json["points"]] == [-77.0328, -77.0326]

    change_watch(town, phone.walker, "concern", "stopped")
    await page.evaluate("dispatchEvent(new Event('online'))")
    await expect(page.locator("#warning")).to_be_visible()
    async with page.expect_response(position_at(-77.0324)):
        await step(-77.0324)
