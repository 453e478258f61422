"""Tests that the requests of all GPS tracker apps are parsed into the same points, whatever units
and quirks each app has.
"""

import json
from datetime import UTC, datetime, timedelta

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


def of_json(message):
    return read(f"id={KEY}".encode(), None, json.dumps(message).encode())


def location(seconds=0, **extras):
    fix = apps.Fix(FIX.at + timedelta(seconds=seconds), FIX.lon, FIX.lat)
    return apps.traccar_json(KEY, fix, **extras)["json"]["location"]


def test_every_position_of_a_list_is_read():
    report = of_json({"location": [location(0), "noise", location(30)]})
    assert [(point["recorded_at"] - FIX.at).seconds for point in report.points] == [0, 30]
    assert (report.is_unreadable, report.is_sos) == (True, False)


@pytest.mark.parametrize(
    ("query", "body"),
    [
        ("", '{"location": {"coords": {"latitude": 51, "longitude": 1}}, "alarm": "sos"}'),
        ("&alarm=sos", '{"location": {"coords": {"latitude": 51, "longitude": 1}}}'),
        ("", '[{"location": {"extras": {"alarm": "sos"}}}]'),
        ("", '{"lat": 51, "lon": 1, "alarm": "SOS"}'),
    ],
)
def test_an_sos_beside_the_location_or_in_a_list_of_messages_counts(query, body):
    assert read(f"id={KEY}{query}".encode(), None, body.encode()).is_sos


def test_the_newest_sos_of_a_list_counts():
    presses = [location(seconds, alarm="sos") for seconds in (10, 30, 20)]
    report = of_json({"location": [*presses, location(40), location() | {"timestamp": "never"}]})
    assert (report.is_sos, report.sos_at) == (True, FIX.at + timedelta(seconds=30))
    assert len(report.points) == 4


@pytest.mark.parametrize(
    ("fields", "accuracy_m"),
    [
        ("hdop=600", 600),
        ("hdop=8.0", 8),
        ("accuracy=0&hdop=600", 600),
        ("acc=600&hdop=1.2", 600),
        ("accuracy=8&hdop=25", 8),
        ("hdop=0.9", None),
        ("hdop=-1", None),
    ],
)
def test_hdop_counts_as_metres_unless_it_looks_like_a_true_hdop(fields, accuracy_m):
    assert of_query(f"lat=1&lon=2&{fields}").points[0]["accuracy_m"] == accuracy_m


def test_only_the_osmand_app_sends_its_speed_in_metres_per_second():
    for timestamp, speed_mps in (("1798247252000", 2), ("1798247252", 1.03)):
        [point] = of_query(f"lat=1&lon=2&timestamp={timestamp}&hdop=8&speed=2").points
        assert point["speed_mps"] == speed_mps


WHEN = {"timestamp": "2026-12-26T01:07:32Z"}
HEARTBEATS = [
    b"",
    b"timestamp=1798247252&batt=71&charge=false",
    b"lat=&lon=&accuracy=0",
    b"notificationToken=abc",
    b"lat=1&lon=2&valid=0",
    {"location": []},
    {"location": {**WHEN, "event": "heartbeat", "battery": {"level": 0.7}}},
    {"location": {**WHEN, "coords": {}, "extras": {}}},
    {"_type": "lwt", "tst": 1798247252},
    {"_type": "status"},
    {"locations": []},
    {"locations": [{"type": "Feature", "properties": {**WHEN, "action": "will_terminate"}}]},
]
UNREADABLE = [
    b"latitude=1&longitude=2&timestamp=1798247252",
    b"LAT=1&LON=2",
    b"lat[]=1&lon[]=2",
    b"lat=1&lon=2&valid=perhaps",
    b"gprmc=$GPRMC,010732,A,3856.01,N,07701.95,W",
    b'<trkpt lat="1" lon="2"/>',
    *({"location": value} for value in (None, "1,2", 5, {}, [1, 2], [[location()]])),
    {"location": {**WHEN, "latitude": 1, "longitude": 2}},
    {"location": {**WHEN, "coords": {"lat": 1, "lng": 2}}},
    {"location": {**WHEN, "coords": [2, 1]}},
    [location()],
    {"_type": "location", "tst": 1798247252, "latitude": 1, "longitude": 2},
    {"_type": "locations", "locations": [{"lat": 1, "lon": 2}]},
    {"_type": None, "lat": 1, "lon": 2},
    {"locations": [location()]},
    {"locations": ["1,2"]},
    {"locations": [], "current": {"lat": 1, "lon": 2}},
    *(
        {"locations": [{"geometry": {"type": kind, "coordinates": value}, "properties": WHEN}]}
        for kind, value in (
            ("LineString", [[2, 1], [2, 1.1]]),
            ("Point", "2,1"),
            ("Point", [2]),
            ("Point", [None, None]),
        )
    ),
]


@pytest.mark.parametrize("body", HEARTBEATS + UNREADABLE, ids=str)
def test_a_message_without_a_position_is_a_heartbeat_or_unreadable(body):
    report = read(b"", None, body) if isinstance(body, bytes) else of_json(body)
    assert (report.points, report.is_unreadable) == ([], body in UNREADABLE)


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
