"""Fixtures for the tests of what a DBA may set and add."""

import pytest

from tests.integration.conftest import environment, town  # noqa: F401


@pytest.fixture
def findings(db, environment):  # noqa: F811
    """A function that returns what `saferoute check` says about the DBA's own changes."""
    db.execute("revoke usage on schema tests from public, analyst")
    return lambda: [says for _, says in db.execute("select * from ops.own_changes()")]
