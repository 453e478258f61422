"""Import a city and collect the answers of api.safe_routes."""

from collections.abc import Sequence
from typing import Any, NamedTuple

import psycopg
from rich.progress import track

from bench.harness.cities import load_map
from bench.harness.postgres import one
from bench.risk.washington import import_crimes, know_until, midnight

Pair = tuple[float, float, float, float]
Answer = dict[str, Any]
NIGHT, DAY = "2026-12-25T23:30", "2026-12-22T13:00"


class City(NamedTuple):
    """A city of the benchmark. `utc_offset` is that of December, and `srid` is its UTM zone."""

    name: str
    utc_offset: str
    srid: int


WASHINGTON = City("Washington", "-05:00", 32618)
PORTO = City("Porto", "+00:00", 32629)
BALTIMORE = City("Baltimore", "-05:00", 32618)


def load(connection: psycopg.Connection, conninfo: str, city: City) -> None:
    """Import a city's map. Washington also gets its crimes up to the end of 2016."""
    load_map(conninfo, city.name)
    if city == WASHINGTON:
        import_crimes(connection, conninfo, city.name, lambda _: True)
        know_until(connection, midnight(2017, 1))
    connection.execute("analyze")


def ask(
    connection: psycopg.Connection, city: City, pairs: Sequence[Pair]
) -> dict[str, list[Answer]]:
    """Call api.safe_routes with its defaults for each pair. Returns the answers by local time."""
    query = "select api.safe_routes(%s, %s, %s, %s, %s)"
    return {
        time: [
            one(connection, query, *pair, time + city.utc_offset)
            for pair in track(pairs, f"Walking in {city.name}")
        ]
        for time in (NIGHT, DAY)
    }
