"""A file without ids replaces its earlier edition, and adds to the publisher's other files."""

import random
from datetime import datetime, timedelta
from typing import NamedTuple

import psycopg
import pytest
from psycopg.types.json import Jsonb

IMPORT = """
select core.compare_crime_file(
    core.begin_crime_import('Town'), 'police', '{time,lon,lat,kind,id}', %s, 4326, 'a file',
    md5(%s), 'Africa/Accra', p_keeps_piles => true, p_intent => %s
)
"""
# This is the part of core.store_crime_file that decides the total. Drawing the coverage is slow.
STORE = """
select core.write_crimes(); delete from core.crime_candidates; delete from core.crime_staging
"""
COLUMNS = {"time": 1, "lon": 2, "lat": 3, "category": 4}
KINDS = ("LARCENY", "LARCENY", "BURGLARY", "AGG ASSAULT", "ROBBERY", "SHOPLIFTING")
MINUTE, DAY, MONTH = "%Y-%m-%d %H:%M", "%Y-%m-%d", "%Y-%m"
JUNE = datetime(2024, 6, 1)
WEST, SOUTH, SIZE = -76.19, 43.12, 0.024


class Crime(NamedTuple):
    at: datetime
    lon: float
    lat: float
    kind: str
    form: str
    id: str = ""


def crimes(dice, count, form=MINUTE, first_day=0, days=30):
    return [
        Crime(
            JUNE + timedelta(first_day + dice.randrange(days), minutes=dice.randrange(420, 1440)),
            WEST + dice.random() * SIZE,
            SOUTH + dice.random() * SIZE,
            dice.choice(KINDS),
            form,
        )
        for _ in range(count)
    ]


@pytest.fixture(scope="module", autouse=True)
def town(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Town',"
            " 'Africa/Accra', 32618, st_makeenvelope(-76.2, 43.1, -76.1, 43.2, 4326))"
        )
        publish(db, crimes(random.Random(0), 20, first_day=-20, days=90))
        # The partitions of these months stay, so that no test has to create them.
        db.execute("select core.remove_crime_source(city_id, 'police') from core.cities")


def publish(db, rows, intent=None):
    """Import the rows, and return the number of stored crimes, or else the import's question."""
    db.execute("select")  # Begin the test's transaction, so that the block below is a savepoint.
    try:
        with db.transaction():
            staging = "copy core.crime_staging (line_number, fields) from stdin"
            with db.cursor().copy(staging) as copy:
                for line, row in enumerate(rows, 2):
                    fields = [row.at.strftime(row.form), *map(str, row[1:4]), row.id]
                    copy.write_row((line, fields))
            columns = COLUMNS | ({"id": 5} if rows[0].id else {})
            db.execute(IMPORT, [Jsonb(columns), str(rows), intent])
            db.execute(STORE)
    except psycopg.errors.CardinalityViolation as error:
        return error.diag.message_primary
    return db.execute("select count(*) from core.crime_data").fetchone()[0]


def rename(dice, rows):
    old, new = dice.choice(KINDS), dice.choice(["AGGRAVATED ASSAULT", "THEFT", "Code 13"])
    return [row._replace(kind=new) if row.kind == old else row for row in rows]


def round_off(dice, rows):
    digits = dice.randint(3, 5)
    return [row._replace(lon=round(row.lon, digits), lat=round(row.lat, digits)) for row in rows]


def move(dice, rows, degrees=None):
    far = degrees or dice.choice([0.00002, 0.0002, 0.001, 0.004])
    return [
        row._replace(lon=row.lon + dice.uniform(-far, far), lat=row.lat + dice.uniform(-far, far))
        for row in rows
    ]


def reorder(dice, rows):
    return dice.sample(rows, len(rows))


def refine(_, rows):
    """Add the days to months, or the hours to days."""
    return [row._replace(form=DAY if row.form == MONTH else MINUTE) for row in rows]


def shift_hours(dice, rows):
    hours = timedelta(hours=dice.choice([-5, 1, 4]))
    return [row._replace(at=row.at + hours) for row in rows]


def extend(dice, rows):
    return rows + crimes(dice, dice.randint(5, 100), rows[0].form, first_day=31, days=10)


EDITS = (rename, round_off, move, reorder, refine, shift_hours, extend)


@pytest.mark.parametrize("seed", range(20))
def test_an_edited_file_gives_its_own_total_or_a_question(shared_db, seed):
    dice = random.Random(seed)
    rows = crimes(dice, dice.choice([40, 200, 400]), dice.choice([MINUTE, MINUTE, DAY, MONTH]))
    assert publish(shared_db, rows) == len(rows)
    edits = dice.sample(EDITS, dice.randint(1, 4))
    for edit in edits:
        rows = edit(dice, rows)
    outcome = publish(shared_db, rows)
    may_ask = move in edits or {rename, round_off} < set(edits)
    assert outcome == len(rows) or (may_ask and "nothing was changed" in str(outcome)), edits


def with_ids(rows):
    return [row._replace(id=f"C{number}") for number, row in enumerate(rows)]


def days_of(rows):
    """Return a test of whether a crime lies in the period of a file of one month."""
    days = [row.at.date() for row in rows]
    return lambda row: rows[0].form == MONTH or min(days) <= row.at.date() <= max(days)


@pytest.mark.parametrize("seed", range(24))
def test_a_cut_file_loses_few_crimes_and_each_flag_gives_its_total(shared_db, seed):
    dice = random.Random(seed)
    rows = crimes(dice, dice.choice([40, 200, 600]), dice.choice([MINUTE, MINUTE, DAY, MONTH]))
    if has_ids := seed % 2:
        rows = with_ids(rows)
    publish(shared_db, rows)
    order = dice.choice([list, sorted, lambda rows: reorder(dice, rows), by_kind])
    lacking = dice.choice([1, 3, 4, 7, len(rows) // 14, len(rows) // 9, len(rows) // 2])
    cut, rest = order(rows), []
    for _ in range(lacking):
        rest.append(cut.pop())
    edits = dice.sample([rename, round_off, reorder], dice.randint(0, 2))
    before = set(cut)
    for edit in edits:
        cut = edit(dice, cut)

    def total(intent):
        with shared_db.transaction(force_rollback=True):
            return publish(shared_db, cut, intent)

    unasked = total(None)
    if isinstance(unasked, str):
        assert not has_ids
    else:
        assert unasked >= len(rows) - max(3, len(rows) / 100)
    assert total("replace") == len(rows) - sum(map(days_of(cut), rest))
    assert total("add") == len(rows) + (0 if has_ids else len(set(cut) - before))


def test_a_cut_and_rounded_edition_does_not_double_the_crimes_of_one_address(shared_db):
    dice = random.Random(16)
    rows = crimes(dice, 200, DAY)
    publish(shared_db, rows + rows[:15])
    rounded = [row._replace(lon=round(row.lon, 3), lat=round(row.lat, 3)) for row in rows]
    assert publish(shared_db, rounded) == 215


def by_kind(rows):
    return sorted(rows, key=lambda row: row.kind)


@pytest.mark.parametrize("number", [list, with_ids])
@pytest.mark.parametrize(
    ("count", "lacking", "total"), [(100, 3, 97), (100, 4, 100), (600, 6, 594), (600, 7, 600)]
)
def test_only_one_percent_or_three_crimes_are_withdrawn(shared_db, number, count, lacking, total):
    publish(shared_db, rows := number(sorted(crimes(random.Random(11), count))))
    withdrawn = rows[15::13][:lacking]
    assert publish(shared_db, [row for row in rows if row not in withdrawn]) == total


def test_late_reports_make_up_for_withdrawals_but_new_days_do_not(shared_db):
    dice = random.Random(9)
    publish(shared_db, rows := crimes(dice, 200))
    assert publish(shared_db, rows := rows[8:] + crimes(dice, 30, first_day=31, days=9)) == 230
    assert publish(shared_db, rows + crimes(dice, 10, first_day=5, days=9)) == 232


def test_a_file_that_has_lost_many_positions_needs_replace(shared_db):
    publish(shared_db, rows := with_ids(crimes(random.Random(12), 200)))
    blank = [row._replace(lon="") if number % 10 == 5 else row for number, row in enumerate(rows)]
    totals = [publish(shared_db, blank, intent) for intent in (None, "add", "replace")]
    assert totals == [200, 200, 180]


def test_crimes_that_the_publisher_calls_unfounded_need_no_flag(shared_db):
    publish(shared_db, rows := with_ids(crimes(random.Random(13), 200)))
    rows[::10] = [row._replace(kind="Unfounded") for row in rows[::10]]
    assert publish(shared_db, rows) == 180


def test_an_added_file_may_reuse_ids(shared_db):
    dice = random.Random(14)
    publish(shared_db, with_ids(crimes(dice, 50, days=10)))
    later = with_ids(crimes(dice, 2, first_day=15, days=10))
    assert [publish(shared_db, later, "add") for _ in range(2)] == [52, 52]


@pytest.mark.parametrize("late_reports", [0, 6])
def test_a_feed_withdraws_crimes_only_within_its_moving_window(shared_db, late_reports):
    publish(shared_db, rows := with_ids(sorted(crimes(random.Random(15), 400))))
    window = rows[3:120:20][:late_reports] + rows[125:]
    del window[100:200:5], window[-1]
    assert publish(shared_db, window, "feed") == 379


SPLITS = {
    "kind": lambda row: row.kind,
    "violence": lambda row: row.kind in ("ROBBERY", "AGG ASSAULT", "BURGLARY"),
    "side": lambda row: row.lon > WEST + SIZE / 2,
    "diagonal": lambda row: row.lon - WEST > row.lat - SOUTH,
    "centre": lambda row: abs(complex(row.lon - WEST, row.lat - SOUTH) / SIZE - 0.5 - 0.5j) < 0.4,
    "week": lambda row: row.at.day // 7,
    "odd days": lambda row: row.at.day % 2,
    "shift": lambda row: row.form == MINUTE and row.at.hour < 15,
}


@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize("split", SPLITS)
def test_the_parts_of_a_file_add_up_and_are_replaced_one_by_one(shared_db, split, seed):
    dice, parts = random.Random(f"{split} {seed}"), {}
    for row in (rows := crimes(dice, 300, (MINUTE, DAY)[seed % 2])):
        parts.setdefault(SPLITS[split](row), []).append(row)
    files = reorder(dice, list(parts.values()))
    assert [publish(shared_db, file) for file in files][-1] == len(rows)
    assert publish(shared_db, round_off(dice, max(files, key=len))) == len(rows)


@pytest.mark.parametrize("form", [MINUTE, DAY])
@pytest.mark.parametrize("order", ["at", "kind", "lon"])
def test_a_cut_off_edition_removes_no_crime(shared_db, order, form):
    dice = random.Random(order)
    rows = sorted(crimes(dice, 200, form), key=lambda row: getattr(row, order))
    publish(shared_db, rows)
    assert publish(shared_db, rows[:130]) == 200
    assert publish(shared_db, round_off(dice, rows[:110])) == 200


def test_two_names_of_one_category_are_two_kinds(shared_db):
    dice = random.Random(2)
    files = [
        [row._replace(kind=kind) for row in crimes(dice, 100)] for kind in ("THEFT", "LARCENY")
    ]
    assert [publish(shared_db, file) for file in files] == [100, 200]


def test_exact_times_show_an_edition_that_has_moved_far(shared_db):
    publish(shared_db, rows := crimes(random.Random(3), 200))
    assert publish(shared_db, [row._replace(lon=row.lon + 0.004) for row in rows]) == 200


def test_a_renamed_and_rounded_edition_withdraws_and_adds_crimes(shared_db):
    dice = random.Random(7)
    publish(shared_db, rows := sorted(crimes(dice, 200)))
    rows = [*rows[:80], *rows[82:], *crimes(dice, 9)]
    assert publish(shared_db, round_off(dice, rename(dice, rows))) == 207


@pytest.mark.parametrize("form", [MINUTE, DAY, MONTH])
def test_late_reports_are_added(shared_db, form):
    dice = random.Random(form)
    publish(shared_db, crimes(dice, 600, form))
    totals = [publish(shared_db, crimes(dice, count, form)) for count in (1, 12, 100)]
    assert totals == [601, 613, 713]


@pytest.mark.parametrize("is_other_kind", [False, True])
def test_a_file_that_could_be_either_changes_nothing(shared_db, is_other_kind):
    dice = random.Random(1)
    publish(shared_db, rows := crimes(dice, 200, DAY))
    later = (
        [row._replace(kind="ARSON") for row in rows] if is_other_kind else move(dice, rows, 0.004)
    )
    question = publish(shared_db, later)
    assert "has 200 crimes for days on which police has 200" in question
    assert "--replace or --add" in question
    assert publish(shared_db, rows) == 200
    assert publish(shared_db, later, "add") == 400
    assert publish(shared_db, later, "replace") == 200
    assert publish(shared_db, rows, "replace") == 200


@pytest.mark.parametrize("name", ["BURGLARY", "Residential burglary", "Type A"])
@pytest.mark.parametrize("degrees", [0.0007, 0.003])
def test_equal_numbers_on_every_day_are_no_chance(shared_db, name, degrees):
    dice = random.Random(4)
    rows = [row._replace(kind="Burglary") for row in crimes(dice, 200, DAY)]
    publish(shared_db, rows)
    outcome = publish(shared_db, [row._replace(kind=name) for row in move(dice, rows, degrees)])
    assert outcome == 200 or "nothing was changed" in str(outcome)


def test_a_moved_edition_with_late_reports_is_not_added(shared_db):
    dice = random.Random(5)
    publish(shared_db, rows := crimes(dice, 200, DAY))
    later = move(dice, rows, 0.003) + crimes(dice, 70, DAY)
    assert "nothing was changed" in str(publish(shared_db, later))


@pytest.mark.parametrize("length", [196, 190, 181])
@pytest.mark.parametrize("form", [MINUTE, DAY, MONTH])
def test_an_unsorted_download_that_lacks_only_its_end_removes_no_crime(shared_db, form, length):
    dice = random.Random(8)
    publish(shared_db, rows := crimes(dice, 200, form))
    assert publish(shared_db, rows[:length]) == 200
    assert publish(shared_db, round_off(dice, rows[:length])) == 200
    assert publish(shared_db, rows) == 200


@pytest.mark.parametrize("length", [450, 350])
def test_a_cut_off_download_in_the_order_of_reports_removes_no_crime(shared_db, length):
    dice = random.Random(6)
    rows = crimes(dice, 500, first_day=-20, days=90)
    rows.sort(key=lambda row: row.at + timedelta(dice.choice([0] * 12 + [20, 60])))
    publish(shared_db, rows)
    assert publish(shared_db, rows[:length]) == 500
