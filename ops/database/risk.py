"""Recompute the streets' risk scores after a command has changed the crime data."""

import psycopg

from ops.shared import maintenance, priority
from ops.shared.progress import bar


def prepare(connection: psycopg.Connection, city: str) -> None:
    """Do the parts of a city's first refresh that need only its map.

    Calling this is optional. It also updates the analysts' tables of any city that is out of date.
    """
    priority.give_way(connection)
    connection.execute("select core.prepare_first_risk(%s), core.refresh_city_cells()", [city])


def refresh(connection: psycopg.Connection) -> None:
    """Update the risk scores of streets for crimes that were added or removed.

    It also brings restored and retired months to the analysts' copy of the crimes. This is quick if
    no crime has changed.
    """
    with bar("Refreshing the risk"):
        connection.execute("select core.publish_crimes(p_times => '{}')")
        connection.execute("select core.refresh_risk()")
        connection.execute("select core.refresh_city_cells()")


def proof(conninfo: str, city: str) -> str | None:
    """Return in plain words how well a city's risk predicted its newest crimes, if it has any."""
    query = """
        select r.summary from core.risk_test_results as r
        inner join core.cities as c using (city_id) where c.name = %s
    """
    with psycopg.connect(conninfo) as connection:
        return next((summary for (summary,) in connection.execute(query, [city])), None)


def refresh_risk() -> None:
    """Bring the risk scores of streets up to date.

    Run this after you have edited the crime data by hand. The commands that change crime data
    update the scores themselves.
    """
    with maintenance.connect() as connection:
        priority.give_way(connection)
        refresh(connection)
