"""Parsing how long a service asks us to wait before the next call."""

import pytest

from common.providers.retry_after import seconds, wait_s

SENT = "Wed, 21 Oct 2026 07:28:00 GMT"


@pytest.mark.parametrize(
    ("told", "wait"),
    [
        ({"retry-after": "12"}, 12),
        ({"retry-after": "86400"}, 3600),
        ({"retry-after": "Wed, 21 Oct 2026 07:28:30 GMT", "date": SENT}, 30),
        ({"retry-after": "Wed, 21 Oct 2026 07:00:00 GMT", "date": SENT}, 0),
        ({"retry-after": "Wed, 21 Oct 2026 07:28:30 GMT"}, None),
        ({"retry-after": "soon"}, None),
        ({"retry-after": "nan"}, None),
        ({}, None),
    ],
)
def test_retry_after_is_read_as_seconds_or_a_date(told: dict[str, str], wait: float | None) -> None:
    assert wait_s(told) == wait


def test_googles_retry_info_is_read_from_the_body() -> None:
    info = {"error": {"details": [{"@type": "x"}, {"@type": "RetryInfo", "retryDelay": "7.5s"}]}}
    assert wait_s({}, info) == 7.5
    for body in (None, [], "x", {"error": "x"}, {"error": {"details": "x"}}):
        assert wait_s({"retry-after": "3"}, body) == 3


def test_only_non_negative_numbers_are_read_as_seconds() -> None:
    texts = ("3", "3.5s", "22000s", "-1", "nan", SENT, None)
    assert [seconds(text) for text in texts] == [3, 3.5, 22000, None, None, None, None]
