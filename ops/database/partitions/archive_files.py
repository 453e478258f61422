"""Write, check and read the pg_dump files in the archive directory.

A file has a temporary name until the database records it, and is locked while it is being written.
Several databases may share the directory. The lock lets the cleanup distinguish a file that a
killed run left behind from a file that is still being written for another database.
"""

import fcntl
import hashlib
import os
import re
import subprocess
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

import psycopg

from common.settings import settings
from common.system import listings
from common.system.paths import HOME
from ops.database.partitions import client_programs
from ops.shared import maintenance
from ops.shared.errors import OperatorError

UNFINISHED = ".unfinished"
"""The suffix of a file that is being written."""
_BLOCK = 1 << 18
_NAME = re.compile(r'"(?:[^"]|"")+"|[\w$]+')

Line = tuple[str, tuple[str, ...], bytes]
"""A row read from a dump file: the table's name without its schema, the column names, and the row's
line in COPY format, with its newline.
"""


def folder() -> Path:
    """Return the archive directory, creating it with mode 0700 if it is missing."""
    path = HOME / settings().archive_directory
    try:
        path.mkdir(mode=0o700, parents=True, exist_ok=True)
    except OSError as error:
        raise OperatorError(
            f"the archive directory {path} cannot be created ({error.strerror}): check "
            "SAFEROUTE_ARCHIVE_DIRECTORY"
        ) from error
    if not os.access(path, os.W_OK | os.X_OK):
        raise OperatorError(
            f"the archive directory {path} cannot be written to: check its permissions"
        )
    return path


def require_space(needed: int) -> None:
    """Raise OperatorError if the archive directory has fewer than `needed` bytes free."""
    path = folder()
    status = os.statvfs(path)
    free = status.f_bavail * status.f_frsize
    if free < needed:
        raise OperatorError(
            f"the archive directory {path} has {free / 1e6:,.1f} MB free, and up to "
            f"{needed / 1e6:,.1f} MB are needed: free some space; nothing was changed"
        )


def dump(
    connection: psycopg.Connection, snapshot: str, tables: Sequence[str], name: str
) -> tuple[str, int]:
    """Dump these tables, as of an exported snapshot, to a file with the UNFINISHED suffix.

    The table names must already be quoted. Return the file's SHA-256 and size. The caller must then
    call `finish` or `discard` for the file.
    """
    path = folder() / (name + UNFINISHED)
    arguments = [
        # Use compression level 1: it takes half the time of the default level and only 7 % more
        # space (measured on a day's positions).
        *("--format=custom", "--compress=1", "--no-owner", "--no-privileges", "--no-password"),
        *("--snapshot", snapshot, "--lock-wait-timeout=10s"),
        *(f"--table={table}" for table in tables),
    ]
    total = hashlib.sha256()
    try:
        with (
            os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file,
            _output("pg_dump", arguments, _login(connection)) as stream,
        ):
            fcntl.flock(file, fcntl.LOCK_EX)
            # Pipe the dump through this process, so that pg_dump exits if we are killed.
            while block := stream.read(_BLOCK):
                total.update(block)
                file.write(block)
            file.flush()
            os.fsync(file.fileno())
            size = file.tell()
    except OSError as error:
        path.unlink(missing_ok=True)
        raise OperatorError(
            f"the archive {path} cannot be written: {error.strerror}; nothing was changed"
        ) from error
    except BaseException:
        path.unlink(missing_ok=True)
        raise
    return total.hexdigest(), size


def finish(name: str) -> None:
    """Durably rename an unfinished file to its final name."""
    path = folder() / name
    path.with_name(name + UNFINISHED).rename(path)
    _sync(path.parent)


def discard(name: str) -> None:
    """Remove a file, finished or not, if it exists."""
    path = folder() / name
    path.unlink(missing_ok=True)
    path.with_name(name + UNFINISHED).unlink(missing_ok=True)
    _sync(path.parent)


def unfinished() -> Iterator[str]:
    """Yield the names of files that a killed run left unfinished."""
    for path in listings.inside(folder(), "*" + UNFINISHED):
        with suppress(FileNotFoundError, BlockingIOError), path.open("rb") as file:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            yield path.name.removesuffix(UNFINISHED)


def digest(name: str) -> str:
    """Return the SHA-256 of a finished file."""
    path = folder() / name
    try:
        with path.open("rb") as file:
            return hashlib.file_digest(file, "sha256").hexdigest()
    except OSError as error:
        raise OperatorError(
            f"the archive {path} cannot be read: {error.strerror}. Check "
            "SAFEROUTE_ARCHIVE_DIRECTORY, or put the file back from a backup"
        ) from error


def lines(name: str, *, is_finished: bool = True) -> Iterator[Line]:
    """Yield every row of a dump file."""
    path = folder() / (name if is_finished else name + UNFINISHED)
    table, columns = "", None
    with _output("pg_restore", ["--data-only", "--file=-", str(path)], {}) as stream:
        for line in stream:
            if columns is None:
                if line.startswith(b"COPY "):
                    table, columns = _header(line.decode())
            elif line == b"\\.\n":
                columns = None
            else:
                yield table, columns, line


def _header(line: str) -> tuple[str, tuple[str, ...]]:
    """Return the table name and column names from a COPY statement in a dump.

    Such a line looks like `COPY core."the table" (a, "b c") FROM stdin;`.
    """
    _copy, _schema, table, *columns, _from, _stdin = (
        name[1:-1].replace('""', '"') if name.startswith('"') else name
        for name in _NAME.findall(line)
    )
    return table, tuple(columns)


def _login(connection: psycopg.Connection) -> dict[str, str]:
    """Return the PG* environment variables with which pg_dump logs in like `connection`.

    The environment is used because other users can see a password in command-line arguments.
    """
    info = connection.info
    return {
        **{f"PG{name.upper()}": value for name, value in settings().libpq_tls.items()},
        "PGHOST": info.host,
        "PGPORT": str(info.port),
        "PGUSER": info.user,
        "PGDATABASE": info.dbname,
        "PGPASSWORD": info.password,
        "PGAPPNAME": "saferoute archive",
        "PGOPTIONS": maintenance.OPTIONS,
    }


@contextmanager
def _output(program: str, arguments: Sequence[str], login: dict[str, str]) -> Iterator[IO[bytes]]:
    """Run a PostgreSQL client program and yield its output. Raises OperatorError if it fails."""
    with (
        tempfile.TemporaryFile() as messages,
        subprocess.Popen(
            [str(client_programs.newest().folder / program), *arguments],
            stdout=subprocess.PIPE,
            stderr=messages,
            env={**os.environ, **login},
        ) as process,
    ):
        assert process.stdout is not None
        try:
            yield process.stdout
            code = process.wait()
        finally:
            process.kill()
        if code:
            messages.seek(0)
            text = messages.read().decode(errors="replace").strip() or f"exit code {code}"
            raise OperatorError(f"{program} failed: {text.splitlines()[-1]}")


def _sync(directory: Path) -> None:
    """Sync a directory, so that a rename or deletion in it survives a power failure."""
    handle = os.open(directory, os.O_RDONLY)
    try:
        os.fsync(handle)
    finally:
        os.close(handle)
