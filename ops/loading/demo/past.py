"""Give the demo city wards, walks and answered alerts, so that partitions and views have rows."""

from pathlib import Path

import psycopg

from ops.database.analysts.counts import refresh_analytics
from ops.loading.demo.city import NAME
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_CITY = """
create temporary table demo_city on commit drop as
select city_id, time_zone, walkable_bounds from core.cities where name = core.city_name(%s)
"""


def add() -> None:
    """Replace the demo city's past with one that ends yesterday, unless maintenance is running."""
    try:
        with (
            maintenance.exclusive() as database,
            step("Making up past walks"),
            database.transaction(),
        ):
            database.execute(_CITY, [NAME])
            database.execute(Path(__file__).with_suffix(".sql").read_bytes())
        refresh_analytics()
    except OperatorError as problem:
        print(f"The past walks of {NAME} are incomplete ({problem}). `saferoute demo` adds them.")


def remove(conninfo: str) -> None:
    """Delete the made-up past, if there is one. The demo city may have been renamed."""
    with psycopg.connect(conninfo) as connection:
        connection.execute("select core.remove_demo_past(city_id) from core.cities")
