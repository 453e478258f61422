"""What the live regions announce, where the focus goes, and what the keyboard reaches."""

import asyncio
import json

import pytest
from playwright.async_api import Page, expect

from tests.contract.pages.steps import (
    ALARM_LINK,
    SOS,
    START,
    alerts,
    leave_route,
    of_watch,
    set_out,
    settle_in,
    start_timer,
    sweep,
    wake,
)
from tests.support.console import Phone
from tests.support.served_town import Town
from tests.support.waiting import eventually

# Records what is added to a log, because a screen reader announces only that.
RECORD_LOGS = """() => {
  window.announced = [];
  const record = (changes) => announced.push(
    ...changes.flatMap(({addedNodes}) => [...addedNodes]).map((node) => node.textContent));
  for (const log of document.querySelectorAll("[role=log]")) {
    new MutationObserver(record).observe(log, {childList: true, subtree: true});
  }
}"""
# Walks north along a line of 445 m with these steps, and returns each announcement with its metre.
ANNOUNCEMENTS = """async ([steps, metres]) => {
  const {Guide} = await import("/web/any/console/walk/guidance.js");
  const guide = new Guide([[0, 0], [0, 0.004]], steps);
  return metres.map((metre) => {
    guide.move({lon: 0, lat: metre / 111250, accuracy: 5});
    return [metre, guide.takeAnnouncement()];
  }).filter(([, text]) => text);
}"""


async def tab_to(page: Page, name: str) -> None:
    for _ in range(30):
        await page.keyboard.press("Tab")
        if await page.evaluate("document.activeElement.textContent") == name:
            return
    pytest.fail(f"The Tab key does not reach {name!r}.")


async def test_a_walk_announces_its_turns_and_keeps_the_focus(town: Town, phone: Phone) -> None:
    page, spoken = phone.page, phone.page.locator("#turn-spoken[aria-live]")
    await set_out(town, phone, "screen")
    await expect(spoken).to_contain_text("metres, ")
    assert not await page.locator("#turn [aria-live]").count()
    await leave_route(town, phone)
    await expect(spoken).to_have_text("You have left the route.")
    await phone.button("New route").press("Enter")
    await expect(phone.button("New route")).to_be_hidden()
    await expect(page.get_by_role("heading", name="Walking home")).to_be_focused()


@pytest.mark.parametrize(
    ("voice", "metres", "expected"),
    [
        # The route has no announcements, because its guidance has not arrived.
        ([], [0, 100, 290], [[0, "In 300 m: Turn left"], [290, "Turn left"]]),
        # The only announcement comes long before the turn.
        ([(300, "Go north.")], [0, 100, 290], [[0, "Go north."], [290, "Turn left"]]),
        # The page was loaded halfway, where the announcement's distance is wrong.
        (
            [(300, "In 300 metres, turn left."), (15, "Turn left now.")],
            [200, 290],
            [[200, "In 100 m: Turn left"], [290, "Turn left now."]],
        ),
    ],
)
async def test_a_turn_is_announced_with_its_distance_and_again_at_the_turn(
    phone: Phone, voice: list[tuple[int, str]], metres: list[int], expected: list[list[object]]
) -> None:
    given = [{"distanceAlongGeometry": at, "announcement": text} for at, text in voice]
    steps = [
        {"distance": length, "maneuver": {"instruction": text}, "voiceInstructions": given}
        for length, text in ((300, "Head north"), (145, "Turn left"), (0, "Arrive"))
    ]
    await phone.page.goto(f"{phone.url}/walk")
    found = await phone.page.evaluate(ANNOUNCEMENTS, [steps, metres])
    assert json.dumps(found).replace("\\u00a0", " ") == json.dumps(expected)


async def test_a_stray_key_cannot_answer_a_warning(town: Town, phone: Phone) -> None:
    await start_timer(town, phone)
    sweep(town, 21)
    await wake(phone.page)
    await expect(phone.page.get_by_role("heading", name="Have you arrived?")).to_be_focused()
    await phone.page.keyboard.press("Space")
    await expect(phone.page.get_by_role("alertdialog")).to_be_visible()
    assert of_watch(town, phone, "state") == "late"


@pytest.mark.parametrize("opener", ["Options", "Help nearby", "Sign out"])
async def test_the_keyboard_reaches_sos_from_a_dialog(
    town: Town, phone: Phone, opener: str
) -> None:
    page = phone.page
    await set_out(town, phone, "time")
    await phone.tap("More")
    await phone.button(opener).press("Enter")
    await page.get_by_role("dialog").wait_for()
    await tab_to(page, SOS)
    await expect(page.locator(":focus")).to_be_in_viewport(ratio=1)
    await phone.check(f"sos-from-{opener}")
    await page.keyboard.press("Enter")
    await expect(page.locator("#help-state")).to_be_focused()
    await asyncio.to_thread(eventually, lambda: alerts(town, phone))


async def test_the_focus_survives_the_end_of_an_sos(town: Town, phone: Phone) -> None:
    page = phone.page
    settle_in(town, phone.walker)
    await phone.sign_in()
    await page.evaluate("localStorage['saferoute.countdown'] = 0")
    await phone.tap(SOS)
    await phone.button("I am safe").press("Enter")
    await expect(page.get_by_role("heading", name="The alert is over")).to_be_focused()


async def test_the_focus_survives_choosing_a_place_by_touch(town: Town, phone: Phone) -> None:
    page = phone.page
    await page.add_init_script("matchMedia = (q) => ({matches: true, addEventListener() {}})")
    await phone.move(*START)
    await phone.sign_in()
    await page.get_by_role("combobox", name="To").fill("1st")
    await page.locator("#to-list-0").click()
    await expect(page.locator("#to-field")).to_be_focused()


async def test_the_alerts_page_announces_only_new_words_and_keeps_the_focus(
    town: Town, phone: Phone
) -> None:
    page, number = phone.page, settle_in(town, phone.walker)
    town.call("raise_sos", phone.walker, message="blue van")
    await page.goto(town.one(ALARM_LINK, number))
    await phone.button("I’ll help").press("Enter")
    await expect(page.get_by_role("heading", level=1)).to_be_focused()
    await page.evaluate(RECORD_LOGS)
    town.call("raise_sos", phone.walker, message="by the bridge")
    town.one("select tasks.note_reply('twilio', %s, 'Try the laundromat')", number)
    await phone.button("Refresh").press("Enter")
    await expect(page.get_by_text("laundromat")).to_be_visible()
    await expect(phone.button("Refresh")).to_be_focused()
    announced = " ".join(await page.evaluate("announced"))
    assert [word in announced for word in ("van", "bridge", "laundromat")] == [False, True, True]
    await phone.check("announced-words")
