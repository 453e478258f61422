"""Tests that no operator command makes a user's call wait for a lock."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import loading as crime_import
from ops.loading.streets import command as osm
from tests.support.command import owners_environment, saferoute_here
from tests.support.locks import locked_against_readers
from tests.support.postgres import conninfo
from tests.support.small_map import GRID, write_map
from tests.support.threads import in_background

WALK = (
    "select json_array_length(api.safe_routes(7.4001, 43.7001, 7.4059, 43.7059) -> 'features') > 0"
)
NEAR = "select json_array_length(api.crimes_near(7.403, 43.703, 2000) -> 'features') > 0"
MAP = "id=id,time=time,lon=lon,lat=lat,category=category"
Work = Callable[[psycopg.Connection, Path], object]


def crimes(path: Path, month: str, east: float = 7.403) -> Path:
    """Write three crimes in one month, and a fourth without a position."""
    rows = [f"{day},{month}-0{day} 22:30,{east},43.703,robbery" for day in (1, 2, 3)]
    path.write_text("\n".join(["id,time,lon,lat,category", *rows, f"4,{month}-04,,,theft"]) + "\n")
    return path


def load(where: str, path: Path, city: str, *, dry_run: bool = False) -> None:
    request = crime_import.Request(city, mapping=MAP, source=city, dry_run=dry_run)
    crime_import.load(where, path, request)


@pytest.fixture(scope="module")
def two_towns(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    """Import one town for users to walk in, and another for operators to work on."""
    folder = tmp_path_factory.mktemp("towns")
    for name, east in (("Here", 7.4), ("There", 9.4)):
        osm.load(shared_database, write_map(folder / "town.pbf", GRID, east=east), name)
        load(shared_database, crimes(folder / "crimes.csv", "2016-05", east + 0.003), name)


@pytest.fixture
def towns(two_towns: None, own_db: psycopg.Connection) -> psycopg.Connection:
    own_db.autocommit = True
    return own_db


@contextmanager
def people_walk(db: psycopg.Connection) -> Iterator[None]:
    """During the block, request walks and crimes nonstop, and check that none waits for a lock."""
    ended = threading.Event()
    answers: list[object] = []

    def ask() -> None:
        with psycopg.connect(conninfo(db), autocommit=True) as session:
            session.execute("set lock_timeout = '50ms'")
            while not (ended.is_set() and answers):
                for call in (WALK, NEAR):
                    try:
                        answers.append(session.execute(call).fetchone()[0])
                    except psycopg.Error as error:
                        answers.append(str(error))

    with in_background([ask], ended):
        yield
    assert set(answers) == {True}


def import_new_months(db: psycopg.Connection, folder: Path) -> None:
    load(conninfo(db), crimes(folder / "new.csv", "1931-03", 9.403), "There")
    (loaded,) = db.execute(
        "select count(*) from core.crime_data where occurred_at < '1932-01-01'"
    ).fetchone()
    assert loaded == 3


def dry_run(db: psycopg.Connection, folder: Path) -> None:
    load(conninfo(db), crimes(folder / "new.csv", "1931-03", 9.403), "There", dry_run=True)


def replay(db: psycopg.Connection, _: Path) -> None:
    """Correct a rejected crime so that it falls in a month without a partition, and replay it from
    the quarantine.
    """
    environment = owners_environment(db)
    crime = db.execute("select 'crime:' || max(reject_id) from core.crime_rejects").fetchone()[0]
    changes = ("time=1931-03-04", "lon=9.403", "lat=43.703")
    sets = [word for change in changes for word in ("--set", change)]
    assert saferoute_here("quarantine", "fix", crime, *sets, **environment).returncode == 0
    replayed = saferoute_here("quarantine", "replay", crime, **environment)
    assert "1 crime replayed" in replayed.stdout, replayed.stderr


def import_a_map(db: psycopg.Connection, folder: Path) -> None:
    osm.load(conninfo(db), write_map(folder / "town.pbf", GRID[1:], east=9.4), "There")


def remove_a_city(db: psycopg.Connection, _: Path) -> None:
    db.execute("delete from core.cities where name = 'There'")
    db.execute("select core.refresh_risk()")


def premake(db: psycopg.Connection, _: Path) -> None:
    """Create two more future monthly partitions than maintenance has created so far."""
    db.execute(
        "update partman.part_config set premake = premake + 2"
        " where parent_table = 'core.crime_data'"
    )
    assert db.execute("select core.premake('core.crime_data')").fetchone() == (2,)


@pytest.mark.parametrize(
    "work", [import_new_months, dry_run, replay, import_a_map, remove_a_city, premake]
)
def test_operators_commands_block_no_reader(
    towns: psycopg.Connection, tmp_path: Path, work: Work
) -> None:
    with locked_against_readers(towns) as locked, people_walk(towns):
        work(towns, tmp_path)
    assert locked == set()


def test_a_dry_run_creates_no_monthly_partition(towns: psycopg.Connection, tmp_path: Path) -> None:
    months = "select array_agg(period) from core.periods('core.crime_data')"
    before = towns.execute(months).fetchone()
    dry_run(towns, tmp_path)
    assert towns.execute(months).fetchone() == before
