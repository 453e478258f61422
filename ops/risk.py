"""Recompute the streets' risk scores after a command has changed the crime data."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

import psycopg

from ops import upkeep
from ops.importing import importing
from ops.progress import bar


@contextmanager
def preparing(conninfo: str, city: str) -> Iterator[None]:
    """While the block runs, prepare the city's map for its first refresh, in a second session.

    This only saves time. If the preparation fails, `refresh` repeats it and reports the error.
    """
    with importing(conninfo) as connection, ThreadPoolExecutor(1) as pool:
        pool.submit(connection.execute, "select core.prepare_first_risk(%s)", [city])
        try:
            yield
        except BaseException:
            connection.cancel_safe()
            raise


def refresh(connection: psycopg.Connection) -> None:
    """Update the risk scores of streets for crimes that were added or removed.

    This is quick if no crime has changed.
    """
    with bar("Refreshing the risk"):
        connection.execute("select core.refresh_risk()")
        connection.execute("select core.refresh_city_cells()")


def refresh_risk() -> None:
    """Bring the risk scores of streets up to date.

    Run this after you have edited the crime data by hand. The commands that change crime data
    update the scores themselves.
    """
    with upkeep.connect() as connection:
        refresh(connection)
