"""Download a feed, hand it to the import, and record the outcome in `core.feeds`."""

import hashlib
import shlex
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, replace
from datetime import date
from pathlib import Path

import psycopg
from psycopg.rows import class_row
from psycopg.types.json import Jsonb
from typer import echo

from ops.loading import needs
from ops.loading.crimes import command as crimes
from ops.loading.crimes.formats import ONE_KIND_HINT
from ops.loading.crimes.loading import Intent, Request
from ops.loading.crimes.summary import Summary
from ops.loading.feeds import maps, months, sources
from ops.loading.feeds.changes import import_changes
from ops.loading.feeds.copies import Copy
from ops.loading.feeds.datasets import Box
from ops.loading.feeds.web import FeedError, Web, downloads
from ops.loading.files import contents
from ops.loading.files.errors import FileError
from ops.loading.files.kinds import WEB_PAGE_HINT
from ops.loading.streets import command as streets
from ops.shared import maintenance
from ops.shared.errors import OperatorError

_FEEDS = """
select c.name as city, f.url, f.content, f.source, f.mapping, f.row_filter, f.time_zone, f.credit,
    f.licence, f.notice, f.bounds, f.version, f.digest, f.size
from core.feeds as f inner join core.cities as c on c.city_id = f.city_id
where (%(city)s::text is null or c.name = core.city_name(%(city)s))
    and (not %(due)s or core.is_feed_due(f, now()))
order by c.name, f.content desc, f.url
"""
_SAVE = """
insert into core.feeds as f (city_id, url, content, source, mapping, row_filter, time_zone, credit,
    licence, notice, bounds, version, digest, size)
select c.city_id, %(url)s, %(content)s, %(source)s, %(mapping)s, %(row_filter)s, %(time_zone)s,
    %(credit)s, %(licence)s, %(notice)s, %(bounds)s, %(version)s, %(digest)s, %(size)s
from core.cities as c where c.name = core.city_name(%(city)s)
on conflict (city_id, content, url) do update set
    (source, mapping, row_filter, time_zone, credit, licence, bounds, version, digest, size) = (
        excluded.source, excluded.mapping, excluded.row_filter, excluded.time_zone, excluded.credit,
        excluded.licence, excluded.bounds, excluded.version, excluded.digest, excluded.size),
    notice = excluded.notice, checked_at = now(), error = null,
    grown_at = case when %(grew)s then now() else f.grown_at end
"""
_FAIL = """
update core.feeds as f set checked_at = now(), error = %(error)s from core.cities as c
where c.city_id = f.city_id and (c.name, f.content, f.url) = (%(city)s, %(content)s, %(url)s)
"""
_BOX = """
select st_xmin(b), st_ymin(b), st_xmax(b), st_ymax(b)
from (select walkable_bounds as b from core.cities where name = core.city_name(%s)) as c
"""


@dataclass(frozen=True)
class Feed:
    """A row of `core.feeds`, where the columns are described."""

    city: str
    url: str
    content: str = "crimes"
    source: str | None = None
    mapping: str | None = None
    row_filter: str | None = None
    time_zone: str | None = None
    credit: str | None = None
    licence: str | None = None
    bounds: Box | None = None
    version: str | None = None
    digest: str | None = None
    size: int | None = None
    notice: str | None = None


@contextmanager
def exclusive() -> Iterator[psycopg.Connection]:
    """Connect as the owner, once no other command on any host is downloading or changing feeds."""
    with maintenance.connect() as connection:
        lock = "select pg_try_advisory_lock(hashtext('saferoute feeds'))"
        if connection.execute(lock).fetchone() != (True,):
            echo("Waiting for another download of feeds to finish.", err=True)
            connection.execute("select pg_advisory_lock(hashtext('saferoute feeds'))")
        yield connection


def stored(connection: psycopg.Connection, city: str | None, *, due: bool = False) -> list[Feed]:
    """Return the feeds of one city or of all, each city's map first."""
    with connection.cursor(row_factory=class_row(Feed)) as cursor:
        return cursor.execute(_FEEDS, {"city": city, "due": due}).fetchall()


def box_of(connection: psycopg.Connection, city: str) -> Box:
    """Return the bounds of an imported city's streets."""
    [box] = connection.execute(_BOX, [city])
    return box


def refresh(
    connection: psycopg.Connection, web: Web, feed: Feed, encoding: str | None = None
) -> None:
    """Import what has changed, and store the feed. A new feed is stored only if that succeeds.

    `encoding` is that of a file of crimes. Its source remembers it for later refreshes.
    """
    try:
        with tempfile.TemporaryDirectory(dir=downloads()) as folder:
            if feed.content == "map":
                fresh, grew = _map(connection, web, feed, Path(folder))
            else:
                fresh, grew = _crimes(connection, web, feed, Path(folder), encoding)
    except (OperatorError, OSError, psycopg.Error) as error:
        if feed.size is not None:
            connection.execute(_FAIL, {**asdict(feed), "error": str(error).partition("\n")[0]})
        raise
    if fresh.digest == feed.digest:
        months_read = " in the recent months" if " in period " in (fresh.version or "") else ""
        echo(f"{feed.city}: nothing is new{months_read} at {feed.url}")
    connection.execute(_SAVE, {**asdict(fresh), "grew": grew})


def _crimes(
    connection: psycopg.Connection, web: Web, feed: Feed, folder: Path, encoding: str | None
) -> tuple[Feed, bool]:
    offer = sources.probe(web, feed.url, feed.row_filter, box_of(connection, feed.city))
    if encoding and offer.tables:
        raise FeedError("a portal states the encoding of its rows: leave out --encoding")
    # A download that reused months may have missed a correction, so its version expires.
    expiring = offer.version and f"{offer.version} in period {months.period(offer.tables)}"
    if offer.version is not None and feed.version in (offer.version, expiring):
        return feed, False
    request = Request(
        feed.city,
        mapping=feed.mapping,
        source=feed.source,
        time_zone=feed.time_zone,
        encoding=encoding,
        inherits=False,
        is_counted=bool(offer.tables),
        intent=Intent.FEED if _has_all_crimes(connection, feed, offer) else None,
        # An upgrade that reads rows differently clears the digest, to let them be rewritten.
        refuses_upheaval=feed.digest is not None or feed.source is None,
    )
    copy = Copy(feed.digest, folder, offer.tables)
    if changed := _changes_only(connection, feed, copy, request):
        return replace(changed[0], version=expiring), changed[1]
    with sources.understood(feed.url):
        rows = offer.rows
    _check_needs(connection, feed, rows or 0, feed.size or 0)
    offer.tables = copy.tables()
    files, size = sources.fetch(web, feed.url, offer, folder)
    has_restarted = bool(size) and _has_shrunk(connection, feed, size)
    has_restarted = has_restarted and _is_sequel(connection, feed, files, request)
    _check(connection, feed, size, "rows" if offer.tables else "bytes", "feeds add", has_restarted)
    if offer.tables and rows is None:
        _check_needs(connection, feed, size, feed.size or 0)
    digests = [contents.digest(file) for file in files]
    digest = hashlib.sha256("".join(digests).encode()).hexdigest()
    version = expiring if copy.has_reused else offer.version
    fresh = replace(feed, version=version, digest=digest, size=size)
    if digest == feed.digest:
        copy.keep(digest, digests[0])
        return fresh, False
    try:
        crimes.check_together(files, request)
        summary = crimes.import_files(files, request)
    except FileError as error:
        addresses = offer.files or [feed.url]
        raise _as_feed_error(error, feed, dict(zip(files, addresses, strict=False))) from error
    if size < (feed.size or 0) and _has_lost_newest(summary):
        raise FeedError(
            f"{feed.url} now ends on {summary.newest}. The newer crimes that were imported "
            "earlier were kept. If the publisher withdrew them, run `saferoute feeds add` again"
        )
    copy.keep(digest, digests[0])
    # Keep a guessed mapping, so that a renamed column is an error and not another guess.
    source = feed.source or summary.publisher
    return replace(fresh, source=source, mapping=summary.mapping), summary.loaded > 0


def _has_all_crimes(connection: psycopg.Connection, feed: Feed, offer: sources.Offer) -> bool:
    """Return whether the portal confirms the number of rows, and no other feed has this source."""
    others = [other for other in stored(connection, feed.city) if other.url != feed.url]
    is_shared = any(other.content == "crimes" and other.source == feed.source for other in others)
    return bool(offer.tables) and all(table.count for table in offer.tables) and not is_shared


def _changes_only(
    connection: psycopg.Connection, feed: Feed, copy: Copy, request: Request
) -> tuple[Feed, bool] | None:
    """Import the rows that have changed. Return None if all rows have to be imported."""
    with sources.understood(feed.url):
        changes = copy.changes()
    if changes is None or feed.size is None:
        return None
    size = feed.size + changes.added - changes.withdrawn
    if _has_shrunk(connection, feed, size):
        return None
    _check(connection, feed, size, "rows", "feeds add")
    if not changes.added and not changes.withdrawn:
        return feed, False
    [(is_small,)] = connection.execute(
        "select core.is_feed_change_small(%s, %s, %s)",
        [feed.size, changes.withdrawn, changes.added],
    )
    if not is_small:
        return None
    edges = needs.edges_of(connection, feed.city, needs.EDGES_PER_UPDATE * changes.added)
    needs.check_crimes(connection, needs.of_crimes(changes.added, edges=edges))
    if (summary := import_changes(changes, request)) is None:
        return None
    copy.keep(changes.digest, changes.whole_digest)
    return replace(feed, digest=changes.digest, size=size), summary.loaded > 0


def _check_needs(connection: psycopg.Connection, feed: Feed, rows: int, stored: int) -> None:
    estimate = needs.of_crimes(rows, stored, needs.edges_of(connection, feed.city))
    needs.check_crimes(connection, estimate, downloads())


def _as_feed_error(error: FileError, feed: Feed, addresses: dict[Path, str]) -> FeedError:
    """Reword an import's error for an operator who gave an address, and never saw the file."""
    name, _, problem = str(error).partition(" ")
    if urls := [url for file, url in addresses.items() if file.name == name]:
        name = urls[0] if len(urls) == 1 else feed.url
    problem = problem.replace(
        WEB_PAGE_HINT,
        "if it shows an error, try again later. Otherwise use the address of its download link, "
        "or on ArcGIS Hub that of its GeoService",
    )
    again = shlex.join(["saferoute", "feeds", "add", feed.city, feed.url])
    if feed.size is not None and "--encoding" in problem:
        problem += f". Give that option to `{again}`"
    if feed.size is not None and "has no column " in problem:
        # One kind for all rows would be the wrong cure for a column that was only renamed.
        problem = problem.removesuffix(f"; {ONE_KIND_HINT}")
        problem += f"{'' if problem.endswith('?') else '.'} To use the new columns, run `{again}`"
    return FeedError(f"{name} {problem}")


def _has_lost_newest(summary: Summary) -> bool:
    """Return whether the download ends over a month before the stored crimes of its source."""
    newest = date.fromisoformat(summary.newest) if summary.newest else date.max
    ends = (date.fromisoformat(source["until"]) for source in summary.coverage if source["until"])
    return any((end - newest).days > 35 for end in ends)


def _map(connection: psycopg.Connection, web: Web, feed: Feed, folder: Path) -> tuple[Feed, bool]:
    extract = maps.probe(web, feed.url)
    if extract.md5 == feed.digest:
        return feed, False
    assert feed.bounds is not None
    file = folder / "city.osm.pbf"
    maps.require_room(connection, extract, feed.bounds, feed.size)
    maps.fetch(web, extract, feed.bounds, file)
    size = file.stat().st_size
    _check(connection, feed, size, "bytes", "cities add")
    try:
        streets.import_map(file, feed.city)
    except OperatorError as error:
        part = f"the part of {extract.url} around {feed.city}"
        raise FeedError(str(error).replace(str(file), part)) from error
    return replace(feed, digest=extract.md5, size=size), True


def _has_shrunk(connection: psycopg.Connection, feed: Feed, size: int) -> bool:
    [(has_shrunk,)] = connection.execute("select core.has_feed_shrunk(%s, %s)", [feed.size, size])
    return bool(has_shrunk)


def _is_sequel(
    connection: psycopg.Connection, feed: Feed, files: list[Path], request: Request
) -> bool:
    """Return whether the download begins where the stored crimes end, as on a new year."""
    try:
        summary = Jsonb(asdict(crimes.trial(files, request)))
    except FileError:
        return False
    query = "select core.is_feed_sequel(%s, %s, %s)"
    [(is_sequel,)] = connection.execute(query, [feed.city, feed.source, summary])
    return bool(is_sequel)


def _check(
    connection: psycopg.Connection,
    feed: Feed,
    size: int,
    unit: str,
    command: str,
    may_shrink: bool = False,
) -> None:
    """Raise FeedError if the download is empty, much smaller than before, or no longer wanted."""
    if feed.size is not None and feed not in stored(connection, feed.city):
        raise FeedError(
            f"the city or source of {feed.url} was removed or renamed during the download: see "
            "`saferoute feeds list`"
        )
    if not size:
        raise FeedError(f"{feed.url} has no {unit}, so nothing was changed")
    if not may_shrink and _has_shrunk(connection, feed, size):
        raise FeedError(
            f"{feed.url} has {size:,} {unit} instead of {feed.size:,}, so nothing was changed. "
            f"If that is right, run `saferoute {command}` again"
        )
