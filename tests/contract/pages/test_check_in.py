"""Browser tests in which a walker responds to a check-in warning, and ends an alarm that was raised
automatically.
"""

from playwright.async_api import Page, expect

from tests.contract.pages.taps import (
    DIALOG,
    double_tap,
)
from tests.support.accessibility import violations
from tests.support.served_town import Town, sign_up, somebody_agrees
from tests.support.walks import Walk


async def test_opening_a_check_in_link_does_not_check_in_until_the_button_is_pressed(
    town: Town, page: Page
) -> None:
    walk = town.walk()
    town.call("watch_journey", walk, journey_id=walk.journey_id, check_in_every="1 hour")
    link = town.one(
        """with late as (
            update core.watches set state = 'late', reason = 'check_in' where journey_id = %s
            returning journey_id, user_id
        ), made as (
            insert into core.check_in_links (digest, user_id, journey_id, expires_at)
            select sha256(%s), user_id, journey_id, now() + interval '1 hour' from late
        )
        select public_url || '/check-in#' from core.site""",
        walk.journey_id,
        b"t" * 43,
    )
    await page.goto(link + "t" * 43)
    await expect(page.get_by_role("heading")).to_have_text("Are you OK?")
    assert not await violations(page)
    assert town.call("my_watch", walk, journey_id=walk.journey_id)["state"] == "late"
    await page.get_by_role("button", name="OK").click()
    await expect(page.get_by_role("status")).to_contain_text("We check on you again at")
    assert town.call("my_watch", walk, journey_id=walk.journey_id)["state"] == "active"

    await page.goto(link.replace("#", "?home#") + "x" * 43)
    await expect(page.get_by_role("alert")).to_contain_text("This link has expired")


async def test_the_console_shows_an_automatically_raised_alert_and_can_end_it(
    town: Town, page: Page
) -> None:
    await page.goto(f"{town.api.url}/contacts")
    await double_tap(page.locator("#enter"), until=DIALOG)
    await sign_up(town, page)
    await expect(page.locator("#seen")).to_have_text("Nobody can see where you are.")
    user_id = town.one("select user_id::text from core.users order by created_at desc limit 1")
    somebody_agrees(town, Walk(person=user_id))
    alert_id = town.one(
        """select core.raise_alert(null, %s, null, 'silence', null, null, null, false, false)
            ->> 'alert_id'""",
        user_id,
    )
    await page.reload()
    await expect(page.locator("#seen")).to_contain_text("so Mum can see where you are.")
    await double_tap(page.locator("#alert-safe"), until="#help[data-state=resolved]")
    await expect(page.locator("#help-state")).to_contain_text("The alert is over")
    assert town.one("select state from core.alerts where alert_id = %s", alert_id) == "resolved"
