"""A walker with a German account reads no English of ours, on any page."""

import re
import uuid
from collections.abc import Iterator
from typing import Any

import httpx
from playwright.async_api import Page, expect

from api.endpoints.pages.console import CONSOLE, NAMES
from common import languages
from tests.contract.pages.steps import ALARM_LINK, EAST, WEST, code_for, german_account
from tests.support.console import Phone
from tests.support.served_town import PASSWORD, Town
from tests.support.walks import Walk

ENGLISH_WORDS = re.compile(
    r"\b(the|you|your|is|are|not|and|this|with|of|onto|we|has|have|please)\b",
    re.IGNORECASE,
)
# Hidden elements count too, because they are the notices that some other state would show.
ALL_TEXT = """() => {
  const found = [document.title];
  // The dialog for signing in is translated whenever it opens.
  const others = "script, style, noscript, [lang]:not(html), #language, #sign-in:not([open])";
  for (const element of document.body.querySelectorAll("*")) {
    if (element.closest(others)) continue;
    const texts = [...element.childNodes].filter((node) => node instanceof Text);
    found.push(...texts.map(({data}) => data), element.matches("input") ? element.value : "");
    found.push(...["aria-label", "placeholder", "title"].map((name) => element.getAttribute(name)));
  }
  return found.filter(Boolean);
}"""
REASONS = """async (errors) => {
  const script = document.querySelector("script[type=module]").src;
  const {reason} = await import(new URL("../shared/words.js", script));
  return errors.map(reason);
}"""
ERRORS = """
select json_agg(json_build_object('code', code, 'status', http_status, 'message', message))
from core.error_codes
"""


def sentences(texts: Any) -> Iterator[str]:
    if isinstance(texts, dict):
        for each in texts.values():
            yield from sentences(each)
    else:
        yield texts


def all_texts(code: str) -> set[str]:
    return {
        text for name in ("pages", "guidance") for text in sentences(languages.read(name)[code])
    }


def english_in(texts: list[str] | set[str]) -> set[str]:
    """Return the texts that are one of our English ones, or have common English words."""
    only_english = all_texts("en") - all_texts("de") - {"Town"}  # That is the test town's name.
    return {
        text
        for text in texts
        if text.strip() in only_english
        or ENGLISH_WORDS.search(re.sub(r"{\w+}|\S+://\S+", "", text))
    }


async def english_on(page: Page) -> set[str]:
    await expect(page.locator("html")).to_have_attribute("lang", "de")
    return english_in(await page.evaluate(ALL_TEXT))


def invite_in_german(town: Town, walker: Walk) -> tuple[str, str]:
    """Add a contact who agrees, and return the invitation's link and his number."""
    number = f"+4420{uuid.uuid4().int % 10**8:08}"
    contact = {"name": "Ben", "channel": "sms", "address": number, "from_name": "Eva"}
    town.call("add_contact", walker, contact_id=str(uuid.uuid4()), language="de", **contact)
    query = "select parameters ->> 'link' from core.outbound_messages where address = %s"
    link = town.one(query, number)
    httpx.post(town.api.rpc("accept_contact"), json={"token": link.partition("#")[2]})
    return link, number


async def test_no_page_and_no_notice_has_english(town: Town, phone: Phone, other: Phone) -> None:
    page, words = phone.page, languages.read("pages")["de"]
    english = english_in(all_texts("de"))
    email, walker = german_account(town)
    invitation, number = invite_in_german(town, walker)

    # She plans as a guest in English, chooses a route without guidance, and signs in to start.
    await phone.move(*WEST)
    await page.goto("{}/walk#to={},{}".format(phone.url, *EAST))
    await page.locator(".card input").first.press("Space")
    await phone.tap("Start")
    await page.fill("#address", email)
    await page.fill("#password", PASSWORD)
    await page.context.route("**/safe_routes", lambda route: route.abort())
    await page.press("#password", "Enter")
    await expect(page.get_by_role("dialog", name=words["walk"]["lock_title"])).to_be_visible()
    await expect(page.locator("#steps")).to_contain_text(words["walk"]["step_left"])
    english |= await english_on(page)
    await page.context.unroute("**/safe_routes")
    await phone.tap(words["walk"]["start"])
    await expect(page.locator("#way-steps")).to_contain_text("Sie haben Ihr Ziel erreicht")
    await expect(page.locator("#watch-told")).to_contain_text("Ben")
    english |= await english_on(page)
    english |= english_in(await page.evaluate(REASONS, town.one(ERRORS)))

    await page.goto(f"{phone.url}/report")
    for query in ("-77.03, 38.903", "12 4th Street", "10.5, 10.5"):
        async with page.expect_response(
            lambda r, query=query: query in (r.request.post_data or "")
        ):
            await page.locator("#place").fill(query)
        await expect(page.locator("#place-list")).to_contain_text(re.compile("Koordinaten|Nr"))
        english |= await english_on(page)

    seen = {"walk", "report", "operate"}  # The operators' page is only in English.
    for name, loaded in (("contacts", "#people > li"), ("safety", "#end-all")):
        await page.goto(f"{phone.url}/{name}")
        await expect(page.locator(loaded).first).to_be_visible()
        english |= await english_on(page)
        seen.add(name)

    # On another phone, she has forgotten her password.
    await other.page.goto(f"{phone.url}/settings")
    await other.page.locator("#enter").click()
    await other.tap("Forgot your password?")
    await other.page.fill("#address", email)
    await other.tap("Send me a code")
    await expect(other.page.locator("#code")).to_be_focused()
    await other.page.fill("#code", code_for(town, email))
    await other.page.fill("#password", f"{PASSWORD}!")
    await other.page.press("#password", "Enter")
    await expect(other.page.get_by_role("dialog")).to_contain_text(words["console"]["reset_done"])
    await expect(other.page.locator("#place-name")).to_have_value("Zuhause")
    await expect(other.page.locator("#signed-in-as")).to_contain_text("ngemeldet")
    english |= await english_on(other.page)

    journey = town.one("select journey_id from core.watches where user_id = %s", walker.person)
    shared = town.call("share_journey", walker, journey_id=str(journey))["link"]
    town.call("raise_sos", walker, alert_id=str(uuid.uuid4()))
    links = {"contact": invitation, "watch": shared, "alert": town.one(ALARM_LINK, number)}
    links["check-in"] = f"{phone.url}/check-in#{'x' * 43}"
    await page.add_init_script("Object.defineProperty(navigator, 'language', {value: 'de'})")
    for link in links.values():
        async with page.expect_response(lambda r: r.request.resource_type in ("xhr", "fetch")):
            await page.goto(link)
        await expect(page.locator("h1")).not_to_be_empty()
        english |= await english_on(page)
    assert not english, "\n".join(sorted(english))
    assert seen | {"settings", *links} == {*CONSOLE, *NAMES}, "a new page needs a visit here"
