"""Search a sketched map, and read where its walks begin and end."""

import pytest

from tests.support.sketch import degrees, metres


def ask(db, call, *arguments):
    return db.execute(f"select api.{call}", arguments).fetchone()[0]


def search(db, query):
    return ask(db, "search_places(%s, %s, %s)", query, *degrees((0, 0)))[0]


def position(db, place):
    if isinstance(place, tuple):
        return degrees(place)
    found = search(db, place)
    return found["lon"], found["lat"]


def point_of(answer, index):
    return pytest.approx(metres(answer["features"][-1]["geometry"]["coordinates"][index]), abs=1.5)
