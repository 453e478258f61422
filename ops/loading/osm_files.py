"""Detect an OSM file's format, and reject files that are not a current map of one city."""

import bz2
import gzip
import re
import zlib
from collections.abc import Callable, Iterable
from itertools import islice
from mmap import ACCESS_READ, mmap
from os import SEEK_END
from pathlib import Path
from typing import Any

import numpy as np
import osmium

from ops.shared.errors import OperatorError

# The largest accepted extent of a map in degrees, which is the width of a UTM zone. A wider map is
# not a city, and its distances would be wrong.
MOST_DEGREES = 6
_QUICK_BYTES = 50_000_000
"""A file up to this size is read in seconds, so the area that it covers is checked only after
reading.

A larger file is sampled first, to reject a map of a whole country quickly.
"""
_SAMPLED_NODES = 500_000
"""The area that a large file covers is estimated from this many of its first nodes.

They are a fair sample, because nodes are sorted by creation time and not by position.
"""
_HEAD_BYTES = 4096
_TIMES_PBF = {"pbf": 1, "o5m": 2, "osm": 20, "osm.gz": 2, "osm.bz2": 1.5}
"""Roughly how much larger a map is in each format than as PBF."""
_PACKED: dict[bytes, tuple[str, Callable[[Path], Any]]] = {
    b"\x1f\x8b": ("gz", gzip.GzipFile),
    b"BZh": ("bz2", bz2.BZ2File),
}


def open_map(path: Path) -> osmium.io.File:
    """Open the file for osmium, detecting the format from its content and not from its name.

    Raises OperatorError if it is not a map, is a history file, or covers more than a city.
    """
    kind = _format(path)
    if kind == "osm":
        _refuse_marked(path)
    file = osmium.io.File(str(path), kind)
    with osmium.io.Reader(file, osmium.osm.NOTHING) as reader:
        has_history = reader.header().has_multiple_object_versions
    if has_history or ".osh" in path.name:
        raise _history(path)
    if path.stat().st_size > _QUICK_BYTES:
        _refuse_country(path, file)
    return file


def map_size(path: Path) -> tuple[float, int]:
    """Return the rough size of a map as PBF, in bytes, and its number of ways tagged `highway`.

    Raises OperatorError as `open_map` does, and if the file is damaged.
    """
    try:
        ways = osmium.FileProcessor(open_map(path), osmium.osm.WAY)
        streets = sum(1 for _ in ways.with_filter(osmium.filter.KeyFilter("highway")))
    except (RuntimeError, UnicodeDecodeError) as error:
        raise not_whole(path, error) from None
    return path.stat().st_size / _TIMES_PBF[_format(path)], streets


def _format(path: Path) -> str:
    """Return osmium's name for the file's format."""
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
    if not head:
        raise OperatorError(f"{path} is empty")
    packing = ""
    for magic, (name, unpacked) in _PACKED.items():
        if head.startswith(magic):
            packing = f".{name}"
            try:
                with unpacked(path) as file:
                    head = file.read(_HEAD_BYTES)
            except (OSError, EOFError, zlib.error) as error:
                raise not_whole(path, error) from None
    if b"<osmChange" in head or head[3:7] == b"o5c2":
        raise OperatorError(f"{path} is an OSM change file, not a map: download a full extract")
    if b"<osm" in head:
        return f"osm{packing}"
    if head[3:7] == b"o5m2" and not packing:
        with path.open("rb") as file:
            file.seek(-1, SEEK_END)
            if file.read() != b"\xfe":  # Check o5m's end marker here, because osmium does not.
                raise not_whole(path, EOFError("its end marker is missing"))
        return "o5m"
    if b"OSMHeader" in head[:32]:
        if packing:
            raise OperatorError(f"{path} is a packed PBF: unpack it first")
        return "pbf"
    if head.startswith(b"PK"):
        raise OperatorError(f"{path} is a zip archive: unpack it first")
    raise OperatorError(
        f"{path} is not an OSM file: it needs to be PBF, XML (also as .gz or .bz2) or o5m"
    )


def _refuse_marked(path: Path) -> None:
    """Raise OperatorError if the XML shows that it is not a complete and current map.

    The signs are objects marked as deleted by the JOSM editor, objects marked as invisible (which
    come from a history file), and an error message from the Overpass API.
    """
    with path.open("rb") as file, mmap(file.fileno(), 0, access=ACCESS_READ) as text:
        if re.search(rb"""\saction=["']delete["']""", text):
            raise OperatorError(
                f"{path} contains objects that were deleted in JOSM: upload or purge them there, "
                "and save the file again"
            )
        if re.search(rb"""\svisible=["']false["']""", text):
            raise _history(path)
        if re.search(rb"<remark>\s*runtime error", text[-2000:]):
            raise not_whole(path, EOFError("it ends with an error message from Overpass"))


def _history(path: Path) -> OperatorError:
    now = path.name.partition(".")[0] + "-now.osm.pbf"
    return OperatorError(
        f"{path} is a history file, which includes deleted objects. Extract the current map with "
        f"`osmium time-filter {path.name} -o {now}`"
    )


def not_whole(path: Path, error: Exception) -> OperatorError:
    """Return the error for a truncated or damaged file."""
    reason = " ".join(str(error).split())
    return OperatorError(f"{path} is not a whole OSM file, so download it again: {reason}")


def _refuse_country(path: Path, file: osmium.io.File) -> None:
    """Reject a map that is far too wide by sampling its first nodes, without reading it all."""
    nodes: Iterable[Any] = osmium.FileProcessor(file, osmium.osm.NODE)
    places = [(node.location.x, node.location.y) for node in islice(nodes, _SAMPLED_NODES)]
    if not places:
        return
    # Measure the extent between the 10 % and 90 % quantiles, because a city's file may include a
    # few distant nodes, such as those of a ferry route or a border.
    low, high = np.quantile(np.asarray(places) / 1e7, (0.1, 0.9), axis=0)
    wide = np.minimum(high - low, (360 - (high - low)[0], 180))
    if wide.max() > MOST_DEGREES:
        raise OperatorError(too_wide(path))


def too_wide(path: Path) -> str:
    """Return the error message for a map that is too wide, with advice."""
    return (
        f"{path} spans more than {MOST_DEGREES} degrees, which is too large for one city. Cut the "
        f"city out of it with `osmium extract --bbox WEST,SOUTH,EAST,NORTH {path.name} -o "
        "city.osm.pbf`"
    )
