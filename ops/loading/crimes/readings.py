"""Decide how a crime file is read: as the operator says, like its source's last, or by a guess."""

import re
import shlex
from collections.abc import Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, replace

import psycopg
from psycopg.rows import class_row
from psycopg.types.json import Jsonb

from ops.loading.crimes import guessing
from ops.loading.crimes.formats import Format, UnknownFormatError, mapped
from ops.loading.files import contents
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source
from ops.loading.files.headings import plain
from ops.loading.files.layouts import choose

_COMMON_NAMES = {"id", "x", "y", "lon", "lng", "long", "longitude", "lat", "latitude"}
_REMEMBER = """
update core.crime_loads set options = coalesce(options, '{}') || %(options)s
where not coalesce(options, '{}') @> %(options)s and load_id = (
    select max(load_id) from core.crime_loads
    where city_id = %(city)s and publisher = %(source)s and file_digest = %(digest)s
)
"""


@dataclass(frozen=True)
class Reading:
    """How a file is read. The fields are the columns of `core.source_readings`."""

    source: str | None = None
    header: Sequence[str] = ()
    mapping: str | None = None
    is_guessed: bool = False
    time_zone: str | None = None
    ignores_offsets: bool = False
    """Whether `time_zone` overrules the UTC offsets in the file."""
    is_day_first: bool | None = None
    """The order of day and month, for a file whose own dates do not show it."""
    encoding: str | None = None


@dataclass(frozen=True)
class _Table:
    """The top of a file."""

    header: Sequence[str]
    found: Format | UnknownFormatError


def recall(connection: psycopg.Connection, city_id: int, source: str | None) -> list[Reading]:
    """Return how the files of one source, or of all of the city's, were read, newest first."""
    with connection.cursor(row_factory=class_row(Reading)) as cursor:
        cursor.execute("select * from core.source_readings(%s)", [city_id])
        return [reading for reading in cursor if source in (None, reading.source)]


def source_of(connection: psycopg.Connection, city_id: int, digest: str) -> str | None:
    """Return the source into which this very file was last imported, if any."""
    query = """select publisher from core.crime_loads where city_id = %s and file_digest = %s
        order by load_id desc limit 1"""
    return next((source for (source,) in connection.execute(query, [city_id, digest])), None)


def remember(
    connection: psycopg.Connection, city_id: int, digest: str, reading: Reading, is_feed: bool
) -> None:
    """Record how an imported file was read, for the next file of its source.

    A feed records only its encoding, because its other options are in `core.feeds`.
    """
    names = () if is_feed else ("mapping", "is_guessed", "time_zone")
    options = {name: getattr(reading, name) for name in names}
    if reading.encoding:
        options["encoding"] = reading.encoding
    values = {"city": city_id, "source": reading.source, "digest": digest}
    connection.execute(_REMEMBER, values | {"options": Jsonb(options)})


def remembered_encoding(
    path: Source, formats: Sequence[Format], source: str | None, earlier: Sequence[Reading]
) -> str | None:
    """Return the encoding of the file's source, unless the file can be read without it.

    A publisher may change to UTF-8, which the old encoding would garble without an error.
    """
    named = dict.fromkeys(one.encoding for one in earlier if one.encoding)
    if not named or not contents.needs_encoding(path):
        return None
    if source is not None and len(named) == 1:
        return next(iter(named))
    for name in named:
        with suppress(FileError):
            if _closest(earlier, _top(path, formats, name).header, source).encoding == name:
                return name
    return None


def decide(
    connection: psycopg.Connection,
    city_id: int,
    path: Source,
    formats: Sequence[Format],
    given: Reading,
    earlier: Sequence[Reading],
    encoding: str | None,
) -> tuple[Reading, list[str]]:
    """Complete the operator's options, and return them with notes for the summary.

    `encoding` is the given or the remembered one.
    Raises FileError if a column that the operator once named is gone, or cannot be guessed.
    """
    if len(formats) == 1 and not earlier:
        return replace(given, source=formats[0].publisher, encoding=encoding), []
    table = _top(path, formats, encoding)
    source = given.source
    if isinstance(table.found, Format):
        source = table.found.publisher
        earlier = [one for one in earlier if one.source == source or _same(one, table.header)]
    before = _closest(earlier, table.header, source)
    if not (source := before.source or source):
        usual = "select core.usual_publisher(%s, %s)"
        [(source,)] = connection.execute(usual, [city_id, list(table.header)])
        before = _closest(earlier, table.header, source)
    reading = replace(given, source=source, encoding=encoding, is_day_first=before.is_day_first)
    if given.time_zone is None:
        reading = replace(
            reading, time_zone=before.time_zone, ignores_offsets=before.ignores_offsets
        )
    change = _header_change(before, table.header)
    if change and given.source is None and isinstance(table.found, UnknownFormatError):
        change += ". If the file is from another publisher, name it with --source"
    if len(formats) > 1 and _fits(before, table.header, earlier):
        reading = replace(reading, mapping=before.mapping, is_guessed=before.is_guessed)
        if before.is_guessed and _has_new_hours(connection, city_id, table, before):
            reading = replace(reading, mapping=None)
    notes = [change, _inherited(given, reading, before)]
    if rivals := {str(one.source) for one in earlier if _same(one, table.header)} - {source}:
        notes.append(
            f"This header is also that of {', '.join(sorted(rivals))}. We cannot tell whose file "
            f"this is, and took {source}, which had the last one. Name the publisher with --source"
        )
    if reading.mapping is None and isinstance(table.found, UnknownFormatError):
        if change and before.mapping and not before.is_guessed and _alike(before, table.header):
            raise _needs_columns(path, change, before)
        try:
            mapping = guessing.guess(connection, city_id, table.found, source, path.name)
        except FileError as error:
            lead = f"cannot be read as before. {change}. It " if change else ""
            raise FileError(f"{path.name} {lead}{error}") from None
        # Without its ids, every corrected crime would count twice.
        has_lost_ids = _has_ids(before.mapping) and not _has_ids(mapping)
        if change and has_lost_ids and _alike(before, table.header):
            raise _needs_columns(path, change, before)
        reading = replace(reading, mapping=mapping, is_guessed=True)
        notes.insert(0, f"The columns were guessed: {guessing.options(source, mapping)}")
    return reading, [note for note in notes if note]


def note_new_source(source: str, earlier: Sequence[Reading]) -> str | None:
    """Return a warning if a file begins a source in a city that already has others."""
    others = sorted({one.source for one in earlier if one.source})
    if not others or source in others:
        return None
    return (
        f"{source} is a new source beside {', '.join(others)}, because its header is new. "
        "A crime that two sources have counts twice"
    )


def _has_ids(mapping: str | None) -> bool:
    return ",id=" in f",{mapping}"


def _has_new_hours(
    connection: psycopg.Connection, city_id: int, table: _Table, before: Reading
) -> bool:
    """Return whether a new guess would only add the time of day, whose column was blank before."""
    if isinstance(table.found, Format) or "time_of_day=" in str(before.mapping):
        return False
    try:
        mapping = guessing.guess(connection, city_id, table.found, "", "")
    except FileError:
        return False
    return re.subn(",time_of_day=[^,]*", "", mapping) == (before.mapping, 1)


def _needs_columns(path: Source, change: str, before: Reading) -> FileError:
    options = guessing.options(before.source or "", before.mapping or "")
    return FileError(
        f"{path.name} cannot be read as before. {change}. To name the new columns, correct and "
        f"add: {options}"
    )


def _top(path: Source, formats: Sequence[Format], encoding: str | None) -> _Table:
    try:
        with (
            path.open("rb") as stream,
            closing(contents.rows(path, stream, formats, encoding)) as rows,
        ):
            _, header = next(rows)
    except UnknownFormatError as unknown:
        return _Table(unknown.header, unknown)
    return _Table(header, choose(formats, header))


def _names(header: Sequence[str]) -> set[str]:
    return set(map(plain, header)) - {""}


def _same(reading: Reading, header: Sequence[str]) -> bool:
    return _names(reading.header) == _names(header)


def _alike(reading: Reading, header: Sequence[str]) -> bool:
    """Return whether the two headers share most names, and one that not every publisher uses."""
    old, new = _names(reading.header), _names(header)
    return 2 * len(old & new) > max(len(old), len(new)) and not old & new <= _COMMON_NAMES


def _closest(earlier: Sequence[Reading], header: Sequence[str], source: str | None) -> Reading:
    """Return the newest reading of this header, else of a similar one, else of the source."""
    fitting = (one for one in earlier if one.source == source or _alike(one, header))
    return max(fitting, key=lambda o: (_same(o, header), _alike(o, header)), default=Reading())


def _fits(before: Reading, header: Sequence[str], earlier: Sequence[Reading]) -> bool:
    """Return whether the earlier columns can be used.

    They cannot if the publisher has a file for each kind, because this file's kind is not known.
    A guess is made again if the header has changed, because a new column may be better.
    """
    if before.mapping is None or (before.is_guessed and not _same(before, header)):
        return False
    columns = mapped(before.mapping, before.source)
    kinds = {mapped(o.mapping, o.source).kind for o in earlier if o.mapping and _same(o, header)}
    return not columns.missing(header) and (columns.kind is None or kinds <= {columns.kind, None})


def _header_change(before: Reading, header: Sequence[str]) -> str | None:
    if before.source is None or _same(before, header):
        return None
    changed = _names(before.header) ^ _names(header)
    parts = [
        f"{what} {names[:300]}"
        for what, side in (("no longer has", before.header), ("now has", header))
        if (names := ", ".join(name for name in side if plain(name) in changed))
    ]
    return f"The header of {before.source} has changed: it {', and '.join(parts)}"


def _inherited(given: Reading, reading: Reading, before: Reading) -> str | None:
    options = (
        ("--source", given.source, before.source),
        ("--map", given.mapping, reading.mapping),
        ("--time-zone", given.time_zone, reading.time_zone),
        ("--encoding", given.encoding, reading.encoding),
    )
    words = [word for flag, own, used in options if used and not own for word in (flag, used)]
    return f"These options are those of the last file: {shlex.join(words)}" if words else None
