"""A council's registers of permits and lamps, most of whose rows concern no walker."""

import gzip
import json
import re

import pytest
import shapely

from tests.support.command import owners_environment, saferoute_here
from tests.support.layer_commands import run, town, write_csv
from tests.support.layer_town import ALLEY_LAMPS, EAST, WEST, length, shape
from tests.support.shared import shared
from tests.support.sketch import degrees

__all__ = ["run", "town"]

UNDERPASS, ALLEY, WEST_STREET = shape((178, 2), (222, 2)), shape((50, 100)), shape((0, -150))
CLOSED = """
select array(
    select distinct e.name from core.road_closures inner join core.road_edges as e using (edge_id)
    order by 1)
"""


def closed(db):
    return db.execute(CLOSED).fetchone()[0]


def test_a_status_is_asked_about_once_and_chooses_the_rows(run, shared_db, tmp_path):
    rows = [
        (UNDERPASS, "Issued", "Sidewalk", "E1"),
        (ALLEY, "CANCELLED", "Sidewalk", "E2"),
        (WEST_STREET, "ISSUED", "Travel lane", "E3"),
    ]
    path = write_csv(tmp_path / "permits.csv", "wkt,PermitStatus,Part,No", rows)
    command = ("import", "layer", path, "--kind", "closures")
    asked = run(*command, code=2)
    assert "PermitStatus has Issued (1), CANCELLED (1), ISSUED (1)" in asked
    assert "Part has Sidewalk (2), Travel lane (1)" in asked
    assert "Did you mean cancelled?" in run(*command, "--where", "permit_status!=canceled", code=2)
    assert "no row that fits" in run(*command, "--where", "Part=Bridge", code=2)
    assert closed(shared_db) == []

    said = run(*command, "--where", "permit status=issued,approved", "--where", "Part!=*lane")
    assert "left out, by --where 2" in said
    assert "Left out by PermitStatus: CANCELLED (1)" in said
    assert "Columns not used: No." in said
    assert closed(shared_db) == ["Underpass"]

    rows = [(UNDERPASS, "Revoked", "Sidewalk", "E1"), (ALLEY, "Approved", "Sidewalk", "E4")]
    path = write_csv(tmp_path / "next week.csv", "wkt,PermitStatus,Part,No", rows)
    assert "replace one of permits with --layer" in run("import", "layer", path, code=2)
    run("import", "layer", path, "--layer", "permits")
    assert closed(shared_db) == ["Alley"]
    begun = write_csv(tmp_path / "b.csv", "wkt,PermitStatus,Part", [(ALLEY, "Begun", "Sidewalk")])
    assert "new values in PermitStatus" in run("import", "layer", begun, "--layer=permits", code=2)
    run("import", "layer", path, "--layer", "permits", "--where", "", "--ignore=PermitStatus,Part")
    assert closed(shared_db) == ["Alley", "Underpass"]


@pytest.mark.parametrize(
    ("kind", "heading", "value"),
    [
        ("closures", "Ablauf", "1735689600000"),
        ("closures", "Reopens", "05-Mar-26"),
        ("closures", "Duration", "two weeks"),
        ("closures", "Times", "9.30am - 3.30pm"),
        ("closures", "Footway closed", "No"),
        ("lamps", "Regime", "Part night, off 00:00-05:30"),
        ("lamps", "Zustand", "Removed"),
        ("closures", "Days", "Mon-Fri"),
        ("help", "Working", "No"),
        ("help", "Note", "Out of order"),
    ],
)
def test_a_column_that_may_change_the_meaning_is_never_passed_over(
    run, tmp_path, kind, heading, value
):
    path = write_csv(tmp_path / "a.csv", f"x,y,{heading}", [(*degrees(ALLEY_LAMPS[3]), value)])
    command = ("import", "layer", path, "--kind", kind, "--dry-run")
    asked = run(*command, code=2)
    assert heading in asked
    assert value in asked
    assert f"Columns not used: {heading}." in run(*command, "--ignore", heading)


def test_daily_hours_leave_the_way_open_at_night(run, shared_db, tmp_path):
    row = (UNDERPASS, "2027-03-01", "2027-03-20", "7:00AM", "7PM")
    path = write_csv(tmp_path / "a.csv", "WKT,START_DATE,END_DATE,START_TIME,END_TIME", [row])
    command = ("import", "layer", path, "--kind", "closures")
    assert "add --hours START_TIME+END_TIME" in run(*command, code=2)
    run(*command, "--hours", "START_TIME+END_TIME")
    assert length(shared_db, WEST, EAST, "2027-03-20T18:00Z") == 600
    assert length(shared_db, WEST, EAST, "2027-03-19T23:00Z") == 400
    run(*command, "--hours=", "--starts", "START_DATE+START_TIME", "--ends", "END_DATE+END_TIME")
    assert length(shared_db, WEST, EAST, "2027-03-19T23:00Z") == 600
    assert length(shared_db, WEST, EAST, "2027-03-20T19:30Z") == 400


def test_a_column_of_times_may_repeat_the_date_or_be_empty(run, tmp_path):
    day = "2027-07-11T00:00:00.000Z"
    rows = [(ALLEY, "A", day, time) for time in ("2027-07-11T09:30:00.000Z", "7:00 PM", "")]
    path = write_csv(tmp_path / "a.csv", "wkt,Site,end_date,end_time", rows)
    command = ("import", "layer", path, "--kind", "closures", "--name", "Site", "--starts", "")
    assert "but one in end_date" in run(*command, "--ends", "end_time", code=2)
    run(*command, "--ends", "end_date+end_time")
    ends = [each["ends_at"] for each in json.loads(run("layers", "show", "a", "--json"))]
    assert ends == ["2027-07-11 10:30", "2027-07-11 19:00", "2027-07-12 00:00"]
    write_csv(path, "wkt,Place,end_date,end_time", rows)
    assert "has no column Site" in run("import", "layer", path, code=2)


def test_a_work_zone_feed_closes_only_what_is_closed_to_walkers(run, shared_db, tmp_path):
    def event(drawn, kind, *sidewalks):
        lanes = [{"type": "general", "status": "closed"}]
        lanes += [{"type": "sidewalk", "status": status} for status in sidewalks]
        details = {"event_type": kind, "description": "Bridge repair"}
        values = {"core_details": details, "lanes": lanes, "vehicle_impact": "all-lanes-closed"}
        geometry = json.loads(shapely.to_geojson(shapely.from_wkt(drawn)))
        return {"geometry": geometry, "properties": values | {"end_date": "2099-01-01T06:00:00Z"}}

    events = [
        event(UNDERPASS, "work-zone", "closed"),
        event(ALLEY, "detour", "closed"),
        event(WEST_STREET, "work-zone", "closed", "open"),
        event(shape((400, -150)), "work-zone"),
    ]
    path = tmp_path / "feed.geojson"
    path.write_text(json.dumps({"type": "FeatureCollection", "features": events}))
    assert "they leave walkers a way 3" in run("import", "layer", path, "--kind", "closures")
    assert closed(shared_db) == ["Underpass"]
    assert "Bridge repair" in run("layers", "show", "feed")


def test_closing_a_large_share_of_the_city_needs_a_yes(run, shared_db, tmp_path):
    everything = shape((-50, -350), (450, -350), (450, 350), (-50, 350), (-50, -350))
    command = ("import", "layer", write_csv(tmp_path / "a.csv", "wkt", [[everything]]))
    assert "closes 100 % of" in run(*command, "--kind", "closures", "--dry-run")
    assert "add --yes" in run(*command, "--kind", "closures", code=2)
    assert closed(shared_db) == []
    run(*command, "--kind", "closures", "--yes")
    assert "High Road" in closed(shared_db)


def test_a_table_without_rows_reopens_every_way(run, shared_db, tmp_path):
    path = write_csv(tmp_path / "a.csv", "wkt,Status,Bis", [(ALLEY, "Issued", "2099-01-01")])
    run("import", "layer", path, "--kind", "closures", "--where=Status=Issued", "--ends=Bis")
    run("import", "layer", write_csv(path, "wkt,Status,Bis", []))
    assert closed(shared_db) == []


@pytest.mark.outside
def test_the_example_of_the_wzdx_standard_closes_nothing(run):
    path = shared("data/layers/wzdx-detour-example.geojson")
    assert "features 0" in run("import", "layer", path, "--kind", "closures")


@pytest.mark.xdist_group("washington")
def test_washingtons_permits_close_their_ways_in_their_hours(washington_db):
    path = shared("data/layers/washington-dc-occupancy-permits-2016.geojson.gz")
    options = (
        "--where=STATUS=ISSUED,APPROVED,EXPIRED",
        "--where=EVENTDESCRIPTION=*crane*,construction*",
        "--hours=PARKINGSTARTTIME+PARKINGENDTIME",
    )
    environment = owners_environment(washington_db)
    done = saferoute_here("import", "layer", path, "--kind=closures", *options, **environment)
    assert done.returncode == 0, done.stderr
    assert "were read as dates" in done.stdout
    places = "select distinct st_x(geom), st_y(geom) from core.local_features where is_matched"
    in_force = f"""{places} and feature_id in (
        select c.feature_id from core.road_closures as c
        cross join core.walk_minutes(c.city_id, %s, '0') as w
        where c.month = w.month and c.closed && w.minutes)"""
    on_the_map = set(washington_db.execute(places))
    permits = [
        (tuple(each["geometry"]["coordinates"]), each["properties"])
        for each in json.loads(gzip.decompress(path.read_bytes()))["features"]
        if each["geometry"]
        and each["properties"]["STATUS"] in ("ISSUED", "APPROVED", "EXPIRED")
        and re.search("Crane|^Construction", each["properties"]["EVENTDESCRIPTION"])
    ]
    for day in ("2016-07-16", "2016-07-20", "2016-07-29"):
        at_noon = {
            place
            for place, permit in permits
            if permit["EFFECTIVEDATETIME"][:10] <= day <= permit["EXPIRATIONDATETIME"][:10]
            and (
                permit["PARKINGSTARTTIME"] < "12:10" < permit["PARKINGENDTIME"]
                or permit["PARKINGSTARTTIME"] == permit["PARKINGENDTIME"] < "12:10"  # All day.
            )
        }
        assert set(washington_db.execute(in_force, [f"{day} 12:10-04"])) == at_noon & on_the_map
        assert len(at_noon & on_the_map) > 5
