"""Load the places, addresses and base map of an OSM file, as a step of the street import."""

from collections.abc import Callable, Iterator
from functools import lru_cache
from pathlib import Path
from typing import Any

import psycopg
import shapely
import tzfpy
from psycopg.rows import dict_row
from rich.progress import Progress

from common.system import heap
from ops.loading.osm_files import not_whole, open_map
from ops.loading.places import access
from ops.loading.places import tags as osm_tags
from ops.loading.places.addresses import main_address, second_address
from ops.loading.places.hours import PlaceHours, Schedule
from ops.loading.places.reader import MapObject, ObjectReader
from ops.loading.places.sea import sea
from ops.loading.schedule import Clock
from ops.loading.tag_rules import Rules

READER = 7
"""The version of the code that reads places. Increase it if a change yields different places from
the same file, so that the next import reads the file again.
"""
_BOUNDS = """
select st_xmin(b), st_ymin(b), st_xmax(b), st_ymax(b)
from (select walkable_bounds from core.cities where city_id = %s) as c (b)
"""
_SUMMARY = """
select
    (select count(*) from core.places as p
        where p.city_id = c.city_id and p.kind <> 'help_point') as places,
    (select count(*) from core.addresses as a where a.city_id = c.city_id) as addresses,
    (select count(*) from core.map_features as m where m.city_id = c.city_id) as "map features",
    f.display_name as "name for people",
    coalesce(f.emergency_number, 'unknown: see `saferoute cities set`') as "emergency number"
from core.cities as c, core.city_facts(c) as f
where c.city_id = %s
"""


def replace(
    connection: psycopg.Connection,
    city_id: int,
    path: Path | None,
    rules: Rules,
    clock: Clock,
    bars: Progress,
) -> None:
    """Replace the city's places with those of the file, or remove them if `path` is None.

    Call this function in the transaction that stores the streets. The search index is built when
    that transaction commits.
    """
    connection.execute("select core.remove_places(%s)", [city_id])
    # Derive the country from the city's position, not from its time zone: the operator may have
    # given the time zone of a neighbouring country.
    connection.execute(
        "update core.cities set country = core.country_at(%s, %s, %s)"
        " where city_id = %s and country is null",
        [tzfpy.get_tz(clock.lon, clock.lat), clock.lon, clock.lat, city_id],
    )
    if path is None:
        return
    bounds = connection.execute(_BOUNDS, [city_id]).fetchone()
    assert bounds is not None
    connection.execute("create temporary table map_objects of core.map_object on commit drop")
    reading = bars.add_task("Reading places", total=None)
    with connection.cursor() as cursor, cursor.copy("copy map_objects from stdin") as copy:
        for number, row in enumerate(_rows(path, rules, clock, bounds), start=1):
            copy.write_row(row)
            if number % 1000 == 0:
                bars.update(reading, completed=number)
    heap.trim()
    bars.update(reading, description="Storing places")
    connection.execute("select core.store_places(%s)", [city_id])
    bars.remove_task(reading)


def summary(connection: psycopg.Connection, city_id: int | None) -> dict[str, int | str]:
    """Return a city's name, emergency number and counts of places, addresses and map features.

    Return {} if the city does not exist.
    """
    with connection.cursor(row_factory=dict_row) as cursor:
        return cursor.execute(_SUMMARY, [city_id]).fetchone() or {}


def _rows(
    path: Path, rules: Rules, clock: Clock, bounds: tuple[float, ...]
) -> Iterator[tuple[Any, ...]]:
    """Yield rows of the SQL type core.map_object."""
    hours = lru_cache(maxsize=4096)(PlaceHours(clock).schedule)
    coastlines = []
    try:
        for found in ObjectReader(open_map(path)):
            if found.tags.get("natural") == "coastline" and found.wkb:
                coastlines.append(shapely.from_wkb(found.wkb))
            if found.is_area and (level := osm_tags.admin_level(found.tags)):
                yield _shape_row(found.wkb, True, "boundaries", level, osm_tags.name(found.tags))
            if found.tags.get("type") != "boundary":
                yield from _object_rows(found, rules, hours)
    except (RuntimeError, UnicodeDecodeError) as error:
        raise not_whole(path, error) from None
    lines = [line for line in coastlines if shapely.get_dimensions(line) == 1]
    for polygon in sea(lines, bounds) if lines else []:
        yield _shape_row(polygon.wkb_hex, True, "water", "sea")


def _shape_row(
    wkb: str | None, is_area: bool, layer: str, drawn_as: str, name: str | None = None
) -> tuple[Any, ...]:
    """Return the `core.map_object` row for something that is neither a place nor an address."""
    return wkb, is_area, layer, drawn_as, None, name, *[None] * 5, *Schedule(), None


def _object_rows(
    found: MapObject, rules: Rules, hours: Callable[[str], Schedule]
) -> Iterator[tuple[Any, ...]]:
    """Yield an object's rows: as an entrance, as a barrier, and for the search and the base map."""
    tags = found.tags
    name = osm_tags.name(tags)
    if found.wkb is None:
        if name:
            yield *[None] * 5, name, osm_tags.other_names(tags), *[None] * 4, *Schedule(), None
        return
    area = osm_tags.area_drawing(tags) if found.is_area else None
    drawing = area or (None if found.is_node else osm_tags.line_drawing(tags))
    if found.is_node:
        if rank := access.entrance(tags, rules):
            yield _shape_row(found.wkb, False, "entrances", rank)
            if verdict := access.wheelchair(tags, rules, is_door=True):
                yield _shape_row(found.wkb, False, "wheelchair", verdict, "door")
        if access.is_open_gate(tags, rules):
            yield _shape_row(found.wkb, False, "barriers", "gate")
    elif found.is_area and tags.get("building") == "train_station":
        yield _shape_row(found.wkb, True, "entrances", "hall")
    elif barrier := access.barrier(tags, rules, drawing):
        yield _shape_row(found.wkb, False, "barriers", barrier)
    kind = osm_tags.place_kind(tags, is_node=found.is_node)
    street, house_number = main_address(tags)
    postcode = tags.get("addr:postcode", "").strip()[:100] or None
    if not (drawing or kind or house_number or postcode):
        return
    if verdict := access.wheelchair(tags, rules, is_door=False):
        if area == ("buildings", "building"):
            yield _shape_row(found.wkb, True, "wheelchair", verdict, "building")
        # An entrance may have a name, but its tags describe only that one door.
        if kind and not (kind == "place" and "entrance" in tags):
            yield _shape_row(found.wkb, found.is_area, "wheelchair", verdict, "place")
    if second := second_address(tags):
        yield found.wkb, found.is_area, *[None] * 5, *second, None, None, *Schedule(), postcode
    help_kind = osm_tags.help_kind(tags, kind) if kind else None
    opening_hours = tags.get("opening_hours") if help_kind else None
    yield (
        found.wkb,
        found.is_area and (area is not None or drawing is None),
        *(drawing or (None, None)),
        kind,
        name,
        (kind and osm_tags.other_names(tags)) or None,
        street,
        house_number,
        help_kind,
        opening_hours,
        *(hours(opening_hours) if opening_hours else Schedule()),
        postcode,
    )
