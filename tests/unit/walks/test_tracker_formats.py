"""Tests that the requests of all GPS tracker apps are parsed into the same points, whatever units
and quirks each app has.
"""

import json
from datetime import UTC, datetime

import httpx
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from api.endpoints.trackers.formats import read
from tests.support import tracker_apps as apps

KEY = "k" * 43
FIX = apps.Fix(datetime(2026, 12, 26, 1, 7, 32, tzinfo=UTC), -77.0326, 38.9335)


def report_of(request):
    built = httpx.Request("POST", **request)
    authorization = built.headers.get("authorization")
    return read(built.url.query, authorization and authorization.encode(), built.read())


def of_query(query):
    return read(f"id={KEY}&{query}".encode(), None, b"")


@pytest.mark.parametrize("name", apps.APPS)
def test_each_apps_units_are_converted_to_the_same_point(name):
    report = report_of(apps.APPS[name].request(KEY, FIX))
    assert (report.key, report.is_sos, report.is_unreadable) == (KEY, False, False)
    assert report.points == [
        {
            "recorded_at": FIX.at,
            "lon": FIX.lon,
            "lat": FIX.lat,
            "speed_mps": 1.39,
            "accuracy_m": 8,
            "battery_pct": 71,
        }
    ]


@pytest.mark.parametrize(
    "written",
    [
        "1798247252",
        "1798247252000",
        "2026-12-26T01:07:32Z",
        "2026-12-26T02:07:32%2B01:00",
        "2026-12-26T02:07:32+01:00",
        "2026-12-26T02:07:32.000+0100",
        "2026-12-26%2001:07:32",
    ],
)
def test_every_time_format_of_the_apps_is_read(written):
    assert of_query(f"lat=1&lon=2&timestamp={written}").points[0]["recorded_at"] == FIX.at


@pytest.mark.parametrize(
    "query",
    [
        "lat=38,93&lon=-77,03",
        "lat=NaN&lon=1",
        "lat=1",
        "lat={0}&lon={1}",
        "lat=1&lon=2&timestamp=yesterday",
        "lat=1&lon=2&timestamp=999999999999999",
    ],
)
def test_an_unreadable_position_is_not_guessed(query):
    report = of_query(query)
    assert (report.points, report.is_unreadable) == ([], True)


def test_a_position_is_kept_if_its_accuracy_speed_or_battery_is_invalid():
    [point] = of_query("location=1.5,2.5&accuracy=0.0&speed=-1&batt=1e300").points
    assert (point["lat"], point["lon"]) == (1.5, 2.5)
    assert point["accuracy_m"] is point["speed_mps"] is point["battery_pct"] is None


def test_a_key_in_the_url_takes_precedence_over_the_device_id_in_the_body():
    assert read(f"id={KEY}".encode(), None, b"id=12345678&lat=1&lon=2").key == KEY
    assert read(b"", None, b"id=12345678&lat=1&lon=2").key is None


@pytest.mark.parametrize("name", ["traccar_query", "traccar_json", "traccar_form"])
def test_the_alarm_type_sos_counts_as_an_sos_but_low_battery_does_not(name):
    request = apps.APPS[name].request
    report = report_of(request(KEY, FIX, alarm="sos"))
    assert (report.is_sos, report.sos_at) == (True, FIX.at)
    assert not report_of(request(KEY, FIX, alarm="lowBattery")).is_sos


def test_an_sos_is_recognised_even_if_the_rest_of_the_request_is_invalid():
    assert read(b"", None, f"id={KEY}&x=%ff\xff&lat=no&alarm=sos".encode("latin-1")).is_sos
    assert of_query("alarm=sos&lat=1&lon=2&timestamp=never").points


def test_messages_that_repeat_an_old_location_with_a_new_time_yield_no_position():
    assert not report_of(apps.owntracks(KEY, FIX, t="p")).points
    assert not report_of(apps.owntracks(KEY, FIX, _type="transition")).points
    assert not of_query("lat=1&lon=2&valid=false").points
    visit = apps.overland(KEY, FIX)
    visit["json"]["locations"][0]["properties"]["action"] = "visit"
    assert not report_of(visit).points


NAMES = [
    "_type",
    "location",
    "locations",
    "current",
    "coords",
    "extras",
    "alarm",
    "battery",
    "level",
    "geometry",
    "properties",
    "type",
    "coordinates",
    "timestamp",
    "tst",
    "lat",
    "lon",
    "latitude",
    "longitude",
    "speed",
    "acc",
    "device_id",
    "Point",
]
VALUES = st.recursive(
    st.none() | st.booleans() | st.floats() | st.integers() | st.sampled_from(NAMES),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(NAMES), inner),
    max_leaves=12,
)


@settings(max_examples=150, derandomize=True, deadline=None)
@given(st.binary(), st.binary(), VALUES)
def test_arbitrary_request_bytes_never_raise_an_exception(query, credential, value):
    assert read(query, b"Basic " + credential, json.dumps(value).encode()).key is None
