"""Browser tests of `/report`: a walker reports an incident, and moderators decide on it."""

import uuid
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
from playwright.async_api import Page, Route, expect

from tests.contract.pages.steps import DECIDE, HOME, START
from tests.support.console import SCREEN, Phone
from tests.support.served_town import Town, open_desk
from tests.support.serving import bearer
from tests.support.walks import Walk

DECISION = "select array[state, reason] from core.incident_reports where report_id = %s"
EARLIER_DECISIONS = """
insert into core.incident_reports (
    report_id, user_id, kind, geom, occurred_at, note, state, decided_at
)
select
    gen_random_uuid(), gen_random_uuid(), 'lights_out', st_point(%s, %s, 4326), now(),
    'Number ' || n, 'accepted', now() - n * interval '1 minute'
from generate_series(1, 50) as n
"""


@pytest.fixture(autouse=True)
def _no_reports_stay(town: Town) -> Iterator[None]:
    yield
    town.database.execute("delete from core.incident_reports")


def report(town: Town, walker: Walk, place: tuple[float, float] = START) -> str:
    """File a report through the API, and return its id."""
    report_id, now = str(uuid.uuid4()), datetime.now(UTC).isoformat()
    what = {"kind": "followed", "lon": place[0], "lat": place[1], "occurred_at": now}
    town.call("report_incident", walker, report_id=report_id, **what)
    return report_id


async def send_and_lose_the_response(phone: Phone) -> None:
    async def lose(route: Route) -> None:
        await route.fetch()
        await route.abort()

    page = phone.page
    await phone.move(*START)
    await phone.sign_in()
    await page.goto(f"{phone.url}/report")
    await page.get_by_label("Somebody followed me").check()
    await page.get_by_label("When").clear()
    await expect(page.locator("#place")).not_to_be_empty()
    await page.route("**/rpc/report_incident", lose)
    await phone.button("Send").click()
    await expect(page.locator("#trouble")).to_contain_text("No connection")
    await page.unroute("**/rpc/report_incident")


async def test_sending_again_after_a_lost_response_files_one_report(phone: Phone) -> None:
    page = phone.page
    await send_and_lose_the_response(phone)
    await phone.button("Send").click()
    await expect(page.locator("#thanks")).to_be_visible()
    await expect(page.locator("#reports strong")).to_have_text(["Somebody followed me"])

    await page.get_by_label("The street lights are out").check()
    await phone.button("Use my location").click()
    await expect(page.locator("#place")).not_to_be_empty()
    await phone.button("Send").click()
    await expect(page.locator("#reports li")).to_have_count(2)


async def test_a_report_that_she_changes_meanwhile_is_neither_lost_nor_doubled(
    phone: Phone,
) -> None:
    page = phone.page
    await send_and_lose_the_response(phone)
    await page.get_by_label("Anything else").fill("He wore a cap.")
    await phone.button("Send").click()
    await expect(page.locator("#trouble")).to_contain_text("had already arrived")
    await expect(page.locator("#reports li")).to_have_count(1)
    await phone.check("report-changed")
    await phone.button("Send").click()
    await expect(page.locator("#reports q")).to_have_text("He wore a cap.")


@pytest.mark.webgl
async def test_her_map_marks_her_own_reports(town: Town, page: Page) -> None:
    phone = Phone(page, town.api.url)
    await page.set_viewport_size(SCREEN)
    town.one(DECIDE, report(town, phone.walker, HOME), "accepted", None)
    town.one(DECIDE, report(town, phone.walker), "refused", "It is made up.")
    town.one(DECIDE, report(town, Walk()), "accepted", None)
    await phone.sign_in()
    await page.goto(f"{phone.url}/report")
    await expect(page.locator(".mark-report")).to_have_count(1)
    await expect(page.locator("#mine")).to_contain_text("Only you see")
    await phone.button("Show on the map").click()
    await expect(page.locator(".mark-report")).to_be_in_viewport(ratio=1)
    await phone.check("report-marked")
    await page.locator("#reports li", has_text="accepted").get_by_text("Withdraw").click()
    await expect(page.get_by_role("dialog")).to_contain_text("You cannot undo this.")
    assert town.one("select count(*) from core.incident_reports where state = 'withdrawn'") == 0
    await page.get_by_role("dialog").get_by_role("button", name="Withdraw").click()
    await expect(page.locator(".mark-report")).to_have_count(0)


async def test_a_stale_list_overrules_no_colleague(town: Town, phone: Phone) -> None:
    page, report_id = phone.page, report(town, Walk())
    await open_desk(town, page, "web_operator")
    await page.goto(f"{phone.url}/report#moderate")
    await phone.button("Accept").wait_for()
    town.one(DECIDE, report_id, "refused", "It is made up.")
    await phone.button("Accept").click()
    await expect(page.get_by_role("alert")).to_contain_text("refused by Kim")
    await expect(page.get_by_text("Nothing is waiting")).to_be_visible()
    assert town.one(DECISION, report_id) == ["refused", "It is made up."]
    await phone.check("moderate-conflict")

    await phone.button("Refused").click()
    await phone.button("Reopen").click()
    await expect(phone.button("Waiting (1)")).to_be_visible()


async def test_a_moderator_reaches_every_report_and_keeps_his_reasons(
    town: Town, phone: Phone
) -> None:
    page, rows = phone.page, phone.page.locator(".incident")
    town.database.execute(EARLIER_DECISIONS, START)
    *_, withdrawn = (report(town, Walk(), HOME) for _ in range(3))
    town.database.execute("update core.incident_reports set note = concat(note, repeat('W', 300))")
    await open_desk(town, page, "web_operator")
    await page.goto(f"{phone.url}/report#moderate")
    place = await rows.first.locator(".soft").first.inner_text()
    await rows.nth(1).get_by_label("Reason").fill("We have asked the city.")
    await rows.first.get_by_role("button", name="Accept").click()
    await expect(rows).to_have_count(2)
    await expect(rows.first.get_by_label("Reason")).to_have_value("We have asked the city.")
    note = await rows.first.locator("q").bounding_box()
    assert note["x"] + note["width"] <= SCREEN["width"]

    town.database.execute("delete from core.incident_reports where report_id = %s", [withdrawn])
    await rows.last.get_by_role("button", name="Accept").click()
    await expect(page.get_by_role("alert")).to_contain_text("meanwhile been withdrawn")

    await phone.button("Accepted").click()
    await expect(page.get_by_text("1 to 50 of 51").first).to_be_visible()
    await expect(rows.first).to_contain_text(place)
    await page.get_by_role("button", name="Next").last.click()
    await expect(rows).to_contain_text(["Number 50"])
    await phone.button("Reopen").click()
    await expect(rows).to_have_count(50)
    await page.get_by_role("link", name="Back to Operate").click()
    await expect(page.locator("#desk")).to_be_visible()


async def test_the_moderators_address_asks_for_a_token(town: Town, phone: Phone) -> None:
    page, field = phone.page, phone.page.get_by_label("Token")
    report(town, Walk())
    await page.goto(f"{phone.url}/report#moderate")
    await expect(page.get_by_role("heading", level=1)).to_have_text("Incident reports")
    await field.fill(phone.walker.headers["Authorization"])
    await field.press("Enter")
    await expect(page.get_by_role("alert")).to_have_text("This token is not an operator's.")
    await phone.check("moderate-token")
    await field.fill(bearer("web_operator", sub=str(uuid.uuid4()))["Authorization"])
    await field.press("Enter")
    await expect(phone.button("Accept")).to_be_visible()

    for fragment, heading in (("", "Report an incident"), ("moderate", "Incident reports")):
        await page.evaluate("fragment => { location.hash = fragment; }", fragment)
        await expect(page.get_by_role("heading", level=1)).to_have_text(heading)

    await page.evaluate("sessionStorage.operator = 'expired'")
    await phone.button("Accepted").click()
    await expect(page.get_by_role("alert")).to_contain_text("not valid")
    await expect(field).to_be_visible()
