"""Find an imported city by the name that an operator typed."""

import psycopg

from ops.shared.errors import OperatorError


def stored_name(connection: psycopg.Connection, name: str) -> str:
    """Return the name as an imported city spells it, or unchanged if there is no such city."""
    [(stored,)] = connection.execute("select core.city_name(%s)", [name])
    return str(stored)


def city_id_of(connection: psycopg.Connection, name: str) -> int:
    """Return the id of the city with this name. The error lists the names that exist."""
    name = stored_name(connection, name)
    query = "select name, city_id from core.cities order by name"
    cities: dict[str, int] = dict(connection.execute(query).fetchall())
    if name not in cities:
        raise OperatorError(
            f"there is no city {name!r}; imported are: {', '.join(cities) or 'none'}"
        )
    return cities[name]
