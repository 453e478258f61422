"""Tests load shedding: which requests an overloaded API process refuses, and when it starts and
stops refusing them.
"""

import time

import pytest

from api.callers.overload import Overload
from api.shared.errors import RequestError

CLASSES = ("routes", "tiles", "reads", "ingest", "trackers", "writes", "sign_in", "sos")


def lagging(overload, lag_s, samples=21):
    for _ in range(samples):
        overload.observe(lag_s, time.monotonic())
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
    ("lag_s", "wait_s", "expected"),
    [
        (0.02, 2.2, []),
        (0.12, 0, ["routes", "tiles"]),
        (0.17, 0, ["routes", "tiles", "reads"]),
        (30, 0, ["routes", "tiles", "reads", "ingest", "trackers"]),
        (0, 3, ["routes", "tiles"]),
        (0, 30, ["routes", "tiles", "reads"]),
    ],
)
def test_searches_are_shed_first_positions_last_and_sos_never(lag_s, wait_s, expected):
    assert refused(lagging(Overload(lambda: wait_s), lag_s)) == expected


def test_requests_to_help_nearby_are_never_shed():
    assert refused(lagging(Overload(lambda: 30), 30), "help_nearby") == []


def test_a_lag_that_does_not_last_sheds_nothing():
    assert refused(lagging(Overload(lambda: 0), 20, samples=10)) == []


def test_shedding_stops_as_soon_as_the_delay_has_passed():
    wait_s = 30
    overload = lagging(Overload(lambda: wait_s), 30)
    assert "ingest" in refused(overload)
    wait_s = 1
    assert refused(lagging(overload, 0.03, samples=1)) == []


def test_an_overload_is_logged_once_when_it_begins_and_once_when_it_ends(caplog):
    overload = Overload(lambda: 30)
    with caplog.at_level("INFO", "saferoute.api"):
        for seconds in (0, 1, 6):
            refused(overload)
            overload.observe(0, time.monotonic() + seconds)
    assert [line.split()[0] for line in caplog.messages] == ["[overload.began]", "[overload.ended]"]
