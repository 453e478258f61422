"""A day of positions that is past its retention, and its retirement in the test's process."""

from datetime import timedelta

import psycopg

from ops.database.partitions import retention
from ops.shared import maintenance
from tests.support.maintenance import (
    day,
)

START = day(40)
PERIOD = f"{START:%Y-%m-%d}"
WEEK = timedelta(days=7)


def retire(owner: psycopg.Connection, entry: maintenance.PartitionSet) -> retention.Retired:
    period = retention.named(owner, entry, PERIOD, early=True)
    return retention.retire_period(owner, entry, period)
