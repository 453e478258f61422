"""Add a city by its name: find it, and download its map and its crimes."""

import shlex
import sys

import typer

from ops.loading import needs
from ops.loading.city_names import stored_name
from ops.loading.feeds import catalogue, maps, sources, web
from ops.loading.feeds import refresh as feeds
from ops.shared import maintenance
from ops.shared.console import printable
from ops.shared.errors import OperatorError

_CLASH = """
select c.name, n.is_namesake
from core.cities as c, lateral (select c.name = core.city_name(%s)) as n (is_namesake)
where case
    when not n.is_namesake then exists (
        select from core.feeds as f where f.city_id = c.city_id and f.bounds = %s::float8[])
    else not c.walkable_bounds && st_makeenvelope(%s, %s, %s, %s, 4326)
end
order by n.is_namesake
"""
_COVERING = """
select name from core.cities
where walkable_bounds && st_centroid(st_makeenvelope(%s, %s, %s, %s, 4326))
    and not exists (select from core.cities where name = core.city_name(%s))
order by name
"""
_OTHER_MAPS = """
delete from core.feeds as f using core.cities as c
where c.city_id = f.city_id and c.name = %s and f.content = 'map' and f.url <> %s
"""
_OUTLINE = """
insert into core.city_outlines (city_id, outline)
select city_id, st_multi(st_collectionextract(st_geomfromwkb(%s, 4326), 3))
from core.cities where name = %s
on conflict (city_id) do update set outline = excluded.outline
"""


def add(typed: str, *, asks: bool = True, with_crimes: bool = True) -> str:
    """Import the city's map and, if the catalogue has a feed, its crimes. Return the city's name.

    The name is `typed` up to its first comma, unless the place was added under another name. If
    only the crimes fail, the city stays, and a message says how to get them.
    """
    name = typed.partition(",")[0].strip()
    if not name:
        raise OperatorError("a city needs a name")
    with web.connect() as client:
        place = maps.find_place(client, typed)
        known_as = _other_name(name, place)
        url = maps.smallest_map(client, place)
        extract = maps.probe(client, url)
        entry = catalogue.find(f"{name} {place.name}", place.box) if with_crimes else None
        typer.echo(printable(f"Place: {place.full_name}"))
        typer.echo(f"Map: {maps.CREDIT}, {extract.url}, {extract.size / 1e6:,.1f} MB")
        typer.echo(f"  Licence: {maps.LICENCE}.")
        with maintenance.connect() as connection:
            estimate = needs.of_download(maps.guessed_bytes(extract, place.box), extract.size)
            typer.echo(f"  {needs.describe(connection, estimate)}")
            maps.require_room(connection, extract, place.box)
        if with_crimes:
            typer.echo(f"Crimes: {entry or 'no feed is known, so the risk will be unknown.'}")
        if entry:
            _show_size(client, entry, place)
        if asks and sys.stdin.isatty() and not typer.confirm("Download?", default=True):
            raise OperatorError("cancelled; nothing was downloaded")
        with feeds.exclusive() as connection:
            name = known_as or stored_name(
                connection, place.name if place.name.lower() == name.lower() else name
            )
            feeds.refresh(
                connection,
                client,
                feeds.Feed(
                    name, url, "map", bounds=place.box, credit=maps.CREDIT, licence=maps.LICENCE
                ),
            )
            connection.execute(_OTHER_MAPS, [name, url])
            if place.has_border:
                connection.execute(_OUTLINE, [place.outline.wkb, name])
            has_crimes = any(feed.content == "crimes" for feed in feeds.stored(connection, name))
            again = f"saferoute feeds add {shlex.quote(name)}"
            try:
                if entry and not has_crimes:
                    feeds.refresh(connection, client, entry.feed(name))
                elif with_crimes and not has_crimes:
                    typer.echo(f"If you know a data set of its crimes, run: {again} ADDRESS")
            except OperatorError as error:
                typer.echo(
                    printable(f"{name} has its map, but no crimes: {error}. Then run: {again}"),
                    err=True,
                )
    return name


def _other_name(name: str, place: maps.Place) -> str | None:
    """Return the other name under which this place was added, if there is one.

    Print a note if another city's map covers the place. Raises OperatorError if another place has
    this name here.
    """
    with maintenance.connect() as connection:
        clash = connection.execute(_CLASH, [name, list(place.box), *place.box]).fetchone()
        covering = connection.execute(_COVERING, [*place.box, name]).fetchone()
    if clash and clash[1]:
        raise OperatorError(
            f"{clash[0]} is the name of another place that you have imported. First rename that "
            "city with `saferoute cities rename`"
        )
    if clash:
        typer.echo(f"{place.full_name} is already here as {clash[0]}, which gets the newest map.")
        return str(clash[0])
    if covering:
        rename = shlex.join(["saferoute", "cities", "rename", covering[0], name])
        typer.echo(
            f"The map of {covering[0]} already covers the centre of {name}, which would be a "
            f"second city. To replace that map instead, first run: {rename}"
        )
    return None


def _show_size(client: web.Web, entry: catalogue.Entry, place: maps.Place) -> None:
    """Print the size of the crimes, and what they need if the portal counts them.

    A failure must not keep the city from its map.
    """
    try:
        with sources.understood(entry.url):
            offer = sources.probe(client, entry.url, entry.where, place.box)
            typer.echo(f"  Size: {offer.size()}.")
    except OperatorError as error:
        typer.echo(printable(f"  Size: not known, because {error}."))
        return
    if offer.rows:
        with maintenance.connect() as connection:
            typer.echo(f"  {needs.describe(connection, needs.of_crimes(offer.rows))}")
