"""Washington's crimes for the risk benchmarks.

The crimes are first moved to the table `held_back`, where the risk model cannot see them. They are
then copied back up to a chosen date, so that later crimes can test the forecast.
"""

import csv
import gzip
import tempfile
from collections.abc import Callable
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import psycopg

from bench.harness.cities import WASHINGTON_CRIMES
from ops.loading.crimes import loading as crime_import

ZONE = ZoneInfo("America/New_York")


def midnight(year: int, month: int) -> datetime:
    """Return the start of a month in Washington's time zone."""
    return datetime(year, month, 1, tzinfo=ZONE)


def import_crimes(
    connection: psycopg.Connection, conninfo: str, city: str, keep: Callable[[dict[str, str]], bool]
) -> None:
    """Import the rows for which `keep` is true, then move them to the table `held_back`."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "washington.csv.gz"
        with (
            gzip.open(WASHINGTON_CRIMES, "rt", newline="") as source,
            gzip.open(path, "wt") as target,
        ):
            rows = csv.DictReader(source)
            assert rows.fieldnames
            writer = csv.DictWriter(target, rows.fieldnames)
            writer.writeheader()
            writer.writerows(row for row in rows if keep(row))
        crime_import.load(conninfo, path, crime_import.Request(city))
    connection.execute("create table held_back as table core.crime_data")
    connection.execute("delete from core.crime_data")


def know_until(connection: psycopg.Connection, moment: datetime) -> None:
    """Copy the crimes before `moment` from `held_back` to core.crime_data, and refresh the risk."""
    connection.execute(
        """
        insert into core.crime_data
        select h.* from held_back as h
        where h.occurred_at < %s and not exists (
            select from core.crime_data as d
            where (d.cell, d.occurred_at, d.source, d.source_id)
                = (h.cell, h.occurred_at, h.source, h.source_id))
        """,
        [moment],
    )
    connection.execute("select core.refresh_risk()")
