"""Keep two commands from doing the same work in a folder."""

import fcntl
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ops.shared.errors import OperatorError


@contextmanager
def locked(folder: Path, refusal: str | None) -> Iterator[None]:
    """Lock a folder. If it is locked, raise OperatorError(refusal), or wait if that is None."""
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX | (fcntl.LOCK_NB if refusal else 0))
        except BlockingIOError:
            raise OperatorError(refusal) from None
        yield
    finally:
        os.close(descriptor)
