"""Read the rows of a text file, detecting its encoding, line endings and separator."""

import codecs
import csv
import io
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from itertools import chain, islice
from typing import IO, cast

from ops.loading.crimes import kinds as crime_kinds
from ops.loading.crimes.formats import FileError, Format
from ops.loading.crimes.tables import LOOKED_AT, Row, find_header

_LONGEST_LINE = 1_000_000
_SEPARATORS = ",;\t|"
# Matches a first line such as `sep=;`, which tells Excel the separator.
_SEPARATOR_LINE = re.compile(r'\s*"?sep=([^\r\n])', re.IGNORECASE)
_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8-sig"),
    # UTF-32 LE must come before UTF-16 LE, because its BOM starts with the UTF-16 LE BOM.
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)
_MARKS = "\ufeffï»¿"  # A byte order mark, and the same bytes misread as Windows-1252.
# Matches bytes that must not be decoded as Windows-1252. Four non-ASCII bytes in a row, or three
# Shift-JIS characters, indicate a non-Western language.
_OTHER_LETTERS = re.compile(
    rb"(?!(.)\1{3})[\xa1-\xff]{4}|([\x81-\x9f][\x40-\x7e\x80-\xfc]){3}", re.DOTALL
)
# Matches a symbol inside a word, which shows that the wrong code page was used. For example, the
# Polish "Włamanie" becomes "W³amanie" if it is decoded as Windows-1252.
_SIGN_IN_WORD = re.compile(r"[^\W\d][³¹¼¾±¶£¥¯][a-z]|[a-z][¿¹±]|[£¥¯][^\W\d]{3}|\ufffd")
_UNDECODED = re.compile("[\udc80-\udcff]+")
_NAME_IT = (
    "Name its encoding, such as --encoding windows-1250 or shift-jis, or save it as CSV UTF-8"
)

# Raise the limit, because a field with a polygon can exceed the default of 131,072 characters.
csv.field_size_limit(_LONGEST_LINE)


@dataclass
class Decoding:
    """The encoding of a file: the operator's `--encoding`, or a note that it had to be guessed."""

    encoding: str | None = None
    assumed: str | None = None
    """A note for the operator. The code that reads the file sets it if it guesses the encoding."""


def rows(
    stream: IO[bytes], formats: Sequence[Format], most: int, decoding: Decoding | None = None
) -> Iterator[Row]:
    """Yield every row, including blank ones.

    Raises FileError if the file is not text or not CSV, is truncated, or exceeds `most` bytes.
    """
    head = stream.read(crime_kinds.HEAD)
    stream.seek(0)
    if kind := crime_kinds.of_bytes(head):
        raise FileError(kind)
    decoding = decoding or Decoding()
    encoding = decoding.encoding or _encoding(head)
    is_guessed = decoding.encoding is None and encoding.startswith("utf-8")
    errors = "surrogateescape" if is_guessed else "strict"
    text = io.TextIOWrapper(
        cast("io.BufferedReader", stream), encoding=encoding, errors=errors, newline=""
    )
    try:
        lines = _lines(stream, text, most, decoding)
        sample = list(islice(lines, LOOKED_AT))
        separator = _separator(sample, formats)
        if separator is None:
            if kind := crime_kinds.of_text("".join(sample[:20])):
                raise FileError(kind)
            separator = _likely_separator(sample)
        is_spaced = f'{separator} "' in "".join(sample)
        yield from _rows(chain(sample, lines), separator, is_spaced)
    finally:
        if not stream.closed:
            text.detach()  # Detach, so that the wrapper does not close the caller's stream.


def _encoding(head: bytes) -> str:
    for mark, encoding in _BYTE_ORDER_MARKS:
        if head.startswith(mark):
            return encoding
    if b"\0" in head:
        whole = head[: len(head) // 4 * 4]
        for encoding in ("utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"):
            text = whole.decode(encoding, errors="replace")
            readable = sum(letter.isascii() and letter >= "\t" for letter in text)
            if "\0" not in text and 2 * readable > len(text):
                return encoding
    return "utf-8"


def _lines(
    stream: IO[bytes], text: io.TextIOWrapper, most: int, decoding: Decoding
) -> Iterator[str]:
    number = 0
    try:
        for number, read in enumerate(iter(partial(text.readline, _LONGEST_LINE), ""), 1):
            line = read if read.isascii() else _as_windows_1252(read, number, decoding)
            if "\0" in line:
                raise FileError(
                    f"is not a text file, or is damaged: line {number} has NUL bytes. Save it as "
                    "CSV UTF-8"
                )
            if len(line) == _LONGEST_LINE:
                raise FileError(
                    f"is not a table: line {number} is longer than a million characters. Save it "
                    "as CSV"
                )
            if number % 100 == 0 and stream.tell() > most:
                raise FileError(
                    f"expands to more than {most // 1_000_000:,} MB, which is suspiciously large: "
                    "if you trust it, unpack it first"
                )
            # Strip a byte order mark from any line, not only the first, because a file made by
            # concatenating files has a mark before each header.
            yield line if line[0] not in _MARKS else line.lstrip("\ufeff").removeprefix(_MARKS[1:])
    except UnicodeError as error:
        if decoding.encoding:
            raise FileError(f"is not in the encoding {decoding.encoding}: {error}") from error
        raise FileError(
            f"is cut off or damaged after line {number}: {error}. Download it again"
        ) from error


def _as_windows_1252(line: str, number: int, decoding: Decoding) -> str:
    """Read the bytes that are not UTF-8 as Windows-1252, which some publishers still write.
    Raises FileError if the result is not the text of a Western language."""
    first = _UNDECODED.search(line)
    if first is None:
        return line
    as_bytes = partial(str.encode, errors="surrogateescape")
    decoded = with_windows_1252(line)
    starts = (len(as_bytes(line[: run.start()])) for run in islice(_UNDECODED.finditer(line), 50))
    whole = as_bytes(line)
    if any(_OTHER_LETTERS.match(whole, start) for start in starts) or _SIGN_IN_WORD.search(decoded):
        raise FileError(f"is neither UTF-8 nor Windows-1252: see line {number}. {_NAME_IT}")
    if decoding.assumed is None:
        word = next(w for w in re.split(r'[,;|"\t\r\n]', decoded) if not w.isascii())
        decoding.assumed = (
            f"The file is not UTF-8 and was read as Windows-1252: line {number} has {word[:60]!r}. "
            "If that is misspelt, import it again with --encoding"
        )
    return decoded


def with_windows_1252(text: str) -> str:
    """Decode as Windows-1252 the bytes that `surrogateescape` has left in the text."""
    return _UNDECODED.sub(
        lambda run: run[0].encode(errors="surrogateescape").decode("cp1252", "replace"), text
    )


def is_garbled(text: str) -> bool:
    """Return whether the text was plainly decoded as Windows-1252 by mistake."""
    as_written = text.encode("cp1252", "replace")
    return bool(_OTHER_LETTERS.search(as_written) or _SIGN_IN_WORD.search(text))


def _separator(sample: list[str], formats: Sequence[Format]) -> str | None:
    """Return the separator that splits some line into the header of one of `formats`, or None."""
    said = _SEPARATOR_LINE.match(sample[0]) if sample else None
    for separator in (said[1] if said else "") + _SEPARATORS:
        top = list(_rows(sample, separator, is_strict=False))
        if find_header(top, formats) is not None:
            return separator
    return None


def _likely_separator(sample: list[str]) -> str:
    """Guess the separator, preferring one that splits many lines into equally many fields.

    The score of a separator grows with both the number of such lines and their number of fields. A
    first line such as `sep=;` overrides the guess.
    """

    def fields_in_equal_rows(separator: str) -> int:
        widths = Counter(len(fields) for _, fields in _rows(sample, separator, is_strict=False))
        return max(((width - 1) * count for width, count in widths.items()), default=0)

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
