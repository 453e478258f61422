"""Split the police's files into the crimes that the product may know, and later violence.

The files are read here without the product's import, so that a fault in it cannot raise the score.
"""

import csv
import gzip
import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import NamedTuple

import numpy as np
from pyproj import Transformer
from scipy.spatial import KDTree

from bench.harness.cities import SHARED
from bench.risk.yardstick import Floats

Row = dict[str, str]
SHARED_POINTS_APART_M = 100
BRITISH_KINDS = {
    "ROBBERY": "Robbery",
    "ASSAULT|HOMICIDE|RAPE|SHOOTING": "Violence and sexual offences",
    "BURGLARY": "Burglary",
    "AUTO": "Vehicle crime",
    "ARSON": "Criminal damage and arson",
    "LARCENY": "Other theft",
}


class Period(NamedTuple):
    """The days whose violence is counted. The product knows the crimes before `start`."""

    start: date
    end: date


class PoliceFile(NamedTuple):
    """A publisher's file: its name, its columns, and a pattern for its kinds of violence."""

    name: str
    day: str
    clock: str
    x: str
    y: str
    kind: str
    violence: str
    srid: int = 4326

    def rows(self, period: Period) -> Iterator[Row]:
        """Yield the rows of a period that have a position."""
        with gzip.open(SHARED / "data" / "crime" / self.name, "rt", newline="") as file:
            for row in csv.DictReader(file):
                if row[self.x] and period.start <= self.date_of(row) < period.end:
                    yield row

    def date_of(self, row: Row) -> date:
        """Return the day on which a crime became known."""
        month, day, year = map(int, row[self.day].split()[0].split("/"))
        return date(year, month, day)

    def places(self, rows: list[Row], srid: int) -> Floats:
        """Return the positions of rows in the UTM zone `srid`."""
        published = np.array([(row[self.x], row[self.y]) for row in rows], float)
        transformer = Transformer.from_crs(self.srid, srid, always_xy=True)
        return np.column_stack(transformer.transform(*published.T))

    def attacks(self, rows: list[Row], srid: int) -> Floats:
        """Return the position of each violent event. Several victims of one event count once."""
        events = {
            (row[self.day], row[self.clock], row[self.x], row[self.y]): row
            for row in rows
            if re.search(self.violence, row[self.kind])
        }
        return self.places(list(events.values()), srid)

    def on_shared_points(self, rows: list[Row], srid: int) -> list[Row]:
        """Move each crime to the nearest of some addresses that are at least 100 m apart."""
        places = self.places(rows, srid)
        addresses, first_row = np.unique(places, axis=0, return_index=True)
        tree, is_free, chosen = KDTree(addresses), np.ones(len(addresses), bool), []
        for address in np.random.default_rng(0).permutation(len(addresses)):
            if is_free[address]:
                chosen.append(first_row[address])
                is_free[tree.query_ball_point(addresses[address], SHARED_POINTS_APART_M)] = False
        nearest = KDTree(places[chosen]).query(places)[1]
        return [
            row | {axis: rows[chosen[point]][axis] for axis in (self.x, self.y)}
            for row, point in zip(rows, nearest, strict=True)
        ]

    def in_british_form(self, row: Row) -> Row:
        """Return a row with the month and the broad kind of crime that data.police.uk gives."""
        kinds = (kind for words, kind in BRITISH_KINDS.items() if re.search(words, row[self.kind]))
        return {
            "Crime ID": "",
            "Month": f"{self.date_of(row):%Y-%m}",
            "Reported by": "Copy",
            "Falls within": "Copy",
            "Longitude": row[self.x],
            "Latitude": row[self.y],
            "Location": "",
            "LSOA code": "",
            "LSOA name": "",
            "Crime type": next(kinds),
        }


def is_outdoors(row: Row) -> bool:
    """Return whether a crime is marked as outdoors, or its publisher has no such mark."""
    return row.get("Inside/Outside", "Outside") == "Outside"


def write(rows: list[Row], path: Path) -> None:
    """Save rows as CSV."""
    with path.open("w", newline="") as file:
        writer = csv.DictWriter(file, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
