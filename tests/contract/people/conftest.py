"""Fixtures: an API with a Redis Cluster, and a new person without an account for each test."""

from collections.abc import Iterator
from pathlib import Path

import httpx
import psycopg
import pytest

from common.security import signing_keys
from tests.contract.people.person import Person
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import Api, serve


@pytest.fixture(scope="package")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder that holds one signing key."""
    directory = tmp_path_factory.mktemp("keys")
    signing_keys.add(directory)
    return directory


@pytest.fixture(scope="package")
def settings(redis_cluster: TestCluster, folder: Path) -> dict[str, str]:
    return {
        **redis_cluster.settings,
        "SAFEROUTE_SESSION_SECRET": "the-session-secret-of-the-contract-tests",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(folder),
    }


@pytest.fixture(scope="package")
def unlimited(database: psycopg.Connection) -> Iterator[None]:
    """Remove the rate limits, because all tests call from the same IP address.

    Raising the limits is not enough, since a limit with `is_hard` set (one that is counted exactly)
    cannot exceed 1,000 requests.
    """
    database.execute("update core.message_limits set amount = 1e9")
    kept = database.execute("delete from core.rate_limits returning *").fetchall()
    yield
    statement = "insert into core.rate_limits values (%s, %s, %s, %s, %s, %s)"
    database.cursor().executemany(statement, kept)


@pytest.fixture(scope="package")
def api(unlimited: None, primary: Primary, settings: dict[str, str]) -> Iterator[Api]:
    """Run an API with a long Redis timeout, because sign-in fails if Redis responds late."""
    with serve(
        [primary.port], "contract", primary.password, awaits_redis=True, **settings
    ) as served:
        yield served


@pytest.fixture
def client(api: Api) -> Iterator[httpx.Client]:
    with httpx.Client(base_url=api.url) as connected:
        yield connected


@pytest.fixture
def person(client: httpx.Client, database: psycopg.Connection) -> Person:
    return Person(client, database)
