"""Draw addresses and named places from an OSM file, and write them as people type them."""

import unicodedata
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from math import cos, hypot, radians
from pathlib import Path
from random import Random
from string import ascii_lowercase
from typing import Any

import osmium

KEYS = ("amenity", "shop", "tourism", "leisure", "office", "historic", "building", "place")
SHORT = {
    **{"street": "st", "avenue": "ave", "road": "rd", "boulevard": "blvd", "drive": "dr"},
    **{"place": "pl", "court": "ct", "lane": "ln", "saint": "st", "fort": "ft", "rue": "r"},
    **{"north": "n", "south": "s", "east": "e", "west": "w", "center": "ctr"},
}
Box = tuple[float, float, float, float]


@dataclass(frozen=True)
class Case:
    """A search query, the location it is made from, and the place that it should find."""

    query: str
    lon: float
    lat: float
    name: str
    house_number: str | None
    boxes: Sequence[Box]
    """The bounding box of every place with this name or address.

    Any of them is a correct result, because a query cannot distinguish the branches of a chain.
    """

    def is_right(self, found: dict[str, Any]) -> bool:
        """Whether a search result has the expected name or address, and is within 60 m of it."""
        if self.house_number is None:
            is_named = plain(found["name"]) == plain(self.name)
        else:
            is_named = found["kind"] == "address" and self._is_address(plain(found["name"]))
        return is_named and any(_metres(found, box) <= 60 for box in self.boxes)

    def _is_address(self, text: str) -> bool:
        street, number = plain(self.name), plain(self.house_number or "").replace(" ", "")
        return street in text and text.replace(street, "").replace(" ", "") in number.split(";")


def cases(path: Path, bounds: Box, count: int, number_first: bool, rng: Random) -> list[Case]:
    """Pick `count` different places within the bounds, and return a search case for each.

    Half of them are addresses, and half are named places.
    """
    found: dict[tuple[str, str | None], list[Box]] = defaultdict(list)
    reader = osmium.FileProcessor(str(path), osmium.osm.NODE | osmium.osm.WAY).with_locations()
    for entity in reader.with_filter(osmium.filter.KeyFilter("name", "addr:housenumber")):
        tags, nodes = entity.tags, [entity] if entity.is_node() else entity.nodes
        points = [(each.lon, each.lat) for each in nodes if each.location.valid()]
        if not points or "highway" in tags:
            continue
        lons, lats = zip(*points, strict=True)
        box = min(lons), min(lats), max(lons), max(lats)
        if not (bounds[0] <= box[0] <= bounds[2] and bounds[1] <= box[1] <= bounds[3]):
            continue
        if "name" in tags and any(key in tags for key in KEYS):
            found[tags["name"], None].append(box)
        if "addr:street" in tags and "addr:housenumber" in tags:
            found[tags["addr:street"], tags["addr:housenumber"].partition(",")[0]].append(box)
    addresses = [key for key in found if key[1] is not None]
    drawn = rng.sample(addresses, min(count // 2, len(addresses)))
    drawn += rng.sample([key for key in found if key[1] is None], count - len(drawn))
    made = []
    for name, number in drawn:
        parts = [number, name] if number_first else [name, number]
        west, south, *_ = found[name, number][0]
        lon, lat = west + rng.uniform(-0.01, 0.01), south + rng.uniform(-0.01, 0.01)
        query = typed(" ".join(filter(None, parts)), rng)
        made.append(Case(query, lon, lat, name, number, found[name, number]))
    return made


def plain(text: str) -> str:
    """Return the text in lower case, without accents."""
    letters = unicodedata.normalize("NFKD", text.lower())
    return "".join(letter for letter in letters if not unicodedata.combining(letter))


def typed(text: str, rng: Random) -> str:
    """Abbreviate the text, and drop, double, replace or swap one letter anywhere in it."""
    text = " ".join(SHORT.get(word, word) for word in plain(text).split())
    letters = [at for at, letter in enumerate(text) if letter.isalpha()]
    if not letters:
        return text
    at = rng.choice(letters)
    before, letter, after = text[:at], text[at], text[at + 1 :]
    errors = [before + after, before + 2 * letter + after]
    errors.append(before + rng.choice(ascii_lowercase.replace(letter, "")) + after)
    if after[:1].isalpha():
        errors.append(before + after[0] + letter + after[1:])
    return rng.choice(errors)


def _metres(found: dict[str, Any], box: Box) -> float:
    east = max(box[0] - found["lon"], 0, found["lon"] - box[2]) * cos(radians(box[1]))
    return 111_195 * hypot(east, max(box[1] - found["lat"], 0, found["lat"] - box[3]))
