"""Read the sheets of an Excel or LibreOffice workbook as rows of text."""

import io
import re
import zipfile
from collections import Counter
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from itertools import chain, islice
from typing import IO

from python_calamine import (
    CalamineError,
    CalamineSheet,
    CalamineWorkbook,
    PasswordError,
    SheetVisibleEnum,
)

from ops.loading.files.errors import FileError
from ops.loading.files.tables import SAMPLE_ROWS, Row

# The first bytes of a ZIP archive with members, and of an empty ZIP archive.
ZIP = (b"PK\x03\x04", b"PK\x05\x06")
_OLD_EXCEL = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_PARTS = {"xl/workbook.xml", "xl/workbook.bin", "content.xml"}
_SAVE = "open it in a spreadsheet and save the sheet as CSV (UTF-8)"
_SHORT_DATE = re.compile(r"\s*\d\d?[/.-]\d\d?[/.-]\d")
_DATE = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d")
_HALF_A_SECOND = timedelta(milliseconds=500)
_WIDEST_GAP = 10
"""A sparse column is no part of the table if more empty columns than this lie before it."""
_SHEET = re.compile(r"xl/worksheets/[^/]+\.xml")
_FILLED_CELL = rb'<(?:\w+:)?c\s[^>]*?\br="(%s)\d+"[^>]*(?<!/)>'
"""Matches the start of a cell in a sheet's XML, given a pattern for the letters of its column."""


def is_workbook(stream: IO[bytes], most: int) -> bool:
    """Return whether the stream, positioned at its start, is a workbook.

    Raises FileError if the workbook expands to more than `most` bytes.
    """
    head = stream.read(len(_OLD_EXCEL))
    stream.seek(0)
    if not head.startswith(ZIP):
        return head == _OLD_EXCEL
    parts = {part.filename: part.file_size for part in zipfile.ZipFile(stream).infolist()}
    stream.seek(0)
    if _PARTS.isdisjoint(parts):
        return False
    if sum(parts.values()) > most:
        raise FileError(
            f"unpacks to {sum(parts.values()):,} bytes, too many for a workbook: {_SAVE}"
        )
    return True


def sheets(stream: IO[bytes]) -> Iterator[tuple[str, Iterator[Row]]]:
    """Yield the name and the numbered rows of each visible sheet."""
    try:
        book = CalamineWorkbook.from_filelike(_without_stray_cells(io.BytesIO(stream.read())))
        for sheet in book.sheets_metadata:
            if sheet.visible is SheetVisibleEnum.Visible:
                cells = book.get_sheet_by_name(sheet.name, load_merged_cells=False)
                yield sheet.name, _rows(cells)
    except PasswordError as error:
        raise FileError(f"is protected by a password: {_SAVE}") from error
    except CalamineError as error:
        raise FileError(f"is a workbook that cannot be read ({error}): {_SAVE}") from error


def without_half_dates(rows: Iterator[Row], time: int) -> Iterator[Row]:
    """Yield the rows unchanged, but raise FileError if a spreadsheet may have swapped day and
    month.

    A spreadsheet program that expects month-first dates reads 03/04/2019 as a date, with day and
    month swapped, but leaves 13/04/2019 as text. The same happens the other way round. So the error
    is raised if the column at index `time` (0-based) has both date cells and dates as text.
    """
    has_dates, short = False, None
    for line, fields in rows:
        if _SHORT_DATE.match(fields[time]):
            short = short or f"line {line} has the text {fields[time]}"
        elif _DATE.fullmatch(fields[time]):
            has_dates = True
        if has_dates and short:
            raise FileError(
                f"has dates in which a spreadsheet may have swapped day and month: {short}, other "
                "lines have dates. Import the publisher's original file, or format the whole "
                "column as dates"
            )
        yield line, fields


def _rows(sheet: CalamineSheet) -> Iterator[Row]:
    rest = sheet.iter_rows()
    top = list(islice(rest, SAMPLE_ROWS))
    width = _width(Counter(n for cells in top for n, cell in enumerate(cells, 1) if cell != ""))
    for number, cells in enumerate(chain(top, rest), 1):
        yield number, [cell if isinstance(cell, str) else _text(cell) for cell in cells[:width]]


def _width(filled: Counter[int]) -> int:
    """Return the table's last column, given the number of filled cells in each column from 1."""
    fullest = max(filled.values(), default=0)
    last = max((column for column, cells in filled.items() if 2 * cells > fullest), default=0)
    for column in sorted(filled):
        if last < column <= last + _WIDEST_GAP + 1:
            last = column
    return last


def _without_stray_cells(book: io.BytesIO) -> io.BytesIO:
    """Return an .xlsx workbook without the cells far to the right of its tables.

    Calamine allocates the whole rectangle of a sheet, so one cell in the last column would cost
    half a megabyte for each row. Other kinds of workbook are returned as they are.
    """
    if book.read(4).startswith(ZIP):
        parts = zipfile.ZipFile(book)
        names = filter(_SHEET.fullmatch, parts.namelist())
        if narrowed := {name: xml for name in names if (xml := _narrowed(parts.read(name)))}:
            book = io.BytesIO()
            with zipfile.ZipFile(book, "w") as copy:
                for name in dict.fromkeys(parts.namelist()):
                    copy.writestr(name, narrowed.get(name) or parts.read(name))
    book.seek(0)
    return book


def _narrowed(sheet: bytes) -> bytes | None:
    """Return a sheet's XML without its stray cells, or None if it has none."""
    filled = Counter(cell[1] for cell in re.finditer(_FILLED_CELL % b"[A-Z]{1,3}", sheet))
    width = _width(Counter({_column(letters): cells for letters, cells in filled.items()}))
    if strays := b"|".join(letters for letters in filled if _column(letters) > width):
        return re.sub(_FILLED_CELL % strays + rb"(?s:.*?)(?:</(?:\w+:)?c>|\Z)", b"", sheet)
    return None


def _column(letters: bytes) -> int:
    """Return the number of a column: 1 for A, and 27 for AA."""
    number = 0
    for letter in letters:
        number = 26 * number + letter - ord("A") + 1
    return number


def _text(cell: float | bool | date | time | timedelta) -> str:
    """Return a cell's value as text.

    A date gets the time 00:00:00, because a workbook cannot tell a plain date from midnight. The
    import decides later, from the other rows, whether that time is real.
    """
    if isinstance(cell, bool):
        return str(cell).upper()
    if isinstance(cell, float | int):
        return str(int(cell)) if cell == int(cell) else f"{Decimal(repr(cell)):f}"
    if isinstance(cell, datetime):
        return (cell + _HALF_A_SECOND).isoformat(" ", "seconds")
    return f"{cell} 00:00:00" if isinstance(cell, date) else str(cell)
