"""Identify the machine and the commit of a measurement."""

import os
import subprocess
from pathlib import Path

from common.system.paths import REPOSITORY

UNKNOWN = "unknown"


def machine() -> str:
    """Describe this machine by its cores, processor and memory."""
    lines = Path("/proc/cpuinfo").read_text().splitlines()
    names = (line.partition(":")[2].strip() for line in lines if line.startswith("model name"))
    memory = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") / 2**30
    return f"{os.cpu_count()} cores, {next(names, UNKNOWN)}, {memory:.0f} GB"


def commit() -> str:
    """Return the hash of the checked-out commit, or `unknown` if git cannot provide it.

    A `+` is appended if `api/`, `common/` or `sql/` has uncommitted changes.
    """
    try:
        head = git("rev-parse", "--short=12", "HEAD")
        changed = git("status", "--porcelain", "--untracked-files=no", "--", "api", "common", "sql")
    except OSError, subprocess.CalledProcessError:
        return UNKNOWN
    return head + ("+" if changed else "")


def git(*arguments: str) -> str:
    """Run git in this clone and return its output. Raise CalledProcessError if it fails."""
    return subprocess.run(
        ["git", "-C", str(REPOSITORY), *arguments], capture_output=True, text=True, check=True
    ).stdout.strip()
