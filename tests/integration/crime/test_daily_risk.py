"""Tests that daily refreshes write little, and stay within their tolerance of a full one."""

import numpy as np
import pytest

from tests.support.small_city import SOUTH, STEP, WEST, build, cover

TOLERANCE = 0.02
"""The limit in docs/explanations/risk-model.md."""
# Crimes lie around a centre that drifts to the east, where the covered area ends.
ADD = f"""
insert into core.crime_data
select 'small', gen_random_uuid(), at, st_geohash(p, 5), 'exact', kind, kind, p
from (
    select timestamptz '2016-01-01' + (day + random()) * interval '1 day' as at,
        case when random() < 0.3 then 'small assault' else 'small theft' end as kind,
        st_point({WEST} + {STEP} * (day / 500.0 + 1.5 * (random() + random())),
            {SOUTH} + {STEP} * 2 * (random() + random()), 4326) as p
    from generate_series(%s::integer, %s) as day, generate_series(1, %s::integer)
) as crimes
"""
COVER = """
update core.crime_coverage set covered_period = multirange(
    tstzrange('2016-01-01', timestamptz '2016-01-02' + %s * interval '1 day'))
"""
RISKS = (
    """
    select core.link_risk(
        coalesce(all_density, assumed_all_density),
        coalesce(street_density, assumed_street_density),
        neighbourhood, all_factors, street_factors, mean_risk)
    from core.road_links, core.risk_factors order by edge_id, week_hour
    """,
    "select risk_by_day, risk_at_night from analytics.risk_by_street order by id",
    "select risk, known_share from analytics.risk_by_cell_hour order by id",
)
COUNTS = "select * from core.recent_crimes order by x_m, y_m, category"


def refresh(db):
    [(rebuilt, _, written)] = db.execute("select * from core.refresh_risk()")
    return rebuilt, written


def figures(db):
    db.execute("select core.refresh_city_cells()")
    return [np.array(db.execute(query).fetchall(), float) for query in RISKS]


@pytest.fixture
def city(db):
    """A half-covered city with a year of crimes."""
    db.autocommit = True
    db.execute("set timezone = 'UTC'; select setseed(0.5)")
    cover(db, build(db), share=0.5)
    db.execute(
        "select core.make_period('core.crime_data', month)"
        " from generate_series(timestamptz '2016-01-01', '2017-12-01', '1 month') as month"
    )
    db.execute(ADD, [0, 364, 20])
    db.execute(COVER, [364])
    refresh(db)
    figures(db)


def test_a_change_that_nobody_could_see_rewrites_no_street(db, city):
    db.execute(ADD.replace("random() < 0.3", "false"), [364, 364, 2])
    assert refresh(db) == (0, 0)


@pytest.mark.parametrize("days", [40, pytest.param(365, marks=pytest.mark.servers)])
def test_daily_refreshes_stay_within_the_tolerance(db, city, days):
    withdraw = """
        delete from core.crime_data where occurred_at
            between date '2016-01-01' + %(day)s and date '2016-01-01' + %(day)s + time '02:00'
    """
    for day in range(365, 365 + days):
        db.execute(ADD, [day, day, 20])
        db.execute(withdraw, {"day": day - 10})
        db.execute(COVER, [day])
        # Postpone the city's next test, because its rebuild would reset the error.
        db.execute(
            "update core.risk_tests"
            " set street_weight = (core.density_scales(city_id)).street_weight"
        )
        assert refresh(db)[0] == 0
    daily, counts = figures(db), db.execute(COUNTS).fetchall()

    db.execute("update core.city_risk set map_digest = 'another'")
    assert refresh(db)[0] == 1
    for found, right in zip(daily, figures(db), strict=True):
        np.testing.assert_allclose(found, right, atol=TOLERANCE)
    assert counts == db.execute(COUNTS).fetchall()
