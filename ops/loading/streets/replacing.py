"""Check what importing a new map would replace in an existing city."""

from collections.abc import Sequence

import psycopg

from ops.shared import maintenance
from ops.shared.errors import OperatorError

_OLD_CITY = """
select c.name, n.is_elsewhere, n.distance_km as km,
    (select count(*) from core.road_edges as e where e.city_id = c.city_id) as edges,
    (
        select count(*) from core.crime_key as k
        where k.source in (select core.crime_sources(c.city_id))
    ) as crimes
from core.cities as c, core.compare_city_map(c.city_id, st_makeenvelope(%s, %s, %s, %s, 4326)) as n
where c.city_id = %s
"""


def check(
    connection: psycopg.Connection, city_id: int, bounds: Sequence[float], may_move: bool
) -> tuple[dict[str, int], bool]:
    """Return counts of the rows that a new map would replace, and whether it is of another place.

    `bounds` are the new map's west, south, east and north. If it is of another place
    (`core.compare_city_map`), raise OperatorError unless `may_move` is true.
    """
    [old] = maintenance.rows(connection, _OLD_CITY, [*bounds, city_id])
    if not old["is_elsewhere"]:
        return {"old edges": old["edges"]}, False
    if not may_move:
        raise OperatorError(
            f"this map is of another place, {old['km']:,.0f} km from {old['name']}, and nothing "
            f"was changed. Give it another name with --city, or add --replace to remove "
            f"{old['name']} with its {old['edges']:,} edges and {old['crimes']:,} crimes, "
            "and any layers"
        )
    return {"old edges": old["edges"], "old crimes": old["crimes"]}, True
