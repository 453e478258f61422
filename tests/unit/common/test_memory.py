"""The memory that a process may count on."""

import math

import pytest

from common.system.memory import free_memory, total_memory

MACHINE = {"proc/meminfo": "MemTotal: 9000 kB\nMemAvailable: 8000 kB\n"}
VERSION_1 = {
    "proc/self/cgroup": "5:cpu:/\n4:memory:/box/worker\n",
    "sys/fs/cgroup/memory/box/memory.limit_in_bytes": "5000",
    "sys/fs/cgroup/memory/box/memory.stat": "total_rss 2500\ntotal_cache 2400\ntotal_shmem 500\n",
}
VERSION_2 = {
    "proc/self/cgroup": "0::/box/worker\n",
    "sys/fs/cgroup/box/memory.max": "5000",
    "sys/fs/cgroup/box/memory.stat": "anon 2500\nfile 2400\nshmem 500\n",
}


def write(root, files):
    for name, text in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)


@pytest.mark.parametrize("groups", [VERSION_1, VERSION_2])
def test_a_container_has_its_limit_less_what_cannot_be_dropped(tmp_path, groups):
    write(tmp_path, MACHINE | groups)
    assert (total_memory(tmp_path), free_memory(tmp_path)) == (5000, 2000)


def test_without_a_limit_the_machine_counts(tmp_path):
    assert free_memory(tmp_path) == math.inf
    write(tmp_path, MACHINE | VERSION_2 | {"sys/fs/cgroup/box/memory.max": "max"})
    assert free_memory(tmp_path) == 8_192_000
    assert total_memory(tmp_path) > 100e6
