"""The capacity benchmark's search for the limit, and its verdicts on the long night."""

import asyncio

import pytest

from bench.capacity import night_results, search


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


def step(minute: int, sos_ms: float = 90) -> dict[str, object]:
    return {
        **{key: {"api": 1} for key in ("cores", "memory_mb", "private_mb")},
        "calls": {"sos": {"answered": 120, "slowest_ms": sos_ms}},
        "users": 1000,
        "until_s": 60 * minute,
        "failures": {},
        "checkpoint": minute // 2,
        "autovacuums": minute,
        "oldest_snapshot_s": 0,
    }


@pytest.mark.parametrize(
    ("change", "missed"),
    [
        ({}, []),
        ({"steps": [step(1), step(2, sos_ms=1001), step(3)]}, ["slowest SOS"]),
        ({"last_sos_ms": 1001}, ["slowest SOS"]),
        ({"sos_failed": 1}, ["SOS calls refused or failed"]),
        ({"steps": [step(1), step(2) | {"cores": {"api": 1.3}}]}, ["CPU, last sixth"]),
        ({"steps": [step(2), step(3)]}, ["checkpoints"]),
        ({"events": {"backup": {"from_s": 1, "until_s": 2, "error": ""}}}, ["events that failed"]),
    ],
)
def test_one_fault_is_enough_to_fail_the_night(
    change: dict[str, object], missed: list[str]
) -> None:
    night = {"steps": [step(1), step(2)], "quiet_steps": 1, "events": {}, "ended": []}
    verdicts = night_results.verdicts(night | {"last_sos_ms": 0, "sos_failed": 0} | change)
    assert [each.measure for each in verdicts if each.reached is False] == missed
