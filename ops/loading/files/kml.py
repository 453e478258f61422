"""Read the placemarks of a KML file.

GDAL makes a layer of each folder, and pyogrio parses the whole file again for each layer. Some
publishers have a folder for each ward.
"""

import html
import re
from collections.abc import Iterator
from typing import Any
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from ops.loading.files import limits
from ops.loading.files.errors import FileError

# ArcGIS writes a shape's values only into an HTML table in its description.
_TABLE_ROW = re.compile(r"<t[dh][^<>]*>([^<]+)</t[dh]>\s*<td[^<>]*>([^<]*)</td>", re.IGNORECASE)
_NAME_IT = "name it, as in --encoding windows-1252 or --encoding shift-jis"
_ENCODING_ERRORS = (
    expat.errors.XML_ERROR_INVALID_TOKEN,
    expat.errors.XML_ERROR_INCORRECT_ENCODING,
    expat.errors.XML_ERROR_UNKNOWN_ENCODING,
)
_OUTER_RINGS, _HOLES = "outerBoundaryIs/*/coordinates", "innerBoundaryIs/*/coordinates"


def placemarks(xml: str | bytes) -> Iterator[tuple[Any, dict[str, str]]]:
    """Yield each placemark's shape, which is None if it is unreadable, and its values."""
    points = 0
    for folder in _parse(xml).iter():
        folder_name = folder.findtext("name", "")
        for mark in folder.findall("Placemark"):
            name, about = mark.findtext("name", ""), mark.findtext("description", "")
            values = {"Name": name, "description": about, "folder": folder_name}
            for heading, value in _TABLE_ROW.findall(about):
                values[html.unescape(heading).strip()] = html.unescape(value)
            for data in (*mark.iter("Data"), *mark.iter("SimpleData")):
                values[data.get("name", "")] = data.findtext("value", data.text or "")
            points += sum(map(_count_points, mark.iter("Polygon")))
            limits.check_points(points)
            yield _shape(mark), values


def _parse(xml: str | bytes) -> Element:
    """Parse XML without namespaces, because ArcGIS uses a prefix that it does not declare."""
    tree, parser = TreeBuilder(), expat.ParserCreate()
    parser.EntityDeclHandler = _refuse_entity
    parser.StartElementHandler = lambda tag, values: tree.start(tag.rpartition(":")[2], values)
    parser.EndElementHandler = lambda tag: tree.end(tag.rpartition(":")[2])
    parser.CharacterDataHandler = tree.data
    try:
        parser.Parse(xml.lstrip(), True)
    except (ValueError, LookupError) as error:
        raise FileError(
            f"declares an encoding in line 1 that the XML parser lacks: {_NAME_IT}"
        ) from error
    except expat.ExpatError as error:
        advice = f". Or, if its text is in another encoding, {_NAME_IT}"
        raise FileError(
            f"is cut off or damaged: {error}. Download it again"
            + (advice if expat.ErrorString(error.code) in _ENCODING_ERRORS else "")
        ) from error
    root = tree.close()
    if root.find(".//Placemark//Placemark") is not None:
        raise FileError("is damaged: it has a placemark within a placemark. Download it again")
    return root


def _refuse_entity(*_: object) -> None:
    raise FileError("defines XML entities, which KML does not use: save it as GeoJSON")


def _count_points(polygon: Element) -> int:
    """Count the points that `_shape` would build. Each outer ring gets a copy of all holes."""
    outer, holes = polygon.findall(_OUTER_RINGS), polygon.findall(_HOLES)
    own, shared = (sum(len(_tuples(ring)) for ring in rings) for rings in (outer, holes))
    return own + len(outer) * shared


def _shape(mark: Element) -> Any:
    import shapely

    try:
        polygons = [
            shapely.Polygon(outer, _points(polygon, _HOLES))
            for polygon in mark.iter("Polygon")
            for outer in _points(polygon, _OUTER_RINGS)
        ]
        if polygons:
            return shapely.MultiPolygon(polygons)
        return shapely.MultiPoint(next(iter(_points(mark, ".//coordinates")), None))
    except ValueError, shapely.GEOSException:
        return None


def _points(element: Element, path: str) -> list[list[tuple[float, float]]]:
    """Return the points of each `coordinates` element at `path`, without their heights."""
    lines = ([point.split(",") for point in _tuples(each)] for each in element.findall(path))
    return [[(float(x), float(y)) for x, y, *_ in line] for line in lines]


def _tuples(coordinates: Element) -> list[str]:
    """Return the text of each point, such as "-77.03,38.91,0"."""
    return re.sub(" ?, ?", ",", " ".join((coordinates.text or "").split())).split()
