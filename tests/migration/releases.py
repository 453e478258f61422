"""Servers that hold the database of an earlier release.

A release comes from the git history: its own code installs its schema and imports a small town.
If the shared folder has a dump of the release, with real cities and much more history in it, the
tests use that as well. Each database gets its own server, because roles belong to the server.
"""

import json
import os
import secrets
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any
from uuid import uuid4

import psycopg
import pytest

from common.system.paths import REPOSITORY
from ops.servers.postgres import Server, run
from tests.migration.dump import psql
from tests.support import named_town
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS, RUN_FOLDER, Primary, copied_server
from tests.support.shared import SHARED, shared
from tests.support.skips import require_mark
from tests.support.thorough import IS_THOROUGH

RELEASES = {
    # Maps each release's commit to the Python import statements that load its schema installer and
    # its street importer. The oldest release comes first.
    "266efe9": "from ops.schema import install; from ops.osm import load",
    "6ff6b81": "from ops.schema.sources import install; from ops.streets.command import load",
    "9f1e343": "from ops.schema.sources import install; from ops.streets.command import load",
    "a8386df": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "42625d8": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "e823ca4": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "66827cb": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "350fa0c": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "a4834f4": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
    "39500b9": "from ops.database.schema.sources import install; "
    "from ops.loading.streets.command import load",
}
PREVIOUS = list(RELEASES)[-1]
OLDER = list(RELEASES)[-2]
"""The newest release whose programs must stop for an upgrade."""
DUMPS = [f"{release}.dump" for release in RELEASES]
REBUILT = list(RELEASES) if IS_THOROUGH or not SHARED.exists() else [*list(RELEASES)[:3], PREVIOUS]
"""The releases that are installed from the git history, besides the dump that each one has.

Some tests need rows that only the three oldest can be given.
"""
DATABASE = "saferoute"

WALKER = "00000000-0000-4000-8000-0000000000aa"
ALERT = "00000000-0000-4000-8000-0000000000a1"
"""The id of WALKER's open alert in databases built from the git history, not from a dump."""
START = {"lon": named_town.WEST, "lat": named_town.SOUTH}


def code_of(release: str) -> Path:
    """Unpack a release from the git history and return its folder. Skip without a history."""
    require_mark()
    return _unpacked(release)


@cache
def _unpacked(release: str) -> Path:
    archive = subprocess.run(
        ["git", "archive", release], cwd=REPOSITORY, capture_output=True, check=False
    )
    if archive.returncode:
        if not _has_whole_history():
            pytest.skip("upgrades from earlier releases need the whole git history")
        pytest.fail(
            f"The migration tests need commit {release}, which is not in the git history: "
            f"{archive.stderr.decode().strip()}",
            pytrace=False,
        )
    folder = Path(os.environ[RUN_FOLDER], f"{release}-{os.getpid()}")
    folder.mkdir()
    subprocess.run(["tar", "-x", "-C", folder], input=archive.stdout, check=True)
    return folder


def _has_whole_history() -> bool:
    """Return False in a shallow clone and in a source archive."""
    if not (REPOSITORY / ".git").exists():
        return False
    question = ["git", "rev-parse", "--is-shallow-repository"]
    return subprocess.check_output(question, cwd=REPOSITORY, text=True).strip() == "false"


def environment() -> dict[str, str]:
    """Return an environment in which a release reads none of the developer's settings."""
    return {
        "PATH": os.environ["PATH"],
        # Lets the next test run find and kill any processes that this one leaves behind.
        RUN_FOLDER: os.environ[RUN_FOLDER],
        "SAFEROUTE_ENV_FILE": "/nonexistent",
    }


@contextmanager
def server_of(name: str, data: Path) -> Iterator[Primary]:
    """Run a server whose DATABASE is that of a release. `name` is one of RELEASES or DUMPS."""
    # Skip the test before a server is made, whose folder would be in the way of the next test.
    source = shared(f"released/{name}") if name in DUMPS else code_of(name)
    with _copy_of(_previous_server() if name == PREVIOUS else _empty_server(), data) as primary:
        if name in DUMPS:
            _restore(primary, source)
        elif name != PREVIOUS:
            _install(primary, name)
        yield primary


@contextmanager
def _copy_of(stopped: Primary, data: Path, stop: str = "immediate") -> Iterator[Primary]:
    primary = Primary(copied_server(stopped.server.data, data), stopped.password)
    primary.server.start()
    try:
        yield primary
    finally:
        primary.server.stop(stop)


@cache
def _empty_server() -> Primary:
    data = Path(os.environ[RUN_FOLDER], f"releases-{os.getpid()}", "empty")
    primary = Primary(Server(data, free_port()), secrets.token_urlsafe(16))
    primary.server.create_primary(primary.password, OPTIONS)
    return primary


@cache
def _previous_server() -> Primary:
    """Install the previous release once, because several tests need it."""
    empty = _empty_server()
    with _copy_of(empty, empty.server.data.with_name(PREVIOUS), "fast") as primary:
        _install(primary, PREVIOUS)
    return primary


def call(connection: psycopg.Connection, user: str, text: str, *arguments: object) -> Any:
    """Call a function as this signed-in user, and return its result."""
    claims = json.dumps({"role": "authenticated", "sub": user})
    with connection.transaction():
        connection.execute("select set_config('request.jwt.claims', %s, true)", [claims])
        connection.execute("set local role authenticated")
        row = connection.execute(f"select {text}", arguments).fetchone()
        connection.execute("reset role")
    assert row is not None
    return row[0]


def _restore(primary: Primary, dump: Path) -> None:
    """Restore the roles, then the database with its own privileges and settings."""
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
        result = psql(connection, shared(f"released/{dump.stem}.roles.sql"), stops=False)
    assert result.stderr.count("ERROR") == 1, "only the role postgres exists already"
    where = ("-h", primary.host, "-p", str(primary.port), "-U", primary.user, "-d", "postgres")
    password = {"PGPASSWORD": primary.password}
    run("pg_restore", "--exit-on-error", "--create", *where, str(dump), env=password)


def _install(primary: Primary, release: str) -> None:
    """Let the release install itself, then store a town, a watched walk and an open alert."""
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
        connection.execute(f"create database {DATABASE}")
    folder, conninfo = code_of(release), primary.conninfo(DATABASE)
    program = (
        f"{RELEASES[release]}; import os, pathlib; where = os.environ['CONNINFO']; install(where); "
        f"load(where, pathlib.Path('{named_town.write(folder).name}'), 'Town')"
    )
    done = subprocess.run(
        [sys.executable, "-c", program],
        cwd=folder,
        env={**environment(), "CONNINFO": conninfo},
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    with psycopg.connect(conninfo, autocommit=True) as connection:
        named_town.add_crimes(connection)
        walk, place = uuid4(), tuple(START.values())
        points = json.dumps([{"recorded_at": datetime.now(UTC).isoformat(), **START}])
        for text, *arguments in (
            ("api.add_contact(%s, 'Mum', 'sms', '+442079460001', 'Kim')", uuid4()),
            ("api.start_journey(%s, %s, %s)", walk, *place),
            ("api.record_points(%s, %s)", walk, points),
            ("api.watch_journey(%s, now() + interval '1 hour')", walk),
            ("api.share_journey(%s)", walk),
        ):
            call(connection, WALKER, text, *arguments)
        connection.execute("update core.contacts set state = 'accepted'")
        call(connection, WALKER, "api.raise_sos(%s, %s, %s, %s)", ALERT, walk, *place)
