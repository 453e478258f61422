"""Checks of the cities: the age of their crimes and maps, and their emergency numbers."""

import shlex

from common.settings import Settings
from ops.deployment.checklist.context import FOR_GOING_LIVE, Verdicts, connect

_CITIES = """
select c.name, (d.until at time zone c.time_zone - interval '1 s')::date,
    core.crime_data_age(c.city_id, d.until)
from core.cities as c, upper(core.city_data_period(c.city_id)) as d (until)
order by c.name
"""


def crime_data(_: Settings) -> Verdicts:
    """Check that there is a real city. The verdict names those whose crimes are not recent."""
    # The importers load NumPy and osmium, which a run that skips these checks does not need.
    from ops.loading.demo import city as demo_city

    with connect() as connection:
        cities = connection.execute(_CITIES).fetchall()
    if not cities:
        yield "problem", "there is no city, so there are no routes: run `saferoute import osm FILE`"
    for name, until, age in cities:
        if name == demo_city.NAME:
            yield (
                "problem",
                f"{name} is the made-up demo city: run `saferoute cities remove {name}`",
                FOR_GOING_LIVE,
            )
        elif age == "recent":
            yield "ok", f"{name} has crimes until {until}"


def maps(_: Settings) -> Verdicts:
    """Name the maps that need a new import to get this release's ratings and places."""
    from ops.loading.demo import city as demo_city
    from ops.loading.streets.outdated import outdated_maps

    with connect() as connection:
        names = outdated_maps(connection)
    for name in names:
        city = shlex.quote(name)
        command = f"`saferoute cities add {city}` or `saferoute import osm FILE --city {city}`"
        yield (
            "warning",
            f"an earlier release imported the map of {name}, so it lacks the newer ratings, and "
            "step-free walks may pass stiles and raised kerbs: run "
            + ("`saferoute demo`" if name == demo_city.NAME else command),
        )


def emergency_numbers(_: Settings) -> Verdicts:
    """Check that every city has an emergency number."""
    query = """select c.name from core.cities as c, core.city_facts(c) as f
        where f.emergency_number is null order by c.name"""
    with connect() as connection:
        cities = connection.execute(query).fetchall()
    for (name,) in cities:
        how = f"`saferoute cities set {shlex.quote(name)} --emergency-number NUMBER`"
        yield "problem", f"{name} has no emergency number: run {how}", FOR_GOING_LIVE
    if not cities:
        yield "ok", "every city has an emergency number"
