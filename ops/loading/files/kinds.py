"""Recognise files that are not tables by their first bytes, for a helpful error message."""

import re

HEAD = 4096
"""The number of leading bytes needed to recognise a file."""

_EXPORT = "export its table as CSV"
_UNPACK = "unpack it first"
_MAP = "load it with `saferoute import osm`"
_BYTES = (
    (0, b"%PDF", "a PDF document", _EXPORT),
    (0, b"SQLite format 3", "an SQLite database", _EXPORT),
    (0, b"PAR1", "a Parquet file", _EXPORT),
    (6, b"OSMHeader", "a map", _MAP),
    (0, b"\x89PNG", "a picture", _EXPORT),
    (0, b"\xff\xd8\xff", "a picture", _EXPORT),
    (0, b"7z\xbc\xaf\x27\x1c", "a 7z archive", _UNPACK),
    (0, b"PK\x03\x04", "a ZIP archive", _UNPACK),
    (0, b"Rar!", "a RAR archive", _UNPACK),
    (0, b"\x28\xb5\x2f\xfd", "packed by zstd", _UNPACK),
    (257, b"ustar", "a tar archive", f"{_UNPACK}, then import its folder"),
)
# Matches a shapefile's .dbf, which starts with a version byte and a three-byte date.
_DBASE = re.compile(rb"[\x03\x30\x31\x83\x8b\xf5][\x00-\xff][\x01-\x0c][\x01-\x1f]")
WEB_PAGE_HINT = "if it shows an error, download the file again; else save its table as CSV"
_TEXTS = (
    (re.compile(r'\s*(\{\s*"|\[\s*[\[{]|\{\s*$)'), "JSON", "download it as GeoJSON or CSV"),
    (
        re.compile(r"\s*(<!doctype html|<(html|head|body|table|div|meta)\b)", re.I),
        "a web page",
        WEB_PAGE_HINT,
    ),
    (re.compile(r"\s*(<\?xml[^>]*>\s*)?<osm\b"), "a map", _MAP),
    (re.compile(r"\s*<(\?xml|!--|[a-z][\w:]*[ >])", re.I), "XML", _EXPORT),
    (re.compile(r"\s*\{\\rtf"), "a text document", _EXPORT),
    (re.compile("version https://git-lfs"), "a Git LFS pointer", "run git lfs pull"),
)


def of_bytes(head: bytes) -> str | None:
    """Return an error message with advice if `head` starts a known binary format that cannot be
    imported. Return None otherwise.
    """
    for place, mark, kind, advice in _BYTES:
        if head.startswith(mark, place):
            return f"is {kind}: {advice}"
    if _DBASE.match(head) and b"\0" in head[:32]:
        return "is a dBASE table: import the .shp file beside it"
    return None


def of_text(head: str) -> str | None:
    """Return an error message with advice if the text is a known non-table format, or else None."""
    for pattern, kind, advice in _TEXTS:
        if pattern.match(head):
            return f"is {kind}: {advice}"
    return None
