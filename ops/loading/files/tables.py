"""Find the table in a file's rows, and separate it from titles, blank rows and footnotes."""

import re
from collections.abc import Iterator, Sequence
from itertools import chain, islice

from ops.loading.files.errors import FileError
from ops.loading.files.headings import plain
from ops.loading.files.layouts import Layout, choose

Row = tuple[int, list[str]]
"""A row as (line number, fields). A row that spans several lines has the number of its last line.
"""

SAMPLE_ROWS = 100
"""The number of leading rows that are used to find the header and the table's width."""
MOST_COLUMNS = 2000
TOO_WIDE = f"has more than {MOST_COLUMNS:,} columns: save it with only those that are needed"
_SAMPLE, _SAMPLED_FROM = 300, 100_000
_VALUE = re.compile(r"\s*-?\d[\d.,:/ -]*")
"""Matches a number, date or time. A row that contains one is not a header."""
_WORD = re.compile(r"\w+")


class NoRowsError(FileError):
    """A table has only its header."""

    def __init__(self) -> None:
        super().__init__("holds a header and no rows")


def find_header(rows: Sequence[Row], layouts: Sequence[Layout]) -> int | None:
    """Return the index of the first row that matches the header of one of `layouts`, or None."""
    for place, (_, fields) in enumerate(rows):
        if sum(map(bool, fields)) > MOST_COLUMNS:
            continue
        if any(not one.missing(fields) for one in layouts):
            return place
    return None


def table(rows: Iterator[Row], layouts: Sequence[Layout]) -> Iterator[Row]:
    """Yield the header, and then each data row.

    Titles, blank rows, repeated headers and empty trailing columns are skipped. A row with more or
    fewer fields than the header is still yielded. Raises FileError if there is no header or no data
    row, or if the last row is truncated.
    """
    top = list(islice(rows, SAMPLE_ROWS))
    place = find_header(top, layouts)
    if place is None:
        raise _no_header(top, rows, layouts)
    line, header = top[place]
    sample = [fields for _, fields in top[place + 1 :] if any(fields)]
    # True if the file is double-spaced, with a blank row after each row.
    is_spaced = len(top) - place - 1 >= 2 * len(sample)
    width, full = _widths(header, sample)
    header = header[:width] + [""] * (width - len(header))
    yield line, header

    positions = choose(layouts, header).positions(header)
    reach = max(positions.values())
    key = positions.get("time", reach) - 1
    names = {plain(name) for name in header}
    special = {"", *header, *map(str.lower, header), *map(str.upper, header)}
    count = 0
    short = None
    usual_lengths = {width}
    is_after_gap = False
    for line, fields in chain(top[place + 1 :], rows):
        if full > width and len(fields) == full and not any(fields[width:]):
            del fields[width:]
        if len(fields) == width and fields[key] not in special:
            short = None
        elif not any(field.strip() for field in fields):
            is_after_gap = not is_spaced
            continue
        elif names.issuperset(map(plain, fields)) and len(fields) >= reach:
            if [*map(plain, fields)] != [*map(plain, header)]:
                raise FileError(
                    f"cannot be read as one table: line {line} is a header with its columns in "
                    "another order. Import the joined files one by one"
                )
            continue
        else:
            short = None
            if len(fields) < width:
                if len(fields) not in usual_lengths and not is_after_gap:
                    short = line, fields[:]
                if len(fields) >= reach:  # Pad the row, because Excel omits empty trailing fields.
                    usual_lengths.add(len(fields))
                    fields += [""] * (width - len(fields))
        is_after_gap = False
        count += 1
        yield line, fields
    if short and not _is_note(short[1], sample):
        line, fields = short
        raise FileError(
            f"is cut off: its last line, {line}, has {len(fields)} of {width} fields. Download it "
            "again"
        )
    if count == 0:
        raise NoRowsError


def _widths(header: list[str], sample: list[list[str]]) -> tuple[int, int]:
    """Return the table's width without its empty trailing columns, and its width with them.

    Both widths include a column that has no heading only if every sampled row has that column. A
    single wider row usually has a stray comma.
    """
    named = max(place for place, name in enumerate(header, 1) if name.strip())
    full = min((len(fields) for fields in sample if len(fields) >= named), default=named)
    if any(any(fields[named:full]) for fields in sample):
        return max(named, min(full, len(header))), full
    return named, full


def _is_note(fields: list[str], sample: list[list[str]]) -> bool:
    """Return whether a short last row is a footnote rather than a truncated data row.

    It counts as a footnote if its first field has a different pattern of words and punctuation than
    the first fields of the sampled data rows.
    """

    def shape(text: str) -> str:
        return _WORD.sub("x", text.strip())

    usual = {shape(row[0]) for row in sample if len(row) > len(fields)}
    return 0 < len(usual) < 5 and not any(one.startswith(shape(fields[0])) for one in usual)


def _no_header(top: Sequence[Row], rest: Iterator[Row], layouts: Sequence[Layout]) -> FileError:
    filled = [sum(map(bool, map(str.strip, fields))) for _, fields in top]
    if not any(filled):
        return FileError("is empty")
    if max(sum(map(bool, fields)) for _, fields in top) > MOST_COLUMNS:
        return FileError(TOO_WIDE)
    place = next(place for place, count in enumerate(filled) if 2 * count > max(filled))
    line, fields = top[place]
    if max(filled) == 1:
        return FileError(
            f"has no columns: line {line} is {''.join(fields)[:200]}. "
            "Separate them by commas, semicolons, tabs or bars"
        )
    if any(map(_VALUE.fullmatch, fields)):
        return FileError(
            f"has no header: line {line} is {', '.join(fields)[:200]}. "
            "Write the names of its columns above it"
        )
    sample = _sample(chain(top[place + 1 :], rest), fields)
    if not sample and len(layouts) > 1:
        return NoRowsError()
    return layouts[0].refusal(fields, sample, is_one_of_many=len(layouts) > 1)


def _sample(rows: Iterator[Row], header: list[str]) -> list[list[str]]:
    """Return a sample of rows, padded or cut to the header's width.

    The sample is spread evenly, because files are often sorted and the first rows may all lack a
    position or an hour.
    """
    width = len(header)
    sample: list[list[str]] = []
    step = 1
    full = (
        fields for _, fields in rows if 2 * len(fields) > width and any(fields) and fields != header
    )
    for number, fields in enumerate(islice(full, _SAMPLED_FROM)):
        if number % step == 0:
            sample.append(fields[:width] + [""] * (width - len(fields)))
            if len(sample) == _SAMPLE:
                sample, step = sample[::2], 2 * step
    return sample
