"""Size PostgreSQL and Redis for the memory and disk of their machine."""

import math
import os
import shutil
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from common.system.memory import total_memory

_MB = 2**20
_PLATFORM_MB = 1024
"""The memory that is set aside for the API, the workers, the route engine and the system."""
MOST_WAL_MB = 4096


@dataclass(frozen=True)
class Machine:
    """A machine's memory and the size of the disk that holds its data, in MiB, and its cores."""

    memory_mb: int
    disk_mb: int
    cores: int = 2

    @property
    def shared(self) -> Machine:
        """The part of the machine that PostgreSQL may count on if it is somebody's workstation."""
        return Machine(min(self.memory_mb, 4096), min(self.disk_mb, 48 * 1024))

    def postgres(self, servers: int = 1) -> dict[str, str]:
        """Return the settings of each of this many PostgreSQL servers on the machine."""
        usable = max(self.memory_mb - _PLATFORM_MB, 0)
        sizes = {
            "shared_buffers": _rounded(usable // 4 // servers, 128, 32 * 1024),
            # The servers share the kernel's cache, and the planner only takes this as a hint.
            "effective_cache_size": _rounded(usable * 2 // 3, 512, usable),
            "maintenance_work_mem": _rounded(usable // 16 // servers, 64, 1024),
            "max_wal_size": _rounded(self.disk_mb // 16 // servers, 256, MOST_WAL_MB),
            # A standby that falls further behind than this is rebuilt from a new copy.
            "max_slot_wal_keep_size": self.retained_wal_mb,
        }
        return {name: f"{size}MB" for name, size in sizes.items()}

    @property
    def retained_wal_mb(self) -> int:
        """The most WAL that is kept for a disconnected standby or a failing archive, so that
        neither can fill the disk.
        """
        return _rounded(self.disk_mb // 8, 512, MOST_WAL_MB)

    def redis(self, parts: int = 1) -> dict[str, str]:
        """Return the settings of a Redis node that gets one of `parts` of an eighth of the memory.

        The limit is only a ceiling: Redis allocates no more than its keys need.
        """
        return {"maxmemory": f"{max(self.memory_mb // 8 // parts, 64)}mb"}


def this_machine(data: Path) -> Machine:
    """Measure this machine, with the disk on which the folder `data` is or will be.

    Free memory and free space are ignored, because the settings would change with every start.
    """
    existing = next(path for path in (data, *data.parents) if os.access(path, os.F_OK))
    return Machine(total_memory() // _MB, shutil.disk_usage(existing).total // _MB, _cores())


def _cores() -> int:
    """Return the cores that this process may use, within the CPU quota of its container."""
    cores = len(os.sched_getaffinity(0))
    with suppress(OSError, ValueError):  # Without a quota, the file is absent or begins with "max".
        quota, period = map(int, Path("/sys/fs/cgroup/cpu.max").read_text().split())
        return min(cores, math.ceil(quota / period))
    return cores


def _rounded(size: int, least: int, most: int) -> int:
    """Limit a size, and round it down to a multiple of 64 MiB.

    Rounding keeps a kernel update, which changes the usable memory a little, from changing it.
    """
    return max(min(size, most) // 64 * 64, least)
