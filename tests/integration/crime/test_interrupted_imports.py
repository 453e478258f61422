"""Tests that the database is unchanged if an import is killed, or its file or disk fails."""

import signal
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import loading as crime_import
from ops.loading.files import contents
from ops.shared.errors import OperatorError
from tests.support.command import owners_environment, start_saferoute
from tests.support.postgres import conninfo
from tests.support.waiting import wait_for

MAP = "id=id,time=time,lon=lon,lat=lat,category=category"
REQUEST = crime_import.Request("Washington", mapping=MAP, source="test")
AT_WORK = """
select count(*) from pg_stat_activity
where datname = current_database() and application_name = 'saferoute import'
"""


@pytest.fixture
def city(db: psycopg.Connection) -> psycopg.Connection:
    db.autocommit = True
    db.execute(
        "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values"
        " ('Washington', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326))"
    )
    return db


@pytest.fixture
def path(tmp_path: Path) -> Path:
    file = tmp_path / "crimes.csv"
    rows = [f"{day},1931-03-{day:02} 22:30,-77.05,38.85,robbery" for day in range(1, 29)]
    file.write_text("\n".join(["id,time,lon,lat,category", *rows]) + "\n")
    return file


def count(db: psycopg.Connection, query: str = "select count(*) from core.crime_data") -> int:
    return db.execute(query).fetchone()[0]


@pytest.mark.servers
@pytest.mark.parametrize("how", [signal.SIGTERM, signal.SIGKILL])
def test_a_killed_import_ends_on_the_server_too(
    city: psycopg.Connection, path: Path, how: signal.Signals
) -> None:
    """The import is killed while its statement waits for a lock that is never released."""
    environment = owners_environment(city)
    command = ("import", "crime", path, "--city", "Washington", "--map", MAP, "--source", "test")
    waits = AT_WORK + "and wait_event_type = 'Lock'"
    with psycopg.connect(conninfo(city)) as other:
        other.execute("lock table core.crime_key")
        killed = start_saferoute(*command, **environment)
        wait_for(lambda: count(city, waits), "the import to wait")
        killed.send_signal(how)
        assert killed.wait() == (130 if how == signal.SIGTERM else -signal.SIGKILL)
        wait_for(lambda: not count(city, AT_WORK), "the end of its session")
    assert count(city) == 0
    assert crime_import.load(conninfo(city), path, REQUEST).loaded == 28


def test_a_file_that_changes_while_it_is_read_is_refused(
    city: psycopg.Connection, path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows = contents.rows

    def growing(*arguments: object) -> Iterator[object]:
        found = rows(*arguments)
        yield next(found)
        with path.open("a") as stream:
            stream.write("99,1931-04-01,-77.05,38.85,robbery\n")
        yield from found

    monkeypatch.setattr(contents, "rows", growing)
    with pytest.raises(OperatorError, match=r"^crimes.csv changed while it was read, and nothing"):
        crime_import.load(conninfo(city), path, REQUEST)
    assert count(city) == 0


def test_a_full_disk_gives_a_one_line_error(city: psycopg.Connection, path: Path) -> None:
    city.execute(
        """
        create function public.is_full() returns trigger language plpgsql as $$
        begin
            raise exception using errcode = 'disk_full', message = 'could not extend file "base/1"';
        end $$;
        create trigger is_full before insert on core.crime_key execute function public.is_full()
        """
    )
    with pytest.raises(OperatorError) as refused:
        crime_import.load(conninfo(city), path, REQUEST)
    assert str(refused.value) == (
        "the disk of the database server is full, and nothing was loaded "
        '(could not extend file "base/1"): free some space, then import again'
    )
    assert count(city) == 0
