"""Data files that are not in the repository. SAFEROUTE_SHARED names their folder."""

import os
from pathlib import Path

import pytest

from common.system.paths import REPOSITORY
from tests.support.skips import require_mark, skip_outside_ci

SHARED = Path(os.environ.get("SAFEROUTE_SHARED", REPOSITORY.parent / "shared"))


def shared(relative: str) -> Path:
    """Return the path of a data file, or skip the test if it is missing.

    In CI, a file that is missing from an existing folder fails the test instead.
    """
    require_mark()
    if not SHARED.exists():
        pytest.skip(f"real data and release dumps need the folder {SHARED}")
    path = SHARED / relative
    if not path.exists():
        skip_outside_ci(f"{path} does not exist (SAFEROUTE_SHARED names the folder)")
    return path
