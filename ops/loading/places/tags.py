"""Decide from an OSM object's tags what kind of place it is and how the base map draws it."""

import re
from collections.abc import Mapping
from typing import NamedTuple

Tags = Mapping[str, str]

_KIND_KEYS = (
    *("place", "railway", "amenity", "shop", "tourism", "leisure", "healthcare", "historic"),
    *("office", "craft", "club", "aeroway", "man_made", "natural", "landuse", "building"),
)
"""The keys that decide a place's kind, in order of precedence."""
_NAME_KEYS = ("alt_name", "short_name", "official_name", "old_name", "loc_name", "int_name")
_LANGUAGES = (
    "en es fr de pt hi it nl sv fi no da pl cs hu ro el tr ru uk be sr ar he ja ja-Latn ko zh"
    " ca eu gl cy ga br mr bn ta te kn ur th"
)
STREET_NAME_KEYS = (*_NAME_KEYS, *(f"name:{language}" for language in _LANGUAGES.split()))
"""The tag keys of a street's alternative names.

The place reader skips streets that have none of these keys. Each key is listed explicitly, because
osmium cannot filter keys by a pattern.
"""
_ADDRESS_KEYS = (
    *("addr:housenumber", "addr:conscriptionnumber", "addr:streetnumber"),
    *("addr:housename", "addr:postcode"),
)
KEYS = frozenset({*_KIND_KEYS, *_ADDRESS_KEYS, "waterway", "entrance", "barrier"})
"""An object needs one of these tag keys to be searched, drawn, or heeded at the end of a walk."""

_OTHER_NAME = re.compile(r"((alt|short|official|old|loc|int)_)?name(:[a-z]{2,3}([-_]\w+)?)?")
_MOST_NAMES = 40
_STOPS = {"station", "halt", "subway_entrance", "tram_stop"}
_NOT_DESTINATIONS = {
    *("country", "state", "region", "province", "county", "sea", "ocean", "continent"),
    *("coastline", "tree_row", "bench", "waste_basket", "vending_machine", "surveillance"),
    *("survey_point", "vacant", "no"),
}
_FOUND_WITHOUT_NAME = {
    *("police", "hospital", "pharmacy", "toilets", "atm", "taxi", "fuel", "station", "bar", "pub"),
    *("supermarket", "convenience", "fire_station", "post_office", "cafe", "restaurant"),
}
_HELP = {
    "police": "police",
    "hospital": "hospital",
    "pharmacy": "pharmacy",
    "station": "station",
    "bar": "bar",
    "pub": "bar",
}
_HELP_WITH_HOURS = {
    **dict.fromkeys(("restaurant", "fast_food", "cafe"), "restaurant"),
    **dict.fromkeys(("hotel", "hostel"), "hotel"),
}
"""These kinds are so many that they count only if the map gives their hours."""
_UNATTENDED_SHOPS = {"laundry", "storage_rental", "vending_machine"}
_DEFUNCT = re.compile(r"\((historic(al)?|former(ly)?|closed|demolished|abandoned)\)", re.IGNORECASE)
_ROOFS = {"roof", "canopy", "carport", "bridge"}
_AREAS = {
    ("natural", "water"): ("water", "water"),
    ("waterway", "riverbank"): ("water", "water"),
    ("waterway", "dock"): ("water", "water"),
    ("landuse", "reservoir"): ("water", "water"),
    ("leisure", "park"): ("parks", "park"),
    ("leisure", "garden"): ("parks", "park"),
    ("leisure", "nature_reserve"): ("parks", "park"),
    ("leisure", "common"): ("parks", "park"),
    ("landuse", "recreation_ground"): ("parks", "park"),
    ("landuse", "village_green"): ("parks", "park"),
    ("natural", "wood"): ("parks", "wood"),
    ("natural", "scrub"): ("parks", "wood"),
    ("landuse", "forest"): ("parks", "wood"),
    ("landuse", "cemetery"): ("parks", "cemetery"),
    ("amenity", "grave_yard"): ("parks", "cemetery"),
    ("landuse", "grass"): ("parks", "grass"),
    ("landuse", "meadow"): ("parks", "grass"),
    ("leisure", "golf_course"): ("parks", "grass"),
    ("leisure", "pitch"): ("parks", "grass"),
}
_ADMIN_LEVELS = {"4", "5", "6", "7", "8"}
_AREA_KEYS = ("natural", "waterway", "leisure", "landuse", "amenity")
_WATERWAYS = {"river", "canal", "stream"}
_TRACKS = {"rail", "light_rail", "subway", "tram", "narrow_gauge", "monorail", "funicular"}


class Drawing(NamedTuple):
    """How the base map draws an object: its layer, and its kind within that layer."""

    layer: str
    kind: str


def name(tags: Tags) -> str | None:
    """Return the name to show, if the object has one."""
    return tags.get("name") or tags.get("name:en") or tags.get("brand") or _house_name(tags)


def _house_name(tags: Tags) -> str | None:
    """Return the `addr:housename` tag, or None if the object is a shop or an amenity.

    For those, the tag names only the building, not the business in it.
    """
    return None if "amenity" in tags or "shop" in tags else tags.get("addr:housename")


def other_names(tags: Tags) -> list[str]:
    """Return the translations, former names, short names and brand, except the main name."""
    keys = [key for key in tags if "name" in key and _OTHER_NAME.fullmatch(key)]
    keys.sort(key=lambda key: key not in STREET_NAME_KEYS)
    values = [tags.get("brand", ""), *(tags[key] for key in keys)]
    names = dict.fromkeys(part.strip() for value in values for part in value.split(";"))
    return [each for each in names if each and each != name(tags)][:_MOST_NAMES]


def place_kind(tags: Tags, *, is_node: bool) -> str | None:
    """Return the kind of place, such as `pharmacy`, or None if nobody would search for it."""
    kind = _kind(tags, is_node=is_node)
    if kind in _NOT_DESTINATIONS or not (name(tags) or kind in _FOUND_WITHOUT_NAME):
        return None
    # The place search reserves these kinds for its results that are not places. If an OSM tag
    # happens to yield one of them, use the generic kind "place" instead.
    return "place" if kind in ("street", "address", "crossing", "coordinates", "postcode") else kind


def _kind(tags: Tags, *, is_node: bool) -> str | None:
    if tags.get("highway") == "bus_stop":
        return "bus_stop"
    for key in _KIND_KEYS:
        value = tags.get(key)
        if not value or (key == "railway" and value not in _STOPS):
            continue
        if key in ("building", "office") or value == "yes":
            return key
        return re.sub("[^a-z0-9_]", "", value.partition(";")[0].lower())[:40] or key
    if tags.get("public_transport") == "station":
        return "bus_station" if tags.get("bus") == "yes" else "station"
    is_transport = any(key in tags for key in ("highway", "railway", "public_transport"))
    return "place" if not is_transport and (is_node or "addr:housenumber" in tags) else None


def help_kind(tags: Tags, kind: str) -> str | None:
    """Return what kind of help a place offers, or None if a walker would find no staff there."""
    if (
        tags.get("access") in ("private", "no")
        or "no" in (tags.get("staffed"), tags.get("supervised"))
        or "yes" in (tags.get("disused"), tags.get("abandoned"), tags.get("automated"))
        or tags.get("self_service") == "only"
        or tags.get("shop") in _UNATTENDED_SHOPS
        or tags.get("vending")
        or _DEFUNCT.search(tags.get("name", ""))
        or (kind == "hospital" and tags.get("emergency") == "no")
    ):
        return None
    if kind in _HELP_WITH_HOURS and tags.get("opening_hours"):
        return _HELP_WITH_HOURS[kind]
    return _HELP.get(kind) or ("shop" if tags.get("shop", "no") not in ("no", "vacant") else None)


def admin_level(tags: Tags) -> str | None:
    """Return the level of a boundary from a state (4) down to a municipality (8), or else None."""
    level = tags.get("admin_level")
    return level if tags.get("boundary") == "administrative" and level in _ADMIN_LEVELS else None


def area_drawing(tags: Tags) -> Drawing | None:
    """Return how the base map draws an area with these tags, if it does."""
    if tags.get("building", "no") != "no":
        if tags.get("location") == "underground":
            return None
        return Drawing("buildings", "building" if _stands_on_ground(tags) else "cover")
    for key in _AREA_KEYS:
        if found := _AREAS.get((key, tags.get(key, ""))):
            return Drawing(*found)
    return None


def _stands_on_ground(tags: Tags) -> bool:
    """Return whether somebody within a building's outline is inside it, not above or below it."""
    levels = tags.get("level", "").split(";")
    return not (
        tags["building"] in _ROOFS
        or tags.get("layer", "").startswith("-")
        or all(level.startswith("-") for level in levels)
        or tags.get("parking") == "underground"
        or tags.get("building:levels") == "0"
        or tags.get("building:min_level", "0").startswith(tuple("123456789"))
    )


def line_drawing(tags: Tags) -> Drawing | None:
    """Return how the base map draws a line with these tags, if it does."""
    if tags.get("tunnel", "no") != "no":
        return None
    if tags.get("waterway") in _WATERWAYS:
        return Drawing("water", tags["waterway"])
    if tags.get("railway") in _TRACKS:
        return Drawing("railways", tags["railway"])
    return None
