"""The console's map shows the city's closures and help points."""

import io
import json
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta

import pytest
from PIL import Image
from playwright.async_api import Page

from tests.support.served_town import Town

CLOSED, HELP = (0xC1, 0x12, 0x1F), (0x0B, 0x6E, 0x4F)
"""The colours of web/console/map/map-style.js by day."""


@pytest.fixture
def layers(town: Town) -> Iterator[None]:
    """Add a help point, and close a street from 12 to 36 hours from now."""
    starts = datetime.now(UTC) + timedelta(hours=12)
    works = {"starts_at": starts.isoformat(), "ends_at": (starts + timedelta(days=1)).isoformat()}
    features = {
        "closures": {"geom": "POINT(-77.0325 38.902)", "name": "Gas works", **works},
        "help": {"geom": "POINT(-77.033 38.9012)", "name": "Porter", "opening_hours": "24/7"},
    }
    for kind, feature in features.items():
        replace = "select ops.replace_layer('Town', %(kind)s, %(kind)s, %(features)s)"
        town.database.execute(replace, {"kind": kind, "features": json.dumps([feature])})
    yield
    town.database.execute("select ops.remove_layer(city, layer) from ops.layers")


async def wait_for_colours(page: Page, expected: set[tuple[int, int, int]]) -> None:
    """Wait until the map, beside the panel, has these of the two colours."""
    for _ in range(40):
        picture = Image.open(io.BytesIO(await page.screenshot())).convert("RGB")
        beside = picture.crop((picture.width // 2 - 100, 0, picture.width, picture.height))
        shown = {colour for _, colour in beside.getcolors(2**24) or ()} & {CLOSED, HELP}
        if shown == expected:
            return
        await page.wait_for_timeout(250)
    assert shown == expected


@pytest.mark.webgl
@pytest.mark.usefixtures("layers")
async def test_the_map_shows_help_points_and_the_closures_at_the_departure(
    town: Town, page: Page
) -> None:
    await page.emulate_media(reduced_motion="reduce")
    await page.goto(f"{town.api.url}/walk#-77.034,38.9/-77.034,38.903")
    await wait_for_colours(page, {HELP})
    await page.get_by_role("button", name="When").click()
    await page.get_by_label("Day", exact=True).press("ArrowDown")
    await wait_for_colours(page, {HELP, CLOSED})
    await page.get_by_label("Day", exact=True).press("ArrowDown")
    await wait_for_colours(page, {HELP})
