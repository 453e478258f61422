"""Loads the demo city into a database."""

import tempfile
from pathlib import Path

from ops.loading.crimes import loading as crime_import
from ops.loading.demo import command as demo_files
from ops.loading.streets import command as osm


def load(conninfo: str) -> None:
    """Import the streets and the incident log of Wexbourne."""
    with tempfile.TemporaryDirectory() as folder:
        streets, _, incidents = demo_files.write(Path(folder), seed=1)
        osm.load(conninfo, streets, "Wexbourne")
        crime_import.load(conninfo, incidents, demo_files.INCIDENT_LOG)
