"""`make test-matrix`: run the tests on every supported version of PostgreSQL and pg_partman.

Each version comes from the Debian release that ships it, unpacked into a temporary chroot. The
suite `sql` starts a server in the chroot and runs `tests/sql` against it from the host. The suite
`partitions` runs the maintenance tests and the PgBouncer test entirely inside the chroot, with
that release's programs. The results are written to docs/reference/versions.md.
"""

import argparse
import os
import re
import secrets
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from shutil import which
from typing import NoReturn

import psycopg

from tests.matrix.chroot import PACKAGES, Chroot, NotAvailableError, chroot, mirror
from tests.matrix.suites import (
    REPOSITORY,
    add_clone,
    add_python,
    pgbouncer_version,
    run_partitions,
    run_sql,
)
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS

PAGE = REPOSITORY / "docs" / "reference" / "versions.md"
RELEASES = {15: "bookworm", 17: "trixie", 18: "sid"}
EXTENSIONS = ("pg_partman", "postgis", "pgrouting", "pgtap", "plpgsql_check")
SUITES = {"sql": "## SQL suites", "partitions": "## Maintenance and PgBouncer"}
TOOLS = ("debootstrap", "unshare", "setpriv")


@dataclass(frozen=True)
class Outcome:
    """The result of one suite on one version: a row in versions.md."""

    major: int
    suite: str
    versions: Sequence[str]
    result: str
    is_good: bool

    @property
    def row(self) -> str:
        release = f"Debian {RELEASES[self.major]}"
        cells = [str(self.major), release, *self.versions, f"{datetime.now(UTC):%F}", self.result]
        return f"| {' | '.join(cells)} |"


def main() -> int:
    """Test each version in turn. Return 1 if any suite failed or could not run."""
    parser = argparse.ArgumentParser(prog="make test-matrix", description=__doc__)
    parser.add_argument("majors", nargs="*", type=int, metavar="PG", help="15, 17, 18; default all")
    parser.add_argument("--mirror", help="Debian mirror; default the one that apt uses here")
    parser.add_argument("--suites", choices=SUITES, help="default both")
    arguments = parser.parse_args()
    majors = arguments.majors or list(RELEASES)
    _check_prerequisites(majors)
    try:
        source = arguments.mirror or mirror()
    except NotAvailableError as error:
        _stop(f"{error}: name one with MIRROR=http://...")
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    suites = [arguments.suites] if arguments.suites else list(SUITES)
    outcomes = [outcome for major in majors for outcome in _run_version(major, source, suites)]
    _record(outcomes)
    return 0 if all(outcome.is_good for outcome in outcomes) else 1


def _check_prerequisites(majors: Sequence[int]) -> None:
    unknown = [major for major in majors if major not in RELEASES]
    if unknown:
        _stop(f"PG={unknown[0]} is not in the matrix; there are {', '.join(map(str, RELEASES))}")
    if os.geteuid() != 0:
        _stop("test-matrix unpacks Debian releases and enters them: run it as root")
    missing = [tool for tool in TOOLS if which(tool) is None]
    if missing:
        _stop(f"{missing[0]} is missing: deploy/local/packages.sh bench adds it")


def _run_version(major: int, source: str, suites: Sequence[str]) -> list[Outcome]:
    try:
        with chroot(RELEASES[major]) as system:
            with _step(major, f"unpack Debian {RELEASES[major]}"):
                system.unpack(RELEASES[major], source)
            with _step(major, f"add PostgreSQL {major} and its extensions"):
                system.add(*(f"postgresql-{major}{name}" for name in PACKAGES))
            return [_run_suite(system, major, suite) for suite in suites]
    except NotAvailableError as error:
        return [_not_run(major, suite, error) for suite in suites]


def _run_suite(system: Chroot, major: int, suite: str) -> Outcome:
    try:
        with _server(system, major) as conninfo:
            versions = _versions(conninfo)
            if suite == "sql":
                with _step(major, "run tests/sql"):
                    tally = run_sql(conninfo)
        if suite == "partitions":
            with _step(major, "add Python and the clone"):
                python = add_python(system)
                add_clone(system)
            versions = [*versions[:2], pgbouncer_version(system), python]
            with _step(major, "run the maintenance and PgBouncer tests"):
                tally = run_partitions(system)
    except (NotAvailableError, psycopg.Error) as error:
        return _not_run(major, suite, error)
    _print_progress(major, str(tally))
    return Outcome(major, suite, versions, str(tally), tally.is_good)


def _not_run(major: int, suite: str, error: Exception) -> Outcome:
    result = f"not run: {str(error).splitlines()[0]}"
    _print_progress(major, result)
    columns = len(EXTENSIONS) + 1 if suite == "sql" else 4
    return Outcome(major, suite, [""] * columns, result, False)


@contextmanager
def _step(major: int, what: str) -> Iterator[None]:
    began = time.monotonic()
    _print_progress(major, f"{what} ...")
    yield
    _print_progress(major, f"{what}: {time.monotonic() - began:.0f} s")


@contextmanager
def _server(system: Chroot, major: int) -> Iterator[str]:
    """Start a server in the chroot on a free port. Yield the superuser's connection string."""
    password = secrets.token_urlsafe(16)
    port = free_port()
    programs = f"/usr/lib/postgresql/{major}/bin"
    data = f"/var/lib/postgresql/matrix-{port}"
    secret = system.root / "var/lib/postgresql/password"
    secret.touch(mode=0o600)
    secret.write_text(password)
    as_postgres = ("runuser", "-u", "postgres", "--")
    system.run("chown", "postgres:", "/var/lib/postgresql/password")
    system.run(
        *(*as_postgres, f"{programs}/initdb", "-D", data, "-U", "postgres"),
        *("--pwfile=/var/lib/postgresql/password", "--auth=scram-sha-256"),
        *("--encoding=UTF8", "--locale=C.UTF-8"),
    )
    options = {
        **OPTIONS,
        "port": str(port),
        "listen_addresses": "127.0.0.1",
        "unix_socket_directories": "",
    }
    settings = [f"--{name}={value}" for name, value in options.items()]
    log = system.root.with_suffix(".log")
    with log.open("w") as stream:
        server = subprocess.Popen(
            system.command(*as_postgres, f"{programs}/postgres", "-D", data, *settings),
            stdout=stream,
            stderr=stream,
        )
    try:
        conninfo = f"host=127.0.0.1 port={port} user=postgres password={password} dbname=postgres"
        _wait(server, conninfo, log)
        yield conninfo
    finally:
        server.kill()  # This also kills every other process in the chroot.
        server.wait()


def _wait(server: subprocess.Popen[bytes], conninfo: str, log: Path) -> None:
    deadline = time.monotonic() + 60
    while True:
        try:
            psycopg.connect(conninfo).close()
            return
        except psycopg.OperationalError as error:
            if server.poll() is not None or time.monotonic() > deadline:
                lines = log.read_text().splitlines() or [str(error)]
                raise NotAvailableError(f"the server did not start: {lines[-1]}") from error
            time.sleep(0.1)


def _versions(conninfo: str) -> list[str]:
    """Return the version of the server, then the packaged version of each extension."""
    with psycopg.connect(conninfo) as connection:
        server = connection.execute("show server_version").fetchone()[0].split()[0]
        found = dict(
            connection.execute(
                "select name, default_version from pg_available_extensions where name = any(%s)",
                [list(EXTENSIONS)],
            ).fetchall()
        )
    return [server, *(found.get(name, "none") for name in EXTENSIONS)]


def _record(outcomes: Sequence[Outcome]) -> None:
    """Replace each outcome's row in versions.md, which is found by suite and major version."""
    lines = PAGE.read_text().splitlines()
    for outcome in outcomes:
        start = lines.index(SUITES[outcome.suite])
        row = re.compile(rf"\| {outcome.major} ")
        at = next(n for n, line in enumerate(lines) if n > start and row.match(line))
        lines[at] = outcome.row
    PAGE.write_text("\n".join(lines) + "\n")
    print(f"saferoute: wrote {PAGE.relative_to(REPOSITORY)}")


def _print_progress(major: int, text: str) -> None:
    print(f"saferoute: PostgreSQL {major}: {text}", flush=True)


def _stop(message: str) -> NoReturn:
    print(f"saferoute: {message}", file=sys.stderr)
    sys.exit(2)


if __name__ == "__main__":
    sys.exit(main())
