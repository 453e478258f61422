"""Write the streets of a city to their tables, and let SQL rate them."""

import struct
from collections.abc import Callable, Iterator, Sequence
from itertools import chain

import psycopg
from rich.progress import Progress

from ops.loading.streets import steps, surroundings
from ops.loading.streets.arrays import Floats, Integers
from ops.loading.streets.closures import Closure
from ops.loading.streets.network import Streets

IDS_PER_CITY = 10**9
BATCH = 10_000
"""This many edges or vertices are converted, rated and stored at a time, to bound the memory."""
_REPLACED = (
    "car_park_edges",
    "road_closures",
    "road_surroundings",
    "road_links",
    "road_edges",
    "road_vertices",
)


def stage(
    connection: psycopg.Connection,
    city_id: int,
    streets: Streets,
    closed: Sequence[Closure],
    bars: Progress,
) -> None:
    """Delete the city's streets, and hand the new ones to PostgreSQL. `store` must follow."""
    working = bars.add_task("Replacing junctions and surroundings", total=None)
    connection.execute("select core.stage_map()")
    for table in _REPLACED:
        connection.execute(f"delete from core.{table} where city_id = %s", [city_id])  # noqa: S608
    _insert_vertices(connection, city_id, streets)
    _copy_closures(connection, city_id, closed)
    _copy_car_park_edges(connection, city_id, streets)
    has_traffic_tags = any(way.speed_kmh or way.has_sidewalk is not None for way in streets.ways)
    connection.execute(
        "update core.cities set has_traffic_tags = %s where city_id = %s",
        [has_traffic_tags, city_id],
    )
    surroundings.store(connection, city_id, streets.surroundings)
    bars.remove_task(working)
    _copy_edges(connection, city_id, streets, bars)


def store(
    connection: psycopg.Connection,
    city_id: int,
    edges: int,
    order: Callable[[], Integers | None],
    bars: Progress,
) -> None:
    """Rate and store the staged edges, then update the city's statistics and regions."""
    working = bars.add_task("Finding built-up areas and crossings", total=None)
    connection.execute("select core.survey_map(%s)", [city_id])
    connection.execute("select core.match_lamps(%s)", [city_id])
    # Wait for the subprocess now, or its peak of memory would add to that of the next statement.
    found = order()
    connection.execute("select core.find_road_contacts(%s)", [city_id])
    bars.update(working, description="Rating and storing edges", total=edges)
    for done in range(0, edges, BATCH):
        bars.update(working, completed=done)
        first = city_id * IDS_PER_CITY + 1 + done
        batch = [city_id, first, first + BATCH - 1]
        connection.execute("select core.store_edges(%s, %s, %s)", batch)
    bars.remove_task(working)
    working = bars.add_task("Preparing the route search", total=None)
    # Analyze with a quarter of the usual sample, which is faster and is enough to plan the queries
    # below. Autovacuum takes a full sample later.
    connection.execute("set local default_statistics_target = 25")
    connection.execute("analyze core.road_vertices, core.road_edges, core.road_surroundings")
    connection.execute("analyze core.road_junctions (vertex_id)")
    connection.execute("set local default_statistics_target to default")
    connection.execute("analyze core.road_links")
    connection.execute(
        """
        insert into core.node_orders (city_id, node_order) values (%s, %s)
        on conflict (city_id) do update set node_order = excluded.node_order
        """,
        [city_id, b"" if found is None else found.astype("<u4").tobytes()],
    )
    bars.update(working, description="Creating partitions")
    connection.execute("select core.add_city_regions(%s)", [city_id])
    bars.remove_task(working)


def graph(streets: Streets) -> tuple[Integers, Integers, Floats, Floats]:
    """Return the street graph as the arrays (source, target, x, y) that `node_order` takes.

    `x` and `y` are the longitude and latitude of each vertex. `source` and `target` give the two
    ends of each edge, as indexes into `x` and `y`.
    """
    x, y = streets.vertices.T
    return streets.source, streets.target, x, y


def _insert_vertices(connection: psycopg.Connection, city_id: int, streets: Streets) -> None:
    statement = """
        insert into core.road_vertices (vertex_id, city_id, geom, x_m, y_m)
        select m.vertex_id, %(city)s, m.geom, st_x(m.place), st_y(m.place)
        from (
            select %(before)s + p.n as vertex_id, g.geom, st_transform(g.geom, c.utm_srid) as place
            from unnest(%(lon)b::float8[], %(lat)b::float8[]) with ordinality as p (lon, lat, n)
            cross join lateral (select st_setsrid(st_point(p.lon, p.lat), 4326)) as g (geom)
            inner join core.cities as c on c.city_id = %(city)s
            offset 0 -- prevents inlining, which would transform the point twice
        ) as m
    """
    for begin in range(0, len(streets.vertices), BATCH):
        lon, lat = streets.vertices[begin : begin + BATCH].T.tolist()
        before = city_id * IDS_PER_CITY + begin
        connection.execute(statement, {"before": before, "lon": lon, "lat": lat, "city": city_id})


def _copy_edges(
    connection: psycopg.Connection, city_id: int, streets: Streets, bars: Progress
) -> None:
    statement = """
        copy new_edges (edge_id, city_id, osm_way_id, source, target, highway, name, is_lit,
            walkable_direction, length_m, is_connected, component, geom, level, has_sidewalk,
            is_sidewalk, speed_kmh, privacy, estate, is_threshold, is_for_customers, step_barrier,
            is_step_free_known, has_separate_sidewalk, conveyance, lift_ends, floor,
            lamp_hours, is_roundabout) from stdin
    """
    loading = bars.add_task("Loading edges", total=len(streets.first))
    with connection.cursor() as cursor, cursor.copy(statement) as copy:
        for number, row in enumerate(edge_rows(city_id, streets), start=1):
            copy.write_row(row)
            if number % 1000 == 0:
                bars.update(loading, completed=number)
    bars.remove_task(loading)


def _copy_closures(connection: psycopg.Connection, city_id: int, closed: Sequence[Closure]) -> None:
    base = city_id * IDS_PER_CITY + 1
    statement = """
        copy core.road_closures (city_id, edge_id, vertex_id, month, closed) from stdin
    """
    with connection.cursor() as cursor, cursor.copy(statement) as copy:
        for edge, vertex, months in closed:
            ids = [None if number is None else base + number for number in (edge, vertex)]
            for month, ranges in months.items():
                minutes = ",".join(f"[{start},{end})" for start, end in ranges)
                copy.write_row((city_id, *ids, month, f"{{{minutes}}}"))


def _copy_car_park_edges(connection: psycopg.Connection, city_id: int, streets: Streets) -> None:
    base = city_id * IDS_PER_CITY + 1
    statement = "copy core.car_park_edges (city_id, edge_id, outline) from stdin"
    with connection.cursor() as cursor, cursor.copy(statement) as copy:
        for edge, outline, _ in streets.in_car_parks:
            copy.write_row((city_id, base + edge, outline and f"SRID=4326;{outline.wkb_hex}"))


def edge_rows(city_id: int, streets: Streets) -> Iterator[tuple[object, ...]]:
    """Yield the rows for core.road_edges, in the column order of `_copy_edges`."""
    base = city_id * IDS_PER_CITY + 1
    arrays = (
        *(streets.way, streets.first, streets.last, streets.source + base, streets.target + base),
        *(streets.length_m, streets.component, *streets.access),
        *(streets.step_barrier, streets.lift_ends),
    )
    columns = chain.from_iterable(
        zip(*(array[begin : begin + BATCH].tolist() for array in arrays), strict=True)
        for begin in range(0, len(streets.first), BATCH)
    )
    for edge_id, column in enumerate(columns, start=base):
        way_index, first, last, source, target, length_m, component = column[:7]
        estate, is_threshold, is_gate, is_private, is_for_customers, barrier, lifts = column[7:]
        way = streets.ways[way_index]
        geom = _ewkb(streets.lonlat[first : last + 1])
        yield (
            *(edge_id, city_id, way.osm_way_id, source, target, way.highway, way.name, way.is_lit),
            *(way.direction, length_m, component == 1, component, geom),
            *(way.level, way.has_sidewalk, way.is_sidewalk, way.speed_kmh),
            "way" if is_private else "gate" if is_gate else None,
            *(estate or None, is_threshold, is_for_customers),
            steps.BARRIERS[barrier] or way.step_barrier,
            way.is_step_free_known and not barrier,
            *(way.has_separate_sidewalk, way.conveyance, lifts, way.floor, way.lamp_hours),
            way.is_roundabout,
        )


def _ewkb(lonlat: Floats) -> str:
    """Encode a line in EPSG:4326 as hexadecimal EWKB."""
    line_with_srid = 0x20000002
    return (struct.pack("<BIII", 1, line_with_srid, 4326, len(lonlat)) + lonlat.tobytes()).hex()
