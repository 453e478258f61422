"""Find a place by its name, and download and cut the smallest map that covers it."""

import hashlib
import math
import re
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import httpx
import psycopg
import shapely
from shapely.geometry import shape

from common.settings import settings
from ops.loading import needs
from ops.loading.feeds.cutting import cut
from ops.loading.feeds.datasets import Box
from ops.loading.feeds.web import FeedError, Web, downloads, not_data
from ops.loading.osm_files import MOST_DEGREES
from ops.shared import priority

CREDIT, LICENCE = "© OpenStreetMap contributors", "ODbL 1.0"
_MARGIN_DEGREES = 0.01
"""How far the map reaches beyond the city, so that walks along its border are found."""
_CLEAR_LEAD = 0.15
"""A place wins over its namesakes if its importance in Nominatim (0 to 1) is this much higher."""
_BYTES_PER_KM2 = 50_000
"""A guess at the size of a large city's map as PBF. London's has about 130 MB for 2,700 km²."""


@dataclass(frozen=True)
class Place:
    """A city as the geocoder knows it."""

    name: str
    full_name: str
    outline: Any
    importance: float
    is_settlement: bool = False
    has_border: bool = True
    """Whether `outline` is the place's border, and not only a box around its centre."""

    @property
    def box(self) -> list[float]:
        """The bounds of the city's map."""
        west, south, east, north = self.outline.bounds
        margin = _MARGIN_DEGREES
        return [west - margin, south - margin, east + margin, north + margin]

    @property
    def is_too_wide(self) -> bool:
        """Whether the place is larger than a map may be, as a state is."""
        west, south, east, north = self.box
        return max(east - west, north - south) > MOST_DEGREES


@dataclass(frozen=True)
class Extract:
    """One day's version of a map file."""

    url: str
    size: int
    md5: str


def find_place(web: Web, name: str) -> Place:
    """Look a city up with one request. Raises FeedError if the name is unknown or ambiguous."""
    query = {"q": name, "format": "jsonv2", "featureType": "settlement", "accept-language": "en"}
    outline = {"polygon_geojson": "1", "polygon_threshold": "0.001"}
    answer = web.get(f"{settings().geocoder_url.rstrip('/')}/search", query | outline)
    try:
        found = sorted(map(_place, answer), key=lambda place: -place.importance)
    except (LookupError, TypeError, ValueError, AttributeError) as error:
        raise FeedError(
            "unexpected response to the place search: check that SAFEROUTE_GEOCODER_URL is a "
            "Nominatim server"
        ) from error
    if not found:
        raise FeedError(f"no place is called {name}: check the spelling, or add the country")
    # A state or province is often as well known as the city of its name.
    leading = [place for place in found if place.importance > found[0].importance - _CLEAR_LEAD]
    if not (fitting := [place for place in leading if not place.is_too_wide]):
        raise FeedError(f"{found[0].full_name} spans more than {MOST_DEGREES} degrees: name a city")
    within = [place for place in fitting if place.outline.intersects(fitting[0].outline)]
    best = next((place for place in within if place.is_settlement), fitting[0])
    # A city is often listed again, as a point or as a district of the same name.
    others = [
        p for p in found if not p.is_too_wide and not p.outline.intersects(fitting[0].outline)
    ]
    if others and others[0].importance > fitting[0].importance - _CLEAR_LEAD:
        names = "; ".join(place.full_name for place in (best, *others))
        raise FeedError(f"{name} may be several places, so add its region after a comma: {names}")
    return best


def _place(found: dict[str, Any]) -> Place:
    outline = shapely.make_valid(shape(found["geojson"]))
    if not (has_border := outline.area > 0):
        south, north, west, east = map(float, found["boundingbox"])
        outline = shapely.box(west, south, east, north)
    # Leave out distant islands, such as those of Tokyo.
    centre = shapely.Point(float(found["lon"]), float(found["lat"]))
    parts = shapely.get_parts(outline)
    main = min(parts, key=centre.distance)
    outline = shapely.union_all([part for part in parts if part.distance(main) < 0.1])
    importance = float(found.get("importance") or 0)
    is_settlement = found.get("addresstype") in ("city", "town", "village", "municipality")
    return Place(
        found["name"], found["display_name"], outline, importance, is_settlement, has_border
    )


def smallest_map(web: Web, place: Place) -> str:
    """Return the address of the smallest extract in the map server's index that covers the city."""
    index = web.get(settings().map_index_url)
    covering = []
    try:
        for extract in index["features"]:
            area = shapely.make_valid(shape(extract["geometry"]))
            # Allow for simplified outlines, which differ along a shared border.
            if area.intersection(place.outline).area >= 0.98 * place.outline.area:
                covering.append((area.area, str(extract["properties"]["urls"]["pbf"])))
    except (LookupError, TypeError, ValueError, AttributeError) as error:
        raise FeedError(
            "cannot read the list of maps: check that SAFEROUTE_MAP_INDEX_URL is an index in "
            "Geofabrik's format"
        ) from error
    if not covering:
        raise FeedError(f"no map covers {place.full_name}: use `saferoute import osm FILE`")
    return min(covering)[1]


def probe(web: Web, url: str) -> Extract:
    """Return today's version of a map.

    The address redirects to a dated file. The checksum is that of the dated file, because the two
    could otherwise be of different days.
    """
    head = _newest(web, url)
    if not head.url.path.endswith(".pbf"):
        raise FeedError(f"{url} no longer leads to a map: run `saferoute cities add` again")

    def checksum(response: Any) -> str:
        if found := re.match(r"[0-9a-f]{32}\b", response.text):
            return found[0]
        raise not_data(response)

    md5 = web.get(f"{head.url}.md5", read=checksum)
    return Extract(str(head.url), int(head.headers.get("Content-Length", 0)), md5)


def _newest(web: Web, url: str) -> httpx.Response:
    """Ask for the newest file, or for one of the last days, because `-latest` can point to none."""
    days = (date.today() - timedelta(age) for age in range(1, 4))
    dated = (url.replace("-latest.", f"-{day:%y%m%d}.") for day in days)
    missing = []
    for address in dict.fromkeys((url, *dated)):
        try:
            return web.head(address)
        except FeedError as error:
            if error.status != httpx.codes.NOT_FOUND:
                raise
            missing.append(error)
    raise missing[0]


def guessed_bytes(extract: Extract, box: Box) -> float:
    """Guess the size of the extract's part within `box`, which only cutting it out can tell."""
    west, south, east, north = box
    km2 = (east - west) * (north - south) * 111**2 * math.cos(math.radians(south))
    return min(km2 * _BYTES_PER_KM2, extract.size)


def require_room(
    connection: psycopg.Connection, extract: Extract, box: Box, last_bytes: int | None = None
) -> None:
    """Raise OperatorError if the machine cannot hold the download and the import of a map.

    `last_bytes` is the size of the city's previous map. Without it, only half of the guess must
    fit, because the place may be rural. The import checks again with the real size.
    """
    size = last_bytes or guessed_bytes(extract, box) / 2
    needs.require(connection, needs.of_download(size, extract.size), downloads())


def fetch(web: Web, extract: Extract, box: Box, target: Path) -> None:
    """Download the extract, verify it, and write the part within `box` to `target`.

    An interrupted download stays, and the next call for the same version continues it.
    """
    whole = downloads() / f"{extract.md5}.osm.pbf"
    web.download(extract.url, whole, is_verified=True)
    try:
        with whole.open("rb") as file:
            found = hashlib.file_digest(file, lambda: hashlib.md5(usedforsecurity=False))
        if found.hexdigest() != extract.md5:
            raise FeedError(f"{extract.url} does not match its checksum: download it again later")
        with priority.killed_first():
            cut(whole, box, target)
    except RuntimeError as error:  # osmium raises this for a damaged file and for a full disk.
        raise FeedError(f"cannot cut the city out of {extract.url}: {error}") from error
    finally:
        whole.unlink()
