"""The programs that version 1.6 has counted as stopped are no concern after the upgrade."""

from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import bring_up_to_date
from tests.migration.releases import DATABASE, server_of

pytestmark = [pytest.mark.xdist_group("releases"), pytest.mark.outside]

BEAT = "select tasks.note_heartbeat('a', %s, 'api', 'systemd', %s)"
STATES = "select name, state from ops.programs where host = 'a' order by name"


def test_only_a_program_that_stops_after_the_upgrade_is_missed(cluster_directory: Path) -> None:
    with (
        server_of("39500b9", cluster_directory / "releases" / "programs") as primary,
        psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as db,
    ):
        db.execute(BEAT, ["api-1", False])
        db.execute(BEAT, ["api-2", True])
        list(bring_up_to_date(primary.conninfo(DATABASE), known()))
        db.execute(BEAT, ["api-1", True])
        assert db.execute(STATES).fetchall() == [("api-1", "stopped"), ("api-2", "removed")]
