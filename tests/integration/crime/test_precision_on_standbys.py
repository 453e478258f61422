"""A stricter rule is reported as done only when the standbys apply it too."""

from pathlib import Path

import psycopg
import pytest

from ops.loading.crimes import precision
from ops.shared import standbys
from ops.shared.errors import OperatorError
from tests.support.maintenance import maintenance_of
from tests.support.postgres import Primary, wait_for_replay


def test_a_standby_that_an_analyst_holds_back_is_named(
    primary: Primary, standby: Primary, db: psycopg.Connection, tmp_path: Path
) -> None:
    wait_for_replay(primary, standby)
    with maintenance_of(db, tmp_path), psycopg.connect(standby.conninfo(db.info.dbname)) as analyst:
        analyst.execute("select count(*) from analytics.crimes")
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(standbys, "_MAX_WAIT_S", 0.5)
            with pytest.raises(OperatorError, match="show the crimes as before: standby"):
                precision.set_rule(precision.Level.AREA, "town")
        analyst.rollback()

        precision.set_rule(precision.Level.HIDDEN, "town")
        rule = analyst.execute("select level from core.crime_precision where source = 'town'")
        assert rule.fetchall() == [("hidden",)]
