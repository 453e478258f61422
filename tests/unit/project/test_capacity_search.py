"""The capacity benchmark's search for the limit, and how its result reaches the planner."""

import asyncio
import shutil

import pytest

from bench.capacity import forecast, planner, search


@pytest.mark.parametrize(
    ("first", "passing", "tried", "limit"),
    [
        ([20, 50], {20, 50, 60, 80}, [20, 50, 60, 70], 60),
        ([20, 50], {20, 40}, [20, 50], 20),
        ([50], {20, 30, 60}, [50, 40, 30], 30),
        ([20], set(), [20, 10], 0),
    ],
)
def test_the_limit_lies_below_every_failure_and_no_step_is_repeated(first, passing, tried, limit):
    seen = []

    async def passes(users: int) -> bool:
        seen.append(users)
        return users in passing

    assert (asyncio.run(search.find_limit(passes, first, 10)), seen) == (limit, tried)


def test_the_planner_gets_the_measured_load_and_the_fitted_cost(tmp_path):
    for file in planner.SCHEMA.glob("*_plan_*.sql"):
        shutil.copy(file, tmp_path)
    step = {"users": 400_000, "cores": {"api": 0.5, "primary": 1.0}}
    planner.feed({"limit": 400_000, "steps": [step], "date": "2031-01-02"}, tmp_path)
    text = "".join(file.read_text() for file in tmp_path.iterdir())
    [row] = [line for line in text.splitlines() if line.startswith("('busy_cost_share'")]
    assert row.split(", ")[2] == f"{forecast.busy_cost_share(400_000, 1.5):.2f}"
    assert row.endswith("at 400,000 users on two cores', '2031-01-02', false),")
    assert text.count("'positions', 2010, 'bench/capacity'") == 2
