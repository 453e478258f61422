"""Trips all over the made-up city, with the walks that the server finds for them."""

import json
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from typing import Any

import httpx
import shapely

from bench.capacity.client import TLS
from bench.capacity.server import OneServer
from bench.harness.calls import trip_between
from bench.harness.postgres import one

_TRIPS = 1500
_PLACES = 100
_METRES = 1000, 1800
# Each trip leads from a random street corner to a point 1 km away.
_CORNERS = """
select st_x(v.geom), st_y(v.geom), st_x(e.geom), st_y(e.geom)
from (select geom from core.road_vertices order by md5(vertex_id::text) limit %s) as v,
    geometry(st_project(v.geom::geography, 1000, abs(1e6 * st_x(v.geom))::integer %% 6)) as e (geom)
"""
_POLYLINE = "select st_asencodedpolyline(st_geomfromtext(%s, 4326))"


@dataclass(frozen=True)
class Way:
    """A trip and its safest walk."""

    trip: dict[str, float]
    """The arguments of `safe_routes`."""
    polyline: str
    places: list[tuple[float, float]]
    """Evenly spaced positions along the walk."""


def ways(server: OneServer) -> list[Way]:
    """Return the trips with their routes.

    The first call requests the routes from the running server, and caches them in ways.json.
    """
    path = server.folder / "ways.json"
    if not path.exists():
        path.write_text(json.dumps([asdict(way) for way in _search(server)]))
    return [Way(**way) for way in json.loads(path.read_text())]


def _search(server: OneServer) -> list[Way]:
    def search(nth: int, ends: tuple[Any, ...]) -> Way | None:
        trip = trip_between(ends)
        # Each search comes from its own address, because searches are limited by address.
        source = httpx.HTTPTransport(local_address=f"127.254.{nth >> 8}.{nth & 255}", verify=TLS)
        with httpx.Client(transport=source, timeout=60) as client:
            response = client.post(f"https://127.0.0.1:{server.port}/rpc/safe_routes", json=trip)
        if response.is_client_error:  # The trip ends in a river or outside the city.
            return None
        walk = response.raise_for_status().json()["features"][-1]
        if not _METRES[0] <= walk["properties"]["length_m"] <= _METRES[1]:
            return None
        line = shapely.LineString(walk["geometry"]["coordinates"])
        shares = [step / _PLACES for step in range(_PLACES + 1)]
        places = shapely.get_coordinates(line.interpolate(shares, normalized=True)).round(6)
        return Way(trip, one(db, _POLYLINE, line.wkt), places.tolist())

    with server.connect() as db, ThreadPoolExecutor(3) as pool:
        trips = db.execute(_CORNERS, [_TRIPS]).fetchall()
        return [way for way in pool.map(search, range(len(trips)), trips) if way]
