"""Give the demo city one closure and two help points, as a council would."""

import json

import psycopg

from ops.loading.demo.city import NAME, position
from ops.loading.demo.street_map import Map

CLOSED_NEAR = (-620, 420)
"""Metres from the centre. The place is off the routes that the manual shows."""
_HELP_POINTS = (
    ((700, 60), "Taxi rank help point", "24/7"),
    ((-760, 232), "Westfield safe haven", "Fr-Sa 20:00-04:00"),
)


def add(conninfo: str, city: Map) -> None:
    """Create or replace the layers `demo closures` and `demo help points`."""
    east, north = CLOSED_NEAR
    block = min(city.blocks(), key=lambda b: (b.start[0] - east) ** 2 + (b.start[1] - north) ** 2)
    line = {"type": "LineString", "coordinates": [position(*block.start), position(*block.end)]}
    closures = [{"geom": line, "name": "Closed for gas works"}]
    help_points = [
        {"geom": {"type": "Point", "coordinates": position(*at)}, "name": name}
        | {"opening_hours": hours}
        for at, name, hours in _HELP_POINTS
    ]
    replace = "select from ops.replace_layer(%s, %s, %s, %s)"
    with psycopg.connect(conninfo) as connection:
        connection.execute(replace, [NAME, "demo closures", "closures", json.dumps(closures)])
        connection.execute(replace, [NAME, "demo help points", "help", json.dumps(help_points)])
