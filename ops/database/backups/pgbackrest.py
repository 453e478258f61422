"""Run pgBackRest, and read the contents of its repository."""

import contextlib
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psycopg

from common.settings import Settings, settings
from common.system import edited_files
from ops.servers import postgres as cluster
from ops.servers.folder_lock import locked
from ops.shared.errors import OperatorError

STANZA = "saferoute"
_SEGMENT = re.compile(r"/([0-9A-F]{24})-[0-9a-f]{40}[^/]*$")
_HISTORY = re.compile(r"/([0-9A-F]{8})\.history[^/]*$")
_EXIT_OTHER_SERVER = 28
"""pgBackRest's exit code if the repository belongs to another server, or to this server before a
PostgreSQL upgrade.
"""

ENVIRONMENT_OPTIONS = {
    key: value for key, value in os.environ.items() if key.startswith("PGBACKREST_")
}
"""pgBackRest options from the environment, such as the credentials for S3."""

Watch = Callable[[str], object]
"""A callback for each line of a command's output."""


@dataclass(frozen=True)
class Backup:
    """One backup in the repository."""

    label: str
    kind: str
    began: datetime
    ended: datetime
    database_bytes: int
    stored_bytes: int
    first_segment: str
    stop_lsn: int
    is_damaged: bool
    builds_on: tuple[str, ...] = ()
    start_lsn: int = 0
    annotations: Mapping[str, str] = field(default_factory=dict, compare=False)

    @property
    def timeline(self) -> int:
        """The server's timeline at the time of the backup."""
        return int(self.first_segment[:8], 16)


@dataclass(frozen=True)
class Database:
    """A database's system identifier, which its standbys and restores share, and major version."""

    identifier: int
    version: int


@dataclass(frozen=True)
class Stored:
    """A file in the WAL archive, and the time `at` which it was archived."""

    name: str
    path: str
    at: datetime
    size: int


@dataclass(frozen=True)
class Repository:
    """A pgBackRest repository, described by the configuration file `config`.

    `variables` are the environment variables with which pgBackRest connects to PostgreSQL.
    """

    config: Path
    variables: Mapping[str, str] = field(default_factory=dict, repr=False)
    inside: tuple[str, ...] = ()
    """A command prefix that runs pgBackRest inside a host of the simulated cluster. It is empty if
    pgBackRest runs directly on this machine.
    """

    def run(
        self,
        *arguments: str,
        watch: Watch | None = None,
        stdin: str | None = None,
        is_idle: bool = False,
    ) -> str:
        """Run pgBackRest as `postgres` and return its output.

        If `watch` is given, it is called with each line of output as the line arrives. With
        `is_idle`, pgBackRest gives way to others for the CPU and the disk.
        """
        if shutil.which("pgbackrest") is None:
            raise OperatorError("pgbackrest is not installed: run `deploy/local/packages.sh run`")
        as_user = cluster.postgres_user() if os.geteuid() == 0 and not self.inside else None
        switch = ("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--")
        begin = (*self.inside, *switch) if self.inside else ()
        if is_idle:
            begin = (*begin, "nice", "ionice", "--ignore", "--class=idle")
        lines = []
        with (
            tempfile.TemporaryFile("w+") as complaints,
            subprocess.Popen(
                [*begin, "pgbackrest", f"--config={self.config}", f"--stanza={STANZA}", *arguments],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=complaints,
                text=True,
                errors="replace",
                cwd="/",
                env={
                    "PATH": os.environ["PATH"],
                    "LANG": "C.UTF-8",
                    **ENVIRONMENT_OPTIONS,
                    **self.variables,
                },
                user=as_user,
                group=as_user,
                extra_groups=[] if as_user else None,
            ) as process,
        ):
            assert process.stdin is not None
            assert process.stdout is not None
            with contextlib.suppress(BrokenPipeError), process.stdin:
                process.stdin.write(stdin or "")
            for line in process.stdout:
                lines.append(line)
                if watch:
                    watch(line.rstrip())
            if process.wait():
                complaints.seek(0)
                raise BackupError(_reason(complaints.read().splitlines()), process.returncode)
        return "".join(lines)

    def prepare(self) -> None:
        """Create the stanza (pgBackRest's record of a database server) if it does not exist yet.

        Raises OperatorError if the repository holds the backups of another database. Taking it over
        would stop that database's WAL archiving, and later expire its backups.
        """
        try:
            self.run("stanza-create")
        except BackupError as error:
            if error.code != _EXIT_OTHER_SERVER:
                raise
            # pg_upgrade gives a database a new identifier, so a higher major version counts as the
            # same database. A known identifier means that such an upgrade was undone.
            is_upgraded = self.database().version > self.owners()[-1].version
            if self.has_backups() and not is_upgraded and not self.knows_database():
                raise OperatorError(
                    f"{self.location} holds the backups of another database, and was not changed: "
                    "send this server's backups to an empty path"
                ) from error
            self.run("stanza-upgrade")  # Older backups stay until they expire.

    def lock(self, *, waits: bool = False) -> contextlib.AbstractContextManager[None]:
        """Keep backups and changes of the passphrase apart, because both rewrite the index."""
        refusal = "A backup or a change of its passphrase is running. Wait until it has finished."
        return locked(self.config.parent, None if waits else refusal)

    @property
    def passphrase(self) -> str:
        """The passphrase that pgBackRest uses now."""
        return self._option("repo1-cipher-pass", "")

    @property
    def folder(self) -> Path | None:
        """The repository's folder, or None if it is in a remote store such as S3."""
        is_local = self._option("repo1-type", "posix") in ("posix", "cifs")
        is_local = is_local and not self._option("repo1-host", "")
        return Path(self._option("repo1-path")) if is_local else None

    @property
    def location(self) -> str:
        """The repository's name in messages."""
        return f"The backup folder {self.folder}" if self.folder else "The backup repository"

    @property
    def data(self) -> Path:
        """The data folder of this machine's server."""
        return Path(self._option("pg1-path"))

    def database(self) -> Database:
        """Identify the database in this machine's data folder. Its server need not be running."""
        # The system identifier is the first field of pg_control in every version of PostgreSQL.
        identifier = (self.data / "global" / "pg_control").read_bytes()[:8]
        version = int((self.data / "PG_VERSION").read_text())
        return Database(int.from_bytes(identifier, sys.byteorder), version)

    def owners(self) -> list[Database]:
        """Return the databases that have used the repository. The last one uses it now."""
        found = sorted(self._information().get("db", []), key=lambda entry: entry["id"])
        return [Database(entry["system-id"], int(entry["version"])) for entry in found]

    def knows_database(self) -> bool:
        """Return whether this machine's database uses the repository, or has used it before."""
        return self.database() in self.owners()

    def is_standby(self) -> bool:
        """Return whether this machine's server is a standby."""
        where = psycopg.conninfo.make_conninfo(
            settings().admin_conninfo,
            host=self.variables["PGHOST"],
            port=self._option("pg1-port"),
            target_session_attrs="any",
        )
        with psycopg.connect(where) as connection:
            return connection.execute("select pg_is_in_recovery()").fetchone() == (True,)

    def has_backups(self) -> bool:
        """Return whether there is any backup, even from before an upgrade of PostgreSQL."""
        return bool(self._information().get("backup"))

    def backups(self) -> list[Backup]:
        """Return the completed backups, oldest first.

        Offline backups and those from before an upgrade of PostgreSQL are left out, because today's
        WAL does not continue them.
        """
        known = self._information()
        newest = max((entry["id"] for entry in known.get("db", [])), default=None)
        online = [entry for entry in known.get("backup", []) if entry["archive"]["start"]]
        found = [_backup(entry) for entry in online if entry["database"]["id"] == newest]
        return sorted(found, key=lambda each: each.ended)

    def segments(self) -> list[Stored]:
        """Return the archived WAL segments."""
        return list(self._archived(_SEGMENT))

    def histories(self) -> dict[int, tuple[datetime, str]]:
        """Map each timeline number to the time its history file was archived and the file's text.

        Timeline 1 is left out, because it has no history file.
        """
        return {
            int(each.name, 16): (each.at, self.run("repo-get", each.path))
            for each in self._archived(_HISTORY)
        }

    def _option(self, name: str, default: str | None = None) -> str:
        """Return an option of pgBackRest. The environment overrides the configuration file."""
        if given := ENVIRONMENT_OPTIONS.get(f"PGBACKREST_{name.upper().replace('-', '_')}"):
            return given
        try:
            found = re.search(rf"^{name}=(.*)$", edited_files.read_text(self.config), re.MULTILINE)
        except OSError as error:
            raise OperatorError(f"{self.config} cannot be read: {error.strerror}") from error
        if found:
            return found[1].strip()
        if default is None:
            raise OperatorError(f"the backup configuration {self.config} lacks {name}: add it")
        return default

    def _archived(self, pattern: re.Pattern[str]) -> Iterable[Stored]:
        archives = self._information().get("archive", [])
        if not archives:
            return
        folder = f"archive/{STANZA}/{archives[-1]['id']}"
        listing = json.loads(self.run("repo-ls", "--output=json", "--recurse", folder) or "{}")
        for name, entry in listing.items():
            if entry["type"] == "file" and (found := pattern.search(f"/{name}")):
                yield Stored(found[1], f"{folder}/{name}", _time(entry["time"]), entry["size"])

    def _information(self) -> dict[str, Any]:
        said = self.run("info", "--output=json")
        if re.search(r"CryptoError|FormatError", said):
            raise OperatorError(
                f"{self.location} does not open with this passphrase: it holds the backups of "
                "another server, or SAFEROUTE_BACKUP_PASSPHRASE has changed"
            )
        try:
            found = json.loads(said)
        except ValueError as error:
            raise OperatorError(
                "cannot list the backups, because `pgbackrest info` returned invalid JSON: check "
                f"{self.config}"
            ) from error
        (stanza,) = found or [{}]
        return dict(stanza)


class BackupError(OperatorError):
    """pgBackRest failed with the exit code `code`."""

    def __init__(self, message: str, code: int) -> None:
        super().__init__(message)
        self.code = code


def open_repository() -> Repository:
    """Return the configured repository. Raises OperatorError if there is none."""
    values = settings()
    if values.backup_config is None:
        raise OperatorError(
            "no backups are set up here: set SAFEROUTE_BACKUP_CONFIG to pgBackRest's "
            "configuration file. On a single machine, install pgBackRest and run `saferoute "
            "stack up`"
        )
    variables = {"PGHOST": own_address(values)}
    if values.admin_password is not None:
        # Pass the password in the environment, because other users can read a command's arguments.
        variables["PGPASSWORD"] = values.admin_password.get_secret_value()
    return Repository(values.backup_config, variables)


def own_address(values: Settings) -> str:
    """Return this machine's address among the database hosts.

    pgBackRest must connect to the local server, because it reads that server's files.
    """
    for host, _ in values.hosts:
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind((host, 0))
            return host
    raise OperatorError(
        f"none of SAFEROUTE_DATABASE_HOSTS ({values.database_hosts}) is this machine: run the "
        "backup on a database host"
    )


def lsn(text: str) -> int:
    """Convert a WAL position (LSN) such as "0/5000100" to an integer."""
    high, _, low = text.partition("/")
    return (int(high, 16) << 32) + int(low, 16)


def _backup(entry: Mapping[str, Any]) -> Backup:
    return Backup(
        label=entry["label"],
        kind={"full": "full", "diff": "differential", "incr": "incremental"}[entry["type"]],
        began=_time(entry["timestamp"]["start"]),
        # pgBackRest truncates the stop time to whole seconds. Add a second, so that `ended` is
        # never earlier than the real end of the backup.
        ended=_time(entry["timestamp"]["stop"] + 1),
        database_bytes=entry["info"]["size"],
        stored_bytes=entry["info"]["repository"]["delta"],
        first_segment=entry["archive"]["start"],
        stop_lsn=lsn(entry["lsn"]["stop"]),
        is_damaged=bool(entry["error"]),
        builds_on=tuple(entry["reference"] or ()),
        start_lsn=lsn(entry["lsn"]["start"]),
        annotations=entry.get("annotation") or {},
    )


def _time(seconds: int) -> datetime:
    return datetime.fromtimestamp(seconds, UTC)


def _reason(lines: list[str]) -> str:
    """Extract the first error message from pgBackRest's log, without its time and code."""
    for number, line in enumerate(lines):
        if found := re.search(r"ERROR: \[\d+\]: (.*)", line):
            more = lines[number + 1].strip() if number + 1 < len(lines) else ""
            if more.startswith("***"):  # Omit the next lines, which dump the whole HTTP request.
                return f"pgbackrest: {found[1].removesuffix(':')}"
            is_cut = found[1].endswith(":") and more
            return f"pgbackrest: {found[1]}{' ' + more if is_cut else ''}"
    return f"pgbackrest failed: {lines[-1].strip() if lines else 'no output'}"
