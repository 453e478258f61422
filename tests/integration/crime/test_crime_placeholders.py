"""Tests files in which the publisher does not know the position, day or hour of some crimes."""

import random

import psycopg
import pytest

from ops.loading.crimes.loading import Request, load
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo

KINDS = ("Robbery", "Burglary", "Assault", "Theft")


@pytest.fixture(scope="module")
def owner(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Town',"
            " 'Europe/Berlin', 32633, st_makeenvelope(13.3, 52.4, 13.33, 52.42, 4326))"
        )
        db.commit()
        return owners_conninfo(db)


@pytest.fixture
def imported(owner, tmp_path):
    def run(rows, dry_run=True, **options):
        path = tmp_path / "crimes.csv"
        path.write_text("\n".join(map(";".join, [rows[0], *(row.values() for row in rows)])))
        return load(owner, path, Request("Town", source=tmp_path.name, dry_run=dry_run, **options))

    yield run
    # The next test may import the same file as another source.
    with psycopg.connect(owner) as db:
        db.execute("delete from core.crime_loads where publisher = %s", [tmp_path.name])


def crimes(sizes, kinds=KINDS, **columns):
    """Return rows on one point for each of `sizes`, which is that point's number of crimes."""
    dice = random.Random(str((sizes, kinds, columns)))
    points = [(dice.uniform(13.3, 13.33), dice.uniform(52.4, 52.42)) for _ in sizes]
    return [
        {
            "date": f"2024-03-{dice.randint(1, 31):02}",
            "time": f"{dice.randint(8, 23)}:{dice.randrange(60):02}",
            "lon": f"{lon:.6f}",
            "lat": f"{lat:.6f}",
            "offence": dice.choice(kinds),
        }
        | columns
        for (lon, lat), size in zip(points, sizes, strict=True)
        for _ in range(size)
    ]


@pytest.mark.parametrize("sizes", [[25] * 4, [30] * 12, [12] * 60, range(10, 130, 6)], ids=len)
def test_any_number_of_unmarked_placeholders_is_rejected(imported, sizes):
    summary = imported(crimes([1] * 400 + [2] * 30) + crimes(sizes))
    assert (summary.loaded, summary.rejected) == (460, {"pile": sum(sizes)})


def test_the_summary_names_each_rejected_point(imported):
    piles = crimes([25] * 4)
    notes = " ".join(imported(crimes([1] * 400) + piles).notes)
    assert all(row["lat"][:6] in notes for row in piles)


def test_a_shop_among_placeholders_counts(imported):
    rows = crimes([1] * 300 + [30] * 12) + crimes([40], ["Shoplifting"])
    assert imported(rows).rejected == {"pile": 360}


def test_many_shops_do_not_hide_the_placeholders(imported):
    shops = crimes([300 // n for n in range(2, 150)], ["Shoplifting"] * 9 + ["Assault"])
    assert imported(crimes([1] * 3000 + [50] * 8) + shops).rejected == {"pile": 400}


@pytest.mark.parametrize("grade", ["Address", "Police station"], ids=["unmarked", "marked"])
def test_small_later_files_do_not_load_known_placeholders(imported, grade):
    stations, rest = crimes([25] * 4, accuracy=grade), crimes([1] * 300, accuracy="Address")

    def on(day, rows, **options):
        return imported([row | {"date": day} for row in rows], dry_run=False, **options)

    imported(rest + stations, dry_run=False)
    on("2024-04-01", rest[:20])
    finer = [row | {"lon": row["lon"] + "1"} for row in stations[::25]]
    summary = on("2024-04-02", rest[:20] + finer)
    assert (summary.loaded, summary.rejected) == (20, {"pile": 4})
    assert "--keep-piles" in " ".join(summary.notes)
    assert on("2024-04-02", rest[:20] + finer, keeps_piles=True).rejected == {}
    assert on("2024-04-04", rest[:20] + stations[::25]).rejected == {}


def test_the_summary_counts_earlier_crimes_on_newly_found_placeholders(imported):
    stations, rest = crimes([25] * 4), crimes([1] * 300)
    earlier = [row | {"date": "2024-02-01"} for row in rest[:20] + stations[::25]]
    imported(earlier, dry_run=False)
    notes = imported(rest + stations, dry_run=False).notes
    assert "Earlier files have left crimes on these points: 4." in " ".join(notes)
    assert imported(earlier).removed == 4


REAL = {
    "bars": crimes([1] * 400) + crimes([20] * 12, ["Assault", "Assault", "Robbery"]),
    "one violent corner": crimes([1] * 400, [*KINDS, "Theft", "Theft"])
    + crimes([90], ["Assault", "Assault", "Robbery", "Theft"]),
    "a slope of hot spots": crimes([1 + 90 // n for n in range(1, 400)]),
    "shared points": crimes([10, 14, 25, 1] * 30),
    "crimes in a station": crimes([1] * 99, premises="Bar")
    + crimes([9], premises="Police station"),
    "block centres": crimes([1] * 99, geocode="Roof") + crimes([6] * 9, geocode="Block centroid"),
    "approximate": crimes([1] * 99, accuracy="Exact") + crimes([1, 2] * 20, accuracy="Approximate"),
    "a district": crimes([1] * 99, geocoded_ward="Hill") + crimes([8] * 9, geocoded_ward="Centre"),
    "all approximate": crimes([6] * 90, accuracy="Approximate"),
}


@pytest.mark.parametrize("name", REAL)
def test_real_places_count(imported, name):
    assert imported(REAL[name]).rejected == {}


@pytest.mark.parametrize(
    ("heading", "sound", "mark", "size"),
    [
        ("ESTADO_COORD", "CON COORDENADA", "SIN COORDENADA", 1),
        ("OBSERVACION", "COORDENADA OK", "GEO FORZADA AL CENTROIDE DE COMISARIA", 1),
        ("remark", "", "DISTRICT_CENTROID", 1),
        ("remarque", "", "Coordonnées par défaut", 1),
        ("Hinweis", "", "Stadtteilmittelpunkt", 1),
        ("precisão", "Endereço", "Delegacia", 8),
        ("GeocodeLevel", "Address", "Police station", 8),
        ("geocoded", "Y", "N", 8),
        ("is_approximate", "false", "true", 8),
        ("address", "1 High Road", "Location unknown", 8),
    ],
)
def test_the_publishers_mark_is_read(imported, heading, sound, mark, size):
    rows = crimes([1] * 60, **{heading: sound}) + crimes([size] * 5, **{heading: mark})
    summary = imported(rows)
    assert summary.rejected == {"pile": 5 * size}
    assert f"{heading} is '{mark}'" in " ".join(summary.notes)


def test_a_hot_spot_that_the_publisher_does_not_mark_counts(imported):
    rows = crimes([1] * 300 + [60], remark="") + crimes([30] * 12, remark="No coordinates")
    assert imported(rows).rejected == {"pile": 360}
    assert imported(rows, keeps_piles=True).rejected == {}


def without_dates(**columns):
    return [{k: v for k, v in row.items() if k != "date"} for row in crimes([1] * 30, **columns)]


MONTHS = ("2024-03", "202403", "2024.03", "03.2024", "2024M03", "2024-Mar", "2024年3月")


@pytest.mark.parametrize(
    "columns",
    [
        {"incyear": "2024", "incmonth": "March"},
        {"mes": "3", "ano": "2024"},
        *({"period": month} for month in (*MONTHS, "March 2024", "03/2024 14:30")),
    ],
    ids=str,
)
def test_a_month_without_a_day_is_loaded(imported, columns):
    rows = without_dates(**columns, incday="Friday")
    mapping = f"time={'+'.join(columns)},time_of_day=time,lon=lon,lat=lat,category=offence"
    named, guessed = imported(rows, mapping=mapping), imported(rows)
    for summary in (named, guessed):
        assert (summary.without_hour, summary.newest) == (30, "2024-03-01")
        assert summary.coverage[0]["until"] == "2024-03-31"
    assert "The hours in time are not used" in " ".join(named.notes)


def test_a_date_as_short_as_a_month_keeps_its_hour(imported):
    summary = imported(crimes([1] * 30, date="3-25-24"))
    assert (summary.loaded, summary.without_hour) == (30, 0)


def test_days_of_six_digits_are_not_taken_for_months(imported):
    rows = [row | {"date": f"2010{row['date'][-2:]}"} for row in crimes([1] * 30)]
    with pytest.raises(OperatorError, match="six digits"):
        imported(rows, mapping="time=date,lon=lon,lat=lat,category=offence")


@pytest.mark.parametrize(("blank", "others"), [("", 200), ("", 0), ("00:00", 400)])
def test_a_whole_file_that_fills_in_hours_does_not_double_its_crimes(imported, blank, others):
    rest, shootings = crimes([1] * others), crimes([1] * 14, ["Shooting"])
    shootings += crimes([3], ["Shooting"], date="2024-03-01")
    before = rest + [row | {"time": blank} for row in shootings]
    mapping = "time=date,time_of_day=time,lon=lon,lat=lat,category=offence"
    imported(before, dry_run=False, mapping=mapping)
    for rows in (rest + shootings, before):
        summary = imported(rows, dry_run=False)
        assert (summary.loaded, summary.removed) == (17, 17)


def test_a_column_of_hours_that_was_blank_is_read_once_it_is_filled(imported):
    rows = crimes([1] * 60)
    imported([row | {"time": ""} for row in rows], dry_run=False)
    summary = imported(rows)
    assert (summary.loaded, summary.removed, summary.without_hour) == (60, 60, 0)


def test_a_file_that_adds_both_hours_and_ids_does_not_double_its_crimes(imported):
    rows = crimes([1] * 60)
    imported([row | {"time": ""} for row in rows], dry_run=False)
    summary = imported([row | {"id": f"A{n}"} for n, row in enumerate(rows)])
    assert (summary.loaded, summary.removed) == (60, 60)


def test_a_file_that_adds_the_hours_of_one_kind_does_not_double_it(imported):
    rest, shootings = crimes([1] * 200), crimes([1] * 14, ["Shooting"])
    imported([row | {"time": ""} for row in rest + shootings], dry_run=False)
    summary = imported(shootings)
    assert (summary.loaded, summary.removed) == (14, 14)


def test_crimes_that_return_with_only_their_month_are_not_doubled(imported):
    rows = crimes([1] * 60) + crimes([1] * 5, date="2024-04-09")
    imported(rows, dry_run=False)
    months = [row | {"date": row["date"][:7]} for row in rows]
    for later in (months, [row | {"time": "7:13"} for row in rows]):
        summary = imported(later)
        assert summary.loaded == summary.removed > 60


def test_a_late_report_does_not_replace_a_crime_without_an_hour(imported):
    rows = crimes([1] * 60, date="2024-03-05")
    imported([*rows[1:], rows[0] | {"time": ""}], dry_run=False)
    assert imported(rows[:1]).removed == 0


@pytest.mark.parametrize(("group", "is_suggested"), [("Persons", False), ("Assault", True)])
def test_no_column_is_suggested_that_loses_the_violence(imported, group, is_suggested):
    rows = crimes([1] * 70, ["Code 7"], group="Theft") + crimes([1] * 30, ["Assault"], group=group)
    summary = imported(rows, mapping="time=date,lon=lon,lat=lat,category=offence")
    assert ("category=group" in " ".join(summary.notes)) == is_suggested
