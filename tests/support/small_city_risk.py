"""Refresh and read the small city's risk, and compute the same risk with the numpy reference."""

from collections.abc import Mapping

import numpy as np
import psycopg

from tests.support.risk_model import Crime, Edge, RiskModel
from tests.support.small_city import ZONE

SEVERITY = {"small assault": (8, True), "small theft": (2, False)}


def refresh(db: psycopg.Connection) -> tuple[int, int, int]:
    row = db.execute("select * from core.refresh_risk()").fetchone()
    assert row is not None
    return row


def published(db: psycopg.Connection) -> tuple[np.ndarray, np.ndarray]:
    """Return the risk of every link, shaped (edges, 48), and the mean risk, shaped (48)."""
    rows = db.execute(
        """
        select l.edge_id, f.week_hour, f.mean_risk,
            core.link_risk(l.all_density, l.street_density, l.neighbourhood,
                f.all_factors, f.street_factors, f.mean_risk)
        from core.road_links as l, core.risk_factors as f where f.city_id = l.city_id order by 1, 2
        """
    ).fetchall()
    table = np.array(rows, float).reshape(-1, 48, 4)
    return table[:, :, 3], table[0, :, 2]


def in_numpy(
    db: psycopg.Connection, severity: Mapping[str, tuple[int, bool]] = SEVERITY
) -> RiskModel:
    edges = [
        Edge(np.array(row[:4], float).reshape(2, 2), row[4])
        for row in db.execute(
            """
            select st_x(a), st_y(a), st_x(b), st_y(b), length_m
            from core.road_edges, st_transform(st_startpoint(geom), 32618) as a,
                st_transform(st_endpoint(geom), 32618) as b
            order by edge_id
            """
        )
    ]
    crimes = [
        Crime(x, y, at, precision == "exact", *severity[category])
        for x, y, at, precision, category in db.execute(
            """
            select st_x(p), st_y(p), occurred_at, time_precision, category
            from core.crime_data as d, core.cities as c, st_transform(d.geom, 32618) as p
            where d.geom && core.expand_metres(c.walkable_bounds, 250)
            """
        )
    ]
    [[kernel_m]] = db.execute("select kernel_m from core.risk_tests")
    return RiskModel(edges, crimes, ZONE, kernel_m)
