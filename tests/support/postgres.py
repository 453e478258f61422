"""The tests' PostgreSQL server, its template database, and connection helpers."""

import fcntl
import hashlib
import hmac
import os
import secrets
import shutil
import subprocess
import sys
from base64 import b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import psycopg
import pytest
from psycopg import sql
from pytest_postgresql.executors import NoopExecutor
from pytest_postgresql.janitor import DatabaseJanitor

from common.system.paths import REPOSITORY
from ops.database.schema import sources
from ops.servers.postgres import Server
from tests.support.ports import free_port
from tests.support.waiting import wait_for

# Durability is turned off for speed, because the test cluster is thrown away.
OPTIONS = {
    "fsync": "off",
    "full_page_writes": "off",
    "shared_buffers": "128MB",
    "max_connections": "100",
    "max_locks_per_transaction": "512",
    "max_wal_senders": "8",
    "hot_standby_feedback": "on",
    "jit": "off",  # Production turns JIT off too.
    "shared_preload_libraries": "postgis-3",  # Otherwise each session would load it again.
    "max_wal_size": "256MB",
    "wal_init_zero": "off",
}


GIVEN_SERVER = os.environ.get("SAFEROUTE_TEST_SERVER")
RUN_FOLDER = "PYTEST_RUN_FOLDER"
"""The environment variable with the folder that all processes of a test run share."""
TEMPLATE = "saferoute_tmpl"
"""The database in which the schema and pgTAP are installed."""
KEPT = Path(sys.prefix, "test-template")
"""The folder in which the server with `TEMPLATE` is kept between test runs."""


@dataclass(frozen=True)
class Primary:
    """The running primary, with the attributes that pytest-postgresql expects of an executor."""

    server: Server
    password: str
    host: str = "127.0.0.1"
    user: str = "postgres"
    options: str = ""
    maintenance_dbname: str = "postgres"
    template_dbname: None = None

    @property
    def port(self) -> int:
        return self.server.port

    def conninfo(self, dbname: str) -> str:
        return (
            f"host={self.host} port={self.port} user={self.user} "
            f"password={self.password} dbname={dbname}"
        )

    def let_in(self, role: str) -> None:
        """Give a role the superuser's password, stored so that a login takes little time."""
        name, verifier = sql.Identifier(role), quick_verifier(self.password)
        with psycopg.connect(self.conninfo("postgres")) as connection:
            connection.execute(sql.SQL("alter role {} password {}").format(name, verifier))

    @contextmanager
    def copy(self, template: NoopExecutor | str, dbname: str) -> Iterator[None]:
        """Create the database `dbname` as a copy of `template`, and drop it when the `with` block
        ends.

        The source database must have no open sessions. The `file_copy` strategy is used because the
        default strategy, which copies through the WAL, costs twice as much and repeats that cost on
        the standby.
        """
        like = template if isinstance(template, str) else template.template_dbname
        name, source = sql.Identifier(dbname), sql.Identifier(like)
        with psycopg.connect(self.conninfo("postgres"), autocommit=True) as connection:
            statement = "create database {} template {} strategy file_copy"
            connection.execute(sql.SQL(statement).format(name, source))
            try:
                yield
            finally:
                connection.execute(sql.SQL("drop database if exists {} with (force)").format(name))


@contextmanager
def standby_of(primary: Primary) -> Iterator[Primary]:
    """Run a standby that streams from `primary` until the `with` block ends."""
    if GIVEN_SERVER:
        pytest.skip("the server of SAFEROUTE_TEST_SERVER gets no standby")
    server = Server(primary.server.data.with_name("standby"), free_port())
    primary.let_in("replicator")
    server.create_standby(primary.server, primary.password, "standby", OPTIONS)
    server.start()
    try:
        yield Primary(server, primary.password)
    finally:
        server.stop("immediate")
        shutil.rmtree(server.data)
        drop = """select pg_drop_replication_slot(slot_name) from pg_replication_slots
            where slot_name = 'standby' and not active"""
        with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
            wait_for(lambda: connection.execute(drop).rowcount, "an unused replication slot")


def wait_for_replay(primary: Primary, standby: Primary) -> None:
    """Return once the standby has replayed all that the primary has written so far."""
    with (
        psycopg.connect(primary.conninfo("postgres"), autocommit=True) as writer,
        psycopg.connect(standby.conninfo("postgres"), autocommit=True) as reader,
    ):
        lsn = writer.execute("select pg_current_wal_flush_lsn()").fetchone()[0]
        query = "select pg_last_wal_replay_lsn() >= %s::pg_lsn"
        wait_for(
            lambda: reader.execute(query, [lsn]).fetchone()[0],
            f"{lsn} replayed by the standby",
            pause_s=0.01,
        )


def installed_server(data: Path) -> tuple[Primary, datetime]:
    """Create a stopped PostgreSQL server in `data` that contains the database `TEMPLATE`.

    Return the server and the time at which its schema was installed. Installing takes seconds, so
    every caller gets a copy of one data directory, which is kept until its sources change.
    """
    kept = KEPT / _digest_of_template()
    password = kept / "password"
    with KEPT.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not password.exists():
            shutil.rmtree(KEPT, ignore_errors=True)
            kept.mkdir(mode=0o700, parents=True)
            # The user postgres may be unable to reach the folder of the kept copy.
            made = Path(os.environ[RUN_FOLDER], f"installed-{kept.name}")
            secret = secrets.token_urlsafe(16)
            _make_installed_server(Primary(Server(made, free_port()), secret))
            subprocess.run(["mv", made, kept / "data"], check=True)
            password.write_text(secret)
        installed_at = datetime.fromtimestamp(password.stat().st_mtime, UTC)
        return Primary(copied_server(kept / "data", data), password.read_text()), installed_at


def _digest_of_template() -> str:
    """Return a digest of everything that decides what a new template contains.

    That includes the hour, because the template holds the time of its installation, and tests
    expect a new installation.
    """
    code = (
        *REPOSITORY.glob("ops/database/schema/*.py"),
        *REPOSITORY.glob("ops/servers/postgres*.py"),
        *REPOSITORY.glob("migrations/*.sql"),
        *REPOSITORY.glob("tests/sql/helpers/*.sql"),
        Path(__file__),
    )
    facts = (
        [(source.name, source.digest) for source in sources.files()],
        [(path.name, path.read_bytes()) for path in sorted(code)],
        os.geteuid(),
        datetime.now(UTC).strftime("%F %H"),
    )
    return hashlib.sha256(repr(facts).encode()).hexdigest()[:16]


def copied_server(made: Path, data: Path) -> Server:
    """Copy the data directory of a stopped server, and give the copy its own port."""
    data.parent.mkdir(parents=True, exist_ok=True)
    if os.geteuid() == 0:
        # The server must be able to write its log into the parent folder.
        shutil.chown(data.parent, "postgres", "postgres")
    subprocess.run(["cp", "-a", made, data], check=True)
    server = Server(data, free_port())
    server.configure(OPTIONS)
    return server


def _make_installed_server(primary: Primary) -> None:
    primary.server.create_primary(primary.password, OPTIONS)
    primary.server.start()
    janitor = template_of(primary)
    janitor.init()
    janitor.load(install)
    primary.let_in("postgres")
    primary.server.stop()


def quick_verifier(password: str) -> str:
    """Return a SCRAM verifier with one round instead of 4,096, as tests log in very often."""
    key = hashlib.pbkdf2_hmac("sha256", password.encode(), b"salt", 1)
    client, server = (hmac.digest(key, name, "sha256") for name in (b"Client Key", b"Server Key"))
    parts = (b"salt", hashlib.sha256(client).digest(), server)
    return "SCRAM-SHA-256$1:{}${}:{}".format(*(b64encode(part).decode() for part in parts))


def template_of(primary: Primary) -> DatabaseJanitor:
    """Return pytest-postgresql's `DatabaseJanitor`, which creates and drops `TEMPLATE`."""
    return DatabaseJanitor(
        user=primary.user,
        host=primary.host,
        port=primary.port,
        password=primary.password,
        dbname=TEMPLATE,
        as_template=True,
    )


def copy_of(template: str) -> Callable[..., Iterator[psycopg.Connection]]:
    """Return a pytest fixture that copies a template database and connects to the copy as the
    superuser.

    `template` is the name of the fixture that provides the template database.
    """

    @pytest.fixture
    def copied(primary: Primary, request: pytest.FixtureRequest) -> Iterator[psycopg.Connection]:
        found = request.getfixturevalue(template)
        with primary.copy(found, found.dbname):
            connection = psycopg.connect(primary.conninfo(found.dbname))
            yield connection
            connection.close()

    return copied


def conninfo(connection: psycopg.Connection) -> str:
    """Return the connection string for another session like this one."""
    return f"{connection.info.dsn} password={connection.info.password}"


def owners_conninfo(connection: psycopg.Connection) -> str:
    """Return a connection string for the same database that switches to the role `saferoute_owner`,
    which imports run as.
    """
    return f"{conninfo(connection)} options='-c role=saferoute_owner'"


def conninfo_of(where: dict[str, str]) -> str:
    """Build a connection string from the arguments that pytest-postgresql passes to a loader."""
    keys = ("host", "port", "user", "password", "dbname")
    return psycopg.conninfo.make_conninfo(**{key: where[key] for key in keys})


def install(**where: str) -> None:
    """Install the schema and pgTAP's helpers into a template database."""
    conninfo = conninfo_of(where)
    sources.install(conninfo)
    with psycopg.connect(conninfo) as connection:
        connection.execute("create extension pgtap")
        connection.execute("create extension plpgsql_check")
        for helpers in sorted((REPOSITORY / "tests" / "sql" / "helpers").glob("*.sql")):
            connection.execute(helpers.read_bytes())
        connection.commit()
        connection.autocommit = True
        # Give every copy frozen catalogs with statistics. The platform's tables stay untouched,
        # because statistics of empty tables would change their query plans.
        catalogs = "select string_agg(tablename, ',') from pg_tables where schemaname = %s"
        (names,) = connection.execute(catalogs, ["pg_catalog"]).fetchone()
        connection.execute(f"vacuum (freeze, analyze) {names}")
