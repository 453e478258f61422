"""Tests load shedding: which requests an overloaded API process refuses, and when it starts and
stops refusing them.
"""

import time

import pytest

from api.callers.overload import Overload
from api.shared.errors import RequestError

CLASSES = ("routes", "tiles", "reads", "ingest", "trackers", "writes", "sign_in", "sos")


def lagging(overload, lag_s, seconds, start=None):
    start = time.monotonic() if start is None else start
    for tenth in range(1, round(10 * seconds) + 1):
        overload.observe(lag_s, start + tenth / 10)
    return overload


def refused(overload, function=""):
    found = []
    for endpoint_class in CLASSES:
        try:
            overload.check(endpoint_class, function)
        except RequestError as error:
            if (error.status, error.extra["retry-after"]) != (503, "2"):
                raise
            found.append(endpoint_class)
    return found


@pytest.mark.parametrize(
    ("lag_s", "expected"),
    [
        (0.0, []),
        (0.02, ["routes", "tiles"]),
        (0.04, ["routes", "tiles", "reads"]),
        (30, ["routes", "tiles", "reads", "ingest", "trackers"]),
    ],
)
def test_searches_are_shed_first_positions_last_and_sos_never(lag_s, expected):
    overload = lagging(Overload(lambda: 0), 0.3, seconds=2)
    assert refused(lagging(overload, lag_s, seconds=2)) == expected


def test_a_queue_for_the_database_causes_reads_to_be_shed_but_not_positions():
    overload = lagging(Overload(lambda: 1.5), 0, seconds=2)
    assert refused(overload) == ["routes", "tiles", "reads"]


def test_requests_to_help_nearby_are_never_shed():
    assert refused(lagging(Overload(lambda: 1.5), 0, seconds=2), "help_nearby") == []


def test_a_short_burst_of_load_sheds_no_requests():
    assert refused(lagging(Overload(lambda: 0), 0.3, seconds=0.8)) == []


def test_shedding_starts_after_a_second_even_if_few_samples_were_taken():
    overload, now = Overload(lambda: 0), time.monotonic()
    for seconds in (0.6, 1.2, 1.8):
        overload.observe(0.5, now + seconds)
    assert "routes" in refused(overload)


def test_a_single_long_stall_sheds_nothing():
    overload, now = Overload(lambda: 0), time.monotonic()
    overload.observe(20, now + 20)
    assert refused(overload) == []
    assert refused(lagging(overload, 0, seconds=0.1, start=now + 20)) == []


def test_small_delays_are_tolerated_again_after_the_overload():
    overload = lagging(Overload(lambda: 0), 0.3, seconds=2)
    lagging(overload, 0, seconds=8)
    assert refused(lagging(overload, 0.05, seconds=2)) == []
