"""Create and run a PostgreSQL primary and its standbys, for local installations and the tests.

PostgreSQL refuses to run as root. If we are root, its programs run as the user `postgres`.
"""

import getpass
import hashlib
import os
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from ops.errors import OperatorError
from ops.servers import private, programs

MINIMUM_VERSION = 15
SYSTEM_STATE = Path("/var/lib/saferoute")
"""The fallback location for the servers' data. It is used if the user `postgres` cannot enter the
local installation's folder.
"""
HBA = """\
# Written by saferoute. Passwords everywhere; nothing listens beyond loopback.
# Analysts, whatever their logins, have a standby of their own.
local all         +analyst              reject
host  all         +analyst 127.0.0.1/32 reject
local all         all                   scram-sha-256
host  all         all      127.0.0.1/32 scram-sha-256
host  replication replicator 127.0.0.1/32 scram-sha-256
"""
"""The pg_hba.conf of the primary and of the API's standbys."""
HBA_WITH_ANALYSTS = "".join(line for line in HBA.splitlines(True) if "nalyst" not in line)
"""A pg_hba.conf that also admits analysts, for installations that have no separate standby for
analysts.
"""


def postgres_user() -> str:
    """Return the system user that runs PostgreSQL: the current one, or `postgres` for root."""
    return "postgres" if os.geteuid() == 0 else getpass.getuser()


def servers_folder(folder: Path) -> Path:
    """Return the folder in which a local installation keeps its PostgreSQL data.

    `folder` is the installation's own folder. The result is inside it if the user `postgres` has
    access to it, and otherwise inside `SYSTEM_STATE`.
    """
    if _postgres_reaches(folder):
        return folder / "servers"
    return SYSTEM_STATE / hashlib.sha256(str(folder).encode()).hexdigest()[:12]


def make_parent(servers: Path) -> None:
    """Create the folder `SYSTEM_STATE`, if the servers' data are to be kept in it."""
    if servers.parent == SYSTEM_STATE:
        SYSTEM_STATE.mkdir(exist_ok=True)
        # Set the mode explicitly, so that the user `postgres` has access whatever the umask.
        SYSTEM_STATE.chmod(0o755)


def _postgres_reaches(folder: Path) -> bool:
    if os.geteuid() != 0:
        return True
    check = subprocess.run(
        ["test", "-x", folder], user="postgres", group="postgres", extra_groups=[], check=False
    )
    return check.returncode == 0


def bin_directory() -> Path:
    """Return the bin folder of the newest installed PostgreSQL (15 or later)."""
    found = [
        (int(path.parent.name), path)
        for path in Path("/usr/lib/postgresql").glob("*/bin")
        if path.parent.name.isdigit() and (path / "initdb").exists()
    ]
    usable = [path for version, path in sorted(found) if version >= MINIMUM_VERSION]
    if not usable:
        raise OperatorError(f"PostgreSQL {MINIMUM_VERSION} or newer is not installed")
    return usable[-1]


def run(program: str, *arguments: str | Path, env: Mapping[str, str] | None = None) -> str:
    """Run a PostgreSQL program (as `postgres` if we are root), and return its standard output."""
    return programs.run(
        [bin_directory() / program, *arguments],
        f"{program} failed",
        user="postgres",
        env={"PATH": os.environ["PATH"], "LANG": "C.UTF-8", **(env or {})},
    )


@dataclass(frozen=True)
class Server:
    """One PostgreSQL server on loopback: its data folder, its port, its log file."""

    data: Path
    port: int

    @property
    def log(self) -> Path:
        """The server's log file, beside its data."""
        return self.data.with_suffix(".log")

    @property
    def exists(self) -> bool:
        """Whether the data folder is completely initialised."""
        return self._mark.exists()

    @property
    def is_standby(self) -> bool:
        """Whether the server is configured as a standby."""
        return self._signal.exists()

    @property
    def _signal(self) -> Path:
        return self.data / "standby.signal"

    @property
    def _mark(self) -> Path:
        """The file that marks the data folder as complete.

        It lies outside the data folder, so that pg_basebackup does not copy it.
        """
        return self.data.with_suffix(".ready")

    def create_primary(self, password: str, options: Mapping[str, str], hba: str = HBA) -> None:
        """Run initdb with UTF-8 and this password for `postgres`, then write the configuration."""
        self._empty()
        secret = self.data.with_suffix(".password")
        private.write(secret, password, "postgres")
        try:
            run(
                "initdb",
                *("-D", self.data, "-U", "postgres", "--pwfile", secret),
                *("--auth=scram-sha-256", "--encoding=UTF8", "--locale=C.UTF-8"),
            )
        finally:
            secret.unlink()
        self.configure(options)
        self.admit(hba)
        self._mark.touch()

    def create_standby(
        self,
        primary: "Server",
        password: str,
        name: str,
        options: Mapping[str, str],
        hba: str = HBA,
    ) -> None:
        """Copy the primary with pg_basebackup, creating a replication slot for streaming.

        `password` is that of the role `replicator`. A superuser must not be used here, because the
        password is stored in the standby's settings.
        """
        self._empty()
        run(
            "pg_basebackup",
            *("-h", "127.0.0.1", "-p", str(primary.port), "-U", "replicator"),
            *("-D", self.data, "-X", "stream", "-c", "fast", "-C", "-S", name),
            env={"PGPASSWORD": password},
        )
        self.become_standby()
        self.configure({**options, **following(primary, password, name)})
        self.admit(hba)  # Overwrite the pg_hba.conf that was copied from the primary.
        self._mark.touch()

    def adopt(self) -> None:
        """Declare the data folder complete, after a restore has filled it."""
        self._mark.touch()

    def forget(self) -> None:
        """Mark the data folder as incomplete, so that the next start recreates it."""
        self._mark.unlink(missing_ok=True)

    def become_standby(self) -> None:
        """Make the server start as a standby from now on."""
        private.write(self._signal, "", "postgres")

    def configure(self, options: Mapping[str, str]) -> bool:
        """Write the settings, which apply from the next start. Return whether they changed."""
        fixed = {
            "port": str(self.port),
            "listen_addresses": "127.0.0.1",
            "unix_socket_directories": "",
        }
        lines = [f"{name} = '{value}'\n" for name, value in {**fixed, **options}.items()]
        main = self.data / "postgresql.conf"
        include = "include 'saferoute.conf'\n"
        if include not in main.read_text():
            with main.open("a") as stream:
                stream.write(include)
        self._remove_auto_upstream()
        return private.write(self.data / "saferoute.conf", "".join(lines), "postgres")

    def _remove_auto_upstream(self) -> None:
        """Remove the replication settings that `pg_basebackup -R` wrote to postgresql.auto.conf.

        They would override `primary_conninfo` and `primary_slot_name` in saferoute.conf.
        """
        path = self.data / "postgresql.auto.conf"
        lines = path.read_text().splitlines(keepends=True)
        kept = [line for line in lines if not line.startswith(("primary_conninfo", "primary_slot"))]
        private.write(path, "".join(kept), "postgres")

    def admit(self, hba: str) -> bool:
        """Write pg_hba.conf, which applies after a reload. Return whether it changed."""
        return private.write(self.data / "pg_hba.conf", hba, "postgres")

    def reload(self) -> None:
        """Make the running server reload its configuration files."""
        run("pg_ctl", "-D", self.data, "reload")

    def start(self) -> None:
        """Start the server in the background, and wait until it accepts connections."""
        run("pg_ctl", "-D", self.data, "-l", self.log, "-w", "start")

    def stop(self, mode: str = "fast") -> None:
        """Stop the server, and wait until it has exited."""
        run("pg_ctl", "-D", self.data, "-m", mode, "-w", "stop")

    def _empty(self) -> None:
        """Remove any existing data, and create a parent folder that PostgreSQL can write to."""
        self._mark.unlink(missing_ok=True)
        if self.data.exists():
            shutil.rmtree(self.data)
        self.data.parent.mkdir(parents=True, exist_ok=True)
        if os.geteuid() == 0:
            shutil.chown(self.data.parent, "postgres", "postgres")


def following(primary: Server, password: str, name: str) -> dict[str, str]:
    """Return the settings that make a standby stream from `primary`.

    `name` becomes the standby's application name and the name of its replication slot.
    """
    where = f"host=127.0.0.1 port={primary.port} user=replicator password={password}"
    return {
        "primary_conninfo": f"{where} application_name={name}",
        "primary_slot_name": name,
    }
