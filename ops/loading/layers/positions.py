"""Find the shapes among the columns of a layer's table."""

import re
from collections.abc import Callable
from itertools import islice
from typing import Any

import psycopg

from ops.loading.files import geojson, headings
from ops.loading.files.errors import FileError
from ops.loading.layers.options import Options
from ops.loading.layers.register import named_column

Columns = dict[str, list[str]]

NOT_FOUND = "needs a column of WKT or GeoJSON, or coordinates: name those with --lon and --lat"
_WKT = re.compile(r"\s*((MULTI)?(POINT|LINESTRING|POLYGON)|GEOMETRYCOLLECTION)[ ZM]*\(", re.I)
_GEOJSON = re.compile(r'\s*\{.*"coordinates"', re.DOTALL)
_WKB = re.compile(r"010[1-7][\da-f]{38,}$", re.IGNORECASE)
_PAIR = re.compile(r"\d[.,]\d{3,}\D+\d+[.,]\d{3,}")
_NUMBERS = """
select core.coordinate(core.trim_field(u.field), %s)
from unnest(%s::text[]) with ordinality as u (field, nth) order by u.nth
"""
# Of the two orders of a pair, core.place_in takes the one that is nearer to a city.
_PAIRS = """
select core.place_in(u.field, %s, %s, (select st_collect(walkable_bounds) from core.cities))::text
from unnest(%s::text[]) with ordinality as u (field, nth) order by u.nth
"""


def split(connection: psycopg.Connection, columns: Columns, given: Options) -> tuple[Any, Columns]:
    """Return the rows' shapes, and the columns that they were not read from.

    A column of shapes is preferred to two of coordinates, and those to one of pairs.
    """
    import numpy as np
    import shapely

    def without(*used: str) -> Columns:
        return {name: texts for name, texts in columns.items() if name not in used}

    if not any(columns.values()):
        return np.array([], object), columns
    lon, lat = (name and named_column(columns, name) for name in (given.lon, given.lat))
    offered = {lon: columns[lon]} if lon and lon == lat else {} if lon or lat else columns
    for name, texts in offered.items():
        if read := _reader_of_shapes(texts):
            return shapely.force_2d(read(texts, on_invalid="ignore")), without(name)
    xs = _coordinates(connection, columns, lon, headings.X, given.srid)
    ys = _coordinates(connection, columns, lat, headings.Y, given.srid)
    if len(xs) == len(ys) == 1 and xs.keys() != ys.keys():
        [x], [y] = xs.values(), ys.values()
        is_known = np.isfinite(x) & np.isfinite(y)
        return np.where(is_known, shapely.points(x, y), np.array(None)), without(*xs, *ys)
    pairs = [name for name, texts in offered.items() if lon or _mostly(_PAIR.search, texts)]
    if len(pairs) != 1:
        raise FileError(f"{NOT_FOUND}. It has {', '.join(columns)[:300]}")
    points = connection.execute(_PAIRS, [given.srid or 4326, not given.srid, columns[pairs[0]]])
    return shapely.from_wkb([point for (point,) in points]), without(*pairs)


def _mostly(test: Callable[[str], object], texts: list[str]) -> bool:
    first = list(islice(filter(str.strip, texts), 20))
    return bool(first) and 2 * sum(bool(test(text)) for text in first) >= len(first)


def _reader_of_shapes(texts: list[str]) -> Any:
    """Return Shapely's function for the shapes in a column, or None if it has none."""
    import shapely

    if _mostly(_GEOJSON.match, texts):
        for text in texts:
            geojson.check_depth(text)
        return shapely.from_geojson
    if _mostly(_WKB.match, texts):
        return shapely.from_wkb
    return shapely.from_wkt if _mostly(_WKT.match, texts) else None


def _coordinates(
    connection: psycopg.Connection,
    columns: Columns,
    heading: str | None,
    pattern: re.Pattern[str],
    srid: int | None,
) -> dict[str, Any]:
    """Return the numbers of the named column, or of each one whose heading fits."""
    import numpy as np

    is_projected = srid not in (None, 4326)
    names = [heading] if heading else [n for n in columns if pattern.search(headings.words(n))]
    found = {}
    for name in names:
        numbers = connection.execute(_NUMBERS, [not is_projected, columns[name]])
        found[name] = np.array([number for (number,) in numbers], float)
    if len(found) == 1:
        return found
    return {  # Many files have both degrees and a national grid.
        name: numbers
        for name, numbers in found.items()
        if np.isfinite(numbers).any() and (np.nanmedian(abs(numbers)) > 360) == is_projected
    }
