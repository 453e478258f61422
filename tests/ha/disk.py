"""A small disk for PostgreSQL on one simulated host, which a test can fill up."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Host

# The disk counts as full once at most this many bytes are free, which is too little for PostgreSQL
# to continue.
_LEFT = 65536


@dataclass(frozen=True)
class Disk:
    """A file system image and its mount point."""

    image: Path
    mount: Path

    def attach(self, size: str = "3G") -> None:
        """Create and mount the sparse image. Call this before the host first starts."""
        self.mount.mkdir(parents=True, exist_ok=True)
        self.image.parent.mkdir(parents=True, exist_ok=True)
        _run("truncate", "-s", size, str(self.image))
        # Reserve no blocks for root.
        _run("mkfs.ext4", "-q", "-m", "0", str(self.image))
        _run("mount", "-o", "loop", str(self.image), str(self.mount))

    def detach(self) -> None:
        """Unmount the disk. Call this after the host has stopped."""
        if os.path.ismount(self.mount):
            _run("umount", str(self.mount))
        self.image.unlink(missing_ok=True)

    @property
    def free(self) -> int:
        """The free space in bytes."""
        found = os.statvfs(self.mount)
        return found.f_bavail * found.f_frsize

    @contextmanager
    def full(self) -> Iterator[None]:
        """Keep the disk full for the duration of the block."""
        filler = self.mount / "filler"
        try:
            with filler.open("ab") as stream:
                # Allocate only half of the free space at a time, because the file system needs some
                # of it for its own metadata.
                while (left := self.free) > _LEFT:
                    os.posix_fallocate(stream.fileno(), stream.seek(0, os.SEEK_END), left // 2)
            yield
        finally:
            filler.unlink(missing_ok=True)


def disk_of(cluster: Cluster, host: Host) -> Disk:
    """Return the disk of PostgreSQL on `host`."""
    return Disk(
        cluster.state.with_name(f"{cluster.inventory.name}-{host.name}.ext4"),
        cluster.place(host).data / "patroni",
    )


def _run(*words: str) -> None:
    done = subprocess.run(words, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{' '.join(words)}: {done.stderr}"
