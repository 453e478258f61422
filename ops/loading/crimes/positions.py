"""Detect a crime file's coordinate columns and coordinate system.

Each candidate is tested by whether it puts the sampled crimes in or near the city.
"""

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import SequenceMatcher
from statistics import median

import psycopg

from ops.loading.crimes.formats import LON_LAT
from ops.loading.files import headings
from ops.loading.files.errors import FileError
from ops.loading.files.samples import Column, Value

Point = tuple[float, float]
_WEB_MERCATOR = 3857
_METRES_PER_DEGREE = 111_000
_SAME_PLACE_M = 30
_TWO_NUMBERS = re.compile(r"\d[.,]\d{3,}\D+\d+[.,]\d{3,}")
_THOUSANDS = re.compile(r"\D*[1-9]\d{0,2}[.,]\d{3}\D*")


@dataclass(frozen=True)
class Bounds:
    """The box around a city's streets, in degrees."""

    west: float
    south: float
    east: float
    north: float

    def holds(self, point: Point, margin: float) -> bool:
        """Return whether a point is within `margin` degrees of the box."""
        lon, lat = point
        return (
            self.west - margin <= lon <= self.east + margin
            and self.south - margin <= lat <= self.north + margin
        )


@dataclass(frozen=True)
class Position:
    """A candidate for how to read the file's coordinates: two column names and an EPSG code.

    `points` maps the index of each sampled row to the resulting longitude and latitude.
    """

    lon: str
    lat: str
    srid: int
    points: dict[int, Point]
    system: str = ""

    def __str__(self) -> str:
        """Format the columns and the EPSG code in the syntax of `--map`."""
        system = f",srid={self.srid} ({self.system})" if self.system else ""
        return f"lon={self.lon},lat={self.lat}{system}"

    def agrees_with(self, other: Position) -> bool:
        """Return whether this candidate and `other` put the crimes at about the same places."""
        both = self.points.keys() & other.points.keys()
        gaps = [math.dist(self.points[row], other.points[row]) for row in both]
        return bool(gaps) and median(gaps) * _METRES_PER_DEGREE < _SAME_PLACE_M


def readings(
    connection: psycopg.Connection, columns: Sequence[Column], city: Bounds
) -> list[Position]:
    """Return the candidates (`Position`) that put the crimes in or near the city.

    Of several candidates that give the same places, only the first is returned.
    """
    found = (
        _in_degrees(columns, city)
        or _in_one_column(connection, columns, city)
        or _projected(connection, columns, city, "EPSG")
        # Some State Plane systems in feet, such as Missouri's, have only an ESRI number.
        or _projected(connection, columns, city, "ESRI")
    )
    different: list[Position] = []
    for one in found:
        is_as_full = 2 * len(one.points) > max(len(other.points) for other in found)
        if is_as_full and not any(map(one.agrees_with, different)):
            different.append(one)
    return different


def _points(x: Column, y: Column) -> dict[int, Point]:
    pairs = enumerate(zip(x.values, y.values, strict=True))
    return {row: (a.number, b.number) for row, (a, b) in pairs if a.number and b.number}


def _on_grid(column: Column) -> Column:
    """Read 392,967 and 392.967 as thousands, because few places are within 1 km of an axis."""
    values = [
        one._replace(number=1000 * one.number)
        if one.number and _THOUSANDS.fullmatch(one.text)
        else one
        for one in column.values
    ]
    return Column(column.name, values)


def _named_pairs(columns: Sequence[Column]) -> list[tuple[Column, Column]]:
    """Pair each column that is named like an x coordinate with the y column whose name is the most
    similar.
    """
    ys = [column for column in columns if headings.Y.search(column.words)]

    def partner(x: Column) -> Column:
        def likeness(y: Column) -> tuple[float, int]:
            rests = headings.X.sub("", x.words), headings.Y.sub("", y.words)
            return SequenceMatcher(None, *rests).ratio(), -abs(columns.index(x) - columns.index(y))

        return max(ys, key=likeness)

    return [(x, partner(x)) for x in columns if ys and headings.X.search(x.words) and x not in ys]


def _in_degrees(columns: Sequence[Column], city: Bounds) -> list[Position]:
    def has_decimals(value: Value) -> bool:
        return value.number is not None and value.number != round(value.number, 2)

    precise = [column for column in columns if column.share(has_decimals) > 0.1]
    named = _named_pairs([c for c in columns if any(value.number for value in c.filled)])
    # Try the pairs that are named like coordinates first, then any two columns with decimals. Try
    # each pair in both orders, because some publishers call the latitude x.
    for pairs in (named, [(x, y) for x in precise for y in precise if x is not y]):
        found = []
        for x, y in pairs:
            orders = [(x, y, _points(x, y)), (y, x, _points(y, x))]
            lon, lat, points = max(orders, key=lambda order: _count_near(order[2], city, 0.3))
            if not _count_near(points, city, 0.3):
                lon, lat, points = max(orders, key=lambda order: _count_near(order[2], city, 2.5))
            if 2 * _count_near(points, city, 2.5) > len(points) or _count_near(points, city, 0.3):
                found.append(Position(lon.name, lat.name, LON_LAT, points))
        if found:
            return found
    return []


def _count_near(points: dict[int, Point], city: Bounds, margin: float) -> int:
    return sum(city.holds(point, margin) for point in points.values())


def _in_one_column(
    connection: psycopg.Connection, columns: Sequence[Column], city: Bounds
) -> list[Position]:
    read = """
        select u.nth - 1, st_x(p), st_y(p)
        from unnest(%s::text[]) with ordinality as u (field, nth),
            core.place_in(u.field, 4326, true, st_point(%s, %s, 4326)) as p
        where p is not null
    """
    found = []
    for column in columns:
        if column.share(lambda value: _TWO_NUMBERS.search(value.text)) > 0.3:
            texts = [value.text for value in column.values]
            rows = connection.execute(read, [texts, city.west, city.south])
            points = {row: (lon, lat) for row, lon, lat in rows}
            if 2 * _count_near(points, city, 2.5) > len(points):
                found.append(Position(column.name, column.name, LON_LAT, points))
    return found


def _projected(
    connection: psycopg.Connection, columns: Sequence[Column], city: Bounds, authority: str
) -> list[Position]:
    """Try the projected coordinate systems that cover the city, and return the candidates that put
    the points in the city.
    """
    pairs = [(_on_grid(x), _on_grid(y)) for x, y in _named_pairs(columns) if _points(x, y)]
    if not pairs:
        return []
    try:
        import pyproj
    except ImportError as error:
        raise FileError(
            "has no coordinates in degrees: name their system with srid= in --map, "
            "or install the package pyproj, which finds it"
        ) from error
    area = pyproj.aoi.AreaOfInterest(city.west, city.south, city.east, city.north)
    systems = pyproj.database.query_crs_info(authority, pyproj.enums.PJType.PROJECTED_CRS, area)
    known = {srid for (srid,) in connection.execute("select srid from public.spatial_ref_sys")}
    found = []
    # Try systems with short names first, because the first of two equivalent systems is kept. This
    # prefers the plain "NAD83" to "NAD83(NSRS2007)".
    for system in sorted(systems, key=lambda one: (len(one.name), one.code)):
        srid, use = int(system.code), system.area_of_use
        # Skip worldwide projections except Web Mercator, the only one that publishers use.
        is_global = use is None or use.east - use.west > 180
        if srid not in known or (is_global and srid != _WEB_MERCATOR):
            continue
        try:
            projection = pyproj.Proj(f"{authority}:{srid}")
        except pyproj.exceptions.ProjError:
            continue
        for x, y in [*pairs, *((y, x) for x, y in pairs)]:
            raw = _points(x, y)
            xs, ys = zip(*raw.values(), strict=True)
            lons, lats = projection(xs, ys, inverse=True)
            near = sum(city.holds(point, 0.05) for point in zip(lons, lats, strict=True))
            if near >= max(1, len(raw) / 20):
                points = _as_imported(connection, raw, srid)
                found.append(Position(x.name, y.name, srid, points, system.name))
    most = max((_count_near(one.points, city, 0.05) for one in found), default=0)
    found = [one for one in found if 2 * _count_near(one.points, city, 0.05) > most]
    # Prefer systems with a modern datum. Systems with an old datum, such as NAD27 or ED50, often
    # match the city too, but misplace the points by up to 200 m.
    return [one for one in found if _has_modern_datum(f"{authority}:{one.srid}")] or found


def _as_imported(
    connection: psycopg.Connection, raw: dict[int, Point], srid: int
) -> dict[int, Point]:
    transform = """
        select u.row, st_x(p), st_y(p)
        from unnest(%s::integer[], %s::float8[], %s::float8[]) as u (row, x, y),
            core.lon_lat(u.x, u.y, %s) as p
        where p is not null
    """
    xs, ys = map(list, zip(*raw.values(), strict=True))
    rows = connection.execute(transform, [list(raw), xs, ys, srid])
    return {row: (lon, lat) for row, lon, lat in rows}


def _has_modern_datum(system: str) -> bool:
    import pyproj

    ellipsoid = pyproj.CRS(system).ellipsoid
    return ellipsoid is not None and ellipsoid.name in ("GRS 1980", "WGS 84")
