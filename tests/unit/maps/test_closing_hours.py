"""The hours during which OSM tags close a way or a gate."""

from datetime import date

import pytest

from ops.loading.schedule import Clock
from ops.loading.streets import walkable
from ops.loading.streets.hours import Hours
from ops.loading.tag_rules import Rules, Tags

LONDON = Clock("Europe/London", -0.1, 51.5, date(2026, 12, 1))
GATE = {"barrier": "gate"}
MONDAY, SATURDAY, SUNDAY = 0, 5, 6


def closed(
    rules: Rules, tags: Tags, times: list[str], weekday: int = MONDAY, month: int = 6
) -> list[bool]:
    """Return for each local time, such as "21:30", whether the gate is closed."""
    timed = walkable.hours(tags, rules)
    if timed is None:
        return [walkable.closes(tags, rules)] * len(times)
    ranges = Hours(LONDON, rules).closed(timed, walkable.closes).get(month, [])
    minutes = [weekday * 1440 + int(at[:2]) * 60 + int(at[3:]) for at in times]
    return [any(start <= minute < end for start, end in ranges) for minute in minutes]


@pytest.mark.parametrize(
    "tags",
    [
        {"opening_hours": "08:00-21:00"},
        {"opening_hours": "8:00 – 21:00"},
        {"opening_hours": "8am to 9pm"},
        {"opening_hours": "8.00-21.00;"},
        {"opening_hours": "8-21"},
        {"opening_hours": "Mon-Sun 8-21"},
        {"opening_hours": "Monday to Friday 08:00-21:00; Saturday,Sunday 9am-5pm"},
        {"opening_hours": "08:00-21:00; PH off; Dec 25 off"},
        {"opening_hours": "08:00-21:00", "locked": "yes"},
        {"opening_hours": '08:00-21:00 || "ring the bell"'},
        {"access:conditional": "no @ (21:00-08:00)"},
        {"access:conditional": "no @ 21:00-08:00"},
        {"foot:conditional": "no @ (21:00-24:00,00:00-08:00)"},
        {"access": "yes", "access:conditional": "private @ (21:00-08:00)"},
        {"access": "no", "access:conditional": "yes @ (08:00-21:00)"},
        {"foot": "no", "foot:conditional": "designated @ (08:00-21:00)"},
        {"access": "no", "foot:conditional": "yes @ (08:00-21:00)"},
        {"access:conditional": "no @ (21:00-08:00); no @ (snow)"},
        {"access:conditional": "no @ (00:00-24:00); yes @ (08:00-21:00)"},
        {"locked:conditional": "yes @ (21:00-08:00)"},
    ],
    ids=str,
)
@pytest.mark.parametrize("month", [1, 6])
def test_every_way_of_tagging_open_from_8_to_21_closes_the_gate_at_night(
    rules: Rules, tags: dict[str, str], month: int
) -> None:
    times = ["07:59", "08:00", "12:00", "20:59", "21:00", "23:00"]
    expected = [True, False, False, False, True, True]
    assert closed(rules, GATE | tags, times, month=month) == expected


@pytest.mark.parametrize(
    ("tags", "at", "weekday", "month", "expected"),
    [
        ({"opening_hours": "sunrise-sunset"}, "17:00", MONDAY, 6, False),
        ({"opening_hours": "sunrise-sunset"}, "17:00", MONDAY, 12, True),
        ({"access:conditional": "no @ (dusk-dawn)"}, "19:00", MONDAY, 1, True),
        ({"opening_hours": "Apr-Sep 07:00-21:00; Oct-Mar 07:00-17:00"}, "18:00", MONDAY, 4, False),
        ({"opening_hours": "Apr-Sep 07:00-21:00; Oct-Mar 07:00-17:00"}, "18:00", MONDAY, 10, True),
        ({"opening_hours": "Mo-Fr 07:00-19:00"}, "12:00", SATURDAY, 6, True),
        ({"opening_hours": "Sa-Su off"}, "12:00", MONDAY, 6, False),
        ({"opening_hours": "Sa-Su off"}, "12:00", SUNDAY, 6, True),
        ({"opening_hours": "06:00-01:00"}, "00:30", MONDAY, 6, False),
        ({"opening_hours": "06:00-01:00"}, "01:30", MONDAY, 6, True),
        ({"opening_hours": "Mo-Fr 07:00-19:00; Sa, Su 09:00-16:00"}, "03:00", SATURDAY, 6, True),
        ({"opening_hours": "Mo-Sa 06:00-02:00; Su off"}, "01:00", SUNDAY, 6, False),
        ({"opening_hours": "Mo-Sa 06:00-02:00; Su off"}, "01:00", MONDAY, 6, True),
        ({"opening_hours": "May-Sep"}, "03:00", MONDAY, 6, False),
        ({"opening_hours": '"by appointment"'}, "12:00", MONDAY, 6, True),
        ({"access:conditional": "no @ (21:00-06:00 AND Sa)"}, "22:00", MONDAY, 6, False),
        ({"access:conditional": "no @ (21:00-06:00 AND Sa)"}, "22:00", SATURDAY, 6, True),
        ({"foot": "yes", "access:conditional": "no @ (21:00-06:00)"}, "23:00", MONDAY, 6, False),
        ({"access:conditional": "delivery @ (06:00-10:00)"}, "07:00", MONDAY, 6, False),
        ({"amenity": "cafe", "opening_hours": "08:00-16:00"}, "23:00", MONDAY, 6, False),
    ],
)
def test_whether_a_gate_is_closed_depends_on_sun_season_weekday_and_access_tags(
    rules: Rules, tags: dict[str, str], at: str, weekday: int, month: int, expected: bool
) -> None:
    assert closed(rules, GATE | tags, [at], weekday, month) == [expected]


@pytest.mark.parametrize(
    "condition", ["wet_season", "wet", "snow", "weight>3.5", "(05:00-06:00 AND wet)"]
)
def test_conditions_that_are_not_hours_are_left_out_and_counted(
    rules: Rules, condition: str
) -> None:
    hours = Hours(LONDON, rules)
    tags = {**GATE, "access:conditional": f"no @ {condition}"}
    assert hours.closed(tags, walkable.closes) == {}
    assert len(hours.left_out) == 1


@pytest.mark.parametrize(
    "dates",
    [
        "2027 Mar 09-2027 Mar 13",
        "2027 Mar 9 - 2027 Mar 13",
        "2027 Mar 09-13",
        "2027 Mar 09-Mar 13",
        "2027-03-09 - 2027-03-13",
        "09.03.2027-13.03.2027",
        "9 March 2027 to 13 March 2027",
        "2027 Mar 09 08:00-2027 Mar 13 17:00",
    ],
)
def test_works_close_a_gate_on_their_days_only(rules: Rules, dates: str) -> None:
    found = Hours(LONDON, rules).closed(
        GATE | {"access:conditional": f"no @ ({dates})"}, walkable.closes
    )
    begin = (date(2027, 3, 9) - date(1970, 1, 1)).days * 1440
    assert found == {3: [(begin, begin + 5 * 1440)]}


def test_winter_is_in_july_south_of_the_equator(rules: Rules) -> None:
    hobart = Clock("Australia/Hobart", 147.3, -42.9, date(2026, 12, 1))
    tags = GATE | {"access:conditional": "no @ winter"}
    assert set(Hours(hobart, rules).closed(tags, walkable.closes)) == {6, 7, 8}
