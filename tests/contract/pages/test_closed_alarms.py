"""Browser tests of what the pages show after a contact has closed an alarm, or cannot help."""

import re

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import (
    ALARM_LINK,
    SOS,
    change_watch,
    end_alert,
    fall_asleep,
    of_watch,
    set_out,
    settle_in,
    sweep,
    wake,
)
from tests.support.console import Phone
from tests.support.served_town import Town
from tests.support.walks import Walk

UNWATCHED = "We no longer watch your walk."


def close_alarm(town: Town, walker: Walk, outcome: str) -> None:
    change_watch(town, walker, "concern", "overdue")
    for event in ("silent_grace_over", "alert_raised", outcome):
        change_watch(town, walker, event)


def set_times(town: Town, walker: Walk, arrival: str, check_in: str | None = None) -> None:
    """Make the walk an hour old, with its deadlines at these intervals from now."""
    town.database.execute(
        "update core.watches set starts_at = now() - interval '1 hour', checked_in_at = null,"
        " expected_at = now() + %s::interval, check_in_every = interval '1 hour' + %s::interval"
        " where user_id = %s",
        [arrival, check_in, walker.person],
    )


async def test_her_link_leads_to_a_timer(town: Town, phone: Phone) -> None:
    page = phone.page
    await fall_asleep(town, phone, "arrival_due", 28, 34, 40)
    set_times(town, phone.walker, "-10 min")
    end_alert(town, phone.walker, "resolved", "contact")
    sweep(town, 42)
    assert of_watch(town, phone, "reason") == "alert_closed"
    await page.reload()
    await expect(page.locator(".banner.caution")).to_have_text(UNWATCHED)
    await expect(page.get_by_role("button")).to_have_text(["I need help"])
    await phone.check("unwatched-link")
    await page.get_by_role("link", name="Start a timer").click()
    await expect(page.locator("#ended:not(.fine)")).to_contain_text(UNWATCHED)
    await expect(page.get_by_label("Minutes from now")).to_be_visible()
    await phone.check("unwatched-timer")
    await phone.tap("Start")
    await expect(page.locator("#watch-times")).to_be_visible()
    assert of_watch(town, phone, "array_agg(state order by state)") == ["active", "ended"]


@pytest.mark.parametrize(("path", "offer"), [("walk", "#offer-timer"), ("report", "#walk-bar")])
async def test_the_console_offers_a_timer(town: Town, phone: Phone, path: str, offer: str) -> None:
    await set_out(town, phone, "time")
    await phone.page.goto(f"{phone.url}/{path}")
    close_alarm(town, phone.walker, "alert_closed")
    await wake(phone.page)
    await expect(phone.page.get_by_text(UNWATCHED)).to_be_visible()
    await phone.check(f"unwatched-{path}")
    await phone.page.locator(offer).click()
    await expect(phone.page.get_by_label("Minutes from now")).to_be_visible()


async def test_the_shared_page_claims_no_end_of_the_walk(town: Town, phone: Phone) -> None:
    walk = town.walk()
    town.call("watch_journey", walk, journey_id=walk.journey_id)
    link = town.share(walk)["link"]
    close_alarm(town, walk, "alert_closed")
    await phone.page.goto(link)
    await expect(phone.page.locator(".banner.caution")).to_contain_text("no longer watched")
    await expect(phone.page.locator("#arrival")).to_be_hidden()


async def test_only_the_deadline_that_stays_is_shown(town: Town, phone: Phone) -> None:
    await set_out(town, phone, "time")
    close_alarm(town, phone.walker, "alert_closed_early")
    for arrival, check_in, left in (
        ("-10 min", "45 min", "4[456]"),
        ("55 min", "-10 min", "5[456]"),
    ):
        set_times(town, phone.walker, arrival, check_in)
        await wake(phone.page)
        await expect(phone.page.locator("#deadline-left")).to_contain_text(re.compile(left))
        await expect(phone.page.get_by_role("alertdialog")).to_be_hidden()


async def test_a_helper_who_declines_is_no_longer_shown(town: Town, phone: Phone) -> None:
    number = settle_in(town, phone.walker)
    await phone.sign_in()
    await phone.page.evaluate("localStorage['saferoute.countdown'] = 0")
    async with phone.page.expect_response("**/raise_sos"):
        await phone.tap(SOS)
    town.one(ALARM_LINK, number)
    reply = "select tasks.note_reply('twilio', %s, %s) ->> 'result'"
    assert town.one(reply, number, "OK") == "acknowledged"
    await expect(phone.page.locator("#help")).to_contain_text("Mum will help you")
    assert town.one(reply, number, "I can't") == "declined"
    await expect(phone.page.locator("#help")).not_to_contain_text("will help")


async def test_a_page_shows_what_a_contact_wrote_and_notices_a_reopening(
    town: Town, phone: Phone
) -> None:
    number, page = settle_in(town, phone.walker), phone.page
    town.call("raise_sos", phone.walker, message="blue van", silent=True)
    link, reply = town.one(ALARM_LINK, number), "select tasks.note_reply('twilio', %s, %s)"
    town.one(reply, number, "<b>I have her keys</b>")
    end_alert(town, phone.walker, "resolved", "contact")
    await page.goto(link)
    await expect(page.locator("#contact-messages")).to_contain_text("You: <b>I have her keys</b>")
    await phone.check("closed-by-a-contact")
    town.one(reply, number, "NOT SAFE")
    await expect(page.locator(".banner.alarm")).to_be_visible(timeout=15_000)
    await expect(page.locator("#next")).to_contain_text("Do NOT call")
    await phone.check("reopened")
