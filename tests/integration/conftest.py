"""Shared fixtures for tests of the operators' commands and of workers."""

from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from ops.shared import maintenance
from tests.support.command import owners_environment
from tests.support.maintenance import maintenance_of
from tests.support.people import Town, town_of
from tests.support.redis_cluster import TestCluster
from tests.support.workers import recorder, workers  # noqa: F401


@pytest.fixture
def environment(db: psycopg.Connection, tmp_path: Path) -> Iterator[dict[str, str]]:
    """Yield the environment with which maintenance commands reach this database."""
    db.autocommit = True
    db.execute("set timezone = 'UTC'")
    with maintenance_of(db, tmp_path / "archive") as variables:
        yield variables


@pytest.fixture
def town(
    people_db: psycopg.Connection, tmp_path: Path, redis_cluster: TestCluster
) -> Iterator[Town]:
    with town_of(people_db, tmp_path / "archive", redis_cluster) as town:
        yield town


@pytest.fixture
def where(shared_db: psycopg.Connection) -> dict[str, str]:
    """The environment with which commands reach the file's shared database."""
    return owners_environment(shared_db)


@pytest.fixture
def owner(environment: dict[str, str]) -> Iterator[psycopg.Connection]:
    """The owner's connection, which holds the maintenance lock."""
    with maintenance.exclusive() as connection:
        yield connection


@pytest.fixture
def points(owner: psycopg.Connection) -> maintenance.PartitionSet:
    """The partition set of positions."""
    return maintenance.find_set(owner, "journey_points")
