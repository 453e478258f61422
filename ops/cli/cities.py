"""`saferoute cities`: add, list, describe, rename and remove cities and their crime sources."""

import re
from typing import Annotated, Any

import psycopg
import typer
from typer import Argument, Option

from common.settings import settings
from ops.database import risk
from ops.database.partitions.regions import remove_regions_of
from ops.deployment.local.profile import find_profile
from ops.loading import first_route
from ops.loading.city_names import city_id_of, stored_name
from ops.loading.feeds import adding
from ops.loading.streets.outdated import outdated_maps
from ops.shared import maintenance
from ops.shared.console import AsJson, DryRun, Yes, confirm, show
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

app = typer.Typer(help="Add, list, rename and remove cities.", no_args_is_help=True)

Name = Annotated[str, Argument(help="The name that the city was imported with.")]

_LIST = """
select c.name, f.*, c.time_zone,
    (select count(*) from core.road_edges as e where e.city_id = c.city_id) as edges,
    c.imported_at,
    array(select core.crime_sources(c.city_id)) as sources
from core.cities as c, core.city_facts(c) as f
where %(name)s::text is null or c.name = %(name)s
order by c.name
"""
_SOURCES = """
select c.name as city, s.source,
    (select count(*) from core.crime_key as k where k.source = s.source) as crimes,
    (lower(v.covered_period) at time zone c.time_zone)::date as first_day,
    (upper(v.covered_period) at time zone c.time_zone)::date - 1 as last_day,
    (
        select max(l.loaded_at) from core.crime_loads as l
        where l.city_id = c.city_id and l.source = s.source
    ) as loaded_at
from core.cities as c
cross join lateral core.crime_sources(c.city_id) as s (source)
left join core.crime_coverage as v on v.city_id = c.city_id and v.source = s.source
where %(name)s::text is null or c.name = %(name)s
order by c.name, s.source
"""
_SET = """
update core.cities set
    display_name = nullif(coalesce(%(display_name)s, display_name), ''),
    country = nullif(coalesce(%(country)s, country), ''),
    emergency_number = nullif(coalesce(%(emergency_number)s, emergency_number), '')
where name = %(name)s
"""
_DRY_RUN = " (dry run: nothing was changed)"


@app.command()
def add(
    name: Annotated[str, Argument(help='A city, such as Chicago or "Portland, Oregon".')],
    yes: Annotated[bool, Option("--yes", help="Do not ask. Only a terminal is asked.")] = False,
) -> None:
    """Find a city by its name, and download its map and, if a feed is known, its crimes.

    It first shows what it will download. The workers then keep both fresh.
    """
    conninfo = settings().owner_conninfo
    city = first_route.newest_city(conninfo, adding.add(name, asks=not yes))
    assert city is not None
    try:
        url = settings().public_url or find_profile().url
        first_route.show(url, *first_route.ask(url, conninfo, city))
    except OperatorError as error:
        typer.echo(f"{city.name} is imported, but there is no sample walk: {error}")


@app.command("list")
def list_cities(as_json: AsJson = False) -> None:
    """List the cities, each with its crime sources and the details that appear in alerts."""
    with maintenance.connect() as connection:
        cities, outdated = (
            maintenance.rows(connection, _LIST, {"name": None}),
            outdated_maps(connection),
        )
    show([city | {"needs_import": city["name"] in outdated} for city in cities], as_json)


@app.command()
def sources(
    name: Annotated[str | None, Argument(help="Only those of this city.")] = None,
    as_json: AsJson = False,
) -> None:
    """List the crime sources, with their number of crimes, period covered and load time."""
    with maintenance.connect() as connection:
        if name is not None:
            name = stored_name(connection, name)
            city_id_of(connection, name)
        show(maintenance.rows(connection, _SOURCES, {"name": name}), as_json)


@app.command("set")
def set_facts(
    name: Name,
    display_name: Annotated[str | None, Option(help="The name in alerts and on pages.")] = None,
    country: Annotated[str | None, Option(help="An ISO 3166-1 code, such as US.")] = None,
    emergency_number: Annotated[str | None, Option(help="Such as 911.")] = None,
    as_json: AsJson = False,
) -> None:
    """Set a city's display name, country or emergency number.

    What you set survives later imports. An empty value ("") goes back to the default.
    """
    changes = {
        "display_name": display_name and display_name.strip(),
        "country": country and country.upper(),
        "emergency_number": emergency_number,
    }
    if all(value is None for value in changes.values()):
        raise OperatorError(
            "nothing to change: give --display-name, --country or --emergency-number"
        )
    if display_name and len(display_name) > 60:
        raise OperatorError(
            "--display-name can have at most 60 characters, because it appears in every alert"
        )
    if emergency_number and not re.fullmatch(r"\+?[0-9]{2,15}", emergency_number):
        raise OperatorError("--emergency-number takes only digits, such as 112")
    with maintenance.connect() as connection:
        name = stored_name(connection, name)
        city_id_of(connection, name)
        known = "select from core.countries where country = %s"
        if country and not connection.execute(known, [changes["country"]]).rowcount:
            raise OperatorError(
                f"unknown country {country}: give an ISO 3166-1 code of two letters, such as GB "
                "for the United Kingdom"
            )
        connection.execute(_SET, {"name": name, **changes})
        show(maintenance.rows(connection, _LIST, {"name": name}), as_json)


@app.command()
def rename(
    name: Name,
    new_name: Annotated[str, Argument(help="The name for commands, the API and analysts.")],
    dry_run: DryRun = False,
) -> None:
    """Rename a city. Later imports must use the new name."""
    new_name = new_name.strip()
    if not new_name:
        raise OperatorError("a city needs a name")
    with maintenance.connect() as connection, connection.transaction(force_rollback=dry_run):
        city_id = city_id_of(connection, name)
        if stored_name(connection, new_name) not in (new_name, stored_name(connection, name)):
            raise OperatorError(
                f"a city {stored_name(connection, new_name)!r} already exists: choose another name"
            )
        try:
            connection.execute("select core.rename_city(%s, %s)", [city_id, new_name])
        except psycopg.errors.UniqueViolation:
            raise OperatorError(
                f"a city {new_name!r} already exists: choose another name"
            ) from None
        [city] = maintenance.rows(connection, _LIST, {"name": new_name})
    typer.echo(f"{'Would rename' if dry_run else 'Renamed'} {name} to {new_name}.")
    typer.echo(
        f"Alerts and pages call it {city['display_name']}. `saferoute cities set` changes that."
    )


@app.command()
def remove(name: Name, dry_run: DryRun = False, yes: Yes = False) -> None:
    """Remove a city with its streets, places, layers, crimes, risk and regions.

    People's walks, alerts and reports stay. So do crimes that another city has imported too.
    """
    with maintenance.connect() as connection:
        name = stored_name(connection, name)
        if _has_only_regions_left(connection, name):
            confirm(f"Remove the empty regions of {name}?", yes or dry_run)
            typer.echo(f"{name} was removed before. Only its regions were left.")
        else:
            _remove_city(connection, name, dry_run=dry_run, yes=yes)
    if not dry_run:
        remove_regions_of(name)


@app.command("remove-source")
def remove_source(
    name: Name,
    source: Annotated[
        str, Argument(help="As `cities sources` lists it. A publisher stands for all its forces.")
    ],
    dry_run: DryRun = False,
    yes: Yes = False,
) -> None:
    """Remove one source's crimes from a city.

    This also removes the source's rejected rows, and the record of the area and period it covers.
    """
    with maintenance.connect() as connection:
        name = stored_name(connection, name)
        city_id = city_id_of(connection, name)
        known = _sources_of(connection, city_id)
        chosen = [each for each in known if each == source or each.startswith(f"{source}/")]
        if not chosen:
            has = ", ".join(known) or "none"
            raise OperatorError(f"{name} has no source {source!r}; its crime sources are: {has}")
        confirm(f"Remove the crimes of {', '.join(chosen)}?", yes or dry_run)
        with connection.transaction(force_rollback=dry_run):
            removed = _remove_crimes(connection, city_id, chosen)
        _report(name, removed, dry_run)
        if chosen == known:
            typer.echo(
                f"{name} is left without crime data, so the risk of all its streets is unknown."
            )
        if not dry_run:
            risk.refresh(connection)
    if not dry_run:
        remove_regions_of(name)


@app.command("remove-areas")
def remove_areas(
    name: Name,
    layer: Annotated[str, Argument(help="As `import areas` named it.")],
    dry_run: DryRun = False,
    yes: Yes = False,
) -> None:
    """Remove a layer of wards or districts from a city. No crime is removed."""
    with maintenance.connect() as connection:
        city_id = city_id_of(connection, name)
        listed = "select distinct layer from core.areas where city_id = %s order by 1"
        layers = [each for (each,) in connection.execute(listed, [city_id])]
        if layer not in layers:
            has = ", ".join(layers) or "none"
            raise OperatorError(f"{name} has no layer {layer!r}; its layers are: {has}")
        confirm(f"Remove the layer {layer} from {name}?", yes or dry_run)
        with connection.transaction(force_rollback=dry_run):
            delete = "delete from core.areas where city_id = %s and layer = %s"
            removed = connection.execute(delete, [city_id, layer]).rowcount
    typer.echo(f"Removed {removed:,} areas of {layer}{_DRY_RUN if dry_run else ''}.")


def _remove_city(connection: psycopg.Connection, name: str, *, dry_run: bool, yes: bool) -> None:
    city_id = city_id_of(connection, name)
    [city] = maintenance.rows(connection, _LIST, {"name": name})
    confirm(f"Remove {name} with its map, layers and crimes?", yes or dry_run)
    with connection.transaction(force_rollback=dry_run):
        removed = _remove_crimes(connection, city_id, city["sources"])
        if not dry_run:
            with bar("Removing the map"):
                connection.execute("select core.remove_city(%s)", [city_id])
    streets = {"what": "edges of streets, with their places and base map", "count": city["edges"]}
    _report(name, [streets, *removed], dry_run)
    if not dry_run:
        risk.refresh(connection)


def _remove_crimes(
    connection: psycopg.Connection, city_id: int, chosen: list[str]
) -> list[dict[str, Any]]:
    query = """
        select 'crimes of ' || s as what, core.remove_crime_source(%s, s) as count
        from unnest(%s::text[]) as s
    """
    with bar("Removing crimes"):
        return maintenance.rows(connection, query, [city_id, chosen])


def _report(name: str, removed: list[dict[str, Any]], dry_run: bool) -> None:
    typer.echo(f"Would remove from {name}{_DRY_RUN}:" if dry_run else f"Removed from {name}:")
    for row in removed:
        typer.echo(f"  {row['count']:,} {row['what']}")


def _has_only_regions_left(connection: psycopg.Connection, name: str) -> bool:
    query = """
        select from core.regions as r
        where r.label = %s and not exists (select from core.cities as c where c.name = r.label)
    """
    return connection.execute(query, [name]).rowcount > 0


def _sources_of(connection: psycopg.Connection, city_id: int) -> list[str]:
    return [source for (source,) in connection.execute("select core.crime_sources(%s)", [city_id])]
