"""Read the shapes and columns of a layer's file, with the readers for areas and crimes."""

import re
from contextlib import closing
from pathlib import Path
from typing import Any, NamedTuple

from ops.loading.files import contents, gis, headings, sources, tables, text
from ops.loading.files import shapes as reading
from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain
from ops.loading.files.shapes import Layer

KINDS = "GeoJSON, CSV, a shapefile or a GeoPackage"
_ANY_SHAPES = reading.Wanted(("",), 1_000_000, "shapes", "holds no shapes")
_LAYERS = sources.Sought("layer", ("geojson|shp|gpkg", "csv|tsv|json"))
_WKT = re.compile(r"\s*(MULTI)?(POINT|LINESTRING|POLYGON)\b", re.IGNORECASE)


class Positions(NamedTuple):
    """The options that name a file's coordinate columns and their coordinate system."""

    lon: str | None = None
    lat: str | None = None
    srid: int | None = None


def find(path: Path, layer: str | None) -> gis.Source:
    """Return the file to read, which may be one of several in a folder or an archive."""
    found = [sources.readable(each) for each in sources.survey([path], _LAYERS)]
    return reading.choose(path, found, layer)


def read(
    source: gis.Source, layer: str | None, encoding: str | None, positions: Positions
) -> Layer:
    """Read a file, with its shapes in degrees if their system is known. Raises FileError."""
    import shapely

    try:
        kind = reading.kind_of(source)
        if kind == reading.KML:
            raise FileError(f"is KML: save it as {KINDS}")
        if kind:
            found = reading.read(source, layer, encoding, _ANY_SHAPES)
        else:
            columns = _columns(source, encoding)
            found = Layer(_shapes(columns, positions), columns)
    except contents.BROKEN as error:
        raise FileError(f"is cut off or damaged: {error}. Download it again") from error
    # A file that states its system is in degrees by now.
    if positions.srid and (abs(shapely.get_coordinates(found.shapes)) > 360).any():
        found.shapes = reading.in_degrees(found.shapes, f"EPSG:{positions.srid}")
    return found


def named_column(columns: dict[str, list[str]], heading: str) -> str:
    """Return the heading as the file writes it. Raises FileError if there is no such column."""
    for each in columns:
        if plain(each) == plain(heading):
            return each
    raise FileError(f"has no column {heading}. It has {', '.join(columns)[:300] or 'none'}")


def _columns(source: gis.Source, encoding: str | None) -> dict[str, list[str]]:
    """Read a CSV file whose first filled row is its header."""
    most = contents.most_unpacked(contents.size(source))
    with source.open("rb") as packed:
        stream = contents.unpacked(packed)
        with closing(row for row in text.rows(stream, (), most, encoding) if any(row[1])) as filled:
            rows = list(filled)
    if not rows:
        raise FileError("is empty")
    (_, header), *rest = rows
    if len(header) > tables.MOST_COLUMNS:
        raise FileError(tables.TOO_WIDE)
    if len(header) == 1:  # The reader splits a lone field, such as WKT, at its commas.
        rest = [(line, [",".join(fields)]) for line, fields in rest]
    for line, fields in rest:
        # A cut-off coordinate or a shifted column would put the feature somewhere else.
        if len(fields) < len(header) or any(fields[len(header) :]):
            raise FileError(f"has {len(fields)} fields in line {line}, but {len(header)} headings")
    return {name: [fields[place] for _, fields in rest] for place, name in enumerate(header)}


def _shapes(columns: dict[str, list[str]], positions: Positions) -> Any:
    """Return the shapes of a column of WKT, or else the points of two columns."""
    import numpy as np
    import shapely

    drawn = [texts for texts in columns.values() if _WKT.match(next(filter(None, texts), ""))]
    if drawn and not (positions.lon or positions.lat):
        return shapely.force_2d(shapely.from_wkt(drawn[0], on_invalid="ignore"))
    x = _coordinates(columns, positions.lon, headings.X, is_projected=bool(positions.srid))
    y = _coordinates(columns, positions.lat, headings.Y, is_projected=bool(positions.srid))
    return np.where(np.isfinite(x) & np.isfinite(y), shapely.points(x, y), np.array(None))


def _coordinates(
    columns: dict[str, list[str]], heading: str | None, pattern: re.Pattern[str], is_projected: bool
) -> Any:
    """Return the numbers of the named column, or of the only one whose heading fits."""
    import numpy as np

    if heading:
        names = [named_column(columns, heading)]
    else:
        names = [name for name in columns if pattern.search(headings.words(name))]
    found = [np.array([_number(field) for field in columns[name]], float) for name in names]
    if len(found) > 1:  # Many files have both degrees and a national grid.
        found = [
            numbers
            for numbers in found
            if np.isfinite(numbers).any() and (np.nanmedian(abs(numbers)) > 360) == is_projected
        ]
    if len(found) != 1:
        raise FileError(
            "needs a column of WKT, or two of coordinates: name those with --lon and --lat. "
            f"It has {', '.join(columns)[:300]}"
        )
    return found[0]


def _number(field: str) -> float:
    try:
        return float(field.replace(",", "."))
    except ValueError:
        return float("nan")
