"""Serve the stand-in portals by hand: `python -m tests.support.serve_portals PORT`.

The city is called Petworth, because the catalogue would send Washington to the real portal.
"""

import csv
import gzip
import sys
import threading
from contextlib import suppress
from datetime import datetime, timedelta

from tests.support.portals import ADDRESSES, place, serving
from tests.support.shared import shared

DATES = ("REPORT_DAT", "START_DATE")
BOUNDS = (-77.04, 38.94, -77.01, 38.97)
"""A part of the map in which the file has crimes."""


def serve_washington(portals):
    """Serve the crimes of Washington, moved by whole weeks so that the newest are days old."""
    with gzip.open(shared("data/crime/washington-dc-mpd-2012-2017.csv.gz"), "rt") as file:
        rows = list(csv.DictReader(file))
    cells = [(row, name) for row in rows for name in filter(row.get, DATES)]
    times = [datetime.strptime(row[name], "%m/%d/%Y %I:%M:%S %p") for row, name in cells]
    shift = timedelta(weeks=(datetime.now() - max(times)).days // 7)
    for (row, name), time in zip(cells, times, strict=True):
        row[name] = str(time + shift)
    portals.reset(rows, DATES, "America/New_York", page=1000)


def main(port):
    with serving(port) as portals, suppress(KeyboardInterrupt):
        serve_washington(portals)
        streets = shared("data/osm/washington-dc-nw.osm.pbf").read_bytes()
        portals.extracts = {"district": ((-78, 38, -76, 40), streets)}
        portals.places = [
            place("Petworth", "District of Columbia", BOUNDS),
            place("Springfield", "Illinois", (-89.7, 39.7, -89.6, 39.8)),
            place("Springfield", "Missouri", (-93.3, 37.1, -93.2, 37.2)),
        ]
        print(f"export SAFEROUTE_GEOCODER_URL={portals.url}")
        print(f"export SAFEROUTE_MAP_INDEX_URL={portals.url}/index-v1.json")
        print("make up CITY=Petworth\n# Then one of these:")
        for kind, path in ADDRESSES.items():
            print(f".venv/bin/saferoute feeds add Petworth '{portals.url}{path}'  # {kind}")
        sys.stdout.flush()
        threading.Event().wait()


if __name__ == "__main__":
    main(int(sys.argv[1]))
