"""Write a map with a million places: Porto's streets, with made-up addresses and named places."""

from collections.abc import Iterator, Sequence
from itertools import accumulate
from pathlib import Path
from random import Random

import osmium

from bench.places.queries import Case, typed

KINDS = ("restaurant", "cafe", "bar", "pharmacy", "school", "bank", "fast_food", "clinic")
_SYLLABLES = [a + b + c for a in "bcdfglmnprstv" for b in "aeiou" for c in ("", "l", "n", "r", "s")]
_FIRST_ID = 10**11


def write(streets: Path, path: Path, places: int, queries: int, rng: Random) -> list[Case]:
    """Write the map, and return search queries for some of its places.

    Half of the places are addresses, and half have names. The names are drawn from 100,000 made-up
    words, with frequencies that follow Zipf's law. One name in three begins with the kind of place,
    as in "Cafe Lomar". Each place lies beside a node of a named street.
    """
    sites = list(_sites(streets))
    words = ["".join(rng.choices(_SYLLABLES, k=rng.randint(2, 3))) for _ in range(100_000)]
    weights = list(accumulate(1 / rank for rank in range(10, len(words) + 10)))
    cases, text = [], path.with_suffix(".opl")
    with text.open("w") as file:
        for number in range(places):
            street, lon, lat = rng.choice(sites)
            lon, lat = lon + rng.uniform(-3e-4, 3e-4), lat + rng.uniform(-3e-4, 3e-4)
            house_number = str(rng.randint(1, 2000)) if number % 2 else None
            if house_number:
                name, tags = street, {"addr:street": street, "addr:housenumber": house_number}
            else:
                kind = rng.choice(KINDS)
                parts = rng.choices(words, cum_weights=weights, k=rng.randint(1, 3))
                name = " ".join([kind.replace("_", " ")] * (rng.random() < 1 / 3) + parts).title()
                tags = {"amenity": kind, "name": name}
            listed = ",".join(f"{key}={_escaped(value)}" for key, value in tags.items())
            file.write(f"n{_FIRST_ID + number} T{listed} x{lon:.7f} y{lat:.7f}\n")
            if number < queries:
                query = typed(f"{name} {house_number or ''}", rng)
                near = lon + rng.uniform(-0.01, 0.01), lat + rng.uniform(-0.01, 0.01)
                cases.append(Case(query, *near, name, house_number, [(lon, lat, lon, lat)]))
    with osmium.SimpleWriter(path, overwrite=True) as writer:
        osmium.apply(osmium.io.Reader(streets, osmium.osm.NODE), writer)
        osmium.apply(text, writer)
        osmium.apply(osmium.io.Reader(streets, osmium.osm.WAY), writer)
    text.unlink()
    return cases


def _sites(streets: Path) -> Iterator[tuple[str, float, float]]:
    reader = osmium.FileProcessor(streets).with_locations()
    for way in reader.with_filter(osmium.filter.TagFilter(("highway", "residential"))):
        if way.is_way() and (name := way.tags.get("name")):
            yield from ((name, node.lon, node.lat) for node in way.nodes if node.location.valid())


def _escaped(value: Sequence[str]) -> str:
    """Escape a value for OPL, osmium's line format."""
    return "".join(letter if letter.isalnum() else f"%{ord(letter):x}%" for letter in value)
