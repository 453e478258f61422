"""Write configuration files atomically, by default readable only by their owner."""

import os
import shutil
from pathlib import Path
from stat import S_IMODE

from common.system import edited_files


def create(path: Path, text: str, owner: str) -> None:
    """Create a file for the operator to edit, unless it exists already.

    An existing file loses its byte order mark, which PostgreSQL and Redis would reject.
    """
    if not path.exists():
        write(path, text, owner, 0o640)
    elif path.read_bytes().startswith(edited_files.BYTE_ORDER_MARKS):
        edited = edited_files.read_text(path, "surrogateescape")
        write(path.resolve(), edited, owner, S_IMODE(path.stat().st_mode))


def write(path: Path, text: str, owner: str | None = None, mode: int = 0o600) -> bool:
    """Replace a file atomically, and return whether it changed.

    If we are root and `owner` is given, the file gets that user and group.
    """
    data = text.encode(errors="surrogateescape")  # An operator's comment may not be UTF-8.
    if path.exists() and S_IMODE(path.stat().st_mode) == mode and path.read_bytes() == data:
        return False
    draft = path.with_name(f".{path.name}")
    draft.unlink(missing_ok=True)
    draft.touch(mode=0o600)
    draft.write_bytes(data)
    if owner and os.geteuid() == 0:
        shutil.chown(draft, owner, owner)
    draft.chmod(mode)
    draft.replace(path)
    return True
