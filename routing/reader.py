"""Loads street networks from a standby into NumPy arrays."""

from typing import Any

import numpy as np
import psycopg
from numpy.typing import NDArray
from psycopg import sql

from common import processor
from common.hierarchy import Hierarchy, Numbers
from common.node_order import computing
from routing.network import Closures, Hour, Network, arcs

_HEADER, _TRAILER = 19, 2
"""The lengths in bytes of the header and the trailer of PostgreSQL's binary COPY format."""
_LINKS = {
    "edge_id": ">i8",
    "source": ">i8",
    "target": ">i8",
    "source_x": ">f8",
    "source_y": ">f8",
    "target_x": ">f8",
    "target_y": ">f8",
    "direction": ">i8",
    "neighbourhood": ">i8",
    "length_m": ">f8",
    "all_density": ">f8",
    "street_density": ">f8",
}
_CAUTIONS = {"night_penalty": ">f8", "assumed_all_density": ">f8", "assumed_street_density": ">f8"}
_PENALTIES = {"base_penalty": ">f8", "quiet_penalty": ">f8"}
_CROSSINGS = {"crossing_penalty": ">f8"}
_CLOSURES = {"month": ">i8", "edge_id": ">i8", "vertex_id": ">i8", "begins": ">i8", "ends": ">i8"}


def versions(connection: psycopg.Connection) -> dict[int, str]:
    """Return the version of each city's network, by city id."""
    return dict(connection.execute("select city_id, version from routing.networks()").fetchall())


def read(connection: psycopg.Connection, city_id: int) -> Network | None:
    """Load a city's network. Return None if the city or its streets no longer exist."""
    with connection.transaction():
        connection.execute("set transaction isolation level repeatable read, read only")
        version = versions(connection).get(city_id)
        if version is None:
            return None
        links = _rows(connection, "links", city_id, _LINKS)
        cautions = _rows(connection, "link_cautions", city_id, _CAUTIONS)
        penalties = _rows(connection, "link_penalties", city_id, _PENALTIES)
        crossings = _rows(connection, "link_crossings", city_id, _CROSSINGS)
        closures = _rows(connection, "closures", city_id, _CLOSURES)
        hours = connection.execute("select * from routing.hours(%s)", [city_id]).fetchall()
        order = connection.execute("select routing.node_order(%s)", [city_id]).fetchone()
    if not len(links["edge_id"]):
        return None
    vertices, ends = np.unique(
        np.concatenate([links["source"], links["target"]]), return_inverse=True
    )
    source, target = np.split(ends, 2)
    stored = order[0] if order else None
    is_known = ~np.isnan(links["all_density"])
    return Network(
        city_id=city_id,
        version=version,
        edge_ids=links["edge_id"],
        source=source,
        target=target,
        direction=links["direction"],
        length_m=links["length_m"],
        neighbourhood=links["neighbourhood"],
        is_known=is_known,
        all_density=np.where(is_known, links["all_density"], cautions["assumed_all_density"]),
        street_density=np.where(
            is_known, links["street_density"], cautions["assumed_street_density"]
        ),
        base_penalty=penalties["base_penalty"],
        crossing_penalty=crossings["crossing_penalty"],
        night_penalty=cautions["night_penalty"] + penalties["quiet_penalty"],
        hours={
            hour: Hour(np.array(every), np.array(street), mean)
            for hour, every, street, mean in hours
        },
        closures=Closures(
            month=closures["month"],
            link=_index(links["edge_id"], closures["edge_id"]),
            node=_index(vertices, closures["vertex_id"]),
            begins=closures["begins"],
            ends=closures["ends"],
        ),
        hierarchy=_hierarchy(links, source, target, len(vertices), stored),
    )


def _hierarchy(
    links: dict[str, NDArray[Any]],
    source: Numbers,
    target: Numbers,
    nodes: int,
    stored: bytes | None,
) -> Hierarchy:
    forth, back = arcs(links["direction"])
    tails = np.concatenate([source[forth], target[back]])
    heads = np.concatenate([target[forth], source[back]])
    # If this processor cannot run RoutingKit, SciPy runs the search instead. SciPy needs no
    # contraction order (the ranking of the nodes in a contraction hierarchy).
    if processor.missing_feature():
        return Hierarchy(np.arange(nodes), tails, heads)
    order = np.frombuffer(stored or b"", "<u4").astype(np.int64)
    # Compute the contraction order if the stored one is missing or has the wrong number of nodes. A
    # city that an older release imported has no stored order.
    if len(order) != nodes:
        x, y = np.zeros(nodes), np.zeros(nodes)
        x[source], y[source] = links["source_x"], links["source_y"]
        x[target], y[target] = links["target_x"], links["target_y"]
        with computing(source, target, x, y) as found:
            made = found()
        if made is None:
            raise RuntimeError("the order of the crossings cannot be computed")
        order = made
    return Hierarchy(order, tails, heads)


def _index(known: Numbers, wanted: Numbers) -> Numbers:
    """Return the index of each of `wanted` in the sorted array `known`, or -1 if it is missing."""
    found = np.minimum(np.searchsorted(known, wanted), len(known) - 1)
    return np.where(known[found] == wanted, found, -1)


def _rows(
    connection: psycopg.Connection, function: str, city_id: int, columns: dict[str, str]
) -> dict[str, NDArray[Any]]:
    """Call a function of schema `routing`, and return its result as one array per column.

    The result has no nulls, so every row has the same size in PostgreSQL's binary COPY format, and
    NumPy can read the rows without parsing them.
    """
    layout = [("count", ">i2")]
    for name, kind in columns.items():
        layout += [(f"length of {name}", ">i4"), (name, kind)]
    query = sql.SQL("copy (select * from routing.{}({})) to stdout (format binary)")
    with (
        connection.cursor() as cursor,
        cursor.copy(query.format(sql.Identifier(function), sql.Literal(city_id))) as copy,
    ):
        received = b"".join(copy)
    rows = np.frombuffer(received[_HEADER:-_TRAILER], np.dtype(layout))
    return {name: rows[name].astype(kind[1:]) for name, kind in columns.items()}
