"""A command's database process gives way to calls, and no other process is affected."""

import os
import subprocess
from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import loading
from ops.shared import priority
from tests.support.postgres import conninfo, owners_conninfo
from tests.support.small_city import SOUTH, WEST, build

_NOTE_NICENESS = """
create table public.seen (niceness integer);
create function public.note() returns trigger language plpgsql security definer as $$
begin
    insert into public.seen values (split_part(pg_read_file('/proc/self/stat'), ' ', 19)::integer);
    return null;
end
$$;
create trigger note after insert on core.crime_key execute function public.note()
"""


def niceness(pid: int) -> int:
    return os.getpriority(os.PRIO_PROCESS, pid)


@pytest.fixture
def api_session(db, primary):
    db.autocommit = True
    primary.let_in("authenticator")
    with psycopg.connect(conninfo(db), user="authenticator") as connection:
        yield connection


def test_only_the_own_backend_and_its_scheduling_group_are_lowered(db, api_session):
    before = niceness(db.info.backend_pid)
    priority.give_way(db)
    pids = db.info.backend_pid, api_session.info.backend_pid
    assert [niceness(pid) for pid in pids] == [max(before, 10), before]
    if Path("/proc/self/autogroup").exists():
        groups = [Path(f"/proc/{pid}/autogroup").read_text().split()[-1] for pid in pids]
        assert groups == ["10", "0"]


def test_a_crime_import_gives_way(db, api_session, tmp_path):
    [[city]] = db.execute("select name from core.cities where city_id = %s", [build(db)])
    db.execute(_NOTE_NICENESS)
    path = tmp_path / "crimes.csv"
    path.write_text(f"id,time,lon,lat,category\n1,2016-01-05 10:30,{WEST},{SOUTH},Robbery\n")
    mapping = "id=id,time=time,lon=lon,lat=lat,category=category"
    owner = owners_conninfo(db)
    loading.load(owner, path, loading.Request(city, mapping=mapping, source="police"))
    assert db.execute("select min(niceness) >= 10 from public.seen").fetchone() == (True,)


def test_nothing_gives_way_before_an_api_is_connected(db):
    before = niceness(db.info.backend_pid)
    priority.give_way(db)
    assert niceness(db.info.backend_pid) == before


def test_a_process_that_only_has_the_id_of_a_remote_backend_is_left_alone(
    db, api_session, monkeypatch
):
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, start_new_session=True) as stranger:
        for pid in (stranger.pid, api_session.info.backend_pid):
            before = niceness(pid)
            monkeypatch.setattr(psycopg.ConnectionInfo, "backend_pid", pid)
            priority.give_way(db)
            assert niceness(pid) == before
