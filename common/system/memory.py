"""Measure the memory of this machine or container.

A container sees the memory of its whole host, and only its control groups say how much it may use.
"""

import math
import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path, PurePosixPath


def total_memory(root: Path = Path("/")) -> int:
    """Return the bytes of physical memory, or the limit of a control group if that is lower."""
    physical = os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    return min([physical, *memory_limits(root)])


def memory_limits(root: Path) -> Iterator[int]:
    """Yield the limits, in bytes, of this process's control group and of its ancestors."""
    return (limit for limit, _ in _control_groups(root))


def free_memory(root: Path = Path("/")) -> float:
    """Return the bytes that the machine and our control groups have left, or infinity if unknown.

    Cached files count as free, because the kernel drops them before it kills a process.
    """
    available = 1024 * _figures(root / "proc/meminfo").get("MemAvailable:", math.inf)
    return max(0, min([available, *(limit - used for limit, used in _control_groups(root))]))


def _control_groups(root: Path) -> Iterator[tuple[int, int]]:
    """Yield the limit and the bytes in use of this process's control group and of its ancestors."""
    mount = root / "sys/fs/cgroup"
    for line in _lines(root / "proc/self/cgroup"):
        _, controllers, name = line.split(":", 2)
        if not controllers:
            top, limit, kinds = mount, "memory.max", ("anon", "shmem")
        elif "memory" in controllers.split(","):  # Version 1 of control groups.
            top, limit = mount / "memory", "memory.limit_in_bytes"
            kinds = ("total_rss", "total_shmem")
        else:
            continue
        group = PurePosixPath(name.lstrip("/"))
        for folder in (top / each for each in (group, *group.parents)):
            figures = _figures(folder / "memory.stat")
            # Without a limit, its file is absent or says "max".
            with suppress(OSError, ValueError):
                yield int((folder / limit).read_text()), sum(figures.get(kind, 0) for kind in kinds)


def _figures(file: Path) -> dict[str, int]:
    return {words[0]: int(words[1]) for words in map(str.split, _lines(file))}


def _lines(file: Path) -> list[str]:
    try:
        return file.read_text().splitlines()
    except OSError:
        return []
