"""A Debian release in a temporary chroot.

Commands inside it have their own mount, process and IPC namespaces. They die with this process,
even if it is killed, so nothing stays mounted or running on the host.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from platform import freedesktop_os_release

CACHE = Path("/var/cache/saferoute-matrix")
PACKAGES = ("", "-postgis-3", "-pgrouting", "-partman", "-pgtap", "-plpgsql-check")
PYTHON = f"python{sys.version_info.major}.{sys.version_info.minor}"
_PREFIX = "saferoute-matrix-"
_ISOLATED = (
    *("setpriv", "--pdeathsig", "KILL", "--"),
    *("unshare", "--mount", "--pid", "--ipc", "--fork", "--kill-child"),
)
_INSTALL = ("apt-get", "install", "--yes", "--quiet=2", "--no-install-recommends")


class NotAvailableError(Exception):
    """The release cannot be installed or tested. The message names the step that failed."""


@dataclass(frozen=True)
class Chroot:
    """A release's root folder, and a package cache that is kept between runs."""

    root: Path
    cache: Path

    def command(self, *arguments: str) -> list[str]:
        """Return the command line that runs `arguments` in the chroot as root."""
        return [*_ISOLATED, f"--root={self.root}", "--mount-proc", "--wd=/", "--", *arguments]

    def run(self, *arguments: str) -> str:
        """Run a command in the chroot as root, and return its standard output."""
        return _run(self.command(*arguments), arguments[0])

    def unpack(self, suite: str, mirror: str) -> None:
        """Install a minimal system of this release, and a copy of this machine's Python."""
        self.cache.mkdir(parents=True, exist_ok=True)
        _run(
            [
                *(*_ISOLATED, "--", "debootstrap", "--variant=minbase"),
                *(f"--cache-dir={self.cache}", suite, str(self.root), mirror),
            ],
            "debootstrap",
        )
        self._copy_python()

    def _copy_python(self) -> None:
        prefix = Path(sys.base_prefix)
        if prefix == Path("/usr"):
            raise NotAvailableError("a system's own Python cannot be copied: use another build")
        shutil.copytree(prefix, self.root / prefix.relative_to("/"), True, dirs_exist_ok=True)
        if not (link := self.root / "usr/local/bin" / PYTHON).exists():
            link.symlink_to(prefix / "bin" / PYTHON)

    def add(self, *packages: str) -> None:
        """Install Debian packages without starting their services."""
        self._write(
            "etc/postgresql-common/createcluster.d/matrix.conf", "create_main_cluster = 0\n"
        )
        self._write("usr/sbin/policy-rc.d", "#!/bin/sh\nexit 101\n").chmod(0o755)
        archives = self.root / "var/cache/apt/archives"
        for package in self.cache.glob("*.deb"):
            shutil.copy(package, archives)
        self.run(*_INSTALL, *packages)
        self.run("apt-get", "autoclean", "--quiet=2")
        for package in archives.glob("*.deb"):
            shutil.copy(package, self.cache)

    def _write(self, name: str, text: str) -> Path:
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path


def mirror() -> str:
    """Return the Debian mirror that apt uses on this machine."""
    listed = subprocess.run(
        ["apt-get", "indextargets", "--format", "$(REPO_URI) $(RELEASE)", "Created-By: Packages"],
        capture_output=True,
        text=True,
        check=True,
    )
    system = freedesktop_os_release()
    names = (system.get("VERSION_CODENAME"), "stable", "testing", "unstable", "sid")
    for address, suite in (line.split() for line in listed.stdout.splitlines()):
        if system["ID"] == "debian" and suite in names:
            return address
    raise NotAvailableError("apt uses no Debian mirror on this machine")


@contextmanager
def chroot(suite: str) -> Iterator[Chroot]:
    """Yield a temporary chroot folder. Folders left by killed runs are deleted first."""
    _remove_stale()
    folder = Path(tempfile.mkdtemp(prefix=f"{_PREFIX}{os.getpid()}-"))
    try:
        yield Chroot(folder / suite, CACHE / suite)
    finally:
        shutil.rmtree(folder)


def _remove_stale() -> None:
    for folder in Path(tempfile.gettempdir()).glob(f"{_PREFIX}*"):
        owner = folder.name.removeprefix(_PREFIX).partition("-")[0]
        if not Path("/proc", owner).exists():
            shutil.rmtree(folder)


def _run(command: list[str], name: str) -> str:
    environment = {
        "PATH": "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "LANG": "C.UTF-8",
        "DEBIAN_FRONTEND": "noninteractive",
    }
    process = subprocess.run(
        command, capture_output=True, text=True, check=False, env=environment, errors="replace"
    )
    if process.returncode:
        lines = (process.stderr + process.stdout).strip().splitlines()
        errors = [
            line for line in lines if line.startswith(("E:", "ERROR:", "dpkg: error"))
        ] or lines
        raise NotAvailableError(f"{name} failed: {errors[0] if errors else process.returncode}")
    return process.stdout
