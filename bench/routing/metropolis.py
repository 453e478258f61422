"""`python -m bench.routing.metropolis MAP CRIMES`: walks, help and tiles in a very large city.

CRIMES is a CSV file of more than a year, which ends at least four days ago. Its first two columns
are an id and an ISO time.
"""

import socket
import sys
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import httpx

from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import temporary_folder
from bench.report import Result, update_result
from bench.routing import disturbances, guided, services, wide_calls
from bench.routing.peer import valhalla_peer
from bench.routing.trips import GOAL_DISTANCE_M, Trip, choose_trips
from ops.loading.crimes import loading
from ops.loading.streets import command as osm
from tests.support.serving import raise_limits


def has_walk(api: socket.socket, trip: Trip) -> bool:
    """Return whether the API finds a walk for the trip."""
    return bool(services.ask(api, services.rpc(trip.arguments()))[1])


def measure(server: BenchServer, city_map: Path, crimes: Path) -> Iterator[Result]:
    """Measure on a server into which both files have been imported."""
    with server.connect() as connection, temporary_folder() as folder:
        raise_limits(connection)
        trips = list(choose_trips(connection, GOAL_DISTANCE_M))
        with (
            valhalla_peer(folder, city_map) as peer,
            services.api(server, folder) as api,
            httpx.Client(
                base_url="http://{}:{}/rpc".format(*api.getpeername()), timeout=60
            ) as client,
        ):
            trips = [trip for trip in trips if has_walk(api, trip)]
            yield from guided.compare(api, peer, trips)
            yield from wide_calls.compare(client, trips)
            scene = disturbances.Scene(server, connection, client, trips, crimes, folder)
            yield from disturbances.compare(scene)


def main(city_map: Path, crimes: Path) -> None:
    with bench_server({"autovacuum": "off", "shared_buffers": "256MB"}) as server:
        osm.load(server.owner, city_map, "City")
        loading.load(server.owner, crimes, loading.Request("City", source="police"))
        with server.connect() as connection:
            connection.execute("vacuum analyze")
        found = list(measure(server, city_map, crimes))
    results = [replace(each, measure=f"metropolis: {each.measure}") for each in found]
    update_result(Path(__file__).parent, "A metropolis", results)


if __name__ == "__main__":
    main(*(Path(name).resolve() for name in sys.argv[1:]))
