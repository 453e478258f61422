"""Load an OSM file as the streets of a city: `saferoute import osm`."""

import dataclasses
import gc
import hashlib
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Annotated
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

import numpy as np
import psycopg
import tzfpy
from psycopg.rows import class_row
from typer import Argument, Option, echo

from common import node_order
from common.settings import settings
from common.system import heap
from ops.database.partitions.regions import fill_after_import, remove_regions_of
from ops.loading import needs
from ops.loading.city_names import stored_name
from ops.loading.importing import importing
from ops.loading.layers import summary as layers
from ops.loading.osm_files import MOST_DEGREES, map_size, too_wide
from ops.loading.places import loading as places
from ops.loading.schedule import Clock
from ops.loading.streets import lamps, replacing, tables
from ops.loading.streets.closures import closures
from ops.loading.streets.defaults import walking_defaults
from ops.loading.streets.network import Streets, cut, read
from ops.loading.tag_rules import Rules, read_rules
from ops.shared.console import print_summary
from ops.shared.errors import OperatorError
from ops.shared.progress import progress

READER = 11
"""The version of the code that reads and rates streets. Increase it if a change yields different
streets from the same file, so that `check` asks for a new import, which then reads the file again.
"""


@dataclass(frozen=True)
class City:
    """The columns of core.cities that an import needs."""

    city_id: int
    time_zone: str
    osm_digest: str | None


@dataclass(frozen=True)
class Loaded:
    """The result of a street import. The defaults are for a file that did not need to be read."""

    name: str
    city_id: int | None
    time_zone: str
    edges: int
    vertices: int
    unchanged: bool
    places: dict[str, int | str] = field(default_factory=dict)
    ways_read: int = 0
    closures: int = 0
    conditions_left_out: int = 0
    rejected: Counter[str] = field(default_factory=Counter)
    broken_areas: int = 0
    replaced: dict[str, int] = field(default_factory=dict)
    """The number of the city's existing rows that this import replaces, such as "old edges"."""


def import_osm(
    file: Annotated[
        Path, Argument(exists=True, dir_okay=False, help="An OSM extract: PBF, XML or o5m.")
    ],
    city: Annotated[
        str | None,
        Option(
            help="The city's name. An existing city's map is replaced. Default: the file's name."
        ),
    ] = None,
    time_zone: Annotated[
        str | None, Option(help="Such as Europe/Lisbon; found from the place if not given.")
    ] = None,
    dry_run: Annotated[bool, Option("--dry-run", help="Check the file, but load nothing.")] = False,
    streets_only: Annotated[
        bool, Option("--streets-only", help="Keep no addresses, places or base map of this city.")
    ] = False,
    replace: Annotated[
        bool,
        Option(
            "--replace",
            help="Accept a map of another place. The old city goes, with its crimes and layers.",
        ),
    ] = False,
) -> None:
    """Load the streets, addresses, places and base map of a city from an OSM file."""
    city = file.name.partition(".")[0] if city is None else city
    loaded = import_map(
        file, city, time_zone, dry_run=dry_run, streets_only=streets_only, replace=replace
    )
    if not dry_run and not loaded.unchanged:
        with importing(settings().owner_conninfo) as connection:
            stop = "delete from core.feeds where city_id = %s and content = 'map' returning url"
            for (url,) in connection.execute(stop, [loaded.city_id]):
                echo(f"The map is no longer refreshed from {url}, which would replace yours.")


def import_map(
    file: Path,
    city: str,
    time_zone: str | None = None,
    *,
    dry_run: bool = False,
    streets_only: bool = False,
    replace: bool = False,
) -> Loaded:
    """Load the file as `load` does, fill the city's partitions, and print a summary."""
    conninfo = settings().owner_conninfo
    loaded = load(
        conninfo,
        file,
        city,
        time_zone,
        dry_run=dry_run,
        streets_only=streets_only,
        replace=replace,
        announce=echo,
    )
    if not dry_run:
        if replace:
            remove_regions_of(loaded.name)
        fill_after_import()
    verb = "unchanged" if loaded.unchanged else "to load" if dry_run else "loaded"
    figures = {f"edges {verb}": loaded.edges, f"vertices {verb}": loaded.vertices}
    title = f"{loaded.name}, {loaded.time_zone}"
    if not loaded.ways_read and loaded.unchanged:
        print_summary(title, {**figures, **loaded.places}, None)
        echo(f"{file.name} is already imported, so it was not read again.")
        return loaded
    print_summary(
        title,
        {
            "ways read": loaded.ways_read,
            **figures,
            **{
                f"{what} {'to replace' if dry_run else 'replaced'}": count
                for what, count in loaded.replaced.items()
            },
            "ways and gates closed at some hours": loaded.closures,
            "access conditions ignored, as they are not opening hours": loaded.conditions_left_out,
            **loaded.places,
            "parks and other areas left out, as their outline is broken": loaded.broken_areas,
        },
        loaded.rejected,
    )
    return loaded


def load(
    conninfo: str,
    path: Path,
    name: str,
    time_zone: str | None = None,
    *,
    dry_run: bool = False,
    streets_only: bool = False,
    replace: bool = False,
    announce: Callable[[str], object] = lambda _: None,
) -> Loaded:
    """Replace the city's streets with the file's walkable network, in one transaction.

    The same file is not parsed again, except in a dry run. A failure leaves the database as it was.
    Concurrent imports run one after another. `conninfo` must log in as the owner. `announce` gets
    the estimate of what the import needs, before the work begins.

    A map that does not overlap the city's existing map is rejected, unless `replace` is true. In
    that case the existing city is removed first.
    """
    if not name.strip():
        raise OperatorError("a city needs a name")
    if time_zone is not None:
        _check_time_zone(time_zone)
    written = path.stat().st_mtime_ns
    with progress() as bars, importing(conninfo) as connection, connection.transaction():
        # Lock before parsing, so that two maps are never in memory at once.
        waiting = bars.add_task("Waiting for other imports", total=None)
        connection.execute("set local idle_in_transaction_session_timeout = 0")
        connection.execute("select pg_advisory_xact_lock(hashtext('saferoute import'))")
        bars.remove_task(waiting)
        bars.refresh()
        rules = read_rules(connection)
        digest = _digest(path, rules, streets_only)
        name = stored_name(connection, name)
        city = _find(connection, name)
        unchanged = bool(city and city.osm_digest == digest and time_zone in (None, city.time_zone))
        if city and unchanged and not dry_run:
            return _as_stored(connection, name, city)
        pbf_bytes, ways = map_size(path)
        estimate = needs.of_map(
            pbf_bytes, ways, has_risk=bool(city and _has_risk(connection, city))
        )
        announce(needs.describe(connection, estimate))
        needs.require(connection, estimate.without_writing() if dry_run else estimate)
        reading = bars.add_task("Reading ways", total=ways)
        streets = cut(
            read(
                path,
                rules,
                lambda done: bars.update(reading, completed=min(done, ways)),
                walking_defaults(connection),
            ),
            rules,
        )
        if path.stat().st_mtime_ns != written:
            raise OperatorError(f"{path} changed while it was read: wait until it is complete")
        bounds, centre = _bounds(streets, path)
        replaced: dict[str, int] = {}
        if city and not unchanged:
            replaced, is_elsewhere = replacing.check(connection, city.city_id, bounds, replace)
            if is_elsewhere:
                if not dry_run:
                    connection.execute("select core.remove_city(%s)", [city.city_id])
                city = None
        zone = time_zone or (city.time_zone if city else tzfpy.get_tz(*centre))
        clock = Clock(zone, *centre, since=date.today().replace(day=1))
        closed, left_out = closures(streets, rules, clock)
        bars.remove_task(reading)
        loaded = Loaded(
            name=name,
            city_id=city.city_id if city else None,
            time_zone=zone,
            edges=len(streets.first),
            vertices=len(streets.vertices),
            unchanged=unchanged,
            ways_read=streets.ways_read,
            closures=len(closed),
            conditions_left_out=left_out,
            rejected=streets.rejected,
            broken_areas=sum(each.wkb is None for each in streets.surroundings),
            replaced=replaced,
        )
        if dry_run:
            return loaded
        city_id = _save(connection, name, zone, centre, bounds, digest)
        heap.trim()
        tables.stage(connection, city_id, streets, closed, bars)
        graph = tables.graph(streets)
        del streets, closed
        gc.collect()
        heap.trim()  # The next steps need that memory, in other processes.
        # Compute the node order for the route engine's contraction hierarchy in a subprocess, while
        # PostgreSQL surveys the map.
        with node_order.computing(*graph) as order:
            del graph
            tables.store(connection, city_id, loaded.edges, order, bars)
        lamps.store(connection, city_id, rules, clock)
        places.replace(connection, city_id, None if streets_only else path, rules, clock, bars)
        connection.execute("select core.apply_layers(%s)", [city_id])
        stored = places.summary(connection, city_id) | layers.after_import(connection, name)
        # The risk comes last, because the session keeps its memory, which would add to that of
        # reading the places.
        working = bars.add_task("Computing risk", total=None)
        connection.execute("select core.refresh_risk()")
        bars.update(working, description="Indexing names for the search")  # The commit does that.
    return dataclasses.replace(loaded, city_id=city_id, places=stored)


def _has_risk(connection: psycopg.Connection, city: City) -> bool:
    query = "select from core.city_risk where city_id = %s and reference_density is not null"
    return connection.execute(query, [city.city_id]).rowcount > 0


def _as_stored(connection: psycopg.Connection, name: str, city: City) -> Loaded:
    """Describe a city's unchanged map from its rows, and record that it is up to date."""
    # A map without places is unchanged even if the rules for places are newer.
    connection.execute(
        "update core.cities set reader_version = %(version)s"
        " where city_id = %(city)s and reader_version is distinct from %(version)s",
        {"city": city.city_id, "version": reader_version()},
    )
    query = """
        select (select count(*) from core.road_edges where city_id = %(city)s),
            (select count(*) from core.road_vertices where city_id = %(city)s)
    """
    [(edges, vertices)] = connection.execute(query, {"city": city.city_id})
    found = places.summary(connection, city.city_id)
    return Loaded(name, city.city_id, city.time_zone, edges, vertices, unchanged=True, places=found)


def reader_version() -> int:
    """Return a number that grows with `READER` and with `places.READER`."""
    return READER + places.READER


def _digest(path: Path, rules: Rules, streets_only: bool) -> str:
    """Return a digest of the file, the rules and the importer's versions.

    If it equals the city's stored digest, the import would yield the same data again.
    """
    with path.open("rb") as file:
        digest = hashlib.file_digest(file, "sha256")
    digest.update(f"reader {READER}, places {0 if streets_only else places.READER}".encode())
    digest.update(rules.digest.encode())
    return digest.hexdigest()


def _check_time_zone(time_zone: str) -> None:
    try:
        ZoneInfo(time_zone)
    except ZoneInfoNotFoundError, ValueError, OSError:
        raise OperatorError(
            f"{time_zone} is not an IANA time zone: give a name such as Europe/London"
        ) from None


def _bounds(streets: Streets, path: Path) -> tuple[tuple[float, ...], tuple[float, float]]:
    """Return the edges' bounds (west, south, east, north) and the central vertex, in degrees."""
    used = np.zeros(len(streets.lonlat) + 1, np.int64)
    np.add.at(used, streets.first, 1)
    np.add.at(used, streets.last + 1, -1)
    walked = streets.lonlat[np.cumsum(used)[:-1] > 0]
    low, high = walked.min(axis=0), walked.max(axis=0)
    if (high - low).max() > MOST_DEGREES:
        raise OperatorError(too_wide(path))
    # Use the vertex nearest to the centre: a coastal city's centre may be at sea, where the time
    # zone lookup would be wrong.
    distance = np.abs(streets.vertices - (low + high) / 2).sum(axis=1)
    lon, lat = streets.vertices[distance.argmin()].tolist()
    return (*low.tolist(), *high.tolist()), (_wrapped_longitude(lon), lat)


def _wrapped_longitude(lon: float) -> float:
    """Wrap a longitude into -180 to 180. Streets across the date line have values beyond that."""
    return lon - 360 if lon > 180 else lon + 360 if lon < -180 else lon


def utm_srid(lon: float, lat: float) -> int:
    """Return the EPSG code of the UTM zone (WGS 84) that contains this point."""
    return (32600 if lat >= 0 else 32700) + min(60, int((lon + 180) // 6) + 1)


def _find(connection: psycopg.Connection, name: str) -> City | None:
    with connection.cursor(row_factory=class_row(City)) as cursor:
        query = "select city_id, time_zone, osm_digest from core.cities where name = %s"
        return cursor.execute(query, [name]).fetchone()


def _save(
    connection: psycopg.Connection,
    name: str,
    time_zone: str,
    centre: tuple[float, float],
    bounds: tuple[float, ...],
    digest: str,
) -> int:
    """Insert or update the city's row, and return its id."""
    query = """
        insert into core.cities (name, time_zone, utm_srid, walkable_bounds, osm_digest,
            reader_version)
        values (%s, %s, %s, st_makeenvelope(%s, %s, %s, %s, 4326), %s, %s)
        on conflict (name) do update set
            time_zone = excluded.time_zone, utm_srid = excluded.utm_srid,
            walkable_bounds = excluded.walkable_bounds, osm_digest = excluded.osm_digest,
            reader_version = excluded.reader_version, imported_at = now()
        returning city_id
    """
    values = [name, time_zone, utm_srid(*centre), *bounds, digest, reader_version()]
    row = connection.execute(query, values).fetchone()
    assert row is not None
    return int(row[0])
