"""Find pg_dump and pg_restore, also on a host that has no PostgreSQL server installed."""

import re
import shutil
from pathlib import Path
from typing import NamedTuple

from ops.servers import programs
from ops.shared.errors import OperatorError

DEBIAN = Path("/usr/lib/postgresql")


class Client(NamedTuple):
    """A folder with PostgreSQL's client programs, and their major version."""

    major: int
    folder: Path


def newest() -> Client:
    """Return the newest pg_dump's version and folder, from Debian's packages or from PATH."""
    found = [
        Client(int(path.parents[1].name), path.parent)
        for path in DEBIAN.glob("*/bin/pg_dump")
        if path.parents[1].name.isdigit()
    ]
    on_path = shutil.which("pg_dump")
    # Skip Debian's /usr/bin/pg_dump: it is only a wrapper for the versions found above.
    if on_path and Path(on_path).resolve().name != "pg_wrapper":
        version = re.search(
            r"\d+", programs.run([on_path, "--version"], "`pg_dump --version` failed")
        )
        if version:
            found.append(Client(int(version[0]), Path(on_path).parent))
    if not found:
        raise OperatorError(
            "pg_dump is not installed: install the Debian package postgresql-client"
        )
    return max(found)
