"""The values of a crime file decide how it is read, whatever its format and headings."""

import csv
import random
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import psycopg
import pytest

from ops.loading.crimes.loading import Intent, Request, load
from ops.shared.errors import OperatorError
from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import owners_conninfo

ZONE = ZoneInfo("America/Chicago")
BY_HOUR = [5, 3, 3, 2, 1, 1, 2, 3, 4, 5, 5, 5, 6, 5, 5, 6, 6, 7, 6, 6, 6, 5, 5, 4]
MAP = {"mapping": "id=Case No,time=Date,lon=lon,lat=lat,category=Offence", "source": "police"}


@pytest.fixture(scope="module")
def owner(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Louis',"
            " 'America/Chicago', 32615, st_makeenvelope(-90.3, 38.6, -90.2, 38.7, 4326))"
        )
        db.commit()
        return owners_conninfo(db)


def crimes(count=900):
    """Return rows with a usual daily pattern, in February and March."""
    chance = random.Random(1)
    return [
        {
            "Case No": f"C{1000 + n}",
            "Date": datetime(2024, 2, 1, hour, n % 59) + timedelta(days=n % 58),
            "Offence": ("Theft", "Robbery", "Burglary")[n % 3],
            "lon": round(-90.3 + chance.random() / 20, 6),
            "lat": round(38.6 + chance.random() / 20, 6),
        }
        for n, hour in enumerate(chance.choices(range(24), BY_HOUR, k=count))
    ]


@pytest.fixture
def write(tmp_path):
    def write(rows):
        with (path := tmp_path / "crimes.csv").open("w", newline="") as file:
            writer = csv.DictWriter(file, list(rows[0]))
            writer.writeheader()
            writer.writerows(rows)
        return path

    return write


@pytest.fixture
def tried(owner, write):
    return lambda rows, **how: load(owner, write(rows), Request("Louis", dry_run=True, **how))


def in_utc(at):
    return at.replace(tzinfo=ZONE).astimezone(UTC)


@pytest.mark.parametrize(
    "written",
    [
        lambda at: str(in_utc(at.replace(hour=0, minute=0))),
        lambda at: f"{at:%F}T12:00:00.000+00:00",
        lambda at: f"{at:%F} 04:{at:%M}",
        lambda at: f"{at:%F}T09:{at:%M}:00Z",
        lambda at: f"{in_utc(at):%F %R}",
        lambda at: f"{at}+00:00",
        lambda at: f"{at:%F %I:%M}",
        lambda at: f"{at:%F} {7 if at.hour < 15 else 19}:00",
    ],
    ids=["midnight", "noon", "one hour", "in UTC", "bare UTC", "false UTC", "no PM", "shifts"],
)
def test_doubtful_hours_do_not_rate_streets(tried, written):
    summary = tried([row | {"Date": written(row["Date"])} for row in crimes()])
    assert (summary.loaded, summary.without_hour) == (900, 900)


def test_usual_hours_stay_and_the_operator_can_settle_doubtful_ones(tried):
    right = tried(crimes())
    assert right.without_hour == 0
    rows = [row | {"Date": f"{in_utc(row['Date']):%F %R}"} for row in crimes()]
    assert any("--time-zone UTC" in note for note in tried(rows).notes)
    assert tried(rows, time_zone="UTC").hours == pytest.approx(right.hours, abs=1)


def test_a_time_zone_does_not_confirm_hours_without_pm(tried):
    rows = [row | {"Date": f"{row['Date']:%F %I:%M}"} for row in crimes()]
    summary = tried(rows, time_zone="America/Chicago")
    assert summary.without_hour == 900
    assert any("without AM or PM" in note for note in summary.notes)


def test_dates_that_stand_for_months_are_stored_as_months(owner, write, shared_db):
    rows = [row | {"Date": f"2023-{row['Date']:%m}-01T00:00:00.000"} for row in crimes(120)]
    load(owner, write(rows), Request("Louis", source="months"), refreshes_risk=False)
    found = "select distinct time_precision from core.crime_data where source = 'months'"
    assert shared_db.execute(found).fetchall() == [("month",)]


def test_violence_that_was_moved_to_the_centres_of_districts_is_rejected(tried):
    rows = crimes()
    for row in rows[1::3]:
        row.update({k: round(row[k] // 0.0173 * 0.0173, 6) for k in ("lon", "lat")})
    summary = tried(rows)
    assert (summary.loaded, summary.rejected) == (600, {"pile": 300})


def test_positions_with_two_decimals_are_rejected(tried):
    rows = crimes()
    for row in rows[:630]:
        row.update(lon=round(row["lon"], 2), lat=round(row["lat"], 2))
    summary = tried(rows)
    assert (summary.loaded, summary.rejected) == (270, {"pile": 630})
    assert tried(rows, keeps_piles=True).loaded == 900


def test_a_few_rounded_rows_are_rejected_if_they_are_much_of_the_violence(tried):
    rows = crimes()
    for row in rows[1::12]:
        row.update(lon=round(row["lon"] // 0.02 * 0.02, 2), lat=round(row["lat"], 2))
    assert tried(rows).rejected == {"pile": 75}


def test_a_file_on_a_wide_grid_is_refused(tried):
    rows = [r | {k: round(r[k] // 0.007 * 0.007, 6) for k in ("lon", "lat")} for r in crimes()]
    with pytest.raises(OperatorError, match=r"too coarse to rate streets.*--keep-piles"):
        tried(rows)


def test_the_victims_of_a_crime_count_once_also_if_they_were_stored(owner, write, shared_db):
    def stored(rows):
        summary = load(owner, write(rows), Request("Louis", source="one"), refreshes_risk=False)
        assert summary.read == len(rows)
        return len(shared_db.execute("select from core.crime_key where source = 'one'").fetchall())

    rows = crimes(300)
    few = [row | {"Age": age} for n, row in enumerate(rows) for age in range(1 + (n < 5))]
    assert stored(few) == 300
    victims = [row | {"Age": age} for n, row in enumerate(rows) for age in range(1 + n % 3)]
    assert stored([*victims, victims[9] | {"Offence": "Arson"}]) == 301


@pytest.mark.parametrize("heading", ["Aktenzeichen", "Vorgangsnummer", "Expediente", "Case"])
def test_case_numbers_are_guessed_in_other_languages(owner, write, heading):
    rows = [{heading: row.pop("Case No")} | row for row in crimes(100)]
    request = Request("Louis", source=heading.lower(), dry_run=True)
    assert load(owner, write(rows + rows[:2]), request).left_out == {"repeat": 2}


@pytest.mark.parametrize(("earlier", "incidents", "repeats"), [(0, 16, 8), (0, 3, 1), (40, 60, 1)])
@pytest.mark.usefixtures("owner")
def test_the_victims_in_a_small_file_count_once(write, own_db, earlier, incidents, repeats):
    def loaded(rows):
        request = Request("Louis", **MAP | {"source": "persons"}, intent=Intent.ADD)
        return load(owners_conninfo(own_db), write(rows), request, refreshes_risk=False).loaded

    rows = crimes(earlier + incidents)
    if earlier:
        assert loaded(rows[:earlier] * 2) == earlier
    assert loaded(rows[earlier:] + rows[-repeats:]) == incidents


@pytest.mark.parametrize(
    "shape", ['{{"coordinates": [[{}, {}]], "type": "MultiPoint"}}', "MULTIPOINT (({} {}))"]
)
def test_a_column_of_multipoints_with_one_point_is_guessed(tried, shape):
    rows = crimes(60)
    for row in rows:
        row["geometry"] = shape.format(row.pop("lon"), row.pop("lat"))
    assert tried(rows, source="shapes").loaded == 60


@pytest.mark.parametrize(
    ("name", "is_crime"),
    [
        ("SICK ASSIST - DRUG RELATED ILLNESS", False),
        ("MISSING PERSON - LOCATED", False),
        ("POLICE INQUIRY", False),
        ("M/V ACCIDENT - PROPERTY DAMAGE", False),
        ("Non-Criminal", False),
        ("RECOVERED OUT OF TOWN STOLEN VEHICLE (NO OFFENSE)", False),
        ("INJURED PERSON- PUBLIC PROPERTY (OTHER THEN FIREARM) (NO OFFENSE)", False),
        ("ROBBERY ALARM", False),
        ("SHOOTING - ACCIDENTAL SELF INFLICTED", False),
        ("FOUND IN POSSESSION OF FIREARM", True),
        ("LEAVING SCENE OF ACCIDENT", True),
        ("ASSAULT ON MEDICAL STAFF", True),
        ("THEFT OF LOST PROPERTY", True),
        ("LURKING", True),
    ],
)
def test_rows_that_are_no_crimes_are_left_out(tried, name, is_crime):
    rows = crimes(12)
    rows[3]["Offence"] = name
    summary = tried(rows, **MAP)
    assert (summary.read, summary.loaded, summary.rejected) == (12, 11 + is_crime, {})


@pytest.mark.parametrize(
    ("name", "category"),
    [
        ("DOMESTIC ASSAULT - 4TH DEGREE - 1ST OR 2ND OFFENSE", "assault"),
        ("Assault 3rd degree, second offense", "assault"),
        ("ASSAULT 2ND DEGREE - 1ST OFFENSE", "armed assault"),
        ("INCEST", "sexual offence"),
        ("ASSAULT (OTHER THAN FIREARM)", "assault"),
    ],
)
def test_a_word_counts_only_for_what_it_describes(shared_db, name, category):
    found = shared_db.execute("select category from core.crime_categories_of(array[%s])", [name])
    assert found.fetchone() == (category,)


def test_kinds_are_found_by_their_values(tried):
    rows = [{"offense_code": 1200 + n % 3, **row} for n, row in enumerate(crimes(60))]

    def named(heading):
        return [{heading if k == "Offence" else k: v for k, v in row.items()} for row in rows]

    assert "category=offense_type_id" in tried(named("offense_type_id")).mapping
    with pytest.raises(OperatorError, match="category=offense_code or category=Status"):
        tried(named("Status"))
    by_code = MAP | {"mapping": MAP["mapping"].replace("Offence", "offense_code")}
    assert any("category=Offence" in note for note in tried(rows, **by_code).notes)


def test_the_hour_is_found_beside_a_short_date(tried):
    rows = [
        row | {"Date": f"{row['Date']:%-m/%-d/%y} 00:00", "Time1": f"{row['Date']:%R}"}
        for row in crimes(60)
    ]
    assert tried(rows, source="new").without_hour == 0
    assert any("time_of_day=Time1" in note for note in tried(rows, **MAP).notes)


def test_a_column_of_case_numbers_is_offered_for_repeated_rows(tried):
    victims = [row for row in crimes(60) for _ in range(2)]
    rows = [row | {"Report": row["Case No"], "Case No": f"V{n}"} for n, row in enumerate(victims)]
    assert any("id=Report" in note for note in tried(rows, **MAP).notes)


def test_repeated_rows_without_a_common_id_are_pointed_out(tried):
    rows = [r | {"Case No": f"{r['Case No']}-V{n}"} for r in crimes(60) for n in range(2)]
    assert any("count several times" in note for note in tried(rows, **MAP).notes)
    assert not any("count several times" in note for note in tried(rows[::2], **MAP).notes)


@pytest.mark.usefixtures("owner")
@pytest.mark.parametrize("column", ["Offence", "Date", "header"])
def test_control_characters_do_not_reach_the_terminal(shared_db, write, column):
    rows = crimes(12)
    rows[0][column] = "\x1b]0;owned\x07\x9b2J"
    if column == "header":
        rows = [{"a\x1b[2Jb": n, "c": n} for n in range(12)]
    command = ("import", "crime", write(rows), "--city", "Louis", "--dry-run")
    done = saferoute_here(*command, **owners_environment(shared_db))
    said = done.stdout + done.stderr
    assert "\\x1b" in said
    assert not {"\x1b", "\x07", "\x9b"} & set(said)


def test_a_city_whose_time_zone_was_edited_to_an_offset_is_refused(tried, shared_database):
    """PostgreSQL would read UTC-6 as six hours east of Greenwich."""
    edit = "update core.cities set time_zone = %s"
    with psycopg.connect(shared_database, autocommit=True) as db:
        db.execute(edit, ["UTC-6"])
        try:
            with pytest.raises(OperatorError, match="UTC-6 is not a time zone"):
                tried(crimes(30), **MAP)
        finally:
            db.execute(edit, [ZONE.key])
