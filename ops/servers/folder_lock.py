"""Keep two commands from doing the same work in a folder."""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ops.shared.errors import OperatorError


@contextmanager
def locked(folder: Path, refusal: str) -> Iterator[None]:
    """Lock a folder. Raise OperatorError(refusal) if another process has locked it."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise OperatorError(refusal) from None
        yield
    finally:
        os.close(descriptor)
