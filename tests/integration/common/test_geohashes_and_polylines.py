"""Geohash and encoded-polyline helpers against published vectors."""

import csv
import json
from typing import Any

import psycopg
import pytest

from tests.support.shared import shared


def _rows(name: str) -> list[dict[str, str]]:
    with shared(f"data/vectors/{name}.csv").open() as stream:
        return list(csv.DictReader(stream))


@pytest.mark.outside
def test_geohash_encode(shared_db: psycopg.Connection) -> None:
    rows = _rows("geohash_encode")
    query = """select st_geohash(st_point(lon, lat), 12), st_geohash(st_point(lon, lat), 5)
        from unnest(%s::float8[], %s::float8[]) with ordinality as p (lon, lat, nth) order by nth"""
    places = [[row[key] for row in rows] for key in ("lng", "lat")]
    for row, found in zip(rows, shared_db.execute(query, places), strict=True):
        assert found == (row["geohash12"], row["geohash12"][:5]), row


@pytest.mark.outside
def test_geohash_decode_bbox(shared_db: psycopg.Connection) -> None:
    rows = _rows("geohash_decode_bbox")
    query = """select st_xmin(b), st_ymin(b), st_xmax(b), st_ymax(b), st_srid(b)
        from unnest(%s::text[]) with ordinality as h (hash, nth), core.geohash_box(hash) as b
        order by nth"""
    boxes = shared_db.execute(query, [[row["geohash"] for row in rows]])
    for row, (*found, srid) in zip(rows, boxes, strict=True):
        box = [float(row[key]) for key in ("min_lng", "min_lat", "max_lng", "max_lat")]
        assert srid == 4326
        # The vectors are rounded to ten decimals.
        assert all(abs(a - b) < 1e-9 for a, b in zip(found, box, strict=True)), row


@pytest.mark.outside
def test_polyline(shared_db: psycopg.Connection) -> None:
    vectors: list[dict[str, Any]] = json.loads(
        shared("data/vectors/polyline_vectors.json").read_text()
    )
    ours = [vector for vector in vectors if vector["precision"] in (5, 6)]
    assert len(ours) >= 5
    for vector in ours:
        arguments = [vector["encoded"], vector["precision"]]
        geometry = shared_db.execute(
            "select st_asgeojson(core.decode_polyline(%s, %s), 9)::json", arguments
        ).fetchone()[0]
        expected = [[lon, lat] for lat, lon in vector["points_latlng"]]
        assert geometry["coordinates"] == expected
        if len(expected) > 1:
            again = shared_db.execute(
                "select st_asencodedpolyline(core.decode_polyline(%s, %s), %s)",
                [*arguments, vector["precision"]],
            ).fetchone()
            assert again == (vector["encoded"],)
