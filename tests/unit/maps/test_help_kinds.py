"""Tests which places count as somewhere to find other people."""

import pytest

from ops.loading.places.tags import help_kind


@pytest.mark.parametrize(
    ("kind", "tags", "expected"),
    [
        ("hospital", {"emergency": "yes"}, "hospital"),
        ("hospital", {}, "hospital"),
        ("hospital", {"emergency": "no"}, None),
        ("laundry", {"shop": "laundry"}, None),
        ("kiosk", {"shop": "kiosk", "vending": "drinks"}, None),
        ("kiosk", {"shop": "kiosk"}, "shop"),
        ("fast_food", {"opening_hours": "24/7"}, "restaurant"),
        ("fast_food", {}, None),
        ("hotel", {"opening_hours": "24/7"}, "hotel"),
    ],
)
def test_only_places_with_staff_offer_help(kind, tags, expected):
    assert help_kind(tags, kind) == expected
