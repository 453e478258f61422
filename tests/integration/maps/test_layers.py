"""Layers of closures, lamps and help points, as a DBA changes them in SQL."""

from datetime import date

import psycopg
import pytest

from ops.loading.places.hours import PlaceHours
from ops.loading.schedule import Clock
from tests.support.layer_town import (
    ALLEY_LAMPS,
    EAST,
    NIGHT,
    NORTH,
    SOUTH,
    WEST,
    length,
    load_town,
    replace,
    shape,
    sketch,
    trip,
)
from tests.support.postgres import conninfo
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.sketch import degrees

UNDERPASS = {"geom": shape((200, 0)), "level": -1}
LAMPS = [{"geom": shape(lamp)} for lamp in ALLEY_LAMPS]
LODGE = {"geom": shape((10, 200)), "name": "Lodge", "opening_hours": "Mo-Su 20:00-02:00"}
CLOSED = """
select array(
    select distinct coalesce(e.name, 'sidewalk') from core.road_closures
    inner join core.road_edges as e using (edge_id) order by 1)
"""
LIT = "select array(select distinct name from core.road_edges where is_lit order by 1)"
ALLEY = "select is_lit, isolation from core.road_edges where name = 'Alley'"
STREETS = """
select e::text, l::text from core.road_edges as e inner join core.road_links as l using (edge_id)
order by edge_id
"""


@pytest.fixture(scope="module")
def town(shared_database, tmp_path_factory):
    load_town(shared_database, tmp_path_factory.mktemp("map"))


@pytest.fixture
def dba(town, shared_database):
    """A session whose changes are undone after the test."""
    with psycopg.connect(shared_database) as db, db.transaction(force_rollback=True):
        yield db


def one(db, query):
    return db.execute(query).fetchone()[0]


def help_at(db, at):
    lon, lat = degrees(WEST)
    return by_postgresql(db, {"lon": lon, "lat": lat, "at": at}, "help_nearby")["places"]


@pytest.mark.parametrize(
    ("points", "level", "closed"),
    [
        ([(200, 0)], -1, ["Underpass"]),
        ([(200, 0)], 0, ["High Road", "sidewalk"]),
        ([(200, 0)], None, ["High Road", "Underpass", "sidewalk"]),
        ([(188, 1)], None, ["Underpass"]),
        ([(176, 3), (224, 3)], None, ["Underpass"]),
        ([(-6, 4), (406, 4)], None, ["East Ramp", "Underpass", "West Ramp"]),
        ([(50, 102), (70, 102)], None, ["Alley"]),
        ([(40, 90), (60, 90), (60, 110), (40, 110), (40, 90)], None, ["Alley"]),
        ([(100, 200)], None, []),
        ([(100, 100)], -1, []),
    ],
)
def test_a_closure_closes_its_ways_and_not_those_that_cross_them(dba, points, level, closed):
    _, unmatched, _ = replace(dba, "works", "closures", {"geom": shape(*points), "level": level})
    assert one(dba, CLOSED) == closed
    assert unmatched == (not closed)


@pytest.mark.parametrize(
    ("starts_at", "ends_at", "is_closed"),
    [
        (None, None, True),
        ("2026-02-01", None, True),
        (None, "2027-07-01", True),
        (None, "2027-06-30", True),
        (None, "2027-06-29", False),
        ("2027-07-01", "9999-12-31", True),
        ("2027-07-01", "2027-07-02", True),
        ("2027-07-01 00:30", None, False),
        (None, "2027-06-30 23:30", False),
        (None, "2027-06-30T23:30Z", True),
        ("2026-06-01", "2026-08-01", False),
        ("9999-12-31", None, True),
    ],
)
def test_a_closure_lasts_from_its_start_to_its_end(dba, starts_at, ends_at, is_closed):
    """The walk begins two minutes before the end of June, in summer time."""
    replace(dba, "works", "closures", UNDERPASS | {"starts_at": starts_at, "ends_at": ends_at})
    assert length(dba, WEST, EAST, "2027-06-30T23:58+01:00") == (600 if is_closed else 400)
    assert length(dba, SOUTH, NORTH, "2027-06-30T23:58+01:00") == 600


def test_the_engine_never_offers_a_walk_from_before_a_closure(db, tmp_path):
    load_town(conninfo(db), tmp_path)
    earlier = known(db)
    replace(db, "works", "closures", UNDERPASS)
    db.commit()
    assert by_engine(db, earlier, trip(WEST, EAST)) is None
    assert by_engine(db, known(db), trip(WEST, EAST)) == by_postgresql(db, trip(WEST, EAST))


def test_a_walk_may_leave_a_closed_way_but_does_not_end_on_it(dba):
    replace(dba, "works", "closures", {"geom": shape((50, 100))})
    assert length(dba, (60, 100), WEST) == 160
    assert by_postgresql(dba, trip(WEST, (30, 100)))["end_distance_m"] == pytest.approx(30, abs=1)


def test_layers_that_close_the_same_way_are_independent(dba):
    replace(dba, "works", "closures", UNDERPASS)
    replace(dba, "floods", "closures", UNDERPASS)
    assert replace(dba, "works", "closures") == (0, 0, 0)
    assert one(dba, CLOSED) == ["Underpass"]


def test_lamps_light_an_alley_but_draw_no_night_walk_to_it(dba):
    def safest():
        walk = by_postgresql(dba, trip((0, 60), (400, 60)))["features"][-1]
        return round(walk["properties"]["length_m"], -1)

    assert dba.execute(ALLEY).fetchone() == (None, 1)
    assert safest() == 520
    tiles = one(dba, "select core.tile_version('streets')")
    assert replace(dba, "lamps", "lamps", *LAMPS, {"geom": shape((100, 200))}) == (15, 1, 1)
    assert dba.execute(ALLEY).fetchone() == (True, 1)
    assert one(dba, LIT) == ["Alley"]
    assert safest() == 520
    assert one(dba, "select core.tile_version('streets')") > tiles


def test_a_few_lamps_do_not_light_a_long_way(dba):
    replace(dba, "lamps", "lamps", *LAMPS)
    replace(dba, "lamps", "lamps", *LAMPS[:7])
    assert dba.execute(ALLEY).fetchone() == (None, 1)
    replace(dba, "more lamps", "lamps", *LAMPS[7:])
    assert one(dba, LIT) == ["Alley"]


@pytest.mark.parametrize(("level", "lit"), [(None, []), (-1, ["Underpass"])])
def test_only_its_own_lamps_light_an_underpass(dba, level, lit):
    replace(dba, "lamps", "lamps", *({"geom": shape((x, 0)), "level": level} for x in (190, 210)))
    assert one(dba, LIT) == lit


def test_lamps_against_what_the_map_says(db, tmp_path):
    town = sketch()
    ways = {
        "Mapped lamps": "",
        "Mapped lamps, unlit": "lit=no",
        "No lamps, lit": "lit=yes",
        "Our lamps, unlit": "lit=no",
        "Our lamps beside, unlit": "lit=no",
        "Our lamps, car park": "service=parking_aisle|covered=yes",
    }
    lamps = []
    for number, (name, tags) in enumerate(ways.items()):
        x = 500 + 100 * number
        town.way(f"highway=service|name={name}|{tags}", (x, 0), (x, 200))
        for y in range(5, 200, 20):
            if name.startswith("Mapped"):
                town.node("highway=street_lamp", (x + 3, y))
            elif name.startswith("Our"):
                lamps.append({"geom": shape((x + (16 if "beside" in name else 3), y))})
    load_town(conninfo(db), tmp_path, town)
    assert one(db, LIT) == ["Mapped lamps", "No lamps, lit"]
    replace(db, "lamps", "lamps", *lamps)
    assert one(db, LIT) == ["Mapped lamps", "No lamps, lit", "Our lamps, unlit"]


def test_a_help_point_is_offered_during_its_hours(dba):
    assert replace(dba, "help", "help", LODGE, {"geom": shape((900, 0))}) == (2, 1, None)
    [place] = help_at(dba, NIGHT)
    assert (place["name"], place["kind"], place["status"]) == ("Lodge", "help_point", "open")
    assert place["open_until"] == "2027-01-09T02:00"
    assert help_at(dba, "2027-01-08T12:00Z") == []


def test_nearer_shops_do_not_crowd_out_a_help_point(db, tmp_path):
    town = sketch()
    for number in range(12):
        town.node(f"shop=convenience|opening_hours=24/7|name=Shop {number}", (5, -10 * number))
    load_town(conninfo(db), tmp_path, town)
    replace(db, "help", "help", LODGE | {"geom": shape((395, 290))})
    assert "Lodge" in [place["name"] for place in help_at(db, NIGHT)]


@pytest.mark.parametrize(
    "hours",
    [
        "24/7",
        "08:00-18:00",
        "Mo-Fr 08:00-12:00,13:00-18:00; Sa 20:00-02:00",
        "Fr-Mo 22:00-06:00",
        "Mo,We-Th 09:30-24:00",
        "24/7; We off",
        "Mo-Su 08:00-20:00; Su 10:00-12:00",
        "when the porter is in",
    ],
)
def test_sql_reads_weekly_hours_as_the_importer_does(dba, hours):
    read = PlaceHours(Clock("Europe/London", -3.5, 52.6, since=date(2027, 1, 1))).schedule(hours)
    same = "select core.weekly_hours(%s) is not distinct from %s::int4multirange[]"
    assert dba.execute(same, [hours, read.open_minutes]).fetchone() == (True,)


def test_removing_the_layers_gives_exactly_the_earlier_streets_and_walks(dba):
    def state():
        walks = by_postgresql(dba, trip(WEST, EAST))
        return dba.execute(STREETS).fetchall(), walks, help_at(dba, NIGHT), one(dba, CLOSED)

    before = state()
    replace(dba, "works", "closures", UNDERPASS)
    replace(dba, "lamps", "lamps", *LAMPS)
    replace(dba, "lamps", "lamps", *LAMPS, *({"geom": shape((3, y))} for y in range(0, 300, 25)))
    replace(dba, "help", "help", LODGE)
    assert all(now != then for now, then in zip(state(), before, strict=True))
    dba.execute("select ops.remove_layer('Town', unnest('{works,lamps,help}'::text[]))")
    assert state() == before


def test_layers_outlive_a_new_map_but_not_their_city(db, tmp_path):
    load_town(conninfo(db), tmp_path)
    replace(db, "works", "closures", UNDERPASS, {"geom": shape((-100, -300))})
    replace(db, "lamps", "lamps", *LAMPS)
    replace(db, "help", "help", LODGE)
    db.commit()
    town = sketch()
    town.way("highway=residential|name=New Street", (-200, -300), (0, -300))
    town.way("highway=residential|name=Link", (0, -300), (100, -200))
    load_town(conninfo(db), tmp_path, town)
    assert one(db, CLOSED) == ["New Street", "Underpass"]
    assert one(db, "select sum(unmatched) from ops.layers") == 0
    assert db.execute(ALLEY).fetchone() == (True, 1)
    assert [place["name"] for place in help_at(db, NIGHT)] == ["Lodge"]
    db.execute("select core.remove_city(city_id) from core.cities")
    for table in ("local_features", "lamp_lit_edges", "road_closures", "places"):
        assert one(db, f"select count(*) from core.{table}") == 0


@pytest.mark.parametrize(
    ("kind", "feature", "error"),
    [
        ("closures", {"geom": "POINT(52.6 -3.499)"}, "swapped"),
        ("closures", {"geom": "POINT(-76.6 39.3)"}, "None of the features lies in Town"),
        ("closures", {"geom": "POINT(298000 301000)"}, "Feature 1 has coordinates that are not"),
        ("closures", {"geom": "POINT(NaN 52.6)"}, "Feature 1 has coordinates that are not"),
        ("closures", {"name": "Works"}, "Feature 1 has no geom"),
        ("closures", UNDERPASS | {"ends_at": "03/04/2027"}, "order of day and month"),
        ("closures", UNDERPASS | {"starts_at": "2027-03-05", "ends_at": "2027-03-04"}, "before"),
        ("lamps", UNDERPASS, "is of the kind closures"),
        ("benches", UNDERPASS, "must be closures, lamps or help"),
    ],
)
def test_bad_features_are_refused_and_the_old_layer_stays(dba, kind, feature, error):
    replace(dba, "works", "closures", UNDERPASS)
    with pytest.raises(psycopg.errors.InvalidParameterValue, match=error), dba.transaction():
        replace(dba, "works", kind, feature)
    assert one(dba, CLOSED) == ["Underpass"]


def test_a_layer_comes_from_a_table_in_any_coordinate_system(dba):
    dba.execute(
        "create temporary table council as"
        " select st_transform(st_geomfromtext(unnest(%s::text[]), 4326), 27700) as geom, 7 as kw",
        [[lamp["geom"] for lamp in LAMPS]],
    )
    dba.execute(
        "select ops.replace_layer('Town', 'lamps', 'lamps', jsonb_agg(c)) from council as c"
    )
    assert one(dba, LIT) == ["Alley"]
