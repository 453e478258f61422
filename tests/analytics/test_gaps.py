"""A place or time without data gives a null or a warning, never a silent zero."""

import psycopg
import pytest

pytestmark = pytest.mark.usefixtures("town")

# The police cover the western half, and have not published August. Like data.police.uk, they give
# only months, so each summer month lies in the partition of the month before.
TOWN = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Town', 'Europe/London', 32630, st_makeenvelope(-2, 51, -1.8, 51.1, 4326));
select tests.add_coverage('Town', 'police',
    '{[2016-03-01 00:00Z, 2016-07-31 23:00Z), [2016-08-31 23:00Z, 2016-12-01 00:00Z)}');
update core.crime_coverage set area = st_multi(st_makeenvelope(-2, 51, -1.9, 51.1, 4326));
insert into core.source_categories values ('police', 'theft'), ('police', 'robbery');
insert into core.areas (city_id, layer, name, geom)
select city_id, 'wards', w.name, st_multi(st_makeenvelope(west, 51, west + 0.04, 51.1, 4326))
from core.cities, (values ('West', -2), ('Middle', -1.93), ('East', -1.85)) as w (name, west);
create temporary table months as
select make_timestamptz(2016, m, 1, 0, 0, 0, 'Europe/London') as at
from generate_series(3, 11) as m where m <> 8;
select core.make_period('core.crime_data', m)
from (select distinct date_trunc('month', at, 'UTC') from months) as d (m);
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'police', at, at, st_geohash(g, 5), 'month', 'theft', 'Theft', g
from months, st_point(-1.99, 51.05, 4326) as g
"""
WEST, MIDDLE, EAST = (
    f"(select geom from areas where area = '{name}')" for name in ("West", "Middle", "East")
)
MAY = "(select period from core.periods('core.crime_data') where lower_bound = '2016-05-01Z')"


@pytest.fixture(scope="module")
def town(shared_database: str) -> None:
    with psycopg.connect(shared_database) as connection:
        connection.execute(TOWN)


def ask(db: psycopg.Connection, query: str) -> tuple[list[tuple], str]:
    """Return the rows that an analyst gets, and her warnings, one on each line."""
    warnings = []
    db.add_notice_handler(lambda notice: warnings.append(notice.message_primary))
    db.execute("set role analyst; set search_path = analytics, public; set jit = off")
    return db.execute(query).fetchall(), "\n".join(warnings)


@pytest.mark.parametrize(
    ("source", "warning"),
    [
        (f"crimes_in({EAST}, '2016-03-01', '2016-04-01')", "0 of the 31 days"),
        (f"crimes_in({EAST})", "0 of the 275 days"),
        (f"crimes_in({MIDDLE}, '2016-03-01', '2016-04-01')", "only 75 % of the area"),
        (f"crimes_in({MIDDLE}, '-infinity', 'infinity')", "244 of the 275 days"),
        (f"crimes_in({WEST}, '2019-01-01', '2020-01-01')", "0 of the 365 days"),
        (f"crimes_in({WEST}, '2016-08-01', '2016-09-01')", "0 of the 31 days"),
        (f"crimes_in({WEST}, '2019-01-01')", "No crime data cover"),
        (f"crimes_in({WEST}, '2016-06-01', '2016-05-01')", "The period is empty"),
        ("crimes_of_year(2019)", "0 of the 365 days"),
        ("crimes where month = '2016-08-01'", "with gaps"),
        ("crimes where month = '2005-01-01'", "from 2016-03-01 to 2016-11-30"),
        ("crimes where occurred_at >= '2019-01-01'", "from 2016-03-01 to 2016-11-30"),
        ("crimes where city = 'town'", "cover only 'Town'"),
        (f"crimes where month = '2016-03-01' and geom && {EAST}", "on 50 % of its map"),
        ("crimes_by_cell_month where month = '2019-01-01'", "months that no crime data cover"),
        ("crimes_by_cell_year where year = 2019", "months that no crime data cover"),
        ("crimes_by_class_month where month = '2016-12-01' and city = 'Town'", "months that no"),
        ("crimes_by_class_month where month >= '2019-01-01'", "months that no"),
        ("crimes_by_area_month where month = '2016-12-01' and layer = 'wards'", "months that no"),
        ("crimes_by_area_month where month >= '2019-01-01' and area = 'West'", "months that no"),
    ],
)
def test_an_empty_answer_comes_with_a_warning(shared_db, source: str, warning: str) -> None:
    for _ in range(2):
        rows, warnings = ask(shared_db, f"select count(*) from {source}")
        assert rows == [(0,)]
        assert warning in warnings
        assert len(warnings.splitlines()) <= 3


@pytest.mark.parametrize(
    "source",
    [
        f"crimes_in({WEST}, '2016-10-01', '2016-11-01')",
        "crimes_by_cell_month where month = '2016-10-01'",
        "crimes_by_class_month where month = '2016-10-01' and crimes = 1 and covered_days = 31",
        "crimes_by_area_month where month = '2016-10-01' and crimes = 0 and area = 'West'",
    ],
)
def test_a_covered_month_needs_no_warning_and_no_partition(shared_db, source: str) -> None:
    shared_db.execute("update core.crime_coverage set area = st_multi(st_expand(area, 1))")
    assert ask(shared_db, f"select count(*) from {source}") == ([(1,)], "")


@pytest.mark.parametrize(
    ("source", "warning"),
    [
        ("crimes_by_cell_month where month = '2016-03-01'", "Village on 0 of the 31 days"),
        ("crimes_by_cell_year where year = 2016", "Village on 0 of the 366 days"),
        ("crimes_by_class_month where month = '2016-03-01'", "months that no crime data cover"),
    ],
)
def test_the_data_of_one_city_do_not_hide_the_gap_of_another(shared_db, source, warning) -> None:
    shared_db.execute(
        "insert into core.cities (name, time_zone, utm_srid, walkable_bounds)"
        " values ('Village', 'Europe/London', 32630, st_makeenvelope(-1, 51, -0.9, 51.1, 4326))"
    )
    assert warning in ask(shared_db, f"select * from {source} and city = 'Village'")[1]
    covered = "select * from crimes_by_class_month where month = '2016-03-01' and city = 'Town'"
    assert ask(shared_db, covered)[1] == ""


def test_the_view_crimes_warns_once_of_what_it_covers(shared_db) -> None:
    shared_db.execute(
        "update core.crime_coverage set area = st_multi(st_expand(area, 1)),"
        " covered_period = multirange(range_merge(covered_period))"
    )
    query = "select (select count(*) from crimes as c where c.geom && a.geom) from areas as a"
    covered = "The crime data cover only 'Town' from 2016-03-01 to 2016-11-30"
    assert ask(shared_db, query)[1] == covered
    shared_db.execute("reset role")
    shared_db.execute("drop table {}".format(*shared_db.execute(f"select {MAY}::text").fetchone()))
    assert ask(shared_db, query)[1] == f"{covered} with gaps"


def test_coverage_gives_the_share_and_the_days(shared_db) -> None:
    query = f"select * from coverage({MIDDLE}, '2016-01-01', '2017-01-01')"
    assert ask(shared_db, query) == ([(0.75, 244, 366)], "")


def test_a_count_without_data_is_null(shared_db) -> None:
    source = "crimes_by_class_month where month = '2016-08-01' and why_empty is not null"
    assert ask(shared_db, f"select distinct crimes from {source}")[0] == [(None,)]


@pytest.mark.parametrize("view", ["crimes_by_class_month", "crimes_by_area_month"])
def test_a_stray_crime_does_not_pass_for_a_whole_month(shared_db, view: str) -> None:
    shared_db.execute(
        "update core.crime_data set occurred_at = '2016-08-09' where source_id ~ '-11-'"
    )
    query = f"select crimes, covered_days from {view} where month = '2016-08-01' and crimes >= 0"
    rows, warnings = ask(shared_db, query)
    assert rows == [(1, 0)]
    assert "too low" in warnings


@pytest.mark.parametrize(
    "loss",
    [
        "drop table {}",
        "alter table core.crime_data detach partition {}",
        """insert into core.crime_key select source, source_id, occurred_at, cell, occurred_at
        from core.crime_data; truncate {}; select core.note_lost_crimes(), core.publish_crimes()""",
    ],
    ids=["dropped", "detached", "truncated"],
)
def test_a_removed_month_is_no_month_without_crimes(shared_db, loss: str) -> None:
    shared_db.execute(loss.format(*shared_db.execute(f"select {MAY}::text").fetchone()))
    for view in ("crimes_by_class_month", "crimes_by_area_month"):
        query = f"select distinct crimes, covered_days from {view} where month = '2016-06-01'"
        assert ask(shared_db, query)[0] == [(None, 0)]
    assert ask(shared_db, "select max(missing_months) from sources")[0] == [(3,)]


@pytest.mark.parametrize("category", ["theft", "arson"])
def test_a_hidden_category_is_named_whether_or_not_it_has_crimes(shared_db, category) -> None:
    shared_db.execute("insert into core.crime_precision values ('*', %s, 'hidden')", [category])
    _, warnings = ask(shared_db, f"select * from crimes_in({WEST}, '2016-03-01', '2016-04-01')")
    assert warnings.endswith(f"left out: {category}")
    assert ask(shared_db, "select * from crimes")[1].endswith(f"left out: {category}")


def test_a_comparison_names_a_partly_covered_area(shared_db) -> None:
    query = f"select warning from before_and_after({WEST}, {MIDDLE}, '2016-05-01', 2)"
    assert "75 % of the control area" in ask(shared_db, query)[0][0][0]
