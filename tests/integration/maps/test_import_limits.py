"""A map's import works in batches, skips needless work, and refuses what does not fit."""

import json
import shutil
from pathlib import Path
from types import SimpleNamespace

import pytest

from ops.loading import needs
from ops.loading.streets import command as osm
from ops.loading.streets import tables
from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import conninfo
from tests.support.small_map import GRID, write_map

SCORE = Path("/proc/self/oom_score_adj")


@pytest.fixture
def town(tmp_path):
    kinds = {2: {"highway": "primary", "name": "High Street"}, 11: {"highway": "residential"}}
    ways = [(nodes, kinds.get(number, tags)) for number, (nodes, tags) in enumerate(GRID)]
    return write_map(tmp_path / "town.pbf", ways, {55: {"shop": "bakery"}})


def test_the_size_of_batches_changes_nothing(db, town, monkeypatch):
    osm.load(conninfo(db), town, "Whole")
    monkeypatch.setattr(tables, "BATCH", 9)
    osm.load(conninfo(db), town, "Batched")
    query = """
        select e.isolation, e.isolation_reason, e.road_contacts::text, l.night_penalty, j.bearings
        from core.road_edges as e join core.road_links as l using (edge_id, city_id)
        join core.road_junctions as j on j.vertex_id = e.source
        join core.cities as c using (city_id) where c.name = %s order by edge_id
    """
    whole, batched = (db.execute(query, [name]).fetchall() for name in ("Whole", "Batched"))
    assert len(whole) == 112
    assert len({row[0] for row in whole}) > 2
    assert batched == whole


def test_each_edge_is_written_once(db, town):
    db.execute("revoke update on core.road_edges from saferoute_owner")
    db.commit()
    assert saferoute_here("import", "osm", town, **owners_environment(db)).returncode == 0


def test_an_unchanged_map_is_not_parsed_and_needs_no_room(db, town, monkeypatch):
    osm.load(conninfo(db), town, "town")
    monkeypatch.delattr(osm, "read")
    monkeypatch.setattr(needs, "free_memory", lambda: 0)
    said = saferoute_here("import", "osm", town, **owners_environment(db)).stdout
    assert "edges unchanged 112" in " ".join(said.split())


def test_another_time_zone_is_a_change(db, town):
    osm.load(conninfo(db), town, "Town")
    assert not osm.load(conninfo(db), town, "Town", "Asia/Tokyo").unchanged


def test_the_kernel_would_kill_the_import_first(db, town, monkeypatch):
    scores, read, before = [], osm.read, SCORE.read_text()
    monkeypatch.setattr(
        osm, "read", lambda *given: scores.append(SCORE.read_text()) or read(*given)
    )
    osm.load(conninfo(db), town, "Town")
    assert (scores, SCORE.read_text()) == (["1000\n"], before)


@pytest.mark.parametrize("lacking", ["of memory", "on the disk of"])
def test_a_map_that_does_not_fit_is_refused(db, town, monkeypatch, lacking):
    if lacking == "of memory":
        monkeypatch.setattr(needs, "free_memory", lambda: 50e6)
    else:
        monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=1000))
    done = saferoute_here("import", "osm", town, **owners_environment(db))
    assert (done.returncode, lacking in done.stderr) == (2, True)
    assert "Estimate for the map" in done.stdout
    assert db.execute("select from core.cities").rowcount == 0


def test_maps_of_an_older_importer_are_named(db, town, monkeypatch):
    def run(*words):
        return saferoute_here(*words, **owners_environment(db)).stdout

    def outdated():
        return [city["needs_import"] for city in json.loads(run("cities", "list", "--json"))]

    db.autocommit = True
    osm.load(conninfo(db), town, "Town")
    assert outdated() == [False]
    monkeypatch.setattr(osm, "READER", osm.READER + 1)
    assert outdated() == [True]
    osm.load(conninfo(db), town, "Town")
    assert outdated() == [False]
    db.execute("update core.cities set reader_version = null, has_traffic_tags = null")
    report = " ".join(run("check").split())
    assert "an earlier release imported the map of Town" in report
    assert "roundabouts or step-free walks" in report
    db.execute("update core.cities set name = 'Wexbourne'")
    assert "step-free walks: run `saferoute demo`" in " ".join(run("check").split())
