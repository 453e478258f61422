"""The times of closures, and the limits of their shapes, as a DBA meets them in SQL."""

import math
import random

import psycopg
import pytest

from tests.support.layer_commands import town
from tests.support.layer_town import replace, shape

__all__ = ["town"]

UNDERPASS = {"geom": shape((200, 0)), "level": -1}
IS_CLOSED = """
select bool_or(core.is_closed_edge(e.edge_id, core.walk_minutes(
    c.city_id, %s::timestamp at time zone c.time_zone, '1 minute')))
from core.road_edges as e inner join core.cities as c using (city_id) where e.name = 'Underpass'
"""
CLOSED = """
select array(
    select distinct e.name from core.road_closures inner join core.road_edges as e using (edge_id)
    where e.name is not null order by 1)
"""


@pytest.fixture
def dba(town, shared_db):
    shared_db.execute("update core.cities set time_zone = 'America/New_York'")
    return shared_db


@pytest.mark.parametrize(
    ("period", "closed", "opened"),
    [
        (("2027-03-02T00:00:00.000Z",) * 2, ["03-02 00:10", "03-02 23:50"], ["03-01 22:00"]),
        (("1803963600000", "1804050000000"), ["03-02 00:10", "03-03 23:50"], ["03-04 00:10"]),
        (("2027-03-02 18:00", "2027-03-03 00:00"), ["03-02 23:50"], ["03-03 00:10"]),
        (("2027-03-02 19:00", "2027-03-03 19:00"), ["03-03 18:00"], ["03-02 18:00", "03-03 19:10"]),
        (("-2208988800000", "253402214400000"), ["03-02 12:00"], []),
        (
            ("2027-02-27", "2027-03-02", "10PM - 5AM"),
            ["02-27 23:00", "02-28 23:59", "03-01 02:00", "03-03 04:00"],
            ["02-27 02:00", "03-01 12:00", "03-03 23:00"],
        ),
        (("2027-03-02", "2027-03-02", "2200-0500"), ["03-03 04:00"], ["03-02 04:00"]),
        (("2027-03-01", "2027-03-31", "Mo-Fr 07:00-19:00"), ["03-05 12:00"], ["03-06 12:00"]),
        (("2027-03-01", "2027-03-31", "24 hours"), ["03-01 00:10", "03-31 23:50"], []),
        (("2027-03-01", "2027-03-31", "00:00:00 to 24:00"), ["03-31 23:50"], ["04-01 00:10"]),
        ((None, "TBC", "Sat & Sun"), ["03-06 12:00"], ["03-05 12:00"]),
        (
            ("2027-03-01", "2027-03-31", "Monday to Friday to 9.30am-3.30pm"),
            ["03-05 15:00"],
            ["03-05 16:00", "03-06 12:00"],
        ),
        ((None, None, "22:00-06:00"), ["12-24 23:00"], ["12-24 12:00"]),
    ],
)
def test_a_closure_has_the_times_that_its_publisher_means(dba, period, closed, opened):
    times = dict(zip(("starts_at", "ends_at", "closed_hours"), period, strict=False))
    replace(dba, "works", "closures", UNDERPASS | times)
    found = [at for at in closed + opened if dba.execute(IS_CLOSED, [f"2027-{at}"]).fetchone()[0]]
    assert found == closed


def test_the_rows_that_cannot_be_read_are_named(dba):
    faults = [{"ends_at": "soon"}, {}, {"closed_hours": "9-5"}, {"closed_hours": "07:00"}]
    named = (
        "Feature 1 has the time 'soon'.* Feature 3 has the hours '9-5'.* Feature 4 has the hours"
    )
    with pytest.raises(psycopg.errors.InvalidParameterValue, match=named):
        replace(dba, "works", "closures", *(UNDERPASS | fault for fault in faults))


def scribble(count, side):
    dice = random.Random(1)
    return [(dice.uniform(0, side), dice.uniform(0, side)) for _ in range(count)]


def circle(count):
    turns = (2 * math.pi * n / count for n in range(count))
    return [(100 + 30 * math.cos(turn), 100 + 30 * math.sin(turn)) for turn in turns]


@pytest.mark.parametrize(
    ("points", "error"),
    [
        (lambda: scribble(250, 300), "crosses itself more than 1,000 times"),
        (lambda: [*scribble(3000, 5), (400, 0), (400, 300)], "crosses itself"),
        (lambda: circle(100) * 100, "crosses itself"),
        (lambda: scribble(5000, 300), "500 times as long as it is wide"),
        (lambda: [(0, 0), (9, 0), (9, 9)] * 70_000, "more than 200,000 points"),
    ],
)
def test_a_shape_beyond_a_limit_is_refused(dba, points, error):
    outline = points()
    with pytest.raises(psycopg.errors.InvalidParameterValue, match=f"Feature 1 .*{error}"):
        replace(dba, "works", "closures", {"geom": shape(*outline, outline[0])})


@pytest.mark.parametrize(
    "points",
    [
        [*circle(5000), circle(5000)[0]],
        [(40, 90), (60, 110), (60, 90), (40, 110), (40, 90)],
        [(20 + n, 103 + n % 2 * 0.6) for n in range(150)],
    ],
    ids=["smooth area", "area that crosses itself", "line"],
)
def test_a_detailed_shape_closes_what_a_simple_one_would(dba, points):
    replace(dba, "works", "closures", {"geom": shape(*points)})
    assert dba.execute(CLOSED).fetchone()[0] == ["Alley"]
