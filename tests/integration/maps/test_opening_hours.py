"""Opening hours of places, from the tag to the database. What is not certain is never open."""

from datetime import date, datetime, timedelta

import psycopg
import pytest

from ops.loading.places.hours import PlaceHours
from ops.loading.schedule import Clock

HOURS = PlaceHours(Clock("Europe/Helsinki", 24.94, 60.17, date(2026, 12, 1)))
OPEN_FOR = """
select core.open_for(jsonb_populate_record(null::core.places, jsonb_build_object(
    'open_minutes', %s::text[], 'unknown_minutes', %s::text[],
    'first_week', %s::date, 'week_schedules', %s::smallint[])), %s)
"""
MO, WE, SA, SU = (f"2027-01-{day}" for day in (11, 13, 16, 17))
WINTER_BREAK = "Mo-Su 08:00-22:00; Dec 20-Jan 06 off"
BAR = "Mo-Th 16:00-24:00; Fr-Sa 16:00-04:00; Su 14:00-22:00"


@pytest.mark.parametrize(
    ("tag", "at", "expected"),
    [
        ("24/7", f"{WE} 03:00", "always"),
        ("Mo-Su 00:00-24:00", f"{WE} 03:00", "always"),
        ("Mo 9am-5pm", f"{MO} 09:00", "until 17:00"),
        ("Mo 18:00-22:00+", f"{MO} 19:00", "until 22:00"),
        ("08:00-18:00; We 12:00-13:00 off", f"{WE} 09:00", "until 12:00"),
        ("Mo-Fr 08:00-12:00, We 14:00-18:00", f"{WE} 09:00", "until 12:00"),
        ("Mo-Fr 08:00-12:00; We 14:00-18:00", f"{WE} 09:00", "closed"),
        ("closed", f"{WE} 12:00", "closed"),
        ("sunrise-sunset", f"{WE} 17:00", "closed"),
        # Tags that give no clear hours for the day.
        ("Su off", f"{WE} 03:00", "unknown"),
        ("Su off", f"{SU} 12:00", "closed"),
        ("Dec 25 off", f"{WE} 03:00", "unknown"),
        ("2017 Jul 1 - 2017 Aug 8 off; PH off", f"{WE} 03:00", "unknown"),
        ("May 01-Sep 30", "2027-05-12 03:00", "unknown"),
        ("Mo-Fr", f"{WE} 03:00", "unknown"),
        ("Mo-Fr 08:00-18:00; Sa", f"{SA} 03:00", "unknown"),
        ("Mo-Fr 08:00-18:00; Sa", f"{WE} 09:00", "until 18:00"),
        ("Mo 18:00+", f"{MO} 23:00", "unknown"),
        ('Mo 08:00-18:00 "ring; then wait"', f"{MO} 09:00", "unknown"),
        ("Mo-Fr 08:00-18:00; SH off", f"{MO} 09:00", "unknown"),
        ("Mo-Fr 9-5", f"{WE} 03:00", "unknown"),
        ("from 8 until late", f"{WE} 12:00", "unknown"),
        # Lists with spaces.
        ("Mo-Fr 07:00-19:00; Sa, Su 09:00-16:00", f"{SA} 03:00", "closed"),
        ("Mo, We, Fr 09:00-17:00", f"{WE} 10:00", "until 17:00"),
        ("08:00-22:00; Dec 24, Dec 25 off", "2027-12-24 12:00", "closed"),
        # Dates.
        (WINTER_BREAK, "2027-01-06 20:00", "closed"),
        (WINTER_BREAK, "2027-01-07 20:00", "until 22:00"),
        (WINTER_BREAK, "2031-12-20 20:00", "closed"),
        (WINTER_BREAK, "2040-06-01 20:00", "unknown"),
        ("Apr 01-Oct 15 10:00-23:00", "2027-10-16 20:00", "closed"),
        ("Mo-Su 08:00-22:00; Jan 10-Jan 20 off", "2027-01-28 20:00", "until 22:00"),
        ("Sa[1] 10:00-12:00", "2027-01-02 11:00", "until 12:00"),
        ("Sa[1] 10:00-12:00", "2027-01-09 11:00", "closed"),
        ("Mo-Fr 08:00-18:00; PH off", "2027-01-06 12:00", "closed"),
        ("Mo-Fr 08:00-18:00; PH off", f"{WE} 12:00", "until 18:00"),
        # Nights.
        ("Su 22:00-02:00", f"{SU} 23:00", "until 02:00"),
        ("Su 22:00-26:00; Dec 25 off", f"{SU} 23:00", "until 02:00"),
        ("Mo-Th 17:00-03:00; Fr-Su 15:00-03:00", f"{MO} 01:00", "until 03:00"),
        ("18:00-03:00; Su off", f"{MO} 01:00", "closed"),
        ("24/7; Su 22:00-06:00 off", f"{MO} 01:00", "closed"),
        (BAR, f"{SA} 23:00", "until 04:00"),
        (BAR, f"{SU} 01:30", "unknown"),
        (BAR, f"{SU} 04:00", "closed"),
        ("Mo-Sa 18:00-03:00; Su off", f"{SU} 01:30", "unknown"),
    ],
)
def test_a_place_is_open_only_if_its_tag_says_so(
    shared_db: psycopg.Connection, tag: str, at: str, expected: str
) -> None:
    now = datetime.fromisoformat(at)
    (minutes,) = shared_db.execute(OPEN_FOR, [*HOURS.schedule(tag), now]).fetchone()
    if not minutes:
        assert expected == ("unknown" if minutes is None else "closed")
    else:
        until = f"until {now + timedelta(minutes=minutes):%H:%M}"
        assert expected == ("always" if minutes >= 7 * 1440 else until)
