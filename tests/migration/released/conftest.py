"""Fixtures: the migrated database of each release, which the tests of this folder share."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import cache
from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date, state_of
from tests.migration.awkward_rows import add_awkward_rows
from tests.migration.released.upgrades import Upgrade, crime_totals, rows_of
from tests.migration.releases import DATABASE, DUMPS, REBUILT, server_of


@pytest.fixture(scope="package")
def upgrade_of(cluster_directory: Path) -> Iterator[Callable[[str], Upgrade]]:
    """A function that migrates a release on first use. Its server runs until the package ends."""
    with ExitStack() as servers:

        @cache
        def upgrade(name: str) -> Upgrade:
            primary = servers.enter_context(server_of(name, cluster_directory / "releases" / name))
            with psycopg.connect(primary.conninfo(DATABASE)) as connection:
                add_awkward_rows(connection, name)
                before, totals = rows_of(connection), crime_totals(connection)
                rerun = {source.digest for source in state_of(connection, known()).outdated}
            list(bring_up_to_date(primary.conninfo(DATABASE), known()))
            return Upgrade(name, primary, before, rerun, totals)

        yield upgrade


@pytest.fixture(params=[*REBUILT, *DUMPS])
def upgrade(upgrade_of: Callable[[str], Upgrade], request: pytest.FixtureRequest) -> Upgrade:
    return upgrade_of(request.param)


@pytest.fixture
def migrated(upgrade: Upgrade) -> Iterator[psycopg.Connection]:
    """A connection to the migrated database. The test's changes are rolled back."""
    with (
        psycopg.connect(upgrade.primary.conninfo(DATABASE)) as connection,
        connection.transaction(force_rollback=True),
    ):
        yield connection
