"""Read and write the rows of `core.feeds`, which say what each feed last delivered."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass

import psycopg
from psycopg.rows import class_row
from typer import echo

from ops.loading.feeds.datasets import Box
from ops.shared import upkeep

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
    with upkeep.connect() as connection:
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


def save(connection: psycopg.Connection, feed: Feed, *, has_grown: bool) -> None:
    """Store a feed after a successful refresh, and clear its error."""
    connection.execute(_SAVE, {**asdict(feed), "grew": has_grown})


def note_failure(connection: psycopg.Connection, feed: Feed, error: Exception) -> None:
    """Store the first line of the error with which a feed's refresh failed."""
    connection.execute(_FAIL, {**asdict(feed), "error": str(error).partition("\n")[0]})
