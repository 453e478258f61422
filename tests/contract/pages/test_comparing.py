"""Browser tests of what a walker reads before she starts: the routes' cards, and one question."""

import re
from typing import Any

import pytest
from playwright.async_api import expect

from tests.contract.pages.steps import SOS, START, change_routes, settle_in
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town

LESS_CRIME = {"exposure": 100, "advantages": ["less_crime", "less_isolation"]}


async def compare(town: Town, phone: Phone, *detours: dict[str, Any], link: str = "") -> None:
    """Show the shortest route and these detours, which the town is too small to produce."""

    def offer(answer):
        real = answer["features"][-1]
        shortest = {"label": "shortest", "exposure": 400, "isolated_m": 500, "advantages": []}
        labels = ("balanced", "safest")[-len(detours) :]
        others = [{"label": label} | each for label, each in zip(labels, detours, strict=True)]
        common = real["properties"] | {"isolated_m": 200, "cautions": ["isolated"]}
        common["advantages_over_previous"] = []
        features = [real | {"properties": common | each} for each in (shortest, *others)]
        return answer | {"features": features}

    settle_in(town, phone.walker)
    await phone.move(*START)
    await change_routes(phone.page, offer)
    await phone.sign_in()
    await (phone.page.goto(f"{phone.url}/walk#{link}") if link else phone.tap("Home"))
    await expect(phone.page.get_by_role("radio")).to_have_count(len(detours) + 1)


@pytest.mark.parametrize(
    ("detour", "gain"),
    [
        (LESS_CRIME, "75% less reported crime"),
        ({"exposure": 100, "advantages": ["slightly_less_crime"]}, "slightly less reported crime"),
        ({"exposure": 600, "advantages": ["less_isolation"]}, "fewer isolated ways"),
        (
            LESS_CRIME | {"advantages_over_previous": ["less_isolation"]},
            "75% less reported crime, fewer isolated ways",
        ),
        # The server names no advantage if the city's risk is unreliable.
        ({"exposure": 100, "advantages": []}, ""),
    ],
)
async def test_a_card_shows_its_cost_and_only_a_real_gain(
    town: Town, phone: Phone, detour: dict[str, Any], gain: str
) -> None:
    await compare(town, phone, detour)
    cost = r"\d+\smin\s[\d.]+\sk?m\s*"
    await expect(phone.page.locator(".card")).to_have_text(
        [re.compile(rf"^Shortest\s*{cost}$"), re.compile(rf"^Safest\s*{cost}{gain}$")]
    )


@pytest.mark.parametrize("link", ["", "-77.034,38.9/-77.027,38.907"], ids=["home", "two ends"])
@pytest.mark.parametrize(("width", "height"), [(390, 780), (375, 667)])
async def test_the_map_has_half_of_a_phone_while_routes_are_compared(
    town: Town, phone: Phone, width: int, height: int, link: str
) -> None:
    page = phone.page
    await page.set_viewport_size({"width": width, "height": height})
    safest = LESS_CRIME | {"exposure": 50, "advantages_over_previous": ["less_crime"]}
    await compare(town, phone, LESS_CRIME, safest, link=link)
    await expect(page.locator("#plan-told")).to_contain_text("we alert Mum")
    for card in await page.get_by_role("radio").all():
        await card.check()
        whole, sheet = [await page.locator(name).bounding_box() for name in ("#map", "#sheet")]
        assert sheet["y"] - whole["y"] >= height / 2
    for control in (phone.button(SOS), phone.button("Start"), page.locator("#facts .bad")):
        assert await is_in_reach(control)
    await phone.check(f"comparing-{height}")
    await phone.tap("More")
    await page.get_by_label("Tell my contacts when I arrive").check()
    await phone.tap("Ride")


@pytest.mark.parametrize("browser", ["chromium"], indirect=True)
async def test_the_question_about_locking_takes_40_words(town: Town, phone: Phone) -> None:
    await phone.page.set_viewport_size({"width": 375, "height": 667})
    await compare(town, phone, LESS_CRIME)
    await phone.page.context.grant_permissions(["notifications"], origin=phone.url)
    await phone.tap("Start")
    question = phone.page.get_by_role("dialog", name="Will you lock your phone?")
    await expect(question).to_contain_text("Set it up first.")
    assert await is_in_reach(phone.button("Turn on notifications"))
    parts = await question.locator("> :not(.dialog-sos):visible").all_inner_texts()
    assert len(" ".join(parts).split()) <= 40, parts
    answers = await question.locator(".option strong").all_inner_texts()
    assert len({answer.split()[0] for answer in answers}) == 3
    await phone.check("lock")
