"""Compute when lamps that have hours are off. Source: the OSM wiki, "Key:lit"."""

import re

import psycopg

from ops.loading.schedule import Clock
from ops.loading.streets.hours import Hours
from ops.loading.streets.walkable import forbids
from ops.loading.tag_rules import Rules, Tags

_TIMES = re.compile(
    r"\d[:.h]\d\d|\d ?(?:-|[ap]m)|sunset|dusk"
    r"|\b(?:Mo|Tu|We|Th|Fr|Sa|Su|Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)\b"
)


def hours(tags: Tags, rules: Rules) -> str | None:
    """Return a way's value of core.road_edges.lamp_hours, or None if its lamps have no hours."""
    lit, conditional = tags.get("lit") or "", tags.get("lit:conditional")
    if "@" in lit:
        lit, conditional = "", lit
    if lit in rules.lit_part_night and not conditional:
        lit = f"{rules.lamps_on_hour:02.0f}:00-{rules.lamps_off_hour:02.0f}:00"
    if _TIMES.search(lit) or lit in rules.seasons:
        return "; ".join(filter(None, ("no @ (24/7)", f"yes @ ({lit})", conditional)))
    # Lamps that are said to be on at some times are off at the others, unless they have lit=yes.
    if conditional and (lit in rules.unlit or (lit != "yes" and conditional.startswith("yes"))):
        return f"no @ (24/7); {conditional}"
    return conditional


def store(connection: psycopg.Connection, city_id: int, rules: Rules, clock: Clock) -> None:
    """Replace a city's rows of core.lamp_schedules, after its edges have been stored."""
    connection.execute("delete from core.lamp_schedules where city_id = %s", [city_id])
    used = """
        select distinct lamp_hours from core.road_links
        where city_id = %s and lamp_hours is not null
    """
    insert = """
        insert into core.lamp_schedules (city_id, month, lamp_hours, unlit) values (%s, %s, %s, %s)
    """
    calendar = Hours(clock, rules)
    for (text,) in connection.execute(used, [city_id]).fetchall():
        # The syntax is that of a way's access. Daylight counts as lit, or a walk that begins just
        # before sunset would find the lamps of "sunset-23:00" off.
        tags = {"access:conditional": f"{text}; yes @ (dawn-dusk)"}
        for month, ranges in calendar.closed(tags, forbids).items():
            minutes = ",".join(f"[{start},{end})" for start, end in ranges)
            connection.execute(insert, [city_id, month, text, f"{{{minutes}}}"])
