"""Analysts can list the riskiest streets, and see which are isolated and why."""

import psycopg
import pytest

pytestmark = pytest.mark.xdist_group("analytics")

BOTH = "analytics.risk_by_street as s inner join analytics.ranked_streets as r using (id)"


@pytest.mark.parametrize("time", ["by_day", "in_the_evening", "at_night"])
def test_ranks_follow_the_risk_and_break_its_ties_at_1(analyst: psycopg.Connection, time: str):
    rows = analyst.execute(f"select rank_{time}, risk_{time} from {BOTH} order by 1").fetchall()
    risks = [risk for _, risk in rows]
    assert risks == sorted(risks, reverse=True)
    capped = [rank for rank, risk in rows if risk == 1]
    assert capped[0] == 1
    assert len(set(capped)) > 0.9 * len(capped) > 10


def test_a_filter_changes_no_rank(analyst: psycopg.Connection):
    query = "select id, rank_at_night, kind from analytics.ranked_streets"
    steps = {row for row in analyst.execute(query) if row[2] == "steps"}
    assert steps
    assert set(analyst.execute(f"{query} where city = 'Wexbourne' and kind = 'steps'")) == steps


def test_a_street_of_unknown_risk_has_no_rank(db: psycopg.Connection):
    db.execute("update core.road_links set all_density = null where edge_id % 2 = 0")
    ranked = db.execute("select id from analytics.ranked_streets").fetchall()
    assert {number % 2 for (number,) in ranked} == {1}


@pytest.mark.parametrize("view", ["risk_by_street", "ranked_streets"])
def test_a_street_has_its_isolation_with_the_reason(analyst: psycopg.Connection, view: str):
    query = f"""select distinct isolation, isolation_reason from analytics.{view}
        where street = %s or kind = %s"""
    assert analyst.execute(query, ["Riverside Path", None]).fetchall() == [(1, "unlit")]
    assert (0, None) in analyst.execute(query, [None, "residential"]).fetchall()
