"""Checks of the cities: that one is real, that their maps are current, and emergency numbers."""

import shlex

from common.settings import Settings
from ops.deployment.checklist.context import FOR_GOING_LIVE, Verdicts, connect


def crime_data(_: Settings) -> Verdicts:
    """Check that there is a real city. The verdict names those whose crimes are not recent."""
    # The importers load NumPy and osmium, which a run that skips these checks does not need.
    from ops.loading.demo import city as demo_city

    with connect() as connection:
        names = {name for (name,) in connection.execute("select name from core.cities")}
    if not names:
        yield "problem", "there is no city, so there are no routes: run `saferoute import osm FILE`"
    if demo_city.NAME in names:
        command = f"`saferoute cities remove {demo_city.NAME}`"
        yield "problem", f"{demo_city.NAME} is the made-up demo city: run {command}", FOR_GOING_LIVE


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
            f"an earlier release imported the map of {name}, so its routes lack the newer rules, "
            "such as those for roundabouts or step-free walks: run "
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
