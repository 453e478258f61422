"""Read the table in a text file, a workbook or a GIS file, compressed or not."""

import bz2
import errno
import gzip
import hashlib
import lzma
import zipfile
import zlib
from collections import deque
from collections.abc import Generator, Iterator, Sequence
from contextlib import closing, contextmanager
from itertools import chain, islice, takewhile
from pathlib import Path
from typing import IO, BinaryIO, cast

from ops.loading.files import decoding, gis, kinds, text, workbooks
from ops.loading.files.errors import FileError
from ops.loading.files.layouts import Layout, choose
from ops.loading.files.tables import SAMPLE_ROWS, Row, find_header, table

Source = gis.Source

_PACKED = ((b"\x1f\x8b", gzip.open), (b"BZh", bz2.open), (b"\xfd7zXZ\0", lzma.open))
BROKEN = (
    EOFError,
    OSError,  # gzip and bzip2 raise it, and so does a wrong offset in a ZIP directory.
    NotImplementedError,  # A damaged ZIP header asks for a version or a feature that is unknown.
    UnicodeDecodeError,  # The name of a ZIP member is damaged.
    zlib.error,
    lzma.LZMAError,
    zipfile.BadZipFile,
)


@contextmanager
def naming_damage(name: str) -> Iterator[None]:
    """Turn the errors of reading a damaged file into a FileError that names the file."""
    try:
        yield
    except BROKEN as error:
        if isinstance(error, OSError) and error.errno not in (None, errno.EINVAL):
            raise FileError(f"{name} cannot be read: {error.strerror}") from error
        raise FileError(f"{name} is cut off or damaged: {error}. Download it again") from error


def size(path: Source) -> int:
    """Return the size in bytes of a file, or the extracted size of a ZIP member."""
    return path.stat().st_size if isinstance(path, Path) else path.root.getinfo(path.at).file_size


def most_unpacked(packed: int) -> int:
    """Return how many bytes a compressed file of `packed` bytes is allowed to expand to.

    The limit is 200 times the compressed size, but at least 50 MB. It stops decompression bombs and
    leaves room for real tables, which expand up to 30 times.
    """
    return max(50_000_000, 200 * packed)


def digest(path: Source) -> str:
    """Return the SHA-256 of the file. For a shapefile, it covers the companion files too."""
    found = hashlib.sha256()
    with naming_damage(path.name):
        for part in (path, *(other for _, other in sorted(gis.companions(path).items()))):
            with part.open("rb") as stream:
                while block := stream.read(1 << 20):
                    found.update(block)
    return found.hexdigest()


def rows(
    path: Source,
    stream: IO[bytes],
    layouts: Sequence[Layout],
    encoding: str | None = None,
) -> Generator[Row]:
    """Yield the header and then each row, as (line number, fields).

    A row that spans several lines has the number of its last line. Titles and blank rows are
    skipped; see `tables.table`. Raises FileError if the file is not a table, has no header that
    matches one of `layouts`, or is truncated.
    """
    most = most_unpacked(size(path))
    with naming_damage(path.name), naming_errors(path.name):
        plain = unpacked(stream)
        kind = gis.kind_of(plain.read(kinds.HEAD))
        plain.seek(0)
        if kind:
            with closing(gis.rows(path, plain, kind, most, encoding)) as features:
                yield from table(features, layouts)
        elif workbooks.is_workbook(plain, most):
            found = table(_sheet(plain, layouts), layouts)
            line, header = next(found)
            yield line, header
            time = choose(layouts, header).positions(header).get("time")
            # Cells cannot shift as fields do, so one beyond the header does not spoil its row.
            cut = ((line, fields[: len(header)]) for line, fields in found)
            yield from workbooks.without_half_dates(cut, time - 1) if time else cut
        else:
            yield from table(text.rows(plain, layouts, most, encoding), layouts)


def needs_encoding(path: Source) -> bool:
    """Return whether the file has text that is not UTF-8, and whose encoding it does not state."""
    most = most_unpacked(size(path))
    with naming_damage(path.name), path.open("rb") as stream:
        plain = unpacked(stream)
        kind = gis.kind_of(plain.read(kinds.HEAD))
        plain.seek(0)
        try:
            if kind in (gis.SHAPEFILE, gis.GEOPACKAGE):
                deque(gis.rows(path, plain, kind, most, None), maxlen=0)
            elif not workbooks.is_workbook(plain, most):
                with closing(decoding.lines(plain, None)) as lines:
                    deque(takewhile(lambda _: plain.tell() <= most, lines), maxlen=0)
        except FileError:
            return True
    return False


@contextmanager
def naming_errors(name: str) -> Iterator[None]:
    """Put the file's name before the text of a FileError."""
    try:
        yield
    except FileError as error:
        error.args = (f"{name} {error}",)
        raise


def unpacked(stream: IO[bytes]) -> IO[bytes]:
    """Return the decompressed contents of a gzip, bzip2 or xz stream, or else the stream."""
    head = stream.read(6)
    stream.seek(0)
    for magic, unpack in _PACKED:
        if head.startswith(magic):
            return cast("IO[bytes]", unpack(cast("BinaryIO", stream)))
    return stream


def _sheet(stream: IO[bytes], layouts: Sequence[Layout]) -> Iterator[Row]:
    """Return the rows of the workbook's sheet whose header matches one of `layouts`.

    If no sheet matches, use the sheet with the most filled cells in its first rows. If several
    match, raise FileError.
    """
    fullest: Iterator[Row] = iter(())
    most_cells = 0
    found = {}
    for name, sheet in workbooks.sheets(stream):
        top = list(islice(sheet, SAMPLE_ROWS))
        if (cells := sum(bool(cell) for _, row in top for cell in row)) > most_cells:
            fullest, most_cells = chain(top, sheet), cells
        if find_header(top, layouts) is not None:
            found[name] = chain(top, sheet)
    if len(found) > 1:
        raise FileError(f"has the header on several sheets ({', '.join(found)}): save each as CSV")
    return next(iter(found.values()), fullest)
