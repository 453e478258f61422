"""Whichever byte of an archive is damaged, the archive is read or is named in a FileError."""

import bz2
import gzip
import io
import lzma
import zipfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest

from ops.loading.crimes import sources
from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.files import contents
from ops.loading.files.errors import FileError
from ops.loading.files.sources import readable

FORMATS = wanted(FormatName.AUTO, "time=time,lon=lon,lat=lat,category=kind", "test")
TABLE = b"time,lon,lat,kind\n" + b"2024-05-01 21:00,7.4,43.7,Robbery\n" * 5


def zipped(method: int, content: bytes) -> bytes:
    with zipfile.ZipFile(packed := io.BytesIO(), "w", method) as archive:
        archive.writestr("délits.csv", content)
    return packed.getvalue()


PACKERS = {
    "gzip": gzip.compress,
    "bzip2": bz2.compress,
    "xz": lzma.compress,
    "zip": partial(zipped, zipfile.ZIP_DEFLATED),
    "zip with bzip2": partial(zipped, zipfile.ZIP_BZIP2),
}


def refusal(path: Path) -> FileError | None:
    [found], _ = sources.survey([path])
    try:
        source = readable(found)
        contents.digest(source)
        with source.open("rb") as stream:
            list(contents.rows(source, stream, FORMATS))
    except FileError as error:
        return error
    return None


@pytest.mark.parametrize("pack", PACKERS.values(), ids=PACKERS)
def test_no_damaged_byte_escapes_as_another_error(
    pack: Callable[[bytes], bytes], tmp_path: Path
) -> None:
    whole, path = pack(TABLE), tmp_path / "download"
    for place, byte in enumerate(whole):
        for rest in (b"", *(bytes([byte ^ bits]) + whole[place + 1 :] for bits in (1, 32, 255))):
            path.write_bytes(whole[:place] + rest)
            if error := refusal(path):
                assert "download" in str(error) or "lits" in str(error)
