"""File formats for `saferoute export`. Rows are streamed in batches, so memory stays constant."""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, TextIO
from xml.sax.saxutils import escape

import adbc_driver_postgresql.dbapi
import pyarrow
import pyarrow.compute
import pyarrow.csv
import pyarrow.parquet
import shapely
from psycopg import sql

from ops.database.analysts.view import View
from ops.shared.errors import OperatorError

Advance = Callable[[int], None]
"""A progress callback, called with the number of rows in each written batch."""
Writer = Callable[[str, View, Path, Advance], int]
"""A function that writes a view to a file and returns the number of rows."""

_FORMULA = r"^[=+\-@\t\r]"
"""Matches text that a spreadsheet would interpret as a formula."""
_GEOJSON = "st_asgeojson(st_forcepolygonccw(v.geom), 6)::json"
"""The geometry as GeoJSON. Outer rings are made counterclockwise, as RFC 7946 requires."""
_NOT_XML = re.compile(r"[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\U00010000-\U0010FFFF]")
_GPX = """\
<?xml version="1.0" encoding="UTF-8"?>
<gpx version="1.1" creator="Safe Route" xmlns="http://www.topografix.com/GPX/1/1">
"""


def write_parquet(conninfo: str, view: View, path: Path, advance: Advance) -> int:
    """Write GeoParquet 1.1, or plain Parquet if the view has no geometry."""
    with _batches(conninfo, view.select("st_asbinary(v.geom) as geom")) as batches:
        schema = batches.schema
        if "geom" in view.columns:
            places = {"encoding": "WKB", "geometry_types": []}
            known = {"version": "1.1.0", "primary_column": "geom", "columns": {"geom": places}}
            schema = schema.with_metadata({"geo": json.dumps(known)})
        with pyarrow.parquet.ParquetWriter(path, schema, compression="zstd") as file:
            return _each(batches, lambda batch: file.write_batch(batch), advance)


def write_csv(conninfo: str, view: View, path: Path, advance: Advance) -> int:
    """Write UTF-8 CSV with the geometry as WKT.

    Text that a spreadsheet would evaluate as a formula is prefixed with an apostrophe.
    """
    with (
        _batches(conninfo, view.select("st_astext(v.geom, 6) as geom")) as batches,
        pyarrow.csv.CSVWriter(path, batches.schema) as file,
    ):
        return _each(batches, lambda batch: file.write_batch(_escape_formulas(batch)), advance)


def write_geojson(conninfo: str, view: View, path: Path, advance: Advance) -> int:
    """Write GeoJSON (RFC 7946) with one feature per row."""
    properties = [
        part
        for column in view.columns
        if column not in ("id", "geom")
        for part in (sql.Literal(column), sql.SQL("v.{}").format(sql.Identifier(column)))
    ]
    place = _GEOJSON if "geom" in view.columns else "null"
    query = sql.SQL(
        "select json_build_object('type', 'Feature', {}'geometry', {}, "
        "'properties', json_build_object({}))::text as feature {}"
    ).format(
        sql.SQL("'id', v.id, " if "id" in view.columns else ""),
        sql.SQL(place),
        sql.SQL(", ").join(properties),
        view.source,
    )
    with _batches(conninfo, query) as batches, path.open("w", encoding="utf-8") as file:
        file.write('{"type": "FeatureCollection", "features": [')
        between = "\n"

        def write(batch: pyarrow.RecordBatch) -> None:
            nonlocal between
            for feature in batch.column("feature").to_pylist():
                file.write(between + feature)
                between = ",\n"

        rows = _each(batches, write, advance)
        file.write("\n]}\n")
    return rows


def write_gpx(conninfo: str, view: View, path: Path, advance: Advance) -> int:
    """Write GPX 1.1. Lines become tracks; other geometries become waypoints at their centroid."""
    with (
        _batches(conninfo, view.select("st_asbinary(v.geom) as geom")) as batches,
        path.open("w", encoding="utf-8") as file,
    ):
        file.write(_GPX)

        def write(batch: pyarrow.RecordBatch) -> None:
            for row in batch.to_pylist():
                _write_place(file, row)

        rows = _each(batches, write, advance)
        file.write("</gpx>\n")
    return rows


WRITERS: dict[str, Writer] = {
    ".parquet": write_parquet,
    ".geojson": write_geojson,
    ".csv": write_csv,
    ".gpx": write_gpx,
}
"""The writer for each file extension."""


@contextmanager
def _batches(conninfo: str, query: sql.Composed) -> Iterator[pyarrow.RecordBatchReader]:
    """Run the query, and yield a reader that streams its result."""
    try:
        with (
            adbc_driver_postgresql.dbapi.connect(conninfo) as connection,
            connection.cursor() as cursor,
        ):
            cursor.execute(query.as_string())
            with cursor.fetch_record_batch() as batches:
                yield batches
    except adbc_driver_postgresql.dbapi.Error as error:
        raise OperatorError(
            f"the export failed on the analysts' standby ({error}): check "
            "`saferoute replicas status`, then run it again"
        ) from error


def _each(
    batches: pyarrow.RecordBatchReader,
    write: Callable[[pyarrow.RecordBatch], object],
    advance: Advance,
) -> int:
    rows = 0
    for batch in batches:
        write(batch)
        rows += batch.num_rows
        advance(batch.num_rows)
    return rows


def _escape_formulas(batch: pyarrow.RecordBatch) -> pyarrow.RecordBatch:
    """Prefix an apostrophe to each string that a spreadsheet would evaluate as a formula."""
    compute = pyarrow.compute
    columns = []
    for column in batch.columns:
        if pyarrow.types.is_string(column.type):
            quoted = compute.binary_join_element_wise("'", column, "")
            column = compute.if_else(
                compute.match_substring_regex(column, _FORMULA), quoted, column
            )
        columns.append(column)
    return pyarrow.RecordBatch.from_arrays(columns, schema=batch.schema)


def _write_place(file: TextIO, row: dict[str, Any]) -> None:
    place = shapely.from_wkb(row.pop("geom"))
    name = _xml(row.get("street") or row.get("source") or row["id"])
    about = _xml("\n".join(f"{key}: {value}" for key, value in row.items() if value is not None))
    words = f"<name>{name}</name><desc>{about}</desc>"
    if place.geom_type != "LineString":
        middle = place.centroid
        file.write(f'<wpt lat="{middle.y:.6f}" lon="{middle.x:.6f}">{words}</wpt>\n')
        return
    points = "".join(
        f'<trkpt lat="{lat:.6f}" lon="{lon:.6f}"/>' for lon, lat in shapely.get_coordinates(place)
    )
    file.write(f"<trk>{words}<trkseg>{points}</trkseg></trk>\n")


def _xml(text: object) -> str:
    return escape(_NOT_XML.sub("", str(text)))
