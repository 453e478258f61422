"""Read the street crimes of a city from the API of data.police.uk."""

import time
from collections.abc import Iterator
from functools import partial
from typing import Any

from ops.loading.feeds.datasets import Ask, Box, Dataset, Part, Row
from ops.loading.feeds.months import RECENT
from ops.loading.feeds.web import PASSING, FeedError

PAUSE_S = 0.25
"""The pause between requests. The documented limit is 15 a second, but clients have met it at 5."""
_MONTHS = 12
_WHOLE_EVERY_DAYS = 91  # The data change only once a month.
_TOO_MANY = 503
_SMALLEST_DEGREES = 0.005
_COLUMNS = ("Crime ID", "Month", "Reported by", "Longitude", "Latitude", "Crime type")


def read(ask: Ask) -> list[Dataset]:
    """Return the last twelve months within the city's bounds, with the columns of the archive."""
    if ask.where:
        raise FeedError("data.police.uk cannot filter rows: leave out --where")
    api = f"{ask.parts['site']}/api"
    months = sorted(each["date"] for each in ask.web.get(f"{api}/crimes-street-dates"))[-_MONTHS:]
    names = {each["url"]: each["name"] for each in ask.web.get(f"{api}/crime-categories")}

    def rows(*chosen: str) -> Iterator[Row]:
        for month in chosen:
            seen = set()  # A crime on the border of two areas is sent with both.
            for crime in _crimes(ask, f"{api}/crimes-street/all-crime", month, ask.box):
                if crime["id"] not in seen:
                    seen.add(crime["id"])
                    yield _row(crime, names)

    parts = [
        Part(f"{month} {list(ask.box)}", partial(rows, month), None, month in months[-RECENT:])
        for month in months
    ]
    whole = partial(rows, *months)
    return [Dataset(_COLUMNS, whole, None, parts[-1].name, parts.copy, _WHOLE_EVERY_DAYS)]


def _row(crime: dict[str, Any], names: dict[str, str]) -> Row:
    place = crime["location"] or {}
    values = (
        crime["persistent_id"],
        crime["month"],
        "British Transport Police" if crime["location_type"] == "BTP" else "",
        place.get("longitude"),
        place.get("latitude"),
        names.get(crime["category"], crime["category"]),
    )
    return dict(zip(_COLUMNS, values, strict=True))


def _crimes(ask: Ask, url: str, month: str, box: Box) -> Iterator[dict[str, Any]]:
    """Yield a month's crimes. Status 503 means over 10,000 of them, so the box is then halved."""
    west, south, east, north = box
    corners = ((south, west), (south, east), (north, east), (north, west))
    query = {"date": month, "poly": ":".join(f"{lat:.6f},{lon:.6f}" for lat, lon in corners)}
    time.sleep(PAUSE_S)
    try:
        found = ask.web.get(url, query, passing=tuple(set(PASSING) - {_TOO_MANY}))
    except FeedError as error:
        if error.status != _TOO_MANY or max(east - west, north - south) < _SMALLEST_DEGREES:
            raise
        lon, lat = (west + east) / 2, (south + north) / 2
        halves = ((west, south, lon, north), (lon, south, east, north))
        if north - south > east - west:
            halves = ((west, south, east, lat), (west, lat, east, north))
        found = (crime for half in halves for crime in _crimes(ask, url, month, half))
    yield from found
