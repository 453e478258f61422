"""The maps and crimes that benchmarks load. SAFEROUTE_SHARED names the folder of the files."""

import os
from pathlib import Path

from bench.harness.crimes import load_crimes
from bench.harness.postgres import BenchServer
from bench.harness.processes import temporary_folder
from common.system.paths import REPOSITORY
from ops.loading.crimes import loading
from ops.loading.demo import city as demo_city
from ops.loading.demo import command as demo
from ops.loading.streets import command as osm

SHARED = Path(os.environ.get("SAFEROUTE_SHARED", REPOSITORY.parent / "shared"))
WASHINGTON_CRIMES = SHARED / "data" / "crime" / "washington-dc-mpd-2012-2017.csv.gz"


def map_of(city: str) -> Path:
    """Return the path of a city's OpenStreetMap file."""
    name = "washington-dc-nw" if city == "Washington" else city.lower()
    return SHARED / "data" / "osm" / f"{name}.osm.pbf"


def load_map(owner: str, city: str) -> None:
    """Import a city's map. `owner` is a connection string."""
    osm.load(owner, map_of(city), city)


def load_washington(owner: str) -> None:
    """Import Washington's map and its real crimes."""
    load_map(owner, "Washington")
    loading.load(owner, WASHINGTON_CRIMES, loading.Request("Washington"))


def load_porto(server: BenchServer, crimes: int, seed: int) -> None:
    """Import Porto's map, and add this many made-up crimes."""
    load_map(server.owner, "Porto")
    with server.connect("saferoute_owner") as db:
        load_crimes(db, crimes, seed)


def load_demo_map(owner: str) -> None:
    """Import the streets of the made-up demo city."""
    with temporary_folder() as folder:
        streets, *_ = demo.write(folder, seed=1)
        osm.load(owner, streets, demo_city.NAME)
