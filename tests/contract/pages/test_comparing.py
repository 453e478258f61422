"""Browser tests of what a walker reads before she starts: the routes' cards, and one question."""

import re
from typing import Any

import pytest
from playwright.async_api import expect

from api.endpoints.pages.console import texts
from tests.contract.pages.steps import START, change_routes, settle_in
from tests.support.console import Phone, is_in_reach
from tests.support.served_town import Town

LESS_CRIME = {"exposure": 100, "advantages": ["less_crime", "less_isolation"]}
PHONES = ((390, 844), (390, 750), (375, 667), (320, 640))
ALL_FIT = "all => all.every(one => one.scrollWidth <= one.clientWidth)"
MOST_LINES = """all => Math.max(...all.map(one => Math.round(
  one.offsetHeight / parseFloat(getComputedStyle(one).lineHeight)
)))"""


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


@pytest.mark.parametrize("language", sorted(texts("walk")))
async def test_the_map_has_half_of_a_phone_while_routes_are_compared(
    town: Town, phone: Phone, language: str
) -> None:
    page, words = phone.page, texts("walk")[language]
    await page.add_init_script(
        f"Object.defineProperty(navigator, 'languages', {{value: ['{language}']}})"
    )
    safest = LESS_CRIME | {"exposure": 50, "advantages_over_previous": ["less_crime"]}
    await compare(town, phone, LESS_CRIME, safest, link="-77.034,38.9/-77.027,38.907")
    await expect(page.locator("#plan-told")).to_contain_text("Mum")
    await expect(page.locator("#facts .bad")).to_have_count(2)
    too_small = {}
    for width, height in PHONES:
        await page.set_viewport_size({"width": width, "height": height})
        for card in await page.get_by_role("radio").all():
            await card.press("Space")
            whole, sheet = [await page.locator(name).bounding_box() for name in ("#map", "#sheet")]
            if sheet["y"] - whole["y"] < height / 2:
                too_small[width, height] = sheet["y"] - whole["y"]
        for name in ("#sos", "#start", "#when-button", "#facts .bad >> nth=-1"):
            assert await is_in_reach(page.locator(name)), name
        assert await page.locator("#cards, .card, .actions").evaluate_all(ALL_FIT)
        assert await page.locator(".gain:visible").evaluate_all(MOST_LINES) == 1
        await phone.check(f"comparing-{language}-{width}-{height}")
    assert too_small == {}
    await phone.tap(words["more"])
    await page.get_by_label(words["tell_arrival"]).check()
    await phone.tap(words["mode_ride"])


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
