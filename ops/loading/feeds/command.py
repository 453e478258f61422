"""`saferoute feeds`: add, list, refresh, check and remove the feeds of crimes and maps."""

import shlex
from dataclasses import replace
from typing import Annotated

import psycopg
import typer
from typer import Argument, Option

from ops.loading.city_names import city_id_of, stored_name
from ops.loading.crimes import formats, readings
from ops.loading.crimes.formats import FormatName
from ops.loading.feeds import catalogue, sources, web
from ops.loading.feeds import refresh as feeds
from ops.loading.feeds.refresh import Feed
from ops.loading.files.decoding import Encoding
from ops.loading.files.headings import words
from ops.loading.files.layouts import choose
from ops.shared import maintenance
from ops.shared.console import AsJson, Yes, confirm, printable, show
from ops.shared.errors import OperatorError

app = typer.Typer(help="Download crimes and maps, and keep them fresh.", no_args_is_help=True)

City = Annotated[str, Argument(help="An imported city.")]
OneCity = Annotated[str | None, Argument(help="Only this city.")]


@app.command()
def add(
    city: City,
    url: Annotated[
        str | None,
        Argument(
            help="A data set of ArcGIS, Socrata, CKAN, Carto or Opendatasoft, "
            "https://data.police.uk, or a file. Default: the catalogue's entry for the city."
        ),
    ] = None,
    mapping: Annotated[
        str | None, Option("--map", help="The columns, as for `saferoute import crime`.")
    ] = None,
    source: Annotated[str | None, Option(help="The publisher, as for `import crime`.")] = None,
    where: Annotated[
        str | None, Option(help="A condition on the rows, in the portal's query language.")
    ] = None,
    time_zone: Annotated[str | None, Option(help="As for `import crime`.")] = None,
    encoding: Encoding = None,
    credit: Annotated[str | None, Option(help="The credit that the publisher asks for.")] = None,
) -> None:
    """Import a city's crimes from a portal or a web address, and refresh them every night.

    Adding an address again downloads everything, and guesses the columns unless you give --map.
    The other options stay as they were unless you give them.
    """
    with feeds.exclusive() as connection, web.connect() as client:
        city_id = city_id_of(connection, city)
        city = stored_name(connection, city)
        if url is not None:
            feed = Feed(city, url.strip())
        elif entry := catalogue.find(city, feeds.box_of(connection, city)):
            typer.echo(f"Crimes: {entry}")
            feed = entry.feed(city)
        else:
            raise OperatorError(f"the catalogue has no feed for {city}: add the data set's address")
        others = {each.url: each for each in feeds.stored(connection, city) if not each.bounds}
        before = others.pop(feed.url, feed)
        feed = replace(
            feed,
            mapping=mapping or feed.mapping,
            source=source or before.source,
            row_filter=before.row_filter if where is None else where or None,
            time_zone=time_zone or before.time_zone or feed.time_zone,
            credit=credit or before.credit,
            licence=before.licence,
            notice=before.notice or feed.notice,
        )
        if feed.source is None and (other := next(iter(others.values()), None)):
            raise OperatorError(
                f"{city} already has a feed, {other.url}. Add --source {other.source} if the "
                "publisher is the same, or else a new name, so that neither overwrites the other"
            )
        formats.wanted(FormatName.AUTO, feed.mapping, feed.source)  # Fail before the download.
        _point_out_zone(connection, city_id, feed)
        feeds.refresh(connection, client, feed, encoding)
        listed = "select core.crime_sources(%s)"
        names = [name for (name,) in connection.execute(listed, [city_id])]
    for other in others.values():
        if other.source == feed.source:
            stop = shlex.join(["saferoute", "feeds", "remove", city, other.url])
            typer.echo(
                f"Another feed of {feed.source} is still refreshed, and can overwrite these "
                f"crimes. If the new one replaces it, run: {stop}"
            )
    if len({name.partition("/")[0] for name in names}) > 1 or "data.police.uk" in names[:-1]:
        typer.echo(
            f"{city} now has the sources {', '.join(names)}. If two hold the same crimes, they "
            "count twice: remove one with `saferoute cities remove-source`."
        )


@app.command("list")
def list_feeds(as_json: AsJson = False) -> None:
    """List the feeds, with their credit, their last refresh and any problem."""
    with maintenance.connect() as connection:
        show(maintenance.rows(connection, "select * from ops.feeds order by 1, 2, 3", []), as_json)


@app.command()
def refresh(
    city: OneCity = None,
    due: Annotated[
        bool, Option("--due", help="Only the feeds whose turn it is, as the workers do.")
    ] = False,
) -> None:
    """Download the feeds, and import what is new or corrected.

    If one fails, its data stay as they were, the others are still refreshed, and the exit code is
    2.
    """
    problems = []
    with feeds.exclusive() as connection, web.connect() as client:
        if city is not None:
            city_id_of(connection, city)
        chosen = feeds.stored(connection, city, due=due)
        for feed in chosen:
            try:
                feeds.refresh(connection, client, feed)
            except (OperatorError, OSError, psycopg.Error) as error:
                problems.append(f"{feed.city}: {error}".partition("\n")[0])
    if problems:
        raise OperatorError("; ".join(problems))
    if not chosen:
        typer.echo(
            "No feed is due for a refresh."
            if due
            else "There are no feeds. Add one with `saferoute feeds add`."
        )


@app.command()
def remove(
    city: City,
    url: Annotated[str, Argument(help="The address, as `saferoute feeds list` shows it.")],
    yes: Yes = False,
) -> None:
    """Stop refreshing a feed. The crimes or the map that it has delivered stay."""
    with maintenance.connect() as connection:
        city_id = city_id_of(connection, city)
        if all(feed.url != url for feed in feeds.stored(connection, city)):
            raise OperatorError(f"{city} has no feed {url}: see `saferoute feeds list`")
    confirm(f"Remove the feed {url} with its options and its credit?", yes)
    with feeds.exclusive() as connection:
        connection.execute("delete from core.feeds where city_id = %s and url = %s", [city_id, url])
    typer.echo(f"{url} is no longer refreshed. Its data stay.")


@app.command()
def check(city: OneCity = None) -> None:
    """Try the catalogue's entries, which nobody has verified against the real portals.

    It asks each portal for its columns and its number of rows, and each file's server whether the
    file exists. Nothing is imported. The exit code is 1 if an entry fails.
    """
    known = catalogue.entries()
    chosen = [entry for entry in known if city is None or words(city) == words(entry.city)]
    if not chosen:
        names = ", ".join(sorted(entry.city for entry in known))
        raise OperatorError(f"the catalogue has no feed for {city}: choose one of {names}")
    failures = 0
    with web.connect() as client:
        for entry in chosen:
            try:
                typer.echo(f"ok      {entry.city}: {_examine(client, entry)}")
            except OperatorError as error:
                typer.echo(printable(f"FAILED  {entry.city}: {error}"))
                failures += 1
    if failures:
        raise typer.Exit(1)


def _examine(client: web.Web, entry: catalogue.Entry) -> str:
    offer = sources.probe(client, entry.url, entry.where, [*entry.at, *entry.at])
    if not offer.tables:
        return "the file exists; its columns were not checked"
    table = offer.tables[0]
    choose(formats.wanted(FormatName.AUTO, entry.columns, entry.source), table.columns)
    if table.count is None:
        return "the portal answers"
    with sources.understood(entry.url):
        if not (count := table.count()):
            raise OperatorError(f"{entry.url} has no rows")
    return f"{count:,} rows with the expected columns"


def _point_out_zone(connection: psycopg.Connection, city_id: int, feed: Feed) -> None:
    """Name the zone of the source's files. A portal's API often has another, so it is not taken."""
    if feed.source is None or feed.time_zone:
        return
    earlier = readings.recall(connection, city_id, feed.source)
    if zone := next((each.time_zone for each in earlier), None):
        typer.echo(
            f"The last file of {feed.source} was read in {zone}, but the feed is read in the "
            f"city's zone. If that is wrong, add the feed again with --time-zone {zone}."
        )
