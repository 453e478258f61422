"""Whatever she does in two tabs and on a laptop, every page agrees with the server."""

import asyncio
import random
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import UTC, datetime

import httpx
from playwright.async_api import Page, Route, expect

from tests.contract.pages.steps import START, TIMER, end_alert, settle_in, wake
from tests.contract.people.person import PASSWORD, Person
from tests.support.console import Phone, sign_in_by_dialog
from tests.support.served_town import Town, somebody_agrees
from tests.support.waiting import eventually
from tests.support.walks import Walk

SEED, ROUNDS = 1, 2
# The polls of every ten seconds are off, so that a page must follow a change when it happens.
PREPARE = """{
  for (const name of ["setInterval", "setTimeout"]) {
    const schedule = window[name];
    window[name] = (work, ms, ...more) =>
      ms === 10000 && !more.length ? 0 : schedule(work, ms, ...more);
  }
  localStorage["saferoute.countdown"] = 0;
}"""
CODE = "1234"
IS_SEEN_BY_REMOVED = """
select count(*) > 0 from core.alerts as a, core.alert_recipients as r
where a.user_id = %s and r.alert_id = a.alert_id and r.contact_id = %s
    and core.is_unsettled(a.ended_at, a.provisional_until)
    and core.has_consent(a.alert_id, r.contact_id, null, r.address)
"""
IS_SILENT = "select bool_or(is_silent) from core.alerts where user_id = %s and ended_at is null"
LINK_WORKS = """
select count(*) from core.journey_shares
where digest = sha256(convert_to(%s, 'UTF8')) and revoked_at is null
"""
# No worker runs here. After a minute, the page would rightly say that the SOS has reached nobody.
SEND_MESSAGES = """
update core.alert_deliveries set state = 'sent', sent_at = now()
where user_id = %s and state = 'queued' and due_at <= now()
"""
EVERYTHING = "document.querySelector('main').textContent + JSON.stringify(localStorage)"
FORGET_CODE = "delete from core.alert_settings where user_id = %s"
# A hidden tab leaves the browser's one stream to the other.
HIDE = """() => {
  Object.defineProperty(document, "hidden", {value: true, configurable: true});
  document.dispatchEvent(new Event("visibilitychange"));
}"""
OPEN_DIALOG = "dialog[open]"


@dataclass
class Evening:
    """A walker's phone with /walk and /contacts in two tabs, and her laptop with /contacts
    and /safety.
    """

    town: Town
    phone: Phone
    contacts: Page
    laptop: Page
    safety: Page
    address: str
    chance: random.Random

    @property
    def tabs(self) -> list[Page]:
        return [self.phone.page, self.contacts]

    @property
    def pages(self) -> list[Page]:
        return [*self.tabs, self.laptop]

    def ask(self, function: str):
        return self.town.call(function, self.phone.walker)

    def is_silent(self) -> bool | None:
        """Return whether her open alert is silent, or None if she has none."""
        return self.town.one(IS_SILENT, self.phone.walker.person)

    async def return_to(self, *pages: Page) -> None:
        for page in pages:
            await wake(page)
        await wake(self.safety)

    async def return_to_other_device(self, used: Page) -> None:
        await self.return_to(*(self.tabs if used is self.laptop else [self.laptop]))

    async def sign_in(self, page: Page) -> None:
        await sign_in_by_dialog(page, self.address, PASSWORD)

    async def tap_start(self) -> None:
        await self.phone.button(TIMER).press("Enter")
        await self.phone.page.get_by_label("Minutes from now").wait_for()
        await self.phone.button("Start").press("Enter")

    async def start(self) -> None:
        if not self.ask("my_watches"):
            await self.tap_start()
            await expect(self.phone.page.locator("#watch-times")).to_be_visible()
            await self.return_to(self.laptop)

    async def share(self) -> None:
        await self.start()
        button = self.phone.page.locator("#share")
        await button.press("Enter")
        await expect(button).not_to_have_attribute("aria-disabled", "true")
        await expect(self.phone.page.locator("#link")).to_be_visible()
        await self.return_to(self.laptop)

    async def revoke(self) -> None:
        await self.share()
        await self.assert_agreement()
        page = self.chance.choice([self.contacts, self.laptop])
        async with page.expect_response("**/revoke_share"):
            await page.locator("#links button").first.press("Enter")
        await self.return_to_other_device(page)

    async def press(self, button: str) -> Page:
        page = self.chance.choice(self.pages)
        async with page.expect_response("**/raise_sos"):
            await page.press(button, "Enter")
        await self.return_to_other_device(page)
        return page

    async def sos(self) -> None:
        was_silent = self.is_silent()
        page = await self.press("#sos")
        assert self.is_silent() or not was_silent
        # The button is hidden until the page has read the answer. A key press would not wait.
        await page.click("#help-close")

    async def silent_sos(self) -> None:
        await self.press("#silent-sos")
        assert self.is_silent()

    async def close_by_contact(self) -> None:
        if self.is_silent() is not None:
            end_alert(self.town, self.phone.walker, "resolved", "contact")
            await self.return_to(*self.pages)

    def end_alerts(self, **more: str) -> None:
        """Without the time of her tap, this would count as a repeat, and leave an alert open."""
        said_at = datetime.now(UTC).isoformat()
        self.town.call("end_all_alerts", self.phone.walker, said_at=said_at, **more)
        assert self.is_silent() is None

    async def say_safe(self) -> None:
        self.end_alerts()
        await self.return_to(*self.pages)

    async def go_offline(self) -> None:
        """While the phone has no network, her links are revoked and a tracker raises an SOS."""
        await self.contacts.context.set_offline(True)
        for share in self.ask("who_can_see_me")["shares"]:
            self.town.call("revoke_share", self.phone.walker, share_id=share["share_id"])
        self.town.call("raise_sos", self.phone.walker, silent=self.chance.random() < 0.5)
        await expect(self.contacts.locator("#seen")).not_to_contain_text("Nobody")
        await self.contacts.context.set_offline(False)
        await self.return_to(self.laptop)

    async def press_on_bad_network(self, answer: Callable[[Route], Awaitable[None]]) -> None:
        """Her SOS waits while `answer` plays the network, and arrives afterwards."""
        await self.say_safe()
        await self.assert_agreement()
        page, network = self.chance.choice(self.tabs), self.contacts.context
        await network.route("**/rpc/*", answer)
        await page.press("#sos", "Enter")
        await expect(page.locator("#help-text")).to_be_visible()
        await network.unroute("**/rpc/*", answer)
        await page.reload()
        await asyncio.to_thread(eventually, lambda: self.is_silent() is not None)
        await self.return_to(*self.pages)

    async def silent_network(self) -> None:
        await self.press_on_bad_network(lambda _route: asyncio.sleep(0))

    async def answer_503(self) -> None:
        await self.press_on_bad_network(lambda route: route.fulfill(status=503, body="Down"))

    async def break_stream(self) -> None:
        """The laptop's stream breaks and comes back. It then follows a change by itself."""
        await self.laptop.route("**/live/events?*", lambda route: route.abort(), times=1)
        async with self.laptop.expect_response("**/live/events?*"):
            await self.safety.evaluate(HIDE)
            await wake(self.laptop)
        somebody_agrees(self.town, self.phone.walker)
        await expect(self.laptop.locator("#people li")).to_have_count(len(self.ask("my_contacts")))
        await self.safety.evaluate("delete document.hidden")
        await self.return_to(*self.tabs)

    async def reload_before_answer(self) -> None:
        """She reloads after the server has started her timer, and before its answer arrives."""
        page, is_watched = self.phone.page, asyncio.Event()

        async def withhold(route: Route) -> None:
            await route.fetch()
            is_watched.set()

        for watch in self.ask("my_watches"):
            self.town.call("end_journey", self.phone.walker, journey_id=watch["journey_id"])
        await self.return_to(*self.pages)
        await self.assert_agreement()
        await page.route("**/rpc/watch_journey", withhold, times=1)
        await self.tap_start()
        await is_watched.wait()
        await page.reload()
        await expect(page.locator("#watch-state")).to_contain_text("you can lock your phone")
        await self.return_to(self.contacts, self.laptop)

    async def remove_after_close(self) -> None:
        """She has a code, and removes a contact who can still reopen the alert that he closed."""
        walker, page = self.phone.walker, self.chance.choice([self.contacts, self.laptop])
        await self.say_safe()
        somebody_agrees(self.town, walker)
        him = self.ask("my_contacts")[-1]["contact_id"]
        self.town.call("set_alert_settings", walker, cancel_code=CODE)
        self.ask("raise_sos")
        # A page that heard of the alert only after its end would announce that end at any moment.
        await self.return_to(*self.pages)
        await self.assert_agreement()
        await self.close_by_contact()
        await self.assert_agreement()
        assert self.town.one(IS_SEEN_BY_REMOVED, walker.person, him)
        await page.get_by_role("button", name="Remove: Mum").last.press("Enter")
        dialog = page.locator(f"{OPEN_DIALOG}:not(#help)")
        await expect(dialog).to_be_visible()
        for field in await dialog.get_by_label("code").all():
            await field.fill(CODE)
        await dialog.get_by_role("button", name="Remove", exact=True).press("Enter")
        await expect(dialog).to_be_hidden()
        assert not self.town.one(IS_SEEN_BY_REMOVED, walker.person, him)
        self.end_alerts(code=CODE)
        self.town.database.execute(FORGET_CODE, [walker.person])
        await self.return_to(*self.pages)

    async def sign_in_elsewhere(self) -> None:
        given = {"phone": self.address, "password": PASSWORD}
        httpx.post(f"{self.phone.url}/auth/sign-in", json=given).raise_for_status()
        await self.return_to(self.laptop)

    async def reload(self) -> None:
        await self.chance.choice(self.pages).reload()

    async def sign_out(self) -> None:
        page = self.chance.choice(self.tabs)
        questions = {
            "Sign out": self.ask("who_can_see_me")["alerts"],
            "End the walk and sign out": self.ask("my_watches"),
        }
        await page.press("#account", "Enter")
        for answer in (answer for answer, is_asked in questions.items() if is_asked):
            dialog = page.locator(f"{OPEN_DIALOG}:not(#help)")
            await dialog.get_by_role("button", name=answer, exact=True).press("Enter")
        for tab in self.tabs:
            await expect(tab.locator("#account")).to_have_text("Sign in")
            await expect(tab.locator(f"#alert-bar:visible, {OPEN_DIALOG}")).to_have_count(0)
            left = await tab.evaluate(EVERYTHING)
            assert [word for word in ("Mum", "+44", '"Home"', "alert_id") if word in left] == []
        await self.sign_in(self.chance.choice(self.tabs))
        await self.return_to(self.laptop)

    async def assert_agreement(self) -> None:
        self.town.database.execute(SEND_MESSAGES, [self.phone.walker.person])
        walk, seen = self.phone.page, self.ask("who_can_see_me")
        is_walking = bool(self.ask("my_watches"))
        for page in self.pages:
            await expect(page.locator("#account")).to_have_text("Sign out")
            await expect(page.locator("#alert-bar")).to_be_visible(visible=bool(seen["alerts"]))
            if self.is_silent():
                await expect(page.locator(OPEN_DIALOG)).to_have_count(0)
            # The end of an alert is announced in a dialog, which she closes.
            await page.evaluate("document.getElementById('help').close()")
        await expect(walk.locator("#under-way")).to_be_visible(visible=is_walking)
        for page in (self.contacts, self.laptop):
            bar = page.locator("#walk-bar:visible", has_text="Timer")
            await expect(bar).to_have_count(int(is_walking))
            await expect(page.locator("#links li")).to_have_count(len(seen["shares"]))
            openings = {
                "An alert": seen["alerts"],
                "A contact whom you remove": seen["removal_needs_code"],
                "Anyone": seen["shares"],
            }
            who = next((words for words, is_true in openings.items() if is_true), "Nobody")
            await expect(page.locator("#seen")).to_contain_text(who)
            await expect(page.locator("#people li")).to_have_count(len(self.ask("my_contacts")))
        items = self.ask("safety_check")["items"]
        await expect(self.safety.locator("#lists li")).to_have_count(len(items))
        token = (await walk.input_value("#link")).partition("#")[2].partition("&")[0]
        if not self.town.one(LINK_WORKS, token):
            await expect(walk.locator("#link")).to_be_hidden()


async def test_every_page_agrees_with_the_server(town: Town, phone: Phone, other: Phone) -> None:
    with httpx.Client(base_url=town.api.url) as client:
        her = Person(client, town.database)
        phone.walker = Walk(person=her.sign_up()["user_id"])
    settle_in(town, phone.walker)
    for device in (phone, other):
        await device.page.context.add_init_script(PREPARE)
        await device.move(*START)
    contacts, chance = await phone.page.context.new_page(), random.Random(SEED)
    safety = await other.page.context.new_page()
    evening = Evening(town, phone, contacts, other.page, safety, her.phone, chance)
    for page, path in zip(evening.pages, ("walk", "contacts", "contacts"), strict=True):
        await page.goto(f"{phone.url}/{path}")
    await evening.sign_in(phone.page)
    await evening.sign_in(other.page)
    await safety.goto(f"{phone.url}/safety")

    steps = [
        *(evening.start, evening.share, evening.revoke, evening.sos, evening.silent_sos),
        *(evening.close_by_contact, evening.say_safe, evening.go_offline, evening.reload),
        *(evening.silent_network, evening.answer_503, evening.break_stream),
        *(evening.reload_before_answer, evening.remove_after_close),
        *(evening.sign_in_elsewhere, evening.sign_out),
    ]
    for _ in range(ROUNDS):
        for step in chance.sample(steps, len(steps)):
            print(step.__name__)
            await step()
            await evening.assert_agreement()
