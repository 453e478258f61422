"""Write the streets of a city to their tables, and let SQL rate them."""

import struct
from collections.abc import Callable, Iterator, Sequence

import numpy as np
import psycopg
from rich.progress import Progress

from ops.loading.streets import surroundings
from ops.loading.streets.closures import Closure
from ops.loading.streets.network import Floats, Integers, Streets

IDS_PER_CITY = 10**9
_VERTICES_AT_ONCE = 20_000  # Insert in batches, because PostgreSQL holds each batch in memory.


def replace(
    connection: psycopg.Connection,
    city_id: int,
    streets: Streets,
    closed: Sequence[Closure],
    order: Callable[[], Integers | None],
    bars: Progress,
) -> None:
    """Replace the city's streets, then update its statistics, regions and risk."""
    tables = ("road_closures", "road_surroundings", "road_links", "road_edges", "road_vertices")
    for table in tables:
        connection.execute(f"delete from core.{table} where city_id = %s", [city_id])  # noqa: S608
    _insert_vertices(connection, city_id, streets)
    _copy_edges(connection, city_id, streets, bars)
    _copy_closures(connection, city_id, closed)
    has_traffic_tags = any(way.speed_kmh or way.has_sidewalk is not None for way in streets.ways)
    connection.execute(
        "update core.cities set has_traffic_tags = %s where city_id = %s",
        [has_traffic_tags, city_id],
    )
    surroundings.store(connection, city_id, streets.surroundings)
    # Analyze with a quarter of the usual sample, which is faster and is enough to plan the queries
    # below. Autovacuum takes a full sample later.
    connection.execute("set local default_statistics_target = 25")
    connection.execute("analyze core.road_vertices, core.road_edges, core.road_surroundings")
    connection.execute("analyze core.road_junctions (vertex_id)")
    connection.execute("set local default_statistics_target to default")
    rating = bars.add_task("Finding sidewalks, crossings and isolated ways", total=None)
    connection.execute("select core.find_sidewalks(%s)", [city_id])
    connection.execute("select core.rate_isolation(%s)", [city_id])
    connection.execute("select core.find_road_contacts(%s)", [city_id])
    bars.remove_task(rating)
    connection.execute(
        """
        insert into core.road_links (edge_id, city_id, source, target, walkable_direction,
            length_m, bounds, source_at, target_at, component, night_penalty, is_fast,
            base_penalty, quiet_penalty, crossing_penalty)
        select e.edge_id, e.city_id, e.source, e.target, e.walkable_direction, e.length_m,
            box(m.line), st_startpoint(m.line)::point, st_endpoint(m.line)::point, e.component,
            core.night_penalty(e), core.fast_road_penalty(e) > 0, core.base_penalty(e),
            core.quiet_penalty(e), core.crossing_penalty(e)
        from core.road_edges as e
        cross join lateral (
            select st_transform(e.geom, (select utm_srid from core.cities where city_id = %(city)s))
            offset 0 -- prevents inlining, which would transform the line three times
        ) as m (line)
        where e.city_id = %(city)s
        order by e.edge_id
        """,
        {"city": city_id},
    )
    connection.execute("analyze core.road_links")
    found = order()
    connection.execute(
        """
        insert into core.node_orders (city_id, node_order) values (%s, %s)
        on conflict (city_id) do update set node_order = excluded.node_order
        """,
        [city_id, b"" if found is None else found.astype("<u4").tobytes()],
    )
    working = bars.add_task("Creating partitions and computing risk", total=None)
    connection.execute("select core.add_city_regions(%s)", [city_id])
    connection.execute("select core.refresh_risk()")
    bars.remove_task(working)


def graph(streets: Streets) -> tuple[Integers, Integers, Floats, Floats]:
    """Return the street graph as the arrays (source, target, x, y) that `node_order` takes.

    `x` and `y` are the longitude and latitude of each vertex that has an edge. `source` and
    `target` give the two ends of each edge, as indexes into `x` and `y`.
    """
    ends = np.concatenate([streets.source, streets.target])
    used, numbers = np.unique(ends, return_inverse=True)
    source, target = np.split(numbers, 2)
    x, y = streets.vertices[used].T
    return source, target, x, y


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
    for begin in range(0, len(streets.vertices), _VERTICES_AT_ONCE):
        lon, lat = streets.vertices[begin : begin + _VERTICES_AT_ONCE].T.tolist()
        before = city_id * IDS_PER_CITY + begin
        connection.execute(statement, {"before": before, "lon": lon, "lat": lat, "city": city_id})


def _copy_edges(
    connection: psycopg.Connection, city_id: int, streets: Streets, bars: Progress
) -> None:
    statement = """
        copy core.road_edges (edge_id, city_id, osm_way_id, source, target, highway, name, is_lit,
            walkable_direction, length_m, is_connected, component, geom, level, has_sidewalk,
            is_sidewalk, speed_kmh) from stdin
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


def edge_rows(city_id: int, streets: Streets) -> Iterator[tuple[object, ...]]:
    """Yield the rows for core.road_edges, in the column order of `_copy_edges`."""
    base = city_id * IDS_PER_CITY + 1
    columns = zip(
        streets.way.tolist(),
        streets.first.tolist(),
        streets.last.tolist(),
        (streets.source + base).tolist(),
        (streets.target + base).tolist(),
        streets.length_m.tolist(),
        streets.component.tolist(),
        strict=True,
    )
    for edge_id, column in enumerate(columns, start=base):
        way_index, first, last, source, target, length_m, component = column
        way = streets.ways[way_index]
        geom = _ewkb(streets.lonlat[first : last + 1])
        yield (
            *(edge_id, city_id, way.osm_way_id, source, target, way.highway, way.name, way.is_lit),
            *(way.direction, length_m, component == 1, component, geom),
            *(way.level, way.has_sidewalk, way.is_sidewalk, way.speed_kmh),
        )


def _ewkb(lonlat: Floats) -> str:
    """Encode a line in EPSG:4326 as hexadecimal EWKB."""
    line_with_srid = 0x20000002
    return (struct.pack("<BIII", 1, line_with_srid, 4326, len(lonlat)) + lonlat.tobytes()).hex()
