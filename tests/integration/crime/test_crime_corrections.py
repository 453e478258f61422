"""The publisher's newest word on a crime wins, and a reused id costs no crime."""

import random
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

import psycopg
import pytest

START = datetime(2024, 1, 1, tzinfo=UTC)
KINDS = ("Robbery", "Assault", "Theft", "Burglary")
IMPORT = """
select core.store_crime_file(core.compare_crime_file(
    core.begin_crime_import('Town'), %s, '{id,time,lon,lat,kind}',
    '{"id": 1, "time": 2, "lon": 3, "lat": 4, "category": 5}', 4326, 'a file', md5(%s)
))
"""
STORED = """
select split_part(source_id, '@', 1), occurred_at, st_x(geom), st_y(geom), published_category
from core.crime_data full join core.crime_key using (source, source_id, occurred_at, cell)
where source = %s
"""
OPENED_MONTHS = """
select count(distinct month.inhparent) from pg_locks
join pg_inherits as month on month.inhrelid = relation
join pg_inherits as root on root.inhrelid = month.inhparent
where pid = pg_backend_pid() and root.inhparent = 'core.crime_data'::regclass
"""


class Crime(NamedTuple):
    id: str
    at: datetime
    lon: float
    lat: float
    kind: str

    def later(self, days):
        return self._replace(at=self.at + timedelta(days=days))


def crime(dice, number, first_day=0, days=90):
    at = START + timedelta(first_day + dice.randrange(days), minutes=dice.randrange(480, 1440))
    lon, lat = (round(edge + dice.random() / 10, 5) for edge in (-77.1, 38.8))
    return Crime(str(number), at, lon, lat, dice.choice(KINDS))


def crimes(count, first_day=0, days=28):
    dice = random.Random(first_day)
    made = sorted(crime(dice, 0, first_day, days) for _ in range(count))
    return [one._replace(id=str(number)) for number, one in enumerate(made, 1)]


@pytest.fixture(scope="module", autouse=True)
def town(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds)"
            " values ('Town', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77, 38.9, 4326))"
        )


def publish(db, rows, source="police"):
    with db.cursor().copy("copy core.crime_staging (line_number, fields) from stdin") as copy:
        for line, row in enumerate(rows, 2):
            copy.write_row((line, list(map(str, row))))
    return " ".join(db.execute(IMPORT, [source, str(rows)]).fetchone()[0]["notes"])


def stored(db, source="police"):
    return sorted(db.execute(STORED, [source]))


def replay(db, column, value):
    fix = "select core.fix_reject(reject_id, jsonb_build_object(%s::text, %s::text))"
    db.execute(f"{fix} from core.crime_rejects", [column, str(value)])
    db.execute("select core.replay_crimes(array(select reject_id from core.crime_rejects))")
    assert db.execute("select * from core.quarantined").fetchall() == []


@pytest.mark.parametrize("seed", range(6))
def test_files_of_changes_give_the_crimes_of_the_final_file(shared_db, seed):
    dice = random.Random(seed)
    truth = {one.id: one for one in (crime(dice, number) for number in range(1, 81))}
    publish(shared_db, list(truth.values()))
    for edition in range(1, 6):
        changes = [crime(dice, 100 * edition + n) for n in range(dice.randrange(5))]
        for old in dice.sample(list(truth.values()), dice.randint(1, 8)):
            other = crime(dice, old.id)._replace(kind=dice.choice([*KINDS, "Missing person"]))
            changes.append(Crime(*map(dice.choice, zip(old, other, strict=True))))
        truth |= {one.id: one for one in changes}
        if dice.random() < 0.4:
            # A file can withdraw a crime by omission only if it has the crimes around it.
            month = sorted((one.at, one.id) for one in truth.values() if one.at.month == 2)
            del truth[dice.choice([id for _, id in month[6:-6] if truth[id] not in changes])]
            changes += [one for one in truth.values() if one.at.month == 2 and one not in changes]
        dice.shuffle(changes)
        publish(shared_db, changes)
    final = sorted(one for one in truth.values() if one.kind in KINDS)
    publish(shared_db, final, "whole")
    assert stored(shared_db) == stored(shared_db, "whole") == final


@pytest.mark.parametrize("days", [-365, -40, 40])
def test_a_whole_file_moves_its_newest_crime(shared_db, days):
    publish(shared_db, rows := crimes(20))
    rows[-1] = rows[-1].later(days)
    assert ": 1, such as '20'" in publish(shared_db, rows)
    assert stored(shared_db) == sorted(rows)


def test_a_row_that_shares_only_its_id_is_a_correction_with_a_note(shared_db):
    publish(shared_db, rows := crimes(20))
    rows[5] = rows[5].later(40)._replace(lon=-77.0, kind="Arson")
    assert "such as '6'. We cannot tell" in publish(shared_db, [rows[5]])
    assert stored(shared_db) == sorted(rows)


@pytest.mark.parametrize("id", ["6", "new"])
def test_two_versions_of_a_crime_in_one_file_are_named(shared_db, id):
    publish(shared_db, rows := crimes(20))
    versions = [rows[5].later(days)._replace(id=id) for days in (40, 41)]
    assert f"several versions: 1, such as '{id}'. We cannot tell" in publish(shared_db, versions)
    assert set(versions) < set(stored(shared_db))
    withdrawn = [rows[0]._replace(id="z", kind=kind) for kind in ("Theft", "Unfounded")]
    assert "several versions: 1, such as 'z'" in publish(shared_db, withdrawn)


@pytest.mark.parametrize("damage", [{"at": "never"}, {"lon": 77.05}])
def test_a_damaged_correction_is_named(shared_db, damage):
    publish(shared_db, rows := crimes(20))
    notes = publish(shared_db, [rows[0], rows[5]._replace(**damage)])
    assert "Rejected rows with the id of a stored crime: 1, such as '6'" in notes
    assert stored(shared_db) == sorted(rows)


def test_a_run_of_crimes_may_get_another_date_and_the_house_next_door(shared_db):
    publish(shared_db, rows := crimes(30))
    rows[5:17] = [one.later(31)._replace(lon=round(one.lon + 0.0003, 5)) for one in rows[5:17]]
    publish(shared_db, rows[5:17])
    assert stored(shared_db) == sorted(rows)


@pytest.mark.parametrize("id", ["N/A", "UNKNOWN", "0", "-"])
def test_a_placeholder_is_no_id(shared_db, id):
    rows = [one._replace(id=id) for one in crimes(3)]
    for row in rows * 2:
        publish(shared_db, [row])
    assert stored(shared_db) == rows


def test_two_corrected_dates_do_not_cover_their_new_month(shared_db):
    publish(shared_db, rows := crimes(60))
    period = "select covered_period from core.crime_coverage"
    before = shared_db.execute(period).fetchall()
    publish(shared_db, [rows[0].later(91), rows[-1].later(91)])
    assert shared_db.execute(period).fetchall() == before


def test_two_late_reports_do_not_cover_their_month(shared_db):
    publish(shared_db, rows := crimes(250))
    publish(shared_db, [one.later(91)._replace(id=f"late {one.id}") for one in (rows[0], rows[-1])])
    end = "select upper(covered_period) from core.crime_coverage"
    assert shared_db.execute(end).fetchone() == (START + timedelta(28),)


def test_a_part_of_a_month_whose_ids_restart_keeps_every_crime(shared_db):
    publish(shared_db, rows := crimes(40))
    publish(shared_db, robberies := [one for one in crimes(40, 31) if one.kind == "Robbery"])
    assert stored(shared_db) == sorted(rows + robberies)


def test_two_corrections_do_not_withdraw_the_crime_between_them(shared_db):
    publish(shared_db, rows := crimes(3))
    rows[::2] = [one._replace(kind="Arson") for one in rows[::2]]
    for _ in range(2):
        publish(shared_db, rows[::2])
        assert stored(shared_db) == rows


@pytest.mark.parametrize(("period", "count"), [(7, 12), (31, 3), (31, 30), (366, 1)])
def test_ids_that_restart_keep_every_crime(shared_db, period, count):
    files = [crimes(count + n, n * period - 366, days=7) for n in range(3)]
    notes = [publish(shared_db, rows) for rows in files]
    assert "Both were kept" in notes[1]
    publish(shared_db, files[1])
    files[1][0] = files[1][0].later(-1)
    publish(shared_db, files[1][:1])
    assert stored(shared_db) == sorted(one for rows in files for one in rows)


@pytest.mark.parametrize("offence", range(2))
def test_the_offences_of_a_case_are_corrected_one_by_one(shared_db, offence):
    publish(shared_db, rows := [crimes(1)[0]._replace(kind=kind) for kind in KINDS[:2]])
    rows[offence] = rows[offence]._replace(lon=-77.0)
    publish(shared_db, [rows[offence]])
    assert stored(shared_db) == sorted(rows)
    publish(shared_db, rows := [one.later(40) for one in rows])
    assert stored(shared_db) == sorted(rows)


def test_a_crime_that_is_stored_in_two_months_is_merged(shared_db):
    [first] = crimes(1)
    publish(shared_db, [first, first.later(40)])
    publish(shared_db, [first.later(40)])
    assert stored(shared_db) == [first.later(40)]


@pytest.mark.parametrize("is_from_a_release", [False, True])
@pytest.mark.parametrize("is_newest", [False, True])
@pytest.mark.parametrize("days", [1, 40])
def test_a_replayed_row_wins_only_if_it_is_newer(shared_db, days, is_newest, is_from_a_release):
    [sound] = crimes(1)
    for row in [sound, sound._replace(at="never")][:: 1 if is_newest else -1]:
        publish(shared_db, [row])
    if is_from_a_release:
        shared_db.execute("update core.crime_rejects set standing = null")
    replay(shared_db, "time", sound.later(days).at)
    assert stored(shared_db) == [sound.later(days) if is_newest else sound]
    publish(shared_db, [sound.later(70)])
    assert stored(shared_db) == [sound.later(70)]


def test_a_replayed_row_leaves_the_other_offence_of_its_case(shared_db):
    one, other = (crimes(1)[0]._replace(kind=kind) for kind in KINDS[:2])
    publish(shared_db, [one, other._replace(lon="")])
    replay(shared_db, "lon", other.lon)
    assert stored(shared_db) == [other, one]


def test_a_small_file_opens_only_its_own_months(own_db):
    publish(own_db, rows := crimes(200, days=360))
    own_db.commit()
    changes = [rows[0]._replace(kind="Arson"), rows[-1].later(-1), rows[-2]._replace(id="new")]
    publish(own_db, changes)
    assert own_db.execute(OPENED_MONTHS).fetchone() == (2,)


def test_many_small_files_extend_the_covered_area(shared_db):
    publish(shared_db, rows := crimes(100))
    east = "select st_xmax(area) > -76.995 from core.crime_coverage"
    for part, is_covered in ((rows[:8], False), (rows[8:16], True)):
        publish(shared_db, [one._replace(id=f"e{one.id}", lon=-76.99) for one in part])
        assert shared_db.execute(east).fetchone() == (is_covered,)
