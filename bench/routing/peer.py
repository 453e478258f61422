"""Start Valhalla in its own process, and ask it for walks."""

import json
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bench.harness.processes import Process
from bench.routing.trips import PORTO, Trip

HERE = Path(__file__).parent
PEER = "Valhalla pedestrian, shortest"


@contextmanager
def valhalla_peer(folder: Path, city_map: Path = PORTO) -> Iterator[Process]:
    """Run Valhalla in its own process, with tiles of this map."""
    command = [sys.executable, str(HERE / "valhalla_peer.py"), str(city_map), str(folder)]
    with Process(command) as process:
        if not process.stdout.readline():
            sys.exit("pyvalhalla did not start: see bench/routing/README.md")
        yield process


def ask_valhalla(peer: Process, trip: Trip, **options: object) -> tuple[float, float | None]:
    """Return the milliseconds taken, and the metres of the walk if there is one."""
    ends = [{"lon": lon, "lat": lat} for lon, lat in (trip.start, trip.end)]
    request = {
        "locations": ends,
        "costing": "pedestrian",
        "costing_options": {"pedestrian": {"shortest": True}},
    }
    peer.tell(request | options)
    milliseconds, metres = json.loads(peer.hear())
    return milliseconds, metres
