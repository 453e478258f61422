"""Copy crime rows into `core.crime_staging`, and create the partitions that they need."""

from collections.abc import Sequence
from contextlib import closing
from functools import partial

import psycopg

from ops.loading.crimes.categories import FLAG, is_set, named_as_kinds
from ops.loading.crimes.formats import Format
from ops.loading.files import contents, headings
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source
from ops.loading.files.layouts import choose
from ops.loading.importing import importing
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar, progress

COPY = "copy core.crime_staging (line_number, fields) from stdin"


def stage(
    connection: psycopg.Connection, path: Source, formats: Sequence[Format], encoding: str | None
) -> tuple[list[str], Format]:
    """Copy the file's rows into core.crime_staging, and return its header and format."""
    with (
        path.open("rb") as stream,
        closing(contents.rows(path, stream, formats, encoding)) as rows,
        progress() as bars,
    ):
        reading = bars.add_task("Reading bytes", total=contents.size(path))
        _, header = next(rows)
        chosen = choose(formats, header)
        added = [] if chosen.kind is None else [chosen.kind]
        if flags := chosen.flags(header):
            flags = {name: flags[name] for name in (*named_as_kinds(connection, flags), *flags)}
        with connection.cursor() as cursor, cursor.copy(COPY) as copy:
            for count, (line_number, fields) in enumerate(rows):
                if flags:
                    whole = flags if len(fields) == len(header) else {}
                    added = [_flagged_kind(fields, whole, f"line {line_number} of {path.name}")]
                copy.write_row((line_number, array_literal(fields + added)))
                if count % 1000 == 0:
                    bars.update(reading, completed=stream.tell())
    return header, chosen


def _flagged_kind(fields: list[str], flags: dict[str, int], where: str) -> str:
    """Return the first of `flags` that is set in a row, in plain words."""
    values = {name: fields[place - 1].strip() for name, place in flags.items()}
    for name, value in values.items():
        if not FLAG.fullmatch(value):
            raise FileError(
                f"{where} has {value[:60]!r} in {name}, but columns that are joined in category= "
                "must hold 0 or 1, or yes or no"
            )
    return next((headings.words(name) for name, value in values.items() if is_set(value)), "")


def array_literal(fields: list[str]) -> str:
    """Format a PostgreSQL array literal by hand, because psycopg's adapter is slow.

    The adapter took 1.2 s of the 1.7 s needed to copy 45,808 rows.
    """
    whole = "".join(fields)
    if "\\" in whole or '"' in whole:
        fields = [field.replace("\\", "\\\\").replace('"', '\\"') for field in fields]
    return '{"' + '","'.join(fields) + '"}'


def make_months(connection: psycopg.Connection, conninfo: str) -> None:
    """Create the monthly partitions that the rows need, each in its own transaction.

    If the import's transaction created them, its locks would block other maintenance until the
    import ends.
    """
    months = connection.execute("select month, prefixes from core.missing_crime_periods()")
    missing = months.fetchall()
    if not missing:
        return
    make = "select core.make_period('core.crime_data', %s, %s)"
    with importing(conninfo) as maker, bar("Creating monthly partitions", len(missing)) as made:
        for month in missing:
            name = f"{month[0]:%Y-%m}"
            try:
                maintenance.with_lock_retries(
                    maker,
                    f"the partition for the crimes of {name} could not be created",
                    partial(maker.execute, make, month),
                )
            except psycopg.errors.DuplicateTable as error:
                raise OperatorError(
                    f"the partition with the crimes of {name} is detached: run `saferoute "
                    f"partitions restore crime_data {name}`, then import again"
                ) from error
            made(1)
