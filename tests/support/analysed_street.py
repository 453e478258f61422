"""A street with crimes, and a walk along it, for the tests of analyses."""

import json
from datetime import UTC, datetime, timedelta

import psycopg

from tests.support.small_city import SOUTH, STEP, WEST, Row, build, commit_crimes

WALK = json.dumps({"type": "LineString", "coordinates": [[WEST, SOUTH], [WEST + 4 * STEP, SOUTH]]})


def settle(db: psycopg.Connection) -> None:
    """Build a small city with some crimes along one street."""
    db.autocommit = True
    build(db)
    at = datetime(2017, 5, 3, 21, tzinfo=UTC)
    rows: list[Row] = [
        (str(n), at + n * timedelta(hours=5), "exact", "small assault", WEST + n % 5 * STEP, SOUTH)
        for n in range(20)
    ]
    commit_crimes(db, rows)
    db.execute("select core.refresh_risk()")
