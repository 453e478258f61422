"""Double taps, which assert that the second tap presses nothing."""

from playwright.async_api import Locator

from tests.support.console import Phone, is_in_reach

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
HOLD_FROM_START = f"({HOLD_TIME})(); dispatchEvent(new Event('mouseup'))"
DIALOG = "dialog[open]"
NO_DIALOG = "body:not(:has(dialog[open]))"


async def double_tap(button: Locator, until: str | Locator, presses: int = 1) -> None:
    """Tap a button, and the same spot again once `until` is visible.

    By the page's timers the taps are within 0.3 s, however busy the machine is.
    """
    page = button.page
    await button.wait_for()
    name = await button.evaluate("button => button.ariaLabel ?? button.textContent")
    await page.evaluate(HOLD_TIME)
    box = await button.bounding_box()
    await button.click(position={"x": box["width"] * 0.85, "y": box["height"] / 2})
    await (page.locator(until) if isinstance(until, str) else until).wait_for()
    await page.mouse.click(*await page.evaluate("spot"))
    pressed = await page.evaluate("release()")
    assert pressed == [name] * presses, f"two taps on {name!r} pressed {pressed}"


async def tap_twice(phone: Phone, name: str, until: str | Locator) -> None:
    """Double-tap a button, after asserting that it is visible without scrolling."""
    assert await is_in_reach(phone.button(name)), name
    await double_tap(phone.button(name), until)


async def double_tap_across_pages(button: Locator, until: str) -> None:
    """Tap a button that loads a page, and the same spot again once that page shows `until`.

    Every later page holds its timers too, so this must be the test's last navigation.
    """
    page = button.page
    await page.add_init_script(HOLD_FROM_START)
    await button.hover()
    box = await button.bounding_box()
    spot = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
    async with page.expect_event("domcontentloaded"):
        await page.mouse.click(*spot)
    await page.locator(until).wait_for()
    await page.mouse.click(*spot)
    pressed = await page.evaluate("release()")
    assert pressed == [], f"the second tap pressed {pressed}"
