"""`saferoute import osm`: real cities, the same file again, a corrected file, broken files."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest

from ops.loading.streets import command as osm
from ops.shared.errors import OperatorError
from tests.support.command import owners_environment, saferoute
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import conninfo
from tests.support.shared import shared
from tests.support.small_map import FOOTWAY, write_map

pytestmark = pytest.mark.xdist_group("washington")

CROSSROADS = [([0, 10, 20], FOOTWAY), ([10, 11], FOOTWAY)]
STREETS = ("cities", "road_vertices", "road_edges", "road_links", "regions")


def scalar(connection: psycopg.Connection, query: str) -> object:
    connection.rollback()
    return connection.execute(query).fetchone()[0]


def contents(connection: psycopg.Connection) -> dict[str, list[tuple]]:
    """Return every row of the street tables, with its row version."""
    connection.rollback()
    return {
        table: connection.execute(f"select xmin, * from core.{table} order by 2").fetchall()
        for table in STREETS
    }


@pytest.fixture
def small(tmp_path: Path) -> Path:
    return write_map(tmp_path / "small.osm.pbf", CROSSROADS)


def test_monaco_gets_its_time_zone_streets_and_regions(monaco_db: psycopg.Connection) -> None:
    city = "select time_zone, utm_srid, osm_digest is not null from core.cities"
    assert monaco_db.execute(city).fetchall() == [("Europe/Monaco", 32632, True)]
    assert 4_000 < scalar(monaco_db, "select count(*) from core.road_edges") < 4_500
    assert scalar(monaco_db, "select avg(is_connected::int) > 0.97 from core.road_edges")
    assert scalar(monaco_db, "select bool_and(prefix = 's') from core.regions")


def test_washington_gets_its_time_zone_and_streets(washington_db: psycopg.Connection) -> None:
    city = "select time_zone, utm_srid from core.cities"
    assert washington_db.execute(city).fetchall() == [("America/New_York", 32618)]
    assert 20_000 < scalar(washington_db, "select count(*) from core.road_edges") < 20_800
    assert scalar(washington_db, "select avg(is_connected::int) > 0.96 from core.road_edges")


@pytest.mark.parametrize("city", ["demo_db", "monaco_db", "washington_db"])
def test_every_imported_city_keeps_the_invariants(
    city: str, request: pytest.FixtureRequest
) -> None:
    db = request.getfixturevalue(city)
    rules = {
        "lengths are metres on the spheroid": """
            select max(abs(length_m / st_length(geom::geography) - 1)) < 1e-6
            from core.road_edges""",
        "edges join the places of their vertices": """
            select bool_and(st_startpoint(e.geom) = s.geom and st_endpoint(e.geom) = t.geom)
            from core.road_edges as e
            join core.road_vertices as s on s.vertex_id = e.source
            join core.road_vertices as t on t.vertex_id = e.target""",
        "no edge is a loop": "select bool_and(source <> target) from core.road_edges",
        "ids stand in the range of the city": """
            select bool_and(edge_id / 1000000000 = city_id) from core.road_edges""",
        "every edge has a link in the same part of the network": """
            select bool_and(e.component = l.component and e.is_connected = (e.component = 1))
            from core.road_edges as e left join core.road_links as l using (edge_id)""",
        "metres are those of the zone": """
            select max(abs(x_m - st_x(st_transform(geom, utm_srid)))) < 0.001
            from core.road_vertices join core.cities using (city_id)""",
        "both ends of a link stand on its bounds": """
            select bool_and(l.bounds @> l.source_at and l.bounds @> l.target_at)
            from core.road_links as l""",
        "parts are numbered by their vertices, and no walk leads from one to another": """
            with parts as (
                select l.component, g.component as found, count(*) as vertices
                from pgr_connectedcomponents('select edge_id as id, source, target,
                    length_m as cost, length_m as reverse_cost from core.road_links') as g
                join (
                    select source as node, component from core.road_links
                    union select target, component from core.road_links
                ) as l using (node)
                group by 1, 2
            )
            select bool_and(component = number) and count(distinct found) = count(*)
            from (select *, row_number() over (order by vertices desc, component) as number
                from parts) as p""",
        "the bounds of the city hold its streets": """
            select bool_and(st_covers(walkable_bounds, geom))
            from core.road_edges join core.cities using (city_id)""",
    }
    for rule, query in rules.items():
        assert scalar(db, query) is True, rule


def test_the_same_file_again_changes_nothing(db: psycopg.Connection, small: Path) -> None:
    first = osm.load(conninfo(db), small, "Small")
    before = contents(db)
    second = osm.load(conninfo(db), small, "Small")
    assert (first.unchanged, second.unchanged) == (False, True)
    assert second.city_id == first.city_id
    assert contents(db) == before


def test_a_corrected_file_replaces_the_streets(db: psycopg.Connection, tmp_path: Path) -> None:
    path = write_map(tmp_path / "map.pbf", CROSSROADS)
    osm.load(conninfo(db), path, "Small", "Asia/Tokyo")
    osm.load(conninfo(db), write_map(tmp_path / "other.pbf", CROSSROADS, north=48.8), "Other")
    write_map(path, [([0, 10, 20], FOOTWAY), ([10, 12], {"highway": "steps", "name": "Up"})])
    osm.load(conninfo(db), path, "Small")
    query = """
        select c.time_zone, array_agg(e.highway order by e.highway), count(l.*)
        from core.cities as c join core.road_edges as e using (city_id)
        left join core.road_links as l using (edge_id)
        where c.name = %s group by 1
    """
    small = db.execute(query, ["Small"]).fetchone()
    assert small == ("Asia/Tokyo", ["footway", "footway", "steps"], 3)
    assert db.execute(query, ["Other"]).fetchone() == ("Europe/Paris", ["footway"] * 3, 3)


def test_an_island_is_a_separate_component(db: psycopg.Connection, tmp_path: Path) -> None:
    path = write_map(tmp_path / "map.pbf", [*CROSSROADS, ([40, 41], FOOTWAY)])
    osm.load(conninfo(db), path, "Small")
    query = """
        select e.osm_way_id, e.is_connected, l.component
        from core.road_edges as e join core.road_links as l using (edge_id) order by 1, edge_id
    """
    expected = [(1, True, 1), (1, True, 1), (2, True, 1), (3, False, 2)]
    assert db.execute(query).fetchall() == expected


def test_an_unchanged_file_is_imported_again_by_a_newer_importer_version(
    db: psycopg.Connection, small: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    osm.load(conninfo(db), small, "Small")
    monkeypatch.setattr(osm, "READER", osm.READER + 1)
    assert not osm.load(conninfo(db), small, "Small").unchanged
    assert osm.load(conninfo(db), small, "Small").unchanged


def test_a_failure_leaves_the_database_as_it_was(db: psycopg.Connection, tmp_path: Path) -> None:
    path = write_map(tmp_path / "map.pbf", CROSSROADS)
    osm.load(conninfo(db), path, "Small")
    before = contents(db)
    write_map(path, [([0, 10], {"highway": "steps"})])
    db.execute("alter table core.road_links add check (length_m < 10) not valid")
    db.commit()
    with pytest.raises(psycopg.errors.CheckViolation):
        osm.load(conninfo(db), path, "Small")
    assert contents(db) == before


def test_two_concurrent_imports_of_a_file_load_it_once(db: psycopg.Connection, small: Path) -> None:
    with ThreadPoolExecutor(2) as threads:
        loads = list(threads.map(lambda _: osm.load(conninfo(db), small, "Small"), range(2)))
    assert sorted(load.unchanged for load in loads) == [False, True]
    assert scalar(db, "select count(*) from core.road_edges") == 3


def test_a_dry_run_loads_nothing(db: psycopg.Connection, small: Path) -> None:
    loaded = osm.load(conninfo(db), small, "Small", dry_run=True)
    assert (loaded.edges, loaded.city_id, loaded.time_zone) == (3, None, "Europe/Paris")
    assert contents(db) == {table: [] for table in STREETS}


def test_deleting_a_city_deletes_its_streets(db: psycopg.Connection, small: Path) -> None:
    osm.load(conninfo(db), small, "Small")
    db.execute("delete from core.cities")
    for table in ("road_vertices", "road_edges", "road_links"):
        assert db.execute(f"select count(*) from core.{table}").fetchone() == (0,)


@pytest.mark.parametrize(
    ("lon", "lat", "srid"),
    [(7.4, 43.7, 32632), (-8.6, 41.1, 32629), (151.2, -33.9, 32756), (180.0, 65.0, 32660)],
)
def test_the_utm_zone_follows_from_the_position(lon: float, lat: float, srid: int) -> None:
    assert osm.utm_srid(lon, lat) == srid


def test_a_whole_country_is_refused(db: psycopg.Connection, tmp_path: Path) -> None:
    path = write_map(tmp_path / "map.pbf", [([0, 70000], FOOTWAY)])
    with pytest.raises(OperatorError, match="degrees"):
        osm.load(conninfo(db), path, "Wide")


def test_a_village_on_the_date_line_is_imported_whole(
    db: psycopg.Connection, tmp_path: Path
) -> None:
    nodes = [node(1, 179.999, -16.8), node(2, 180, -16.8), node(3, -180, -16.8)]
    nodes.append(node(4, -179.999, -16.8))
    ways = [way(1, [1, 2], FOOTWAY), way(2, [3, 4], FOOTWAY)]
    osm.load(conninfo(db), write_text(tmp_path / "village.osm", *nodes, *ways), "Village")
    query = """
        select time_zone, count(*), max(component), round(sum(length_m)), round(sum(st_length(
            st_transform(geom, utm_srid)))) from core.road_edges join core.cities using (city_id)
        group by 1
    """
    assert db.execute(query).fetchone() == ("Pacific/Fiji", 2, 1, 213, 213)


def test_the_command_prints_a_summary_or_a_one_line_error(
    db: psycopg.Connection, tmp_path: Path
) -> None:
    """The command works as the role `saferoute_owner`, which is not a superuser. A broken file
    produces a one-line error and exit code 2.
    """
    environment = owners_environment(db)
    small = write_map(tmp_path / "small.pbf", [*CROSSROADS, ([0, 1], {"highway": "motorway"})])
    done = saferoute("import", "osm", small, "--city", "Small", **environment)
    assert done.returncode == 0, done.stderr
    for line in ("ways read", "edges loaded", "not a kind of way for walkers"):
        assert line in done.stdout
    before = contents(db)
    cut = tmp_path / "cut.pbf"
    cut.write_bytes(small.read_bytes()[:-20])
    for arguments, reason in (
        ([cut, "--city", "Small"], "not a whole OSM file"),
        ([small, "--city", "Small", "--time-zone", "Mars/Base"], "not an IANA time zone"),
        ([small, "--city", " "], "needs a name"),
    ):
        failed = saferoute("import", "osm", *arguments, **environment)
        assert failed.returncode == 2
        assert reason in failed.stderr
        assert len(failed.stderr.splitlines()) == 1
    assert contents(db) == before


@pytest.mark.outside
def test_a_real_file_cut_in_the_middle_changes_nothing(
    db: psycopg.Connection, tmp_path: Path
) -> None:
    whole = shared("data/osm/monaco.osm.pbf").read_bytes()
    cut = tmp_path / "monaco.osm.pbf"
    cut.write_bytes(whole[: len(whole) * 2 // 3])
    with pytest.raises(OperatorError, match="not a whole OSM file"):
        osm.load(conninfo(db), cut, "Monaco")
    assert contents(db) == {table: [] for table in STREETS}
