"""Tests the public URL that links in messages begin with: its source, and warnings about it."""

import json
import subprocess
from dataclasses import dataclass
from functools import cache

import psycopg
import pytest

from ops.database.schema import migrations
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.postgres import Primary

PUBLIC = "https://walks.example/app"


@dataclass
class Platform:
    """A test database, with helpers that run the `saferoute` command on it as an operator."""

    db: psycopg.Connection
    environment: dict[str, str]

    def run(self, *words: str, **settings: str) -> subprocess.CompletedProcess[str]:
        return saferoute_here(*words, **self.environment, **settings)

    def migrate(self, **settings: str) -> str:
        """Migrate an otherwise up-to-date database, and return its public URL."""
        wanted = self.run("migrate", "--dry-run", **settings)
        assert wanted.stdout == "There is nothing to apply.\n"
        done = self.run("migrate", **settings)
        assert (done.returncode, done.stdout) == (0, "There is nothing to apply.\n"), done.stderr
        return self.address

    @property
    def address(self) -> str:
        (address,) = self.db.execute("select public_url from core.site").fetchone()
        self.db.commit()
        return address


_known = cache(migrations.known)
"""The result is cached, because reading all migrations takes more than a second."""


@pytest.fixture
def platform(db: psycopg.Connection, primary: Primary, monkeypatch: pytest.MonkeyPatch) -> Platform:
    monkeypatch.setattr(migrations, "known", _known)
    known = {**owners_environment(db), "SAFEROUTE_ADMIN_PASSWORD": primary.password}
    return Platform(db, known)


def test_migrate_stores_the_public_url_if_it_is_set_and_otherwise_keeps_the_stored_one(
    platform: Platform,
) -> None:
    assert platform.migrate() == "http://127.0.0.1:18000"
    assert platform.migrate(SAFEROUTE_PUBLIC_URL=PUBLIC) == PUBLIC
    assert platform.migrate() == PUBLIC
    assert platform.migrate(SAFEROUTE_ISSUER="http://127.0.0.1:28000") == PUBLIC
    platform.db.execute("update core.site set public_url = 'http://127.0.0.1:9000'")
    platform.db.commit()
    assert platform.migrate(SAFEROUTE_ISSUER="http://127.0.0.1:28000") == "http://127.0.0.1:9000"


@pytest.mark.parametrize(
    ("issuer", "address"),
    [
        ("http://127.0.0.1:28000", "http://127.0.0.1:28000"),
        ("https://10.77.0.20/", "https://10.77.0.20"),
        ("our own issuer", "http://127.0.0.1:18000"),
    ],
)
def test_a_new_platform_takes_its_public_url_from_the_issuer_if_that_is_a_url(
    platform: Platform, issuer: str, address: str
) -> None:
    assert platform.migrate(SAFEROUTE_ISSUER=issuer) == address


def test_replicas_status_warns_if_links_in_messages_open_only_on_this_machine(
    platform: Platform,
) -> None:
    cluster = {"SAFEROUTE_PATRONI_PORT": str(free_port())}
    warning = (
        "Links in messages begin with http://127.0.0.1:18000, which opens on this machine only: "
        "set SAFEROUTE_PUBLIC_URL to the address that people use, and run `saferoute migrate`."
    )
    told = platform.run("replicas", "status", **cluster)
    assert told.stdout.splitlines()[-1] == warning, told.stderr
    as_json = platform.run("replicas", "status", "--json", **cluster)
    assert json.loads(as_json.stdout)
    assert as_json.stderr == ""
    platform.migrate(SAFEROUTE_PUBLIC_URL=PUBLIC)
    assert "Links in messages" not in platform.run("replicas", "status", **cluster).stdout
