"""A newcomer plays a walk in the playground of a complete local installation."""

import re
from collections.abc import AsyncIterator
from datetime import UTC, datetime
from pathlib import Path

import httpx
import pytest
from playwright.async_api import Page, expect

from ops.cli.demo.people import PHONES
from tests.support.accessibility import PHONE, assert_accessible
from tests.support.chromium import ONLY_2D, chromium
from tests.support.stack import Stack
from tests.support.waiting import MAX_WAIT_S, wait_for


@pytest.fixture
async def page(stack: Stack) -> AsyncIterator[Page]:
    """The playground, in a browser that may not know its location."""
    async with chromium() as browser:
        page, mistakes = await browser.new_page(timezone_id="Europe/Lisbon"), []
        page.set_default_timeout(MAX_WAIT_S * 1000)
        page.on("pageerror", lambda error: mistakes.append(str(error)))
        await page.add_init_script(ONLY_2D)
        await page.goto(stack.playground)
        yield page
    assert mistakes == []


async def double_the_text_on_a_phone(page: Page) -> None:
    await page.set_viewport_size(PHONE)
    session = await page.context.new_cdp_session(page)
    await session.send("Page.setFontSizes", {"fontSizes": {"standard": 32, "fixed": 26}})
    await expect(page.locator("body")).to_have_css("font-size", "32px")


async def choose(page: Page, choice: str, headline: str) -> None:
    await page.get_by_role("button", name=choice).press("Enter")
    await expect(page.get_by_role("heading", level=1)).to_contain_text(headline)
    await assert_accessible(page)


async def test_a_pilot_has_its_own_name_and_plays_without_sign_ups(
    stack: Stack, page: Page
) -> None:
    with stack.connect("owner", "primary") as owner:
        # Robin has no account yet, unless another test has run before this one.
        owner.execute("update core.branding set name = 'Night <Walks>'")
        owner.execute("update core.sign_ups set state = 'limited', domains = '{example.edu}'")
        owner.commit()
        try:
            await page.reload()
            await expect(page.get_by_role("banner")).to_contain_text("Night <Walks> Playground")
            await choose(page, "Play a walk", "takes the safest way")
            await choose(page, "She arrives", "Robin is home")
        finally:
            owner.execute("update core.branding set name = default")
            owner.execute("update core.sign_ups set state = 'open', domains = '{}'")
            owner.commit()


@pytest.mark.parametrize(("choice", "cause"), [("presses SOS", "sos"), ("is late", "overdue")])
async def test_the_visitor_answers_an_alarm(
    stack: Stack, page: Page, choice: str, cause: str
) -> None:
    if cause == "overdue":
        await double_the_text_on_a_phone(page)
    await choose(page, "Play a walk", "takes the safest way")
    strip = page.get_by_role("region", name="What the platform did")
    await expect(strip).to_contain_text(re.compile(r"api\.record_points\s*primary.* \d+×"))
    await expect(strip).to_contain_text(re.compile(r"core\.journey_points_p[\d_]+_s took"))
    await choose(page, choice, "may need help")
    await page.get_by_role("button", name="Answer as Sam").click()
    await page.frame_locator("iframe").locator("#care").press("Enter")
    await expect(page.get_by_role("heading", name="Sam is helping")).to_be_visible()
    await expect(strip).to_contain_text("api.acknowledge_by_link")
    await assert_accessible(page)
    await choose(page, "she is safe", "Robin is safe")
    newest = """
        select a.cause, a.state, j.ended_at is not null
        from core.alerts as a inner join core.journeys as j using (journey_id)
        where a.acknowledged_at is not null order by a.raised_at desc
    """
    with stack.connect("owner", "primary") as owner:
        assert owner.execute(newest).fetchone() == (cause, "resolved", True)


async def test_the_story_follows_an_alarm_that_sam_closes_and_reopens(page: Page) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    await choose(page, "presses SOS", "may need help")
    await page.get_by_role("button", name="Answer as Sam").click()
    his_page, headline = page.frame_locator("iframe"), page.get_by_role("heading", level=1)
    for buttons, story, his_title in (
        (("#care", "#safe", "#safe_yes"), "Sam says that Robin is safe", "is safe"),
        (("#reopen",), "Robin may need help", "needs help"),
        (("#safe", "#safe_yes"), "Sam says that Robin is safe", "is safe"),
    ):
        for button in buttons:
            await his_page.locator(f"{button}:enabled:visible").press("Enter")
        await expect(headline).to_have_text(story)
        await expect(his_page.get_by_role("heading", level=1)).to_contain_text(his_title)
    await choose(page, "Play a walk", "takes the safest way")
    await expect(page.locator("iframe")).to_have_count(0)
    await choose(page, "She arrives", "Robin is home")


async def test_her_friend_hears_that_she_has_arrived(page: Page) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    await choose(page, "She arrives", "Robin is home")
    await expect(page.get_by_role("log")).to_contain_text("arrived")


async def test_a_code_from_the_outbox_signs_up(stack: Stack, page: Page) -> None:
    auth, who = f"http://127.0.0.1:{stack.ports[3]}/auth", {"phone": "+442079460177"}
    httpx.post(f"{auth}/codes", json=who | {"purpose": "sign_up"}).raise_for_status()
    inbox = f"{stack.playground}/messages?to={who['phone']}"
    [message] = wait_for(lambda: httpx.get(inbox).json(), "the code")
    await expect(page.get_by_role("button", name=f"Copy {message['code']}")).to_be_visible()
    form = who | {"code": message["code"], "password": "correct horse battery"}
    assert httpx.post(f"{auth}/sign-up", json=form).is_success


async def test_peoples_words_stay_text(stack: Stack, page: Page) -> None:
    words = "<b>Meet</b> me at 51.123456, https://other.example/alert#x"
    folder = Path(stack.setting("SAFEROUTE_OUTBOX_DIRECTORY"))
    folder.mkdir(exist_ok=True)
    (folder / "20260101T000000-sms-1.txt").write_text(f"To: +442079460178\n\n{words}\n")
    await expect(page.get_by_text(words)).to_be_visible()
    await expect(page.get_by_text(words).locator("*")).to_have_count(0)


async def test_its_links_lead_to_the_platform(stack: Stack, page: Page) -> None:
    for name in ("Console", "API", "Manual"):
        link = await page.get_by_role("link", name=name, exact=True).get_attribute("href")
        heading = "<strong>Safe Route API</strong>" if name == "API" else "<h1"
        assert heading in httpx.get(link).raise_for_status().text, name
    async with page.expect_popup() as opened:
        await page.get_by_role("link", name="Operate").click()
    desk = await opened.value
    await expect(desk.locator("#postgres .server")).to_have_text(
        [re.compile(each) for each in ("^primary", "^replica.* behind", "^analysts.* behind")]
    )
    await expect(desk.locator("#redis strong")).to_have_text(["master", "replica"] * 3)
    assert desk.url == f"http://127.0.0.1:{stack.ports[3]}/operate", "the token has left the URL"
    await desk.get_by_role("heading", name="Limits").click()
    await double_the_text_on_a_phone(desk)
    await assert_accessible(desk)


def use_link(stack: Stack, to: str, path: str, function: str, since: str = "", **more: str) -> None:
    """Call a function with the token of the newest link to `path` that `to` got after `since`."""

    def links() -> list[str]:
        messages = httpx.get(f"{stack.playground}/messages", params={"to": to}).json()
        new = [each for each in messages if each["written_at"] > since]
        return [link for each in new for link in each["links"] if f"/{path}#" in link]

    body = {"token": wait_for(links, "the link")[0].partition("#")[2]} | more
    httpx.post(f"{stack.playground}/rpc/{function}", json=body).raise_for_status()


async def test_the_story_names_the_contact_who_helps(stack: Stack, page: Page) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    since = datetime.now(UTC).isoformat()
    await choose(page, "presses SOS", "may need help")
    use_link(stack, "Alex@wexbourne.org", "alert", "acknowledge_by_link", since)
    await expect(page.get_by_role("heading", level=1)).to_have_text("Alex is helping")
    await choose(page, "she is safe", "Robin is safe")


async def test_the_story_goes_on_after_sam_has_withdrawn(stack: Stack, page: Page) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    use_link(stack, PHONES["Sam"], "contact", "withdraw_contact")
    await choose(page, "She arrives", "Robin is home")
    await choose(page, "Play a walk", "takes the safest way")
    await choose(page, "presses SOS", "may need help")
    await expect(page.get_by_role("button", name="Answer as Sam")).to_be_enabled()
    await choose(page, "she is safe", "Robin is safe")


@pytest.mark.parametrize("answer", ["more_time", "help"])
async def test_the_story_follows_her_own_answer(stack: Stack, page: Page, answer: str) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    since = datetime.now(UTC).isoformat()
    await page.get_by_role("button", name="is late").press("Enter")
    use_link(stack, PHONES["Robin"], "check-in", "check_in_by_link", since, answer=answer)
    if answer == "help":
        await choose(page, "she is safe", "Robin is safe")
    else:
        await expect(page.get_by_role("heading", level=1)).to_have_text("Robin is home")


@pytest.mark.servers
async def test_stopping_the_platform_ends_the_story(stack: Stack, page: Page) -> None:
    await choose(page, "Play a walk", "takes the safest way")
    await choose(page, "presses SOS", "may need help")
    stack.run("down")
    stack.up()
    newest = "select state from core.alerts where journey_id is not null order by raised_at desc"
    with stack.connect("owner", "primary") as owner:
        assert owner.execute(newest).fetchone() == ("resolved",)
