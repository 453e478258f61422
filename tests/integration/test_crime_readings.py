"""A source's next file is read like its last one, and a changed header is named."""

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


def test_an_encoding_is_remembered_for_files_that_are_not_unicode(bring):
    bring(MARCH, encoding="cp1250", **FLAGS)
    for encoding in ("cp1250", "utf-8"):
        assert bring(APRIL.replace("Robbery", "Włamanie"), written_in=encoding)[0][2] == "Włamanie"
