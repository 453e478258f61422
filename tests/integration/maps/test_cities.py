"""Tests `saferoute cities`, importing a map of a different place under an existing city's name, and
the regions created for crimes outside the street map.
"""

import json

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.small_map import GRID, STEP, write_map

HERE, THERE = (7.4, 43.7), (7.9, 45.9)
COLUMNS = "id=id,time=time,lon=lon,lat=lat,category=what"


def crimes(path, *groups):
    """Write a file with the given number of crimes around each place, and one row without a
    position.
    """
    rows = [
        f"{path.stem}-{lon}-{n},2017-05-{1 + n % 28:02} {n % 24}:{n % 59:02},"
        f"{lon + STEP * (n % 83) / 12},{lat + STEP * (n % 79) / 11},Robbery"
        for count, (lon, lat) in groups
        for n in range(count)
    ]
    path.write_text("\n".join(["id,time,lon,lat,what", *rows, "x,2017-05-01 10:00,,,Theft"]) + "\n")
    return path


def command(db):
    environment = owners_environment(db)

    def run(*words, code=0):
        db.rollback()
        done = saferoute_here(*words, **environment)
        assert done.returncode == code, done.stderr
        return done.stdout + done.stderr

    return run


@pytest.fixture(scope="module")
def folder(shared_database, tmp_path_factory):
    """Import two towns, named Here and There, and their crimes.

    Both have crimes from the source `county`. Here also has crimes from the source `town`, most of
    which lie far from its streets.
    """
    folder = tmp_path_factory.mktemp("cities")
    with psycopg.connect(shared_database) as db:
        run = command(db)
        for name, (east, north) in {"Here": HERE, "There": THERE}.items():
            file = write_map(folder / f"{name}.osm.pbf", GRID, east=east, north=north)
            run("import", "osm", file, "--city", name)
        for city, source, file in [
            ("Here", "town", crimes(folder / "town.csv", (40, HERE), (1100, (7.1, 44.0)))),
            ("Here", "county", crimes(folder / "here.csv", (30, HERE))),
            ("There", "county", crimes(folder / "there.csv", (20, THERE))),
        ]:
            # Move There's crimes to another month. Otherwise they would replace Here's crimes from
            # the same source.
            if city == "There":
                file.write_text(file.read_text().replace("2017-05", "2017-06"))
            run("import", "crime", file, "--city", city, "--source", source, "--map", COLUMNS)
    return folder


@pytest.fixture
def run(folder, own_db):
    return command(own_db)


def column(db, query):
    return [value for (value,) in db.execute(query)]


def rows_by_table(db, city_id):
    """Count the city's rows in every table that has a city_id."""
    tables = column(
        db,
        """select c.oid::regclass::text from pg_class as c join pg_attribute on attrelid = c.oid
        where attname = 'city_id' and c.relkind in ('r', 'p')""",
    )
    counts = {
        table: column(db, f"select count(*) from {table} where city_id = {city_id}")[0]
        for table in tables
    }
    return {table: count for table, count in counts.items() if count}


def crimes_by_source(db):
    stored = dict(db.execute("select source, count(*) from core.crime_data group by 1"))
    assert stored == dict(db.execute("select source, count(*) from core.crime_key group by 1"))
    return stored


def misplaced(db):
    """Count the rows in default subpartitions, and the subpartitions that belong to no region."""
    return db.execute(
        """select ops.rows_in_default_leaves('core.crime_data'),
        (select count(*) from ops.region_leaves where label is null)"""
    ).fetchone()


def test_an_import_makes_regions_for_crimes_beyond_the_streets(run, own_db):
    assert misplaced(own_db) == (0, 0)


def test_regions_fill_creates_the_missing_regions_that_the_health_check_reports(run, own_db):
    own_db.execute("update core.crime_data set cell = 'v0000' where source = 'town'")
    own_db.commit()
    assert "regions fill" in str(own_db.execute("table ops.partition_health").fetchall())
    assert "crime_data" in run("partitions", "regions", "fill", "--dry-run")
    assert column(own_db, "select prefix from core.regions where prefix like 'v%'") == []
    run("partitions", "regions", "fill")
    assert misplaced(own_db) == (0, 0)


def test_cities_and_sources_are_listed(run):
    listed = json.loads(run("cities", "list", "--json"))
    assert [(each["name"], each["sources"]) for each in listed] == [
        ("Here", ["county", "town"]),
        ("There", ["county"]),
    ]
    town = json.loads(run("cities", "sources", "Here", "--json"))[1]
    assert (town["crimes"], town["first_day"], town["last_day"]) == (
        1140,
        "2017-05-01",
        "2017-05-28",
    )


def test_a_city_is_renamed_with_its_regions(run, own_db):
    labels = "select distinct label from core.regions order by 1"
    run("cities", "rename", "Here", "Port", "--dry-run")
    assert column(own_db, labels) == ["Here", "There"]
    assert "a city 'There' already exists" in run("cities", "rename", "Here", "There", code=2)
    run("cities", "rename", "Here", "Port")
    assert column(own_db, labels) == ["Port", "There"]
    assert "imported are: Port, There" in run("cities", "remove", "Here", code=2)


def test_a_city_is_removed_with_nothing_left_behind(run, own_db):
    here, there = column(own_db, "select city_id from core.cities order by name")
    before = rows_by_table(own_db, here), rows_by_table(own_db, there), crimes_by_source(own_db)
    assert "1,140 crimes of town" in run("cities", "remove", "Here", "--dry-run")
    assert (rows_by_table(own_db, here), crimes_by_source(own_db)) == (before[0], before[2])

    assert "30 crimes of county" in run("cities", "remove", "Here", "--yes")
    assert (rows_by_table(own_db, here), rows_by_table(own_db, there)) == ({}, before[1])
    assert crimes_by_source(own_db) == {"county": 20}
    assert column(own_db, "select distinct label from core.regions") == ["There"]
    assert column(own_db, "select distinct city from analytics.crimes_by_cell_month") == ["There"]
    assert misplaced(own_db) == (0, 0)


def test_removing_a_city_keeps_a_region_that_still_has_rows_of_another_source(run, own_db):
    own_db.execute(
        "update core.crime_data set source = 'other' where source_id like 'here-7.4-1@%'"
    )
    own_db.commit()
    assert "stay, because they hold" in run("cities", "remove", "Here", "--yes")
    assert own_db.execute("delete from core.crime_data where source = 'other'").rowcount == 1
    own_db.commit()
    run("cities", "remove", "Here", "--yes")
    assert column(own_db, "select distinct label from core.regions") == ["There"]


def test_a_source_is_removed_and_can_be_imported_again(run, own_db, folder):
    risk = "select sum(street_density) from core.edge_risk"
    [before] = column(own_db, risk)
    assert "sources are: county, town" in run("cities", "remove-source", "Here", "people", code=2)
    run("cities", "remove-source", "Here", "town", "--dry-run")
    assert crimes_by_source(own_db) == {"county": 50, "town": 1140}

    run("cities", "remove-source", "Here", "town", "--yes")
    assert crimes_by_source(own_db) == {"county": 50}
    assert column(own_db, "select count(*) from core.crime_rejects") == [2]
    assert column(own_db, risk)[0] < 0.8 * before

    file = folder / "town.csv"
    run("import", "crime", file, "--city", "Here", "--source", "town", "--map", COLUMNS)
    assert column(own_db, risk) == [pytest.approx(before)]


def test_importing_a_map_of_another_place_under_the_same_name_needs_the_replace_option(
    run, own_db, tmp_path
):
    london = write_map(tmp_path / "london.osm.pbf", GRID[1:], east=-0.1, north=51.5)
    words = ("import", "osm", london, "--city", "Here")
    assert "another place, 1,0" in run(*words, code=2)
    assert "old crimes to replace" in run(*words, "--replace", "--dry-run")
    assert crimes_by_source(own_db) == {"county": 50, "town": 1140}

    run(*words, "--replace")
    assert crimes_by_source(own_db) == {"county": 20}
    zone = "select time_zone from core.cities where name = 'Here'"
    assert column(own_db, zone) == ["Europe/London"]
    assert column(own_db, "select prefix from core.regions where label = 'Here'") == ["g"]


def test_a_dry_run_with_a_newer_map_reports_the_edges_it_would_replace(run, tmp_path):
    newer = write_map(tmp_path / "newer.osm.pbf", GRID[1:], east=HERE[0], north=HERE[1])
    assert "old edges to replace" in run("import", "osm", newer, "--city", "Here", "--dry-run")


def test_an_operator_sets_the_precision_of_a_sources_positions(run, own_db):
    near = "select json_array_length(api.crimes_near(7.403, 43.703, 1000) -> 'features')"
    assert column(own_db, near) == [70]
    said = run("crime-precision", "set", "hidden", "--source", "town")
    assert said.index("add nothing to the risk") < said.index("All crimes of town are hidden")
    assert column(own_db, "select tasks.has_new_crimes()") == [False], "the risk is rebuilt"
    assert "only for `hidden`" in run("crime-precision", "set", "area", "--in-risk", code=2)
    assert column(own_db, near) == [30]
    assert "no category 'rob'" in run("crime-precision", "set", "area", "--category", "rob", code=2)
    assert "No crimes of twon" in run("crime-precision", "set", "area", "--source", "twon")
    assert "human trafficking" in run("crime-precision", "list")
    run("crime-precision", "unset", "--source", "town", "--yes")
    assert column(own_db, near) == [70]
