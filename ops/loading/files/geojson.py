"""Correct the slips in GeoJSON for which GDAL would drop a feature in silence, or refuse all."""

import json
import mmap
import re
from collections import Counter
from pathlib import Path
from typing import Any

from common.json_depth import DEPTH_LIMIT, is_too_deep
from ops.loading.files.errors import FileError

_MARKS = re.compile(rb'"(?:(type)"\s*:\s*"Feature"|(geometry)"\s*:\s*[{n])')
_QUOTED_POSITION = re.compile(rb'"coordinates"\s*:\s*\[[\s\d\[,.+-]*"[^\]{}]{0,200}\]')
_QUOTED_NUMBER = re.compile(rb'"\s*([+-]?\d+(?:[.,]\d*)?(?:[eE][+-]?\d+)?)\s*"')
_MOST_BYTES = 100_000_000
"""The largest file of crimes that is corrected. Parsed JSON needs several times its size."""
_RING_DEPTHS = {"polygon": 1, "multipolygon": 2}


def unquote_points(path: Path) -> None:
    """Rewrite a file whose points have their coordinates in quotes. It may be of any size."""
    copy, done = path.with_suffix(".unquoted"), 0
    with path.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        if not _QUOTED_POSITION.search(data):
            return
        with copy.open("wb") as target, memoryview(data) as view:
            for position in _QUOTED_POSITION.finditer(data):
                target.write(view[done : position.start()])
                target.write(_QUOTED_NUMBER.sub(_as_number, position[0]))
                done = position.end()
            target.write(view[done:])
    copy.replace(path)


def _as_number(quoted: re.Match[bytes]) -> bytes:
    return repr(float(quoted[1].replace(b",", b"."))).encode()


def correct_file(path: Path) -> None:
    """Rewrite a file that has more geometries than features. Raises FileError if it is too big."""
    with path.open("rb") as file, mmap.mmap(file.fileno(), 0, access=mmap.ACCESS_READ) as data:
        marks = Counter(mark[1] or mark[2] for mark in _MARKS.finditer(data))
    if (untyped := marks[b"geometry"] - marks[b"type"]) <= 0:
        return
    if path.stat().st_size > _MOST_BYTES:
        raise FileError(f'lacks "type": "Feature" in {untyped:,} of its features: add it')
    path.write_text(corrected(path.read_text("utf-8-sig")), "utf-8")


def corrected(text: str) -> str:
    """Return the corrected GeoJSON. Invalid JSON is left to GDAL, which tolerates some."""
    try:
        document = json.loads(text, object_hook=_correct, strict=False)
        return json.dumps(document, default=lambda ring: ring.tolist())
    except ValueError, RecursionError:
        return text


def _correct(member: dict[str, Any]) -> dict[str, Any] | None:
    if isinstance(member.get("features"), list):
        for feature in member["features"]:
            if isinstance(feature, dict):
                feature["type"] = "Feature"
    depth = _RING_DEPTHS.get(str(member.get("type")).lower())
    if depth and isinstance(member.get("coordinates"), list):
        try:
            member["coordinates"] = _rings(member["coordinates"], depth)
        except ValueError, TypeError, LookupError, OverflowError:
            return None  # The summary then names the shape. GDAL would drop only the faulty part.
    return member


def _rings(coordinates: list[Any], depth: int) -> Any:
    """Convert each ring to an array, which needs less memory, even if its numbers are text."""
    import numpy as np

    if depth:
        return [_rings(each, depth - 1) for each in coordinates]
    points = [(float(x), float(y)) for x, y, *_ in coordinates]
    return np.array(points * 4 if len(points) == 1 else points)  # GEOS cannot close one point.


def check_depth(text: str) -> None:
    """Raise FileError if JSON is nested so deeply that a parser could exhaust its stack."""
    if is_too_deep(text.encode()):
        raise FileError(f"has more than {DEPTH_LIMIT} levels of JSON: export it again")
