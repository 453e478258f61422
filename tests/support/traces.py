"""Walks as a phone records them: from GPX files, or made up."""

import datetime
import random
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest

from tests.support.shared import shared

Position = tuple[float, float]
MADE_UP = "made_up"
ON_FOOT = [MADE_UP, pytest.param("movingpandas_walk_2019-02-18", marks=pytest.mark.outside)]
WALKS = [*ON_FOOT, pytest.param("graphhopper_test1", marks=pytest.mark.outside)]


def point(at: datetime.datetime, position: Position) -> dict[str, Any]:
    return {"recorded_at": at.isoformat(), "lon": position[0], "lat": position[1]}


def fixes_of(name: str) -> list[tuple[datetime.datetime, Position]]:
    """Return one of WALKS. The made-up one goes north for ten minutes, with GPS noise."""
    if name != MADE_UP:
        return gpx(shared(f"data/gps/gpx/{name}.gpx"))
    dice, start = random.Random(1), datetime.datetime(2025, 6, 1, tzinfo=datetime.UTC)
    return [
        (
            start + datetime.timedelta(seconds=second),
            (dice.gauss(-1.98, 3e-5), dice.gauss(51.22 + 1.2e-5 * second, 2e-5)),
        )
        for second in range(0, 600, 5)
    ]


def gpx(path: Path) -> list[tuple[datetime.datetime, Position]]:
    tree = ElementTree.parse(path)
    return [
        (
            datetime.datetime.fromisoformat(node.find("{*}time").text),
            (float(node.get("lon")), float(node.get("lat"))),
        )
        for node in tree.iterfind(".//{*}trkpt")
    ]
