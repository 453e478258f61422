"""A release before the previous one is migrated only while its programs are stopped."""

from pathlib import Path

import psycopg
import pytest

from ops.database.schema import older_programs, sources
from ops.database.schema.migrations import known
from ops.database.schema.upgrade import state_of
from tests.migration.releases import DATABASE, OLDER, PREVIOUS, code_of, server_of
from tests.support.command import saferoute_here
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

LOGINS = ("authenticator", "worker")
INSTALLED = """
select (select array_agg(m order by number)::text from core.migrations as m),
    (select array_agg(f order by path)::text from core.installed_files as f)
"""
CONNECTED = "select from pg_stat_activity where usename = any(%s)"


def test_nothing_changes_until_the_programs_have_stopped(cluster_directory: Path) -> None:
    with (
        server_of(OLDER, cluster_directory / "releases" / "older") as primary,
        psycopg.connect(conninfo := primary.conninfo(DATABASE), autocommit=True) as db,
    ):
        sources.set_passwords(conninfo, dict.fromkeys(LOGINS, primary.password))
        settings = {
            "SAFEROUTE_DATABASE_HOSTS": f"{primary.host}:{primary.port}",
            "SAFEROUTE_ADMIN_PASSWORD": primary.password,
        }
        before = db.execute(INSTALLED).fetchone()
        for login in LOGINS:
            with psycopg.connect(conninfo, user=login):
                for command in ("migrate", "migrate --phase pre", "upgrade --no-backup"):
                    done = saferoute_here(*command.split(), **settings)
                    assert done.returncode == 2, (command, done.stdout, done.stderr)
                    assert "Stop the platform" in done.stderr
                    assert login in done.stderr
                assert "0131" in saferoute_here("migrate", "--dry-run", **settings).stdout
        assert db.execute(INSTALLED).fetchone() == before

        wait_for(lambda: not db.execute(CONNECTED, [list(LOGINS)]).rowcount, "the sessions to end")
        assert saferoute_here("migrate", **settings).returncode == 0
        assert not state_of(db, known()).pending


def test_the_limit_is_the_previous_release() -> None:
    code = code_of(PREVIOUS)
    remedy = "update ops/database/schema/older_programs.py"
    assert known(code / "migrations")[-1].number == older_programs.PREVIOUS_LAST_MIGRATION, remedy
    version = f'version = "{older_programs.PREVIOUS_VERSION}.'
    assert version in (code / "pyproject.toml").read_text(), remedy
