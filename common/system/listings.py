"""Look for files without taking an error for their absence.

`Path.glob` and `Path.exists` hide every error. To them, a failing disk, a closed folder or a lack
of file descriptors looks like a deletion.
"""

from pathlib import Path


def exists(path: Path) -> bool:
    """Return whether the path exists. Raise OSError if that cannot be found out."""
    try:
        path.stat()
    except FileNotFoundError, NotADirectoryError:
        return False
    return True


def inside(folder: Path, pattern: str) -> list[Path]:
    """Return a folder's matching entries in order, or none if it is missing. Raises OSError."""
    entries = folder.iterdir() if exists(folder) else ()
    return sorted(path for path in entries if path.match(pattern))


def below(folder: Path, pattern: str) -> list[Path]:
    """Return the matching files of a folder and its subfolders in order. Raises OSError."""
    levels = folder.walk(on_error=_raise) if exists(folder) else ()
    files = (parent / name for parent, _, names in levels for name in names)
    return sorted(path for path in files if path.match(pattern))


def _raise(error: OSError) -> None:
    raise error
