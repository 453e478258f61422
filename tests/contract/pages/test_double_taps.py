"""Browser tests in which buttons are tapped twice, and the second tap must press nothing."""

import uuid
from dataclasses import dataclass, field

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    ALARM_LINK,
    SOS,
    START,
    TIMER,
    alerts,
    fall_asleep,
    of_watch,
    set_out,
    settle_in,
    start_timer,
    sweep,
    wake,
)
from tests.support.console import Phone
from tests.support.served_town import Town

# From the next tap until release(), this records what is pressed, and holds back the timers of 0.3
# to 1 s. release() runs them at once, which saves the test from waiting.
HOLD_TIME = """() => {
  const [pressed, held, start] = [[], [], setTimeout];
  const record = ({target, x, y}) => {
    const control = target.closest("a, button, label");
    if (control) pressed.push(control.ariaLabel ?? control.textContent);
    window.spot = [x, y];
  };
  const hold = (run, ms, ...rest) => ms > 300 && ms <= 1000
    ? -held.push(() => run(...rest)) : start(run, ms, ...rest);
  addEventListener("mouseup", () => { window.setTimeout = hold; }, {once: true});
  document.addEventListener("click", record, true);
  window.release = () => {
    window.setTimeout = start;
    document.removeEventListener("click", record, true);
    held.forEach((run) => run());
    return pressed;
  };
}"""
OFFERED = """() => [...document.querySelectorAll("main button, dialog button")]
  .filter((button) => button.checkVisibility({visibilityProperty: true}) && !button.disabled)
  .map((button) => button.ariaLabel ?? button.textContent)"""
DIALOG = "dialog[open]"
STEPPERS = ("Earlier", "Later")


@dataclass
class ShakyHand:
    """Taps twice on one spot, within 0.3 s by the page's timers, however busy the machine is."""

    phone: Phone
    offered: set[str] = field(default_factory=set)
    tapped: set[str] = field(default_factory=set)

    async def tap(self, *names: str, until: str) -> None:
        """Tap each button, and again once the next is there. `until` selects the last outcome."""
        page = self.phone.page
        buttons = [self.phone.button(name).first for name in names]
        outcomes = [*buttons[1:], page.locator(until)]
        for name, button, outcome in zip(names, buttons, outcomes, strict=True):
            await button.wait_for()
            self.offered.update(await page.evaluate(OFFERED))
            await page.evaluate(HOLD_TIME)
            box = await button.bounding_box()
            await button.click(position={"x": box["width"] * 0.85, "y": box["height"] / 2})
            await outcome.wait_for()
            await page.mouse.click(*await page.evaluate("spot"))
            assert await page.evaluate("release()") == [name] * (1 + (name in STEPPERS))
            self.tapped.add(name)

    @property
    def untapped(self) -> set[str]:
        return self.offered - self.tapped


@pytest.fixture
def hand(phone: Phone) -> ShakyHand:
    return ShakyHand(phone)


async def test_planning_and_walking(town: Town, phone: Phone, hand: ShakyHand) -> None:
    settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await hand.tap("Ride", TIMER, *STEPPERS, "Walk", "Home", until="#found")
    await hand.tap("More", "Change", "Not now", "Use my location", until="#start:enabled")
    await hand.tap("Clear the destination", "Home", "Start", "Not now", "Start", until=DIALOG)
    await hand.tap("Start", "+10 min", "Change", "Done", "Share", until="#link")
    await hand.tap("Speak the directions", "Help nearby", "Close", "More", until="#stop")
    await hand.tap("Note for an alarm", "Done", "By arrival time", "Not now", until="#stop")
    await hand.tap("I’m on a bus or in a taxi", "Done", "More", "I’m walking again", until="#turn")
    await hand.tap("Sign out", "Keep walking", "I’ve arrived", "Keep walking", until="#turn")
    assert (of_watch(town, phone, "array_agg(state)"), alerts(town, phone)) == (["active"], [])
    await hand.tap("More", "End the walk", TIMER, "Start", "I’m home", until=DIALOG)
    await hand.tap("End the walk anyway", TIMER, "Start", until="#watch-times")
    await hand.tap("Sign out", "End the walk and sign out", until="#account:text('Sign in')")
    assert hand.untapped == set()


async def test_a_warning_and_an_sos(town: Town, phone: Phone, hand: ShakyHand) -> None:
    town.call("set_alert_settings", phone.walker, countdown_s=60)
    await start_timer(town, phone)
    await hand.tap("Change", "Not now", SOS, until="#help-count")
    await hand.tap("Cancel SOS", "Close", until="#arrived")
    for minutes, answer in ((21, "Not yet"), (31, "Close"), (37, "Send SOS")):
        sweep(town, minutes)
        await wake(phone.page)
        await hand.tap(answer, until="body:not(:has(#warning[open]))")
    await expect(phone.page.locator("#help")).to_contain_text("lerting your contacts")
    assert (len(alerts(town, phone)), of_watch(town, phone, "ended_at")) == (2, None)


async def test_the_next_row_of_a_list_stays(town: Town, phone: Phone, hand: ShakyHand) -> None:
    for name in ("Gym", "Work"):
        place = {"place_id": str(uuid.uuid4()), "name": name, "lon": START[0], "lat": START[1]}
        town.call("save_place", phone.walker, **place)
    await phone.sign_in()
    await phone.page.goto(f"{phone.url}/settings")
    await hand.tap("Remove: Gym", until="main:not(:has-text('Gym'))")
    assert [place["name"] for place in town.call("my_places", phone.walker)] == ["Work"]


async def test_her_contacts_and_a_drill(town: Town, phone: Phone, hand: ShakyHand) -> None:
    settle_in(town, phone.walker)
    await phone.move(*START)
    await phone.sign_in()
    await phone.page.goto(f"{phone.url}/contacts")
    await hand.tap("Remove: Mum", "Not now", "Send a test alert", until="#help-safe")
    await hand.tap("I am safe", until="#help[data-state=resolved]")
    await hand.tap("Close", "Send the invitation", "Remove: Mum", "Remove", until="#nobody")
    assert (alerts(town, phone), hand.untapped) == (["resolved"], {"Help nearby"})


async def test_the_pages_of_a_contact(town: Town, phone: Phone, hand: ShakyHand) -> None:
    link, number = town.invite(phone.walker)
    await phone.page.goto(link)
    await hand.tap("No, thanks", until="text=You have said no")
    await hand.tap("I agree", "Withdraw", "I agree", until="#withdraw")
    town.call("raise_sos", phone.walker, lon=START[0], lat=START[1])
    await phone.page.goto(town.one(ALARM_LINK, number))
    await hand.tap("Refresh", "I’ll help", until="text=You are responding")
    safe = "I reached them, they are safe"
    await hand.tap(safe, "No, keep it open", safe, until="#question")
    assert alerts(town, phone) == ["acknowledged"]
    await hand.tap("Yes, close the alarm", until=".banner.good")
    assert hand.untapped == set()


async def test_the_page_of_a_warning(town: Town, phone: Phone, hand: ShakyHand) -> None:
    await fall_asleep(town, phone, "arrival_due", 28)
    await hand.tap("I need more time", "I’m OK", "I need help", until=".banner.alarm")
    assert (of_watch(town, phone, "ended_at"), alerts(town, phone)) == (None, ["active"])


async def test_sos_works_at_once_after_another_tap(town: Town, phone: Phone) -> None:
    await set_out(town, phone, "time")
    box = await phone.button(SOS).bounding_box()
    await phone.tap("Change")
    await phone.page.evaluate(HOLD_TIME)
    await phone.button("Not now").click(position={"x": 300, "y": 45})
    async with phone.page.expect_request("**/raise_sos"):
        await phone.page.mouse.click(box["x"] + box["width"] / 2, box["y"] + 5)
