"""Find the crime files at the given paths."""

import re
from collections.abc import Sequence
from pathlib import Path

from ops.loading.files import sources
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source
from ops.loading.files.sources import Sought, Unreadable

# Next to a table, a .txt file is usually documentation.
_CRIME_FILES = Sought("crime file", ("csv|tsv|tab|xls[xmb]?|ods|geojson|shp|gpkg|zip", "txt"))
# Downloads from data.police.uk also hold outcomes and stop-and-search records.
_NOT_CRIMES = re.compile(r"\d{4}-\d\d-.+-(outcomes|stop-and-search)\.csv", re.IGNORECASE)


def find(paths: Sequence[Path]) -> tuple[list[Source], list[str]]:
    """Return the result of `survey`, but raise FileError if anything in it is unreadable."""
    found, left_out = survey(paths)
    return [sources.readable(file) for file in found], left_out


def survey(paths: Sequence[Path]) -> tuple[list[Source | Unreadable], list[str]]:
    """Return the files to import, and the names of those that are skipped.

    Raises FileError if all of them are skipped.
    """
    found = sources.survey(paths, _CRIME_FILES)
    if len(found) == 1:
        return found, []
    crimes = [file for file in found if not _NOT_CRIMES.fullmatch(file.name)]
    left_out = [file.name for file in found if _NOT_CRIMES.fullmatch(file.name)]
    if not crimes:
        raise FileError(f"there are no street crimes in {', '.join(left_out)[:300]}")
    return crimes, left_out
