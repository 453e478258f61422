"""Databases with made-up small towns, each with 37 days of positions and five years of crimes."""

from pathlib import Path
from tempfile import TemporaryDirectory

from bench.harness.postgres import BenchServer
from ops.loading.streets import command as streets
from tests.support.small_map import GRID, write_map

MONTHS = 60
_WIDTH, _HEIGHT = 360 / 1024, 180 / 1024
"""The size in degrees of a geohash of four characters."""
_FINE_REGIONS = """
insert into core.regions (prefix, label)
select unnest(core.geohash_cover(town, 4)), %(name)s
from st_makeenvelope(%(x)s, %(y)s, %(x)s + 0.007, %(y)s + 0.007, 4326) as town
"""
_ROWS = f"""
insert into core.crime_categories (category, severity, offence_class, is_street_violence)
values ('robbery', 7, 'robbery', true) on conflict do nothing;
select core.make_period('core.crime_data', now() - m * interval '1 month')
from generate_series(1, {MONTHS}) as m;
insert into core.crime_data (
    source, source_id, occurred_at, cell, time_precision, category, published_category, geom
)
select c.name, concat(m, '-', n),
    date_trunc('month', now()) - m * interval '1 month' + n * interval '49 h',
    st_geohash(p, 5), 'exact', 'robbery', 'robbery', p
from core.cities as c, generate_series(1, {MONTHS}) as m, generate_series(0, 7) as n,
    st_translate(st_startpoint(st_exteriorring(c.walkable_bounds)), n / 1e3, m / 1e4) as p;
insert into core.crime_key (source, source_id, occurred_at, cell, published_at)
select source, source_id, occurred_at, cell, occurred_at from core.crime_data;
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select name, city_id, st_multi(st_expand(walkable_bounds, 0.01)), 'given', tstzmultirange(
    tstzrange(date_trunc('month', now()) - interval '{MONTHS} months', date_trunc('month', now()))
) from core.cities;
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select gen_random_uuid(), p.lower_bound, st_geohash(d.geom, 5), gen_random_uuid(), d.geom
from core.periods('core.journey_points') as p, core.cities as c,
    st_dumppoints(c.walkable_bounds) as d
where p.upper_bound <= now();
update core.message_limits set amount = 1e9;
select core.refresh_risk()
"""
_PERIODS = "select parent::text, lower_bound from core.partition_sets, core.periods(parent)"
_LEAVES = "select core.make_period(%s, %s, array(select prefix from core.regions))"
_WALKER_INDEXES = """
select 'create index ' || m.definition
from core.periods('core.journey_points') as p, core.missing_walker_indexes(p.period) as m
where p.upper_bound <= now()
"""


def corner(town: int) -> tuple[float, float]:
    """Return a town's south-west corner.

    A hundred towns spread over Europe. The border between two geohashes of four characters runs
    through each.
    """
    column, row = divmod(town, 10)
    return (11 * column - 20) * _WIDTH - 0.0035, (230.4 + 9 * row) * _HEIGHT


def build(server: BenchServer, name: str, towns: int, *, has_fine_regions: bool) -> None:
    """Create the database `name`. Fine regions are those that version 1.4 gave a new city."""
    with server.connect(dbname="postgres") as db:
        db.execute(f"create database {name} template saferoute strategy file_copy".encode())
    with server.connect("saferoute_owner", name) as db, TemporaryDirectory() as folder:
        for town in range(towns):
            x, y = corner(town)
            if has_fine_regions:
                db.execute(_FINE_REGIONS, {"x": x, "y": y, "name": f"Town {town}"})
            path = write_map(Path(folder, "town.osm.pbf"), GRID, east=x, north=y)
            owner = server.conninfo("saferoute_owner", name)
            streets.load(owner, path, f"Town {town}", "Europe/Paris", streets_only=True)
        db.execute(_ROWS)
        for period in db.execute(_PERIODS).fetchall():
            db.execute(_LEAVES, period)
        for (statement,) in db.execute(_WALKER_INDEXES).fetchall():
            db.execute(statement)
    with server.connect(dbname=name) as db:
        db.execute("analyze")
