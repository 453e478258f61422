"""The parts of a map around its streets: land use, buildings, shops, other roads and ferries.

This module only extracts and stores them. The SQL function `core.mark_isolation` uses them to rate
how isolated each street is, and `core.find_road_contacts` to find the crossings of main roads.
"""

import struct
from collections.abc import Iterator, Sequence
from typing import NamedTuple

import numpy as np
import psycopg
from numpy.typing import NDArray

from ops.loading.streets.walkable import forbids, level
from ops.loading.tag_rules import Rules, Tags

Floats = NDArray[np.float64]

_MAIN_ROADS = {"motorway", "trunk", "primary", "secondary"}
CROSSINGS = ("lights", "markings", "no crossing")
_TRAFFIC = ("main road", *CROSSINGS)
"""The kinds that only the import needs. They are not stored in core.road_surroundings."""
_POINTS_IN_A_ROW = 1000


class Surrounding(NamedTuple):
    """A row of core.road_surroundings.

    `wkb` is its geometry in degrees, or None for an area whose outline does not close. Shapely's
    objects would take several times the memory.
    """

    kind: str
    wkb: bytes | None
    name: str | None = None
    is_lit: bool | None = None
    lamp_hours: str | None = None


class Land:
    """Finds the kind of an area, with one lookup for each key, because every house is tested."""

    def __init__(self, rules: Rules) -> None:
        # If an area has several of these keys, the first one decides.
        self.kinds: dict[str, dict[str, str]] = {"natural": {}, "landuse": {}, "leisure": {}}
        for kind, tags in (
            ("industrial", rules.industrial),
            ("park", rules.parkland),
            ("cemetery", rules.cemetery),
            ("woods", rules.woods),
        ):
            for key, values in tags.items():
                self.kinds.setdefault(key, {}).update(dict.fromkeys(values, kind))

    def kind(self, tags: Tags) -> str | None:
        """Return "woods", "cemetery", "park" or "industrial" for such an area, otherwise None."""
        for key, kinds in self.kinds.items():
            if (value := tags.get(key)) and (kind := kinds.get(value) or kinds.get("*")):
                return kind
        return None


def sign_of_people(tags: Tags, rules: Rules) -> str | None:
    """Return "shop" for a place with staff and customers, "building" for a house, or None."""
    is_shop = tags.get("shop") not in (None, "no", "vacant")
    if is_shop or rules.staffed.matches(tags):
        return "shop"
    if building := tags.get("building"):
        return None if building in rules.empty_at_night else "building"
    return "building" if tags.get("addr:housenumber") else None


def is_public_road(tags: Tags, rules: Rules) -> bool:
    """Return whether a way is a public road that is not underground.

    Such a road is stored even if it is closed to walkers, because a separately mapped sidewalk may
    run beside it.
    """
    return tags.get("highway") in rules.public_road and level(tags) >= 0


def is_main_road(tags: Tags) -> bool:
    """Return whether a way is a secondary or more important road, or a slip road of one."""
    return (tags.get("highway") or "").removesuffix("_link") in _MAIN_ROADS


def crossing(tags: Tags) -> str | None:
    """Return which of `CROSSINGS` a node or a crosswalk is, or None."""
    kind, highway = tags.get("crossing"), tags.get("highway")
    if kind == "no":
        return "no crossing"
    if "traffic_signals" in (kind, highway) or tags.get("crossing:signals") == "yes":
        return "lights"
    markings = tags.get("crossing:markings")
    is_bare = markings == "no" if markings else kind in ("unmarked", "informal")
    return "markings" if (kind or markings or highway == "crossing") and not is_bare else None


def is_ferry(tags: Tags, rules: Rules) -> bool:
    """Return whether a way is the line of a ferry that takes walkers."""
    return tags.get("route") == "ferry" and not forbids(tags, rules)


def point(kind: str, lon: float, lat: float) -> Surrounding:
    """Return a surrounding that is a single point."""
    return Surrounding(kind, struct.pack("<BIdd", 1, 1, lon, lat))


def point_sets(kind: str, places: Floats) -> Iterator[Surrounding]:
    """Group points into multipoints, so that few rows are stored. No query needs them singly."""
    import shapely  # Imported late, so that other `saferoute` commands start faster.

    for begin in range(0, len(places), _POINTS_IN_A_ROW):
        yield Surrounding(kind, shapely.multipoints(places[begin : begin + _POINTS_IN_A_ROW]).wkb)


def store(connection: psycopg.Connection, city_id: int, found: Sequence[Surrounding]) -> None:
    """Insert the surroundings of a city, after `core.stage_map`.

    Invalid polygons are repaired, and large polygons are subdivided so that the spatial index is
    selective. Main roads and crossings go into the temporary table traffic_objects instead, and
    lamps into street_lamps.
    """
    with connection.cursor() as cursor:
        with cursor.copy("copy traffic_objects from stdin") as copy:
            for kind, wkb, name, *_ in found:
                if wkb and kind in _TRAFFIC:
                    copy.write_row((kind, name, f"SRID=4326;{wkb.hex()}"))
        with cursor.copy("copy new_surroundings from stdin") as copy:
            for kind, wkb, name, is_lit, lamp_hours in found:
                if wkb and kind not in _TRAFFIC:
                    copy.write_row((kind, name, is_lit, lamp_hours, f"SRID=4326;{wkb.hex()}"))
    connection.execute(
        """
        with lamps as (delete from new_surroundings where kind = 'lamp' returning geom)
        insert into street_lamps (geom) select (st_dump(geom)).geom from lamps
        """
    )
    connection.execute(
        """
        insert into core.road_surroundings (city_id, kind, name, is_lit, lamp_hours, geom)
        select %s, whole.kind, whole.name, whole.is_lit, whole.lamp_hours, part.geom
        from new_surroundings as whole
        cross join lateral (
            select whole.geom where st_dimension(whole.geom) < 2
            union all
            select st_subdivide(st_collectionextract(st_makevalid(whole.geom), 3), 64)
            where st_dimension(whole.geom) = 2
        ) as part (geom)
        """,
        [city_id],
    )
