"""A source's next file is read like its last one, and a changed header is named."""

import re

import pytest

from ops.loading.crimes.loading import Request, load
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo

HEADER = "ref,a,b,c,what"
MAP = "id=ref,time=a,lon=b,lat=c,category=what"
FLAGS = {"source": "police", "mapping": MAP, "time_zone": "UTC"}
MARCH, APRIL = "1,25/03/2024 21:10,21.01,52.21,Robbery", "2,02/04/2024 21:10,21.02,52.22,Robbery"
NEWEST = """
select source, to_char(occurred_at at time zone 'UTC', 'MM-DD HH24:MI'), published_category
from core.crime_data order by occurred_at desc limit 1
"""


@pytest.fixture
def bring(db, tmp_path):
    db.autocommit = True
    db.execute(
        "insert into core.cities (name, time_zone, utm_srid, walkable_bounds)"
        " values ('Town', 'Europe/Warsaw', 32634, st_makeenvelope(21, 52.2, 21.1, 52.3, 4326))"
    )

    def run(row, header=HEADER, written_in="utf-8", **flags):
        (path := tmp_path / "crimes.csv").write_text(f"{header}\n{row}\n", written_in)
        summary = load(owners_conninfo(db), path, Request("Town", **flags), refreshes_risk=False)
        return db.execute(NEWEST).fetchone(), " ".join(summary.notes)

    return run


@pytest.mark.parametrize("is_from_a_release", [False, True])
def test_the_next_file_needs_no_flags(db, bring, is_from_a_release):
    bring(MARCH, **FLAGS)
    if is_from_a_release:
        db.execute("update core.crime_loads set options = null")
    crime, notes = bring(APRIL)
    assert crime == ("police", "04-02 21:10", "Robbery")
    assert f"--source police --map {MAP} --time-zone UTC" in notes
    assert bring(APRIL.replace("Robbery", "Missing person"))[0][1] == "03-25 21:10"


def test_a_flag_replaces_the_remembered_one_unless_the_run_is_dry(bring):
    bring(MARCH, **FLAGS)
    bring(MARCH, time_zone="Europe/Warsaw")
    bring(MARCH, time_zone="Asia/Tokyo", dry_run=True)
    assert bring(APRIL)[0][1] == "04-02 19:10"


def test_a_remembered_zone_does_not_overrule_new_offsets(bring):
    bring(MARCH, **FLAGS)
    assert bring(APRIL.replace("02/04/2024 21:10", "2024-04-02T21:10+02:00"))[0][1] == "04-02 19:10"


def test_a_changed_header_is_named(bring):
    bring(MARCH, **FLAGS)
    with pytest.raises(OperatorError, match=f"no longer has a, and now has date.*--map {MAP}"):
        bring(APRIL, "ref,date,b,c,what")
    crime, notes = bring(f"North,{APRIL}", f"ward,{HEADER}")
    assert crime == ("police", "04-02 21:10", "Robbery")
    assert "The header of police has changed: it now has ward" in notes


def test_a_header_with_a_column_for_each_kind_is_not_taken_for_a_changed_one(bring):
    header = "Date,Longitude,Latitude,Robbery,Theft"
    mapping = "time=Date,lon=Longitude,lat=Latitude,category=Robbery+Theft"
    bring("2024-03-25 21:10,21.05,52.25,1,0", header, mapping=mapping, source="police")
    crime, notes = bring("2024-04-02 21:10,21.05,52.25,0,1", header)
    assert crime[2].lower() == "theft"
    assert "has changed" not in notes


def test_an_encoding_is_remembered_for_files_that_are_not_unicode(bring):
    bring(MARCH, encoding="cp1250", **FLAGS)
    for number, encoding in enumerate(("cp1250", "utf-8", "cp1250"), 3):
        row = f"{number},0{number}/04/2024 21:10,21.02,52.22,Włamanie"
        assert bring(row, written_in=encoding)[0] == ("police", f"04-0{number} 21:10", "Włamanie")


def test_a_file_in_an_unnamed_encoding_changes_nothing(db, bring):
    bring(MARCH, encoding="cp1250", **FLAGS)
    rows = f"{APRIL}\n{APRIL.replace('Robbery', 'Włamanie')}"
    with pytest.raises(OperatorError, match=r"crimes.csv .* see line 3.*--encoding"):
        bring(rows, written_in="cp1250", **FLAGS | {"source": "sheriff"})
    assert db.execute("select source from core.crime_loads").fetchall() == [("police",)]
    assert db.execute(NEWEST).fetchone() == ("police", "03-25 21:10", "Robbery")


def test_ids_and_coordinates_alone_do_not_identify_a_publisher(bring):
    mapping = "id=id,time=time,lon=lon,lat=lat,category=category"
    bring(MARCH, "id,time,lon,lat,category", source="police", mapping=mapping)
    row = APRIL.replace("02/", "22/")
    with pytest.raises(OperatorError, match="another publisher, name it with --source"):
        bring(row, "id,date,lon,lat,category")
    crime, notes = bring(row, "id,date,lon,lat,offence")
    assert crime[0] == "town-police"
    assert "a new source beside police" in notes


@pytest.mark.parametrize("hidden", [",", "0,0", "-1,-1"])
def test_a_file_may_only_hide_a_position_but_not_lose_them_all(bring, hidden):
    rows = "\n".join(f"{n},{n}/03/2024 {n}:10,21.0{n},52.21,Theft" for n in range(10, 22))
    bring(f"{rows}\n{APRIL}", **FLAGS)
    assert bring(APRIL.replace("21.02,52.22", hidden))[0][2] == "Theft"
    with pytest.raises(OperatorError, match="holds no row that can be loaded"):
        bring(re.sub(r"21\.\d+,52\.21", hidden, rows))


def test_a_renamed_header_keeps_the_zone_and_does_not_lose_the_ids(bring):
    rows = "\n".join(f"C{n}7,{n}/03/2024 {n}:10,21.0{n},52.21,Theft" for n in range(10, 22))
    bring(rows, "id,date,lon,lat,offence", time_zone="UTC")
    with pytest.raises(OperatorError, match=r"no longer has id, and now has zz.*--map id=id"):
        bring(APRIL, "zz,date,lon,lat,offence")
    crime, notes = bring(APRIL, "case_number,occurred,longitude,latitude,category")
    assert crime == ("town-police", "04-02 21:10", "Robbery")
    assert "The header of town-police has changed" in notes


def test_a_file_may_only_withdraw_a_stored_or_quarantined_crime(db, bring):
    bring(f"{MARCH}\n{APRIL}\n3,never,21.03,52.23,Theft", **FLAGS)
    assert bring("2,,,,Unfounded")[0][1] == "03-25 21:10"
    bring("3,26/03/2024 21:10,21.03,52.23,Unfounded")
    assert db.execute("select standing from core.crime_rejects").fetchall() == [("outdated",)]


def test_two_sources_with_one_header_keep_their_files(db, bring):
    bring(MARCH, **FLAGS)
    bring(MARCH.replace("25/", "26/"), **FLAGS | {"source": "sheriff"})
    bring(MARCH)
    assert db.execute("select count(*) from core.crime_data").fetchone() == (2,)
    assert "--source police" in bring(MARCH)[1]
    assert "also that of police. We cannot tell" in bring(APRIL)[1]


def test_a_feed_leaves_the_options_of_the_files(bring):
    bring(MARCH, **FLAGS)
    bring(MARCH.replace("25/", "26/"), source="police", mapping=MAP, inherits=False)
    assert bring(APRIL)[0][1] == "04-02 21:10"
