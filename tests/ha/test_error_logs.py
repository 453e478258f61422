"""A healthy cluster logs no errors, so that an operator can take every error seriously."""

import pytest

from tests.ha import logs
from tests.ha.scene import Scene

pytestmark = pytest.mark.servers

WATCHED_S = 65
"""Long enough to include the tasks that run once a minute."""


def test_a_healthy_cluster_logs_no_errors(scene: Scene) -> None:
    """Errors during the start do not count: programs start in any order, and retry."""
    scene.wait_until_whole()
    with scene.load("no fault") as load:
        before = logs.sizes(scene.cluster)
        load.for_s(WATCHED_S)
        errors = logs.errors_since(scene.cluster, before)
    assert not errors, "\n".join(f"{count} times in {line}" for line, count in errors.items())
