"""Read the rows of a text file, detecting its separator."""

import csv
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing
from functools import partial
from itertools import chain, islice
from typing import IO

from ops.loading.files import decoding, kinds
from ops.loading.files.errors import FileError
from ops.loading.files.layouts import Layout
from ops.loading.files.tables import SAMPLE_ROWS, Row, find_header

_SEPARATORS = ",;\t|"
# Matches a first line such as `sep=;`, which tells Excel the separator.
_SEPARATOR_LINE = re.compile(r'\s*"?sep=([^\r\n])', re.IGNORECASE)
_COORDINATE = re.compile(r"\d[.,]\d{3}")
_MARKS = "\ufeffï»¿"  # A byte order mark, and the same bytes misread as Windows-1252.

# Raise the limit, because a field with a polygon can exceed the default of 131,072 characters.
csv.field_size_limit(decoding.LONGEST_LINE)


def rows(
    stream: IO[bytes], layouts: Sequence[Layout], most: int, encoding: str | None = None
) -> Iterator[Row]:
    """Yield every row, including blank ones.

    Raises FileError if the file is not CSV in this encoding, is truncated, or exceeds `most` bytes.
    """
    head = stream.read(kinds.HEAD)
    stream.seek(0)
    if kind := kinds.of_bytes(head):
        raise FileError(kind)
    with closing(decoding.lines(stream, encoding)) as decoded:
        lines = _checked(decoded, stream, most)
        sample = list(islice(lines, SAMPLE_ROWS))
        separator = _separator(sample, layouts)
        if separator is None:
            if kind := kinds.of_text("".join(sample[:20])):
                raise FileError(kind)
            separator = _likely_separator(sample)
        is_spaced = f'{separator} "' in "".join(sample)
        yield from _rows(chain(sample, lines), separator, is_spaced)


def _checked(lines: Iterable[str], stream: IO[bytes], most: int) -> Iterator[str]:
    for number, line in enumerate(lines, 1):
        if len(line) == decoding.LONGEST_LINE:
            raise FileError(
                f"is not a table: line {number} is longer than a million characters. Save it as CSV"
            )
        if number % 100 == 0 and stream.tell() > most:
            raise FileError(
                f"expands to more than {most // 1_000_000:,} MB, which is suspiciously large: "
                "if you trust it, unpack it first"
            )
        # Strip a byte order mark from any line, not only the first, because a file made by
        # concatenating files has a mark before each header.
        yield line if line[0] not in _MARKS else line.lstrip("\ufeff").removeprefix(_MARKS[1:])


def _separator(sample: list[str], layouts: Sequence[Layout]) -> str | None:
    """Return the separator that splits some line into the header of one of `layouts`, or None."""
    said = _SEPARATOR_LINE.match(sample[0]) if sample else None
    for separator in (said[1] if said else "") + _SEPARATORS:
        top = list(_rows(sample, separator, is_strict=False))
        if find_header(top, layouts) is not None:
            return separator
    return None


def _likely_separator(sample: list[str]) -> str:
    """Guess the separator, preferring one that splits many lines into equally many fields.

    The score of a separator grows with both the number of such lines and their number of fields.
    But one that splits a header too comes first, because a column of shapes has many commas. A
    first line such as `sep=;` overrides the guess.
    """

    def fields_in_equal_rows(separator: str) -> tuple[bool, int]:
        split = [fields for _, fields in _rows(sample, separator, is_strict=False) if fields[1:]]
        headed = {len(fields) for fields in split if not any(map(_COORDINATE.search, fields))}
        widths = Counter(map(len, split)).items()
        scores = ((width in headed and count > 1, (width - 1) * count) for width, count in widths)
        return max(scores, default=(False, 0))

    said = _SEPARATOR_LINE.match(sample[0]) if sample else None
    return said[1] if said else max(_SEPARATORS, key=fields_in_equal_rows)


def _rows(
    lines: Iterable[str], separator: str, is_spaced: bool = False, is_strict: bool = True
) -> Iterator[Row]:
    begin = partial(csv.reader, delimiter=separator, strict=is_strict, skipinitialspace=is_spaced)
    reader = begin(lines)
    line = 0
    try:
        for fields in reader:
            # If the whole line was quoted, parse its content again as a row.
            if len(fields) == 1 and separator in fields[0]:
                fields = next(begin(fields[0].splitlines(keepends=True)))
            line = reader.line_num
            yield line, fields
    except csv.Error as error:
        if "unexpected end of data" in str(error):
            raise FileError(
                f"is cut off at line {line + 1}, or a quotation mark there is not closed: correct "
                "that line, or download the file again"
            ) from error
        raise FileError(f"is not valid CSV: correct line {line + 1} ({error})") from error
