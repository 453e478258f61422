"""Each city tests its risk on its own newest crimes."""

import random
from datetime import UTC, datetime, timedelta

import numpy as np
import pytest

from tests.support.small_city import SIDE, SOUTH, STEP, WEST, build, commit_crimes
from tests.support.small_city_risk import in_numpy, published, refresh

START = datetime(2016, 1, 1, 12, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _city(db):
    db.autocommit = True
    db.execute("set timezone = 'UTC'")
    build(db)


def anywhere(dice):
    return dice.sample([dice.randrange(SIDE), dice.uniform(0, SIDE - 1)], 2)


def at_corners(dice):
    return dice.choice([(1, 1), (2, 5), (5, 3)]) if dice.random() < 0.6 else anywhere(dice)


def assaults(db, count, place, days=range(182)):
    dice, rows = random.Random(count + days.start), []
    for n in range(count):
        at, (x, y) = START + timedelta(days=days[n % len(days)]), place(dice)
        position = WEST + STEP * x, SOUTH + STEP * y
        rows.append((f"{count} {days.start} {n}", at, "exact", "small assault", *position))
    commit_crimes(db, rows)
    return refresh(db)


def proof(db):
    query = "select verdict, kernel_m, top_tenth_share from analytics.risk_tests"
    return db.execute(query).fetchone()


def test_lasting_hot_corners_get_the_narrow_kernel_and_a_result_in_words(db):
    assaults(db, 546, at_corners)
    verdict, kernel_m, share = proof(db)
    assert (verdict, kernel_m, share) == ("predicts", 90, pytest.approx(0.64, abs=0.07))
    [[[city]]] = db.execute("select api.cities()")
    assert f"had {100 * share:.0f} % of the next 91 days' violence." in city["risk_test"]
    assert assaults(db, 30, at_corners)[0] == 0, "a few more crimes need no rebuild"
    np.testing.assert_allclose(published(db)[0], in_numpy(db).risk(), atol=1e-6)


def test_few_crimes_scattered_over_a_district_get_a_wide_kernel(db):
    assaults(db, 120, lambda dice: (dice.randrange(3), dice.uniform(0, SIDE - 1)))
    assert proof(db)[:2] == ("predicts", 300)


def test_evenly_spread_crimes_predict_nothing(db):
    assaults(db, 800, anywhere)
    assert proof(db) == ("chance", None, pytest.approx(0.1, abs=0.05))


def test_the_held_back_crimes_are_no_part_of_the_map_that_they_test(db):
    assaults(db, 273, lambda _: (1, 1), range(91))
    assaults(db, 273, lambda _: (5, 5), range(91, 182))
    assert proof(db) == ("chance", None, 0)


def test_a_city_with_few_crimes_keeps_the_default_until_it_has_enough(db):
    assaults(db, 90, at_corners)
    assert proof(db) == ("too few crimes", None, None)
    assaults(db, 200, at_corners)
    assert proof(db)[0] == "predicts"
    db.execute("delete from core.crime_data")
    refresh(db)
    assert proof(db) == ("too few crimes", None, None)


def test_a_city_is_tested_again_after_its_crimes_are_corrected(db):
    assaults(db, 546, at_corners)
    db.execute("delete from core.crime_data")
    assaults(db, 546, anywhere)
    assert proof(db)[0] == "chance"


def test_crimes_of_one_date_cannot_be_tested(db):
    assaults(db, 300, at_corners, range(1))
    assert proof(db) == ("too few crimes", None, None)


def test_a_city_from_before_the_tests_gets_one_at_the_next_refresh(db):
    assaults(db, 300, at_corners)
    db.execute("delete from core.risk_tests")
    assert [refresh(db)[0], refresh(db)[0], proof(db)[0]] == [1, 0, "predicts"]


def test_coarse_crimes_do_not_flatter_the_test_by_sharing_their_squares_middles(db):
    db.execute("insert into core.crime_precision values ('*', 'small assault', 'area')")
    assaults(db, 800, anywhere)
    assert proof(db)[2] < 0.2
