"""Load a file as a layer of closures, lamps or help points: `saferoute import layer`."""

import json
from datetime import date
from functools import cache
from pathlib import Path
from typing import Annotated, Any

import psycopg
from typer import Argument, Option, echo

from common.settings import settings
from ops.loading.city_names import city_id_of, stored_name
from ops.loading.files.decoding import Encoding
from ops.loading.files.errors import FileError
from ops.loading.files.shapes import stem
from ops.loading.importing import importing
from ops.loading.layers import columns, reading, summary
from ops.loading.layers.columns import DateOrder, Kind
from ops.loading.places.hours import PlaceHours
from ops.loading.schedule import Clock
from ops.shared import maintenance
from ops.shared.console import DryRun, print_summary, printable
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

Feature = dict[str, Any]

_CITIES = """
select name, time_zone, st_xmin(walkable_bounds) as west, st_ymin(walkable_bounds) as south,
    st_xmax(walkable_bounds) as east, st_ymax(walkable_bounds) as north
from core.cities where name = coalesce(%s, name) order by st_area(walkable_bounds), city_id
"""
_OLD_FEATURES = """
select coalesce(sum(features), 0)::integer from ops.layers where city = %s and layer = %s
"""


def _column(holds: str) -> Any:
    return Option(metavar="COLUMN", help=f"The column of {holds}.", rich_help_panel="Columns")


def import_layer(
    file: Annotated[
        Path,
        Argument(exists=True, metavar="FILE", help=f"{reading.KINDS}, also in a ZIP archive."),
    ],
    kind: Annotated[Kind, Option(help="What the file's features are.")],
    city: Annotated[
        str | None, Option(help="The default is the city in which most features lie.")
    ] = None,
    layer: Annotated[
        str | None,
        Option(
            help="The layer to create or replace. If the file has several, it also chooses one. "
            "The default is the name of the file, or of its layer in a GeoPackage."
        ),
    ] = None,
    name: Annotated[str | None, _column("the features' names")] = None,
    starts: Annotated[str | None, _column("the closures' starts")] = None,
    ends: Annotated[str | None, _column("the closures' ends")] = None,
    level: Annotated[str | None, _column("the levels: -1 below the ground, 1 above")] = None,
    hours: Annotated[str | None, _column("the help points' opening hours")] = None,
    lon: Annotated[str | None, _column("longitudes or eastings in a CSV file")] = None,
    lat: Annotated[str | None, _column("latitudes or northings in a CSV file")] = None,
    srid: Annotated[
        int | None, Option(help="The EPSG code of coordinates whose system the file omits.")
    ] = None,
    dates: Annotated[DateOrder | None, Option(help="How to read 03/04/2027.")] = None,
    encoding: Encoding = None,
    dry_run: DryRun = False,
) -> None:
    """Load closures, street lamps or help points as a layer of a city.

    The features replace those of the layer of that name. Layers stay when the map is imported
    again. Columns with usual headings are found without being named.
    """
    given = {"name": name, "starts_at": starts, "ends_at": ends}
    given |= {"level": level, "opening_hours": hours}
    source = reading.find(file, layer)
    try:
        with bar("Reading the features"):
            found = reading.read(source, layer, encoding, reading.Positions(lon, lat, srid))
        chosen = columns.choose(found.columns, kind, given)
        features = _features(found.shapes, columns.values(found.columns, chosen, dates))
    except FileError as error:
        raise FileError(printable(f"{source.name} {error}")) from None
    layer = printable(layer or found.name or stem(source)).strip()
    with (
        importing(settings().owner_conninfo) as connection,
        connection.transaction(force_rollback=dry_run),
        bar("Matching the features to the map"),
    ):
        place = _city(connection, city, found.shapes)
        if kind is Kind.HELP:
            _add_schedules(features, place)
        [(replaced,)] = connection.execute(_OLD_FEATURES, [place["name"], layer])
        stored = _replace(connection, place["name"], layer, kind, features)
        notes = summary.notes(connection, place["name"], layer)
    figures = {
        "features": stored["features"],
        "old features replaced": replaced,
        "left out, as they have no position": len(found.shapes) - len(features),
        "matched nothing": stored["unmatched"],
    }
    if kind is not Kind.HELP:
        ways = "edges closed" if kind is Kind.CLOSURES else "edges lit by the city's layers"
        figures[ways] = stored["ways"]
    rolled_back = " (dry run: rolled back)" if dry_run else ""
    print_summary(f"{place['name']}, layer {layer}{rolled_back}", figures, None)
    used = ", ".join(f"{key} in {heading}" for key, heading in chosen.items())
    for note in (f"Columns read: {used or 'only the positions'}.", *notes):
        echo(printable(note))


def _features(shapes: Any, values: dict[str, list[str]]) -> list[Feature]:
    """Return the argument of ops.replace_layer, without the features that have no position."""
    import shapely

    features = [
        {"number_in_file": row + 1, "geom": wkb}
        | {key: texts[row] for key, texts in values.items() if texts[row].strip()}
        for row, (wkb, is_empty) in enumerate(
            zip(shapely.to_wkb(shapes, hex=True), shapely.is_empty(shapes), strict=True)
        )
        if wkb and not is_empty
    ]
    if len(shapes) and not features:
        raise FileError("has no feature with a position")
    return features


def _city(connection: psycopg.Connection, name: str | None, shapes: Any) -> dict[str, Any]:
    """Return the named city, or else the one with the most shapes.

    Shapes with swapped axes count too, so that ops.replace_layer can name that mistake.
    """
    import shapely

    if name is not None:
        city_id_of(connection, name := stored_name(connection, name))
    cities = maintenance.rows(connection, _CITIES, [name])
    x, y = shapely.get_coordinates(shapes).T

    def points_in(city: dict[str, Any]) -> int:
        box = shapely.box(city["west"], city["south"], city["east"], city["north"])
        return int((shapely.intersects_xy(box, x, y) | shapely.intersects_xy(box, y, x)).sum())

    if len(cities) != 1 and not any(map(points_in, cities)):
        raise OperatorError(
            "none of the features lies in an imported city: give --srid if the coordinates are "
            "not degrees, or else import its map first"
        )
    return max(cities, key=points_in)


def _add_schedules(features: list[Feature], city: dict[str, Any]) -> None:
    """Read the help points' hours with the map's calendar, which knows months and holidays."""
    centre = (city["west"] + city["east"]) / 2, (city["south"] + city["north"]) / 2
    clock = Clock(city["time_zone"], *centre, since=date.today().replace(day=1))
    schedule = cache(PlaceHours(clock).schedule)
    for feature in features:
        if hours := feature.get("opening_hours"):
            feature |= schedule(hours.strip())._asdict()


def _replace(
    connection: psycopg.Connection, city: str, layer: str, kind: Kind, features: list[Feature]
) -> dict[str, Any]:
    replace = "select * from ops.replace_layer(%s, %s, %s, %s)"
    try:
        [stored] = maintenance.rows(
            connection, replace, [city, layer, kind.value, json.dumps(features, default=str)]
        )
    except psycopg.DataError as error:
        raise OperatorError(
            printable(f"{error.diag.message_primary}. Nothing was changed")
        ) from error
    return stored
