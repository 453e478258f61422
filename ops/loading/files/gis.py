"""Read GeoJSON files, shapefiles and GeoPackages with GDAL."""

import re
import shutil
import tempfile
import warnings
import zipfile
from collections.abc import Generator, Iterable, Iterator
from contextlib import closing, contextmanager
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import IO, Any, cast

from ops.loading.files import decoding, geojson
from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain
from ops.loading.files.tables import MOST_COLUMNS, TOO_WIDE, Row
from ops.shared import optional

Source = Path | zipfile.Path
"""A file, or a member of a ZIP archive."""

GEOJSON, SHAPEFILE, GEOPACKAGE = ".geojson", ".shp", ".gpkg"
_POSITION = ["x", "y"]
_SHAPEFILE_PARTS = (".shx", ".dbf", ".prj", ".cpg")
_GEOJSON = re.compile(r'\s*\{.*"(FeatureCollection"|features"\s*:)', re.DOTALL)
_JSON_KEY = re.compile(rb'"([^"]{1,200})"\s*:')
_UNKNOWN_SYSTEM = "states a coordinate system that is not known: save it in WGS 84"
BYTES = "ISO-8859-1"
"""The encoding in which GDAL hands over each byte of a shapefile's text as one character."""
_CODE_PAGE_AT = 29
_NO_CODE_PAGE = (b"\x00", b"\x57")
"""Byte 29 of a .dbf file names its code page. 0x57 only means "that of its author's Windows"."""
_BATCH_ROWS = 5000
_ENDS = 4096
"""The number of bytes at each end of a GeoJSON file that are searched for marks of paging."""


def kind_of(head: bytes) -> str | None:
    """Detect GeoJSON, a shapefile or a GeoPackage from a file's first bytes, or return None."""
    if head.startswith(b"\x00\x00\x27\x0a"):
        return SHAPEFILE
    if head.startswith(b"SQLite format 3") and head.startswith(b"GP", 68):
        return GEOPACKAGE
    # Exclude ArcGIS JSON, which also has "features" but is not GeoJSON.
    return GEOJSON if _GEOJSON.match(decoding.letters(head)) and b'"esri' not in head else None


def companions(path: Source) -> dict[str, Source]:
    """Return the files that accompany a .shp file (.dbf, .shx, ...), keyed by suffix.

    The result is empty for any other kind of file.
    """
    if path.suffix.lower() != SHAPEFILE:
        return {}
    folder = cast("Source", path.parent)
    return {
        other.suffix.lower(): other
        for other in folder.iterdir()
        if other.stem == path.stem and other.suffix.lower() in _SHAPEFILE_PARTS
    }


def rows(
    path: Source, stream: IO[bytes], kind: str, most: int, encoding: str | None
) -> Generator[Row]:
    """Yield a header row and then one row per feature, each as (feature number, fields).

    `stream` is the decompressed file. The columns x and y hold the feature's point, in degrees if
    the file states its coordinate system. They are empty for lines and polygons. Raises FileError
    if the file cannot be read.
    """
    with opened(path, stream, kind, most, encoding) as copy:
        if not is_decoded_by_us(copy, encoding):
            yield from _points(copy, kind, None)
            return
        for number, fields in _points(copy, kind, BYTES):
            yield number, decoded(fields, encoding, number)


def is_decoded_by_us(path: Path, encoding: str | None) -> bool:
    """Return whether this is a shapefile whose encoding the operator names, or which states none.

    GDAL would take such text for Latin-1, or drop the bytes that do not fit the encoding.
    """
    if path.suffix != SHAPEFILE:
        return False
    with path.with_suffix(".dbf").open("rb") as table:
        table.seek(_CODE_PAGE_AT)
        is_stated = table.read(1) not in _NO_CODE_PAGE or path.with_suffix(".cpg").exists()
    return encoding is not None or not is_stated


def decoded(fields: Iterable[str], encoding: str | None, feature: int) -> list[str]:
    """Decode the fields of a feature, or the headings of feature 0, which GDAL read as BYTES."""
    try:
        return [field.encode(BYTES).decode(encoding or "utf-8") for field in fields]
    except UnicodeError:
        where = f"feature {feature}" if feature else "the names of its columns"
        raise decoding.EncodingError(encoding, where) from None


@contextmanager
def opened(
    path: Source,
    stream: IO[bytes],
    kind: str,
    most: int,
    encoding: str | None,
    needs: tuple[str, ...] = (".shx", ".dbf"),
) -> Iterator[Path]:
    """Yield a copy of the file for GDAL. Its errors within the block become a FileError.

    `needs` names the files that a shapefile must have beside it.
    """
    with optional.imports():
        from pyogrio import errors
    if kind == SHAPEFILE and (missing := set(needs) - companions(path).keys()):
        raise FileError(
            f"is a shapefile without its {' and '.join(sorted(missing))} beside it: put all its "
            "files into one folder"
        )
    with _copied(path, stream, kind, most, encoding) as copy:
        if kind.endswith("json") and _is_too_wide(copy):
            raise FileError(TOO_WIDE)
        if kind.endswith("json") and _is_one_page(copy):
            raise FileError(
                "says that it holds only a part of the portal's rows: download all of them, for "
                "crimes with `saferoute feeds add`"
            )
        try:
            yield copy
        except UnicodeDecodeError as error:
            raise FileError(
                "has text that is not in the encoding that it states: export it again. For a "
                "shapefile, you can name the true one, as in --encoding windows-1252"
            ) from error
        except errors.CRSError as error:
            raise FileError(_UNKNOWN_SYSTEM) from error
        except (errors.DataSourceError, errors.DataLayerError, OSError) as error:
            cause = str(error).replace(str(copy), path.name).partition(";")[0]
            raise FileError(
                f"is cut off or damaged: {' '.join(cause.split())}. Download it again"
            ) from error


def _is_too_wide(path: Path) -> bool:
    """Count the keys in the first 10 MB of JSON, before GDAL makes a column of each."""
    with path.open("rb") as file:
        keys = set(_JSON_KEY.findall(file.read(10_000_000)))
    return len(keys) > MOST_COLUMNS + 50  # The format has keys of its own.


def _is_one_page(path: Path) -> bool:
    """Return whether a GeoJSON file has the mark that ArcGIS or an OGC server puts on a page."""
    with path.open("rb") as file:
        ends = file.read(_ENDS)
        file.seek(max(0, path.stat().st_size - _ENDS))
        ends += file.read()
    counts = dict(re.findall(rb'"number(Matched|Returned)"\s*:\s*(\d+)', ends))
    if len(counts) == 2 and int(counts[b"Returned"]) < int(counts[b"Matched"]):
        return True
    return re.search(rb'"exceededTransferLimit"\s*:\s*true', ends) is not None


@contextmanager
def _copied(
    path: Source, stream: IO[bytes], kind: str, most: int, encoding: str | None
) -> Iterator[Path]:
    """Copy the file to a temporary folder, and yield the path of the copy.

    GDAL needs the file on disk, decompressed and with the right suffix, and JSON in UTF-8.
    """
    with tempfile.TemporaryDirectory(prefix="saferoute-") as folder:
        copy = Path(folder, "crimes" + kind)
        with copy.open("wb") as target:
            if kind.endswith("json"):
                copy_as_utf8(stream, target, most, encoding)
            else:
                copy_at_most(stream, target, most)
        for suffix, other in companions(path).items():
            with other.open("rb") as part, copy.with_suffix(suffix).open("wb") as target:
                shutil.copyfileobj(part, target)
        yield copy


def copy_at_most(stream: IO[bytes], target: IO[bytes], most: int) -> None:
    """Copy a decompressed stream. Raises FileError if it has more than `most` bytes."""
    _write(iter(partial(stream.read, 1 << 20), b""), target, most)


def copy_as_utf8(stream: IO[bytes], target: IO[bytes], most: int, encoding: str | None) -> None:
    """Copy text as `copy_at_most` does. Raises FileError too if it is not in this encoding."""
    with closing(decoding.lines(stream, encoding)) as lines:
        _write(map(str.encode, lines), target, most)


def _write(blocks: Iterable[bytes], target: IO[bytes], most: int) -> None:
    size = 0
    for block in blocks:
        size += target.write(block)
        if size > most:
            raise FileError(
                "expands to a suspiciously large size: if you trust it, unpack it first"
            )


def layers_of(package: Path | str, shape: str) -> list[str]:
    """Return the layers of a GeoPackage that may hold shapes of this kind, such as "Point"."""
    import pyogrio

    found = pyogrio.list_layers(package)
    return [name for name, kind in found if kind and (shape in kind or kind == "Unknown")]


def transformer_to_degrees(system: str | None) -> Any:
    """Return a transformer to EPSG:4326, or None if the file states no system on the earth."""
    with optional.imports():
        import pyproj
    try:
        if not system or pyproj.CRS(system).is_engineering:
            return None
        return pyproj.Transformer.from_crs(system, 4326, always_xy=True)
    except pyproj.exceptions.ProjError as error:
        raise FileError(_UNKNOWN_SYSTEM) from error


@contextmanager
def _batches(
    path: Path, kind: str, encoding: str | None, layer: str | None
) -> Iterator[tuple[list[str], Any, Iterator[tuple[Any, list[list[Any]]]]]]:
    """Yield the columns' names, a transformer to degrees or None, and the shapes with values."""
    import pyogrio
    import shapely

    options: dict[str, Any] = {"datetime_as_string": True, "batch_size": _BATCH_ROWS}
    dataset = str(path)
    if kind == GEOJSON:
        # Force the GeoJSON driver, because GDAL's other JSON drivers may open further files.
        dataset = f"GeoJSON:{path}"
        options["DATE_AS_STRING"] = "YES"
    elif kind == SHAPEFILE:
        options["encoding"] = encoding
    with (
        warnings.catch_warnings(action="ignore"),
        pyogrio.open_arrow(dataset, layer=layer, use_pyarrow=True, **options) as (about, batches),
    ):
        geometry = about["geometry_name"] or "wkb_geometry"
        names = [name for name in batches.schema.names if name != geometry]
        read = (
            (
                shapely.from_wkb(batch[geometry].to_pylist(), on_invalid="ignore"),
                [batch[name].to_pylist() for name in names],
            )
            for batch in batches
        )
        yield names, transformer_to_degrees(about["crs"]), read


def _points(path: Path, kind: str, encoding: str | None) -> Iterator[Row]:
    import shapely

    layer = None
    if kind == GEOPACKAGE:
        if len(found := layers_of(path, "Point")) != 1:
            raise FileError(
                f"has {len(found)} layers of points ({', '.join(found) or 'none'}): "
                "export the one with the crimes"
            )
        [layer] = found
    elif kind == GEOJSON:
        geojson.unquote_points(path)
        geojson.correct_file(path)
    with _batches(path, kind, encoding, layer) as (names, to_degrees, batches):
        yield 0, _POSITION + [f"{n} (attribute)" if plain(n) in _POSITION else n for n in names]
        number = 0
        for drawn, columns in batches:
            # Treat a multipoint with one member as a point. Other shapes get NaN coordinates.
            drawn[shapely.get_num_geometries(drawn) != 1] = None
            points = shapely.get_geometry(drawn, 0)
            points[shapely.is_empty(points)] = None
            x, y = shapely.get_x(points), shapely.get_y(points)
            if to_degrees:
                x, y = (values.round(9) for values in to_degrees.transform(x, y))
            for values in zip(x.tolist(), y.tolist(), *columns, strict=True):
                number += 1
                yield number, [as_text(value) for value in values]


def as_text(value: object) -> str:
    if isinstance(value, float):
        number = Decimal(repr(value))
        if not number.is_finite():
            return ""
        return str(int(value)) if value.is_integer() else f"{number:f}"
    return "" if value is None else str(value).replace("\0", "")
