"""Read a layer's file, with the readers that areas and crimes use too."""

import re
from collections.abc import Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from pathlib import Path

import psycopg

from ops.loading.files import contents, gis, headings, shapes, sources, tables
from ops.loading.files.errors import FileError
from ops.loading.layers import positions
from ops.loading.layers.options import Options
from ops.loading.layers.register import Register

KINDS = "GeoJSON, CSV, a workbook, a shapefile or a GeoPackage"
# With more, the features would not fit into the one JSON value that ops.replace_layer takes.
_MOST_ROWS, _MOST_POINTS = 1_000_000, 3_000_000
_ANY_SHAPES = shapes.Wanted(("",), _MOST_ROWS, "shapes", "holds no shapes")
_LAYERS = sources.Sought("layer", ("geojson|shp|gpkg", "csv|tsv|json|xlsx?|ods"))
_SURE_HEADINGS = {
    "shape": "(the|wkb|wkt)?(wkt|geom(etry)?|(geo)?shape|geojson|geopoint.*)",
    "x": "(point)?x|lon|lng|long(itude?)?|eastings?",
    "y": "(point)?y|lat(itude?)?|northings?",
}
"""No title looks like these. One such as "North Road, East Ward" would fit the usual patterns."""


class _UnknownHeaderError(FileError):
    """No row has the headings of positions. `header` is the row that looks most like a header."""

    def __init__(self, header: Sequence[str]) -> None:
        super().__init__(positions.NOT_FOUND)
        self.header = list(header)


@dataclass(frozen=True)
class _Header:
    """Recognises a header by the headings of positions, or else is exactly the row `known`."""

    known: list[str] | None = None

    def missing(self, header: Sequence[str]) -> list[str]:
        return [] if self.positions(header) else ["position"]

    def positions(self, header: Sequence[str]) -> dict[str, int]:
        if self.known:
            is_known = any(header) and list(header) == self.known[: len(header)]
            return {"shape": 1} if is_known else {}
        found = {
            role: place
            for place, name in enumerate(header, 1)
            for role, pattern in _SURE_HEADINGS.items()
            if re.fullmatch(pattern, headings.fused(name))
        }
        return found if "shape" in found or found.keys() == {"x", "y"} else {}

    def refusal(
        self, header: Sequence[str], sample: Sequence[Sequence[str]], *, is_one_of_many: bool
    ) -> FileError:
        return _UnknownHeaderError(header)


def find(path: Path, layer: str | None) -> gis.Source:
    """Return the file to read, which may be one of several in a folder or an archive."""
    found = [sources.readable(each) for each in sources.survey([path], _LAYERS)]
    return shapes.choose(path, found, layer)


def read(
    connection: psycopg.Connection, source: gis.Source, layer: str | None, options: Options
) -> Register:
    """Read a file. Raises FileError, which names the file, if that is not possible."""
    import shapely

    # The publisher may have changed to UTF-8 since the last import.
    if "encoding" in options.remembered and not contents.needs_encoding(source):
        options = replace(options, encoding=None)
    with contents.naming_damage(source.name):
        kind = shapes.kind_of(source)
    rows = [] if kind else _rows(source, options.encoding)
    with contents.naming_errors(source.name):
        if kind == shapes.KML:
            raise FileError(f"is KML: save it as {KINDS}")
        if kind:
            drawn = shapes.read(source, layer, options.encoding, _ANY_SHAPES)
            labels = [f"Feature {number + 1}" for number in range(len(drawn.shapes))]
            found = Register(drawn.shapes, drawn.columns, labels, drawn.name)
        else:
            located, others = positions.split(connection, _columns(rows), options)
            found = Register(located, others, [f"Line {line}" for line, _ in rows[1:]])
        if shapely.get_num_coordinates(found.shapes).sum() > _MOST_POINTS:
            raise FileError(f"has more than {_MOST_POINTS:,} points: simplify its shapes")
        # A file that states its system is in degrees by now.
        if options.srid and (abs(shapely.get_coordinates(found.shapes)) > 360).any():
            return replace(found, shapes=shapes.in_degrees(found.shapes, f"EPSG:{options.srid}"))
    return found


def _rows(source: gis.Source, encoding: str | None) -> list[tables.Row]:
    try:
        return _rows_below(_Header(), source, encoding)
    except _UnknownHeaderError as unknown:
        return _rows_below(_Header(unknown.header), source, encoding)


def _rows_below(header: _Header, source: gis.Source, encoding: str | None) -> list[tables.Row]:
    """Return the header and the rows. There may be none, as when all closures are over."""
    rows: list[tables.Row] = []
    with (
        source.open("rb") as stream,
        closing(contents.rows(source, stream, [header], encoding)) as table,
        suppress(tables.NoRowsError),
    ):
        for row in table:
            if len(rows) > _MOST_ROWS:
                raise FileError(f"{source.name} has more than {_MOST_ROWS:,} rows: import a part")
            rows.append(row)
    return rows


def _columns(rows: list[tables.Row]) -> dict[str, list[str]]:
    (_, header), *rest = rows
    if len(header) == 1:  # The reader splits a lone field, such as WKT, at its commas.
        rest = [(line, [",".join(fields)]) for line, fields in rest]
    for line, fields in rest:
        # A shifted column would put the feature somewhere else.
        if any(fields[len(header) :]):
            raise FileError(f"has {len(fields)} fields in line {line}, but {len(header)} headings")
    columns: dict[str, list[str]] = {}
    for place, name in enumerate(map(str.strip, header)):
        heading = f"column {place + 1}" if not name or name in columns else name
        columns[heading] = [fields[place] if place < len(fields) else "" for _, fields in rest]
    return columns
