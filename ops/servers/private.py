"""Write configuration files atomically, by default readable only by their owner."""

import os
import shutil
from pathlib import Path
from stat import S_IMODE


def create(path: Path, text: str, owner: str) -> None:
    """Create a file for the operator to edit, unless it exists already."""
    if not path.exists():
        write(path, text, owner, 0o640)


def write(path: Path, text: str, owner: str | None = None, mode: int = 0o600) -> bool:
    """Replace a file atomically, and return whether it changed.

    If we are root and `owner` is given, the file gets that user and group.
    """
    if path.exists() and S_IMODE(path.stat().st_mode) == mode and path.read_text() == text:
        return False
    draft = path.with_name(f".{path.name}")
    draft.unlink(missing_ok=True)
    draft.touch(mode=0o600)
    draft.write_text(text)
    if owner and os.geteuid() == 0:
        shutil.chown(draft, owner, owner)
    draft.chmod(mode)
    draft.replace(path)
    return True
