"""Opening hours of places. Hours that cannot be read with certainty are unknown, never open."""

from datetime import date

import pytest

from ops.places.hours import open_minutes
from ops.streets.hours import Clock

CLOCK = Clock("Europe/Helsinki", 24.94, 60.17, date(2026, 12, 1))


@pytest.mark.parametrize(
    ("tag", "expected"),
    [
        ("24/7", ["{[0,10080)}"]),
        ("Su 22:00-02:00", ["{[0,120),[9960,10080)}"]),
        ("Mo 9am-5pm; PH off", ["{[540,1020)}"]),
        ("Mo 18:00-22:00+", ["{[1080,1320)}"]),
        ("closed", ["{}"]),
        ("PH off", None),
        ("Mo-Fr", None),
        ("Mo 18:00+", None),
        ("Sa[1] 10:00-12:00", None),
        ('Mo 08:00-18:00 "by appointment"', None),
        ("from 8 until late", None),
    ],
)
def test_opening_hours_are_parsed_or_else_reported_as_unknown(
    tag: str, expected: list[str] | None
) -> None:
    assert open_minutes(tag, CLOCK) == expected
