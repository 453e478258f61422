"""Install the Node packages that tests use as third-party clients of the API."""

import fcntl
import os
import subprocess
from pathlib import Path

from common.system.paths import REPOSITORY


def node_modules() -> Path:
    """Run `npm ci` if the lock file has changed, and return the node_modules folder."""
    installed = REPOSITORY / "node_modules" / ".package-lock.json"
    locked = REPOSITORY / "package-lock.json"
    with locked.open() as lock:
        # Keep parallel test processes from installing at the same time.
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not installed.exists() or installed.stat().st_mtime < locked.stat().st_mtime:
            command = ("npm", "ci", "--no-audit", "--no-fund", "--ignore-scripts")
            subprocess.run(command, cwd=REPOSITORY, check=True, timeout=300)
            os.utime(installed)
    return installed.parent
