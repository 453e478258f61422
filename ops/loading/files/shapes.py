"""Read the shapes of a GIS file, and their values."""

import io
import re
import warnings
from dataclasses import dataclass
from itertools import islice
from pathlib import Path
from typing import IO, Any, NamedTuple

from ops.loading.files import contents, decoding, geojson, gis, kinds, kml, limits, sources, tables
from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain

KINDS = "GeoJSON, TopoJSON, ArcGIS JSON, KML, a shapefile or a GeoPackage"
NO_POLYGONS = "holds no polygons: wards and districts must be areas, not lines or points"
MOST_SHAPES = 50_000
KML, _TOPOJSON, _ARCGIS = ".kml", ".topojson", ".json"
_MARKS = {
    KML: r"<(.*<)?(kml:)?kml[\s>]",
    _TOPOJSON: r'\{.*"(Topology"|arcs"\s*:)',
    _ARCGIS: r'\{.*"(esriGeometry|rings"\s*:\s*\[)',
    gis.GEOJSON: r'\{.*"(Feature(Collection)?"|(features|coordinates)"\s*:)',
}
# The prefix forces the driver, because GDAL's other JSON drivers may open further files.
_DRIVERS = {gis.GEOJSON: "GeoJSON:", _TOPOJSON: "TopoJSON:", _ARCGIS: "ESRIJSON:"}
_MAPS = sources.Sought("map of areas", ("geojson|shp|gpkg|zip", "kml|kmz|topojson|json"))


class Wanted(NamedTuple):
    """The shapes that a caller wants."""

    types: tuple[str, ...]
    """A part of their type's name, by which a file's layer is chosen. The first is preferred."""
    most: int
    plural: str
    if_none: str
    """The error for a file without them."""


_POLYGONS = Wanted(("Polygon", "GeometryCollection"), MOST_SHAPES, "polygons", NO_POLYGONS)


@dataclass
class Layer:
    """A file's shapes, in degrees if it states their system. An unreadable shape is None."""

    shapes: Any
    columns: dict[str, list[str]]
    name: str | None = None


def find(path: Path, layer: str | None) -> gis.Source:
    """Return the file to read, which may be one of several in a folder or an archive."""
    found = [sources.readable(each) for each in sources.survey([path], _MAPS)]
    if len(found) > 1:
        found = [each for each in found if kind_of(each)] or found[:1]
    return choose(path, found, layer)


def choose(path: Path, found: list[gis.Source], layer: str | None) -> gis.Source:
    """Return the only file that was found at `path`, or the one that is named like the layer."""
    named = [each for each in found if layer and plain(stem(each)) == plain(layer)]
    if len(named) > 1:
        raise FileError(f"{path.name} holds several maps called {layer}: import one of the files")
    if len(named or found) > 1:
        choices = " or ".join(f"--layer {stem(each)}" for each in found)
        raise FileError(f"{path.name} holds several maps: choose one with {choices}")
    return (named or found)[0]


def stem(source: gis.Source) -> str:
    """Return a file's name without suffixes. The `doc.kml` of a KMZ gets the archive's name."""
    if source.name == "doc.kml" and not isinstance(source, Path):
        source = Path(str(source.root.filename))
    return re.sub(r"(?<=.)(\.[a-z]\w{1,7}){1,2}$", "", source.name, flags=re.IGNORECASE).strip()


def read(
    source: gis.Source, layer: str | None, encoding: str | None, wanted: Wanted = _POLYGONS
) -> Layer:
    """Read a file, or the `layer` of one that has several. Raises FileError if it is unreadable."""
    most = contents.most_unpacked(contents.size(source))
    try:
        if (kind := kind_of(source)) is None:
            raise FileError(f"is not {KINDS}: save it as one of these")
        with source.open("rb") as packed:
            stream = contents.unpacked(packed)
            if kind == KML:
                found = _read_kml(_xml(stream, most, encoding), layer)
            else:
                if kind in _MARKS:
                    stream = io.BytesIO(_checked_json(_text(stream, most, encoding), kind).encode())
                with gis.opened(source, stream, kind, most, None, needs=(".dbf",)) as copy:
                    found = _read_with_gdal(copy, kind, layer, encoding, wanted)
    except contents.BROKEN as error:
        raise FileError(f"is cut off or damaged: {error}. Download it again") from error
    if len(found.shapes) > wanted.most:
        raise FileError(f"has more than {wanted.most:,} shapes: import a part of them")
    return found


def kind_of(source: gis.Source) -> str | None:
    """Return the usual suffix of the file's format, or None if it is none of `KINDS`."""
    with source.open("rb") as stream:
        head = contents.unpacked(stream).read(kinds.HEAD)
    text = decoding.letters(head).lstrip()
    marked = (kind for kind, mark in _MARKS.items() if re.match(mark, text, re.DOTALL))
    return gis.kind_of(head) or next(marked, None)


def _text(stream: IO[bytes], most: int, encoding: str | None) -> str:
    gis.copy_as_utf8(stream, whole := io.BytesIO(), most, encoding)
    return whole.getvalue().decode("utf-8-sig")


def _xml(stream: IO[bytes], most: int, encoding: str | None) -> str | bytes:
    """Return XML as bytes, whose parser reads their declared encoding, unless one is given."""
    if encoding:
        return _text(stream, most, encoding)
    gis.copy_at_most(stream, whole := io.BytesIO(), most)
    return whole.getvalue()


def _checked_json(text: str, kind: str) -> str:
    """Return the JSON for GDAL to read. Raises FileError if it exceeds a limit."""
    geojson.check_depth(text)
    if kind == _TOPOJSON:
        limits.check_topology(text)
    return geojson.corrected(text) if kind == gis.GEOJSON else text


def _read_kml(xml: str | bytes, folder: str | None) -> Layer:
    """Read the placemarks of `folder`, or all of them if there is no such folder."""
    import numpy as np

    marks = list(islice(kml.placemarks(xml), MOST_SHAPES + 1))
    if folder and len(marks) <= MOST_SHAPES:
        marks = [mark for mark in marks if plain(mark[1]["folder"]) == plain(folder)] or marks
    headings = dict.fromkeys(heading for _, values in marks for heading in values)
    if len(headings) > tables.MOST_COLUMNS:
        raise FileError(tables.TOO_WIDE)
    columns = {each: [values.get(each, "") for _, values in marks] for each in headings}
    return Layer(np.array([shape for shape, _ in marks], object), columns)


def _read_with_gdal(
    path: Path, kind: str, layer: str | None, encoding: str | None, wanted: Wanted
) -> Layer:
    import pyogrio.raw
    import shapely

    dataset = _DRIVERS.get(kind, "") + str(path)
    is_undecoded = gis.is_decoded_by_us(path, encoding)
    with warnings.catch_warnings(action="ignore"):
        if kind == gis.SHAPEFILE and not path.with_suffix(".shx").exists():
            _rebuild_index(path)
        name = _layer_of(dataset, layer, wanted) if kind in (gis.GEOPACKAGE, _TOPOJSON) else None
        # Unlike the Arrow reader, this one turns arcs into lines, which Shapely needs.
        about, _, drawn, values = pyogrio.raw.read(
            dataset,
            layer=name,
            encoding=gis.BYTES if is_undecoded else None,
            force_2d=True,
            max_features=wanted.most + 1,
            datetime_as_string=True,
            DATE_AS_STRING="YES",
        )
        if drawn is None:
            raise FileError(wanted.if_none)
        shapes = shapely.from_wkb(drawn, on_invalid="fix")
    if len(values) > tables.MOST_COLUMNS:
        raise FileError(tables.TOO_WIDE)
    columns = [
        [heading, *map(gis.as_text, column.tolist())]
        for heading, column in zip(about["fields"], values, strict=True)
    ]
    if is_undecoded:
        rows = enumerate(zip(*columns, strict=True))
        decoded = [gis.decoded(fields, encoding, number) for number, fields in rows]
        columns = [list(column) for column in zip(*decoded, strict=True)]
    by_heading = {heading: texts for heading, *texts in columns}
    return Layer(in_degrees(shapes, about["crs"]), by_heading, name)


def _rebuild_index(shapefile: Path) -> None:
    import pyogrio

    pyogrio.set_gdal_config_options({"SHAPE_RESTORE_SHX": True})
    try:
        pyogrio.list_layers(shapefile)
    finally:
        pyogrio.set_gdal_config_options({"SHAPE_RESTORE_SHX": None})


def in_degrees(shapes: Any, system: str | None) -> Any:
    """Convert shapes to EPSG:4326. A point that cannot be converted becomes infinite."""
    import numpy as np
    import shapely

    if (transformer := gis.transformer_to_degrees(system)) is None:
        return shapes

    def convert(points: Any) -> Any:
        converted = np.column_stack(transformer.transform(*points.T))
        return np.where(np.isnan(converted), np.inf, converted)  # NaN would leave a ring open.

    return shapely.transform(shapes, convert)


def _layer_of(dataset: str, layer: str | None, wanted: Wanted) -> str:
    found = next(filter(None, (gis.layers_of(dataset, each) for each in wanted.types)), None) or []
    named = [each for each in found if layer and plain(each) == plain(layer)]
    if not found:
        raise FileError(wanted.if_none)
    if len(named or found) > 1:
        choices = " or ".join(f"--layer {each}" for each in found)
        raise FileError(f"has several layers of {wanted.plural}: choose one with {choices}")
    return (named or found)[0]
