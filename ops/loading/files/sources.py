"""Find the files to import at the given paths, including those in folders and ZIP archives."""

import re
import sys
import zipfile
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import cast

from common.system import listings
from ops.loading.files import workbooks
from ops.loading.files.contents import most_unpacked, naming_damage
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source, companions

_METHODS = {zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA}
_ENCRYPTED = 1


@dataclass(frozen=True)
class Sought:
    """The files that a command takes from a folder or an archive."""

    noun: str
    """The name for such a file in error messages."""
    suffixes: Sequence[str]
    """Patterns such as `csv|tsv`. The first one that matches any file is used."""


@dataclass(frozen=True)
class Unreadable:
    """An archive, a member of one or a folder that cannot be imported, and the reason."""

    name: str
    error: FileError


def survey(paths: Sequence[Path], sought: Sought) -> list[Source | Unreadable]:
    """Return the files in the order given, and sorted by name within a folder or archive."""
    return list(dict.fromkeys(file for path in paths for file in _files_of(path, sought)))


def readable(file: Source | Unreadable) -> Source:
    """Return the file, or raise the FileError that says why it cannot be read."""
    if isinstance(file, Unreadable):
        raise file.error
    return file


def _files_of(path: Path, sought: Sought) -> Iterator[Source | Unreadable]:
    try:
        with naming_damage(path.name):
            if path.is_dir():
                files = (each for each in listings.below(path, "*") if each.is_file())
                inside = {str(each.relative_to(path)): each for each in files}
                for name in _sought_names(inside, path.name, sought):
                    yield from _files_of(inside[name], sought)
            elif _is_archive(path):
                yield from _members(path, sought)
            else:
                yield path
    except FileError as error:
        yield Unreadable(path.name, error)


def _members(path: Path, sought: Sought) -> Iterator[Source | Unreadable]:
    archive = zipfile.ZipFile(path)
    names = [name for name in archive.namelist() if not name.endswith("/")]
    for name in _sought_names(names, path.name, sought):
        member = zipfile.Path(archive, name)
        try:
            for part in (member, *companions(member).values()):
                _refuse_unreadable(archive.getinfo(cast("zipfile.Path", part).at), path.name)
        except FileError as error:
            yield Unreadable(member.name, error)
        else:
            yield member


def _is_archive(path: Path) -> bool:
    with path.open("rb") as stream:
        is_packed = stream.read(4).startswith(workbooks.ZIP)
        stream.seek(0)
        return is_packed and not workbooks.is_workbook(stream, sys.maxsize)


def _sought_names(names: Iterable[str], holder: str, sought: Sought) -> list[str]:
    """Return the names of the sought files, sorted so that "2" comes before "10".

    Hidden files are skipped. If there is only one file, it is returned whatever its suffix. Raises
    FileError if there is no candidate.
    """
    seen = [name for name in names if not re.search(r"(^|[/\\])(\.|__MACOSX)", name)]
    for suffixes in sought.suffixes:
        kind = re.compile(rf"\.({suffixes})(\.(gz|bz2|xz))?$", re.IGNORECASE)
        if tables := list(filter(kind.search, seen)):
            return sorted(tables, key=_natural_sort_key)
    if len(seen) == 1:
        return seen
    found = ", ".join(seen)[:300] or "no files"
    raise FileError(f"{holder} holds no {sought.noun}; it has {found}")


def _natural_sort_key(name: str) -> list[tuple[int, str]]:
    return [(int(part or 0), text) for text, part in re.findall(r"(\D*)(\d*)", name)]


def _refuse_unreadable(member: zipfile.ZipInfo, archive: str) -> None:
    name = f"{member.filename} in {archive}"
    if member.flag_bits & _ENCRYPTED:
        raise FileError(f"{name} is protected by a password: unpack it first")
    if member.compress_type not in _METHODS:
        raise FileError(f"{name} uses an unsupported compression method: unpack it first")
    if member.file_size > most_unpacked(member.compress_size):
        raise FileError(
            f"{name} expands to {member.file_size / 1e9:,.1f} GB, which is suspiciously large: if "
            "you trust it, unpack it first"
        )
