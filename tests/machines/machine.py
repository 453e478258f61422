"""Debian machines in containers, each with its own systemd and network address."""

import contextlib
import os
import shutil
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import psutil

_START_S = 60
_INSIDE = {
    "HOME": "/root",
    "LANG": "C.UTF-8",
    "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    # Let pip trust the same certificate authorities as the host, in case the host is behind a
    # proxy.
    "PIP_CERT": "/etc/ssl/certs/ca-certificates.crt",
}


@dataclass
class Machine:
    """A container whose root file system is the folder `root`."""

    name: str
    root: Path
    options: tuple[str, ...] = ()
    """Extra options for systemd-nspawn."""
    _container: subprocess.Popen[bytes] | None = field(default=None, repr=False)

    def boot(self) -> None:
        """Start the machine, and wait until systemd has started all enabled units."""
        # If the host has no systemd, nspawn cannot create a unit for the container.
        alone = () if Path("/run/systemd/system").exists() else ("--keep-unit",)
        with self.root.with_suffix(".console").open("wb") as console:
            self._container = subprocess.Popen(
                [
                    *("systemd-nspawn", "--quiet", "--boot", "--register=no", *alone),
                    *("--directory", str(self.root), "--machine", self.name),
                    *("--resolv-conf=off", "--timezone=off", "--link-journal=no"),
                    *("--console=read-only", *self.options),
                ],
                stdin=subprocess.DEVNULL,
                stdout=console,
                stderr=console,
            )
        self.run("until systemctl is-system-running --wait; do sleep 0.2; done", _START_S)

    def run(self, script: str, seconds: float = 60) -> str:
        """Run a bash script as root and return its output. The test fails at the first error."""
        assert self._container is not None, f"{self.name} is off"
        done = subprocess.run(
            [
                *("nsenter", "--target", str(self._init()), "--all", "--wdns=/root"),
                *("env", "-i", *(f"{key}={value}" for key, value in _INSIDE.items())),
                *("timeout", str(seconds), "bash", "-euo", "pipefail", "-c", script),
            ],
            capture_output=True,
            text=True,
            check=False,
        )
        told = f"{script}\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
        assert done.returncode == 0, f"{self.name}, exit code {done.returncode}: {told}"
        return done.stdout

    def lose_power(self) -> None:
        """Kill all of the machine's processes at once."""
        if self._container is not None:
            psutil.Process(self._init()).kill()
            self._container.wait()
            self._container = None

    def _init(self) -> int:
        """Wait for the container's systemd to start, and return its process id."""
        assert self._container is not None
        while True:
            assert self._container.poll() is None, self.root.with_suffix(".console").read_text()
            for child in psutil.Process(self._container.pid).children():
                with contextlib.suppress(psutil.NoSuchProcess):
                    if child.name() == "systemd":
                        return child.pid
            time.sleep(0.05)


@contextmanager
def copies(base: Path, folder: Path, names: list[str]) -> Iterator[dict[str, Path]]:
    """Yield one copy-on-write disk per name, each based on `base`."""
    found = {name: folder / name for name in names}
    try:
        for disk in found.values():
            copy(base, disk)
        yield found
    finally:
        for disk in found.values():
            if os.path.ismount(disk):
                subprocess.run(["umount", "--lazy", str(disk)], check=True)


def copy(base: Path, disk: Path) -> None:
    """Mount a fresh overlay of `base` at `disk`, discarding any earlier one."""
    if os.path.ismount(disk):
        subprocess.run(["umount", str(disk)], check=True)
    own = [disk.with_suffix(f".{part}") for part in ("written", "work")]
    for path in (disk, *own):
        shutil.rmtree(path, ignore_errors=True)
        path.mkdir()
    layers = f"lowerdir={base},upperdir={own[0]},workdir={own[1]}"
    subprocess.run(["mount", "-t", "overlay", "overlay", "-o", layers, str(disk)], check=True)
    (disk / "etc" / "hostname").write_text(f"{disk.name}\n")
    (disk / "etc" / "machine-id").write_text("")
