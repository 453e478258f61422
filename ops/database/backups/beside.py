"""A read-only copy of the database at an earlier moment, beside the live one."""

import json
import shutil
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from psycopg.conninfo import make_conninfo

from common.settings import settings
from ops.database.backups import recovery
from ops.database.backups.pgbackrest import ENVIRONMENT_OPTIONS, Repository
from ops.database.backups.recovery import Way
from ops.servers import passwords, ports, postgres, private
from ops.servers.folder_lock import locked
from ops.servers.postgres import Server
from ops.shared import logins
from ops.shared.errors import OperatorError
from ops.shared.progress import step

DISCARD = "saferoute restore --discard-copy"
_NAME = "copy-beside"
_HOSTS_CONFIG = Path("/etc/saferoute/pgbackrest.conf")
_PORTS = range(15500, 15520)
_ROLES = ("postgres", "saferoute_owner")
_HBA = f"host all {','.join(_ROLES)} 127.0.0.1/32 scram-sha-256\n"
# The backup's own settings would archive WAL, and take as much memory as the live server.
_SETTINGS = """\
listen_addresses = '127.0.0.1'
unix_socket_directories = ''
archive_mode = off
autovacuum = off
max_connections = 20
max_locks_per_transaction = 1024
max_wal_size = 256MB
lc_messages = 'C'
log_line_prefix = '%m [%p] %q%u@%d '
"""


@dataclass(frozen=True)
class Copy:
    """The copy's server, which may be stopped or unfinished, and its moment as it is printed."""

    server: Server
    moment: str
    lacks_wal: bool = False
    """Whether the replay has ended at an unreadable WAL file. Only `start` knows that."""

    @property
    def runs(self) -> bool:
        """Whether the copy is complete, and its server is up."""
        is_started = self.server.exists and (self.server.data / "postmaster.pid").exists()
        return is_started and ports.listens("127.0.0.1", self.server.port)

    @property
    def address(self) -> dict[str, str]:
        """The libpq options that lead to the copy instead of the primary."""
        where = {"host": "127.0.0.1", "port": str(self.server.port)}
        return where | {"target_session_attrs": "any", "sslmode": "disable"}

    @property
    def conninfo(self) -> str:
        """The connection string of `saferoute_owner`."""
        return make_conninfo(settings().owner_conninfo, **self.address)

    def update_passwords(self) -> None:
        """Restart a running copy with today's passwords, if they have changed since it was made."""
        todays = passwords.configured()
        where = make_conninfo(self.conninfo, dbname="postgres")
        if self.runs and not all(logins.signs_in(r, todays[r], where) for r in _ROLES):
            with step("Giving the copy the new passwords"):
                _reopen(self.server)

    def stop(self) -> None:
        """Stop the server if it runs."""
        with suppress(OperatorError):
            self.server.stop("immediate")

    def remove(self) -> None:
        """Stop the server, and delete its files."""
        self.server.forget()
        self.stop()
        shutil.rmtree(self.server.data, ignore_errors=True)
        self.server.log.unlink(missing_ok=True)
        self.server.data.with_suffix(".json").unlink(missing_ok=True)


def find(servers: Path | None = None) -> Copy | None:
    """Return the copy in this folder, by default beside this machine's database."""
    try:
        servers = servers or _servers()
        noted = json.loads((servers / f"{_NAME}.json").read_text())
    except OperatorError, OSError:
        return None
    return Copy(Server(servers / _NAME, noted["port"]), noted["moment"])


def has_old_data() -> bool:
    """Return whether this machine still keeps the data that a restore has set aside."""
    try:
        return any(_servers().glob("primary.before-*"))
    except OperatorError, OSError:
        return False


def _servers() -> Path:
    return Repository(settings().backup_config or _HOSTS_CONFIG).data.parent


def running() -> Copy:
    """Return the copy. Raise OperatorError if none runs on this machine."""
    if (copy := find()) and copy.runs:
        return copy
    raise OperatorError(
        "No copy is running here. Start one with `saferoute restore --to MOMENT --beside`."
    )


def start(repository: Repository, way: Way) -> Copy:
    """Restore a copy, in place of an earlier one. A failure leaves no files behind."""
    servers = repository.data.parent
    with locked(servers, "Another command is making a copy. Wait for it."):
        if earlier := find(servers):
            with step(f"Removing the copy of {earlier.moment}"):
                earlier.remove()
        recovery.require_room(servers, way)
        port = next(filter(ports.is_free, _PORTS), None)
        if port is None:
            raise OperatorError(f"The ports {_PORTS[0]} to {_PORTS[-1]} are all in use. Free one.")
        copy = Copy(Server(servers / _NAME, port), way.label)
        noted = json.dumps({"port": port, "moment": copy.moment})
        private.write(servers / f"{_NAME}.json", noted, mode=0o644)
        try:
            with step(f"Restoring {way.backup.label}"):
                recovery.fetch(repository, copy.server, way)
            with step("Replaying the WAL up to the requested time"):
                is_whole = _recover(copy.server, way)
        except BaseException:
            copy.remove()
            raise
    return replace(copy, lacks_wal=not is_whole)


def _recover(server: Server, way: Way) -> bool:
    """Replay the WAL with settings of its own, and open the copy. Return whether all was read."""
    automatic = server.data / "postgresql.auto.conf"
    lines = automatic.read_text().splitlines(keepends=True)
    target = "".join(line for line in lines if line.startswith(recovery.SETTINGS))
    # A hot standby would need limits, such as max_connections, as high as the primary's.
    private.write(automatic, f"{target}hot_standby = off\n", "postgres")
    private.write(server.data / "postgresql.conf", f"{_SETTINGS}port = {server.port}\n", "postgres")
    private.write(server.log, "", "postgres")
    server.admit(recovery.REPLAY_HBA)
    with suppress(OperatorError):  # The log has the reason, or the start only takes longer.
        postgres.run(
            "pg_ctl", "-D", server.data, "-l", server.log, "start", env=ENVIRONMENT_OPTIONS
        )
    is_whole = recovery.wait_until_recovered(
        server, way, server.log.read_text, lambda: _is_running(server)
    )
    private.write(automatic, "", "postgres")
    _reopen(server)
    server.adopt()
    return is_whole


def _reopen(server: Server) -> None:
    """Restart with today's passwords, as a standby without a primary, which nobody can write to."""
    postgres.run("pg_ctl", "-D", server.data, "-t", "3600", "stop")
    server.become_primary()
    passwords.set_offline(server, passwords.configured())
    server.admit(_HBA)
    server.become_standby()
    server.start()


def _is_running(server: Server) -> bool:
    try:
        postgres.run("pg_ctl", "-D", server.data, "status")
    except OperatorError:
        return False
    return True
