"""Stored feeds get the catalogue's corrections, and keep an operator's own settings."""

from dataclasses import asdict, replace

import psycopg

from common.system.paths import REPOSITORY
from ops.loading.feeds import catalogue, refresh
from tests.support import small_city

RELEASED = {
    "Boston": {"time_zone": None},
    "Denver": {"time_zone": None},
    "Chicago": {"notice": None},
    "London": {"notice": None},
    "San Francisco": {"url": "https://data.sfgov.org/resource/wg3w-h783"},
    "Kansas City": {
        "mapping": "id=report_no,time=reported_date,lon=location,lat=location,category=offense"
    },
    "Pittsburgh": {
        "mapping": "id=Report_Number,time=ReportedDate,lon=XCOORD,lat=YCOORD,"
        "category=NIBRS_Coded_Offense"
    },
}
INSERT = """
insert into core.feeds (city_id, content, url, source, mapping, row_filter, time_zone, credit,
    licence, notice, version, digest, size)
select city_id, 'crimes', %(url)s, %(source)s, %(mapping)s, %(row_filter)s, %(time_zone)s,
    %(credit)s, %(licence)s, %(notice)s, 'old', 'old', 1
from core.cities
"""


def test_stored_feeds_are_corrected_and_read_again(new: psycopg.Connection) -> None:
    small_city.build(new)
    feeds = {entry.city: replace(entry.feed("Small"), size=1) for entry in catalogue.entries()}
    own = replace(feeds["Boston"], url=f"{feeds['Boston'].url}&own", time_zone="UTC")
    for feed in (own, *(replace(feeds[city], **was) for city, was in RELEASED.items())):
        new.execute(INSERT, asdict(feed))
    new.execute((REPOSITORY / "migrations/0073_reread_crime_feeds.sql").read_bytes())
    assert set(refresh.stored(new, None)) == {own, *(feeds[city] for city in RELEASED)}
