"""Loads street networks from a standby into NumPy arrays."""

from typing import Any

import numpy as np
import psycopg
from numpy.typing import NDArray

from common.graphs import processor
from common.graphs.hierarchy import Hierarchy, Numbers
from common.node_order import computing
from routing.closures import Closures, Schedule
from routing.cost_sets import Key
from routing.network import Hour, Network, arcs
from routing.street_keys import StreetKeys

_PAGE = 20_000
"""Links are read in pages of this size, because a Python object for each row would be slow."""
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
    "assumed_all_density": ">f8",
    "assumed_street_density": ">f8",
    "night_penalty": ">f8",
    "base_penalty": ">f8",
    "quiet_penalty": ">f8",
    "crossing_penalty": ">f8",
}
"""The layout of a link in `routing.link_page`."""


def versions(connection: psycopg.Connection) -> dict[int, str]:
    """Return the version of each city's network, by city id."""
    return dict(connection.execute("select city_id, version from routing.networks()").fetchall())


def expected_costs(connection: psycopg.Connection) -> tuple[list[Key], list[Key]]:
    """Return the cost sets that most walks need now, and those that they need within an hour."""
    current: list[Key] = []
    coming: list[Key] = []
    query = """
        select c.city_id, c.week_hour, c.is_dark, c.aversion, coalesce(l.lamps_off, '{}'),
            c.is_current
        from routing.expected_costs() with ordinality as c
        left join routing.expected_lamps() as l
            on l.city_id = c.city_id and l.week_hour = c.week_hour and c.is_dark
        order by c.ordinality, l.lamps_off
    """
    for *key, is_current in connection.execute(query):
        (current if is_current else coming).append(Key.of(*key))
    return current, coming


def read(
    connection: psycopg.Connection, city_id: int, earlier: Network | None = None
) -> Network | None:
    """Load a city's network. Return None if the city or its streets no longer exist.

    If the streets join as in the city's `earlier` network, its hierarchy is reused.
    """
    with connection.transaction():
        connection.execute("set transaction isolation level repeatable read, read only")
        version = versions(connection).get(city_id)
        if version is None:
            return None
        links = _links(connection, city_id)
        schedules = connection.execute(
            "select * from routing.closure_schedules(%s)", [city_id]
        ).fetchall()
        hours = connection.execute("select * from routing.hours(%s)", [city_id]).fetchall()
        [[thresholds]] = connection.execute("select routing.thresholds(%s)", [city_id]).fetchall()
        [[barriers]] = connection.execute("select routing.step_barriers(%s)", [city_id])
        [[difficult]] = connection.execute("select routing.difficult_edges(%s)", [city_id])
        [[is_proven]] = connection.execute("select routing.is_risk_proven(%s)", [city_id])
        timed = connection.execute("select * from routing.timed_lamps(%s)", [city_id]).fetchall()
        [[keyed]] = connection.execute("select routing.keyed_edges(%s)", [city_id], binary=True)
        order = connection.execute("select routing.node_order(%s)", [city_id]).fetchone()
    if not len(links["edge_id"]):
        return None
    vertices, ends = np.unique(
        np.concatenate([links["source"], links["target"]]), return_inverse=True
    )
    source, target = np.split(ends, 2)
    node_at = np.zeros(len(vertices), np.complex128)
    node_at[source] = links["source_x"] + 1j * links["source_y"]
    node_at[target] = links["target_x"] + 1j * links["target_y"]
    stored = order[0] if order else None
    is_known = ~np.isnan(links["all_density"])
    lamps, unlit_penalty = np.zeros(len(source), np.uint16), np.zeros(len(source))
    for number, (_, edge_ids, penalties) in enumerate(timed, start=1):
        found = _indexes(links["edge_id"], edge_ids)
        lamps[found], unlit_penalty[found] = number, penalties
    return Network(
        city_id=city_id,
        version=version,
        edge_ids=links["edge_id"],
        source=source,
        target=target,
        x=links["source_x"].astype(np.float32),
        y=links["source_y"].astype(np.float32),
        node_at=node_at,
        degree=np.bincount(ends),
        direction=links["direction"],
        length_m=links["length_m"],
        neighbourhood=links["neighbourhood"],
        is_known=is_known,
        all_density=np.where(is_known, links["all_density"], links["assumed_all_density"]),
        street_density=np.where(is_known, links["street_density"], links["assumed_street_density"]),
        base_penalty=links["base_penalty"],
        crossing_penalty=links["crossing_penalty"],
        night_penalty=links["night_penalty"] + links["quiet_penalty"],
        lamp_hours=["", *(row[0] for row in timed)],
        lamps=lamps,
        unlit_penalty=unlit_penalty,
        is_threshold=np.isin(links["edge_id"], thresholds),
        is_step_barrier=np.isin(links["edge_id"], barriers),
        is_difficult=np.isin(links["edge_id"], difficult),
        street_keys=_street_keys(links["edge_id"], keyed),
        hours={
            hour: Hour(np.array(every), np.array(street), mean, is_proven)
            for hour, every, street, mean in hours
        },
        closures=Closures(
            [
                Schedule(
                    month,
                    [(each.lower, each.upper) for each in closed],
                    _indexes(links["edge_id"], edge_ids),
                    _indexes(vertices, vertex_ids),
                )
                for month, closed, edge_ids, vertex_ids in schedules
            ]
        ),
        hierarchy=earlier.hierarchy
        if earlier and _has_same_arcs(earlier, source, target, links["direction"])
        else _hierarchy(links["direction"], source, target, node_at, stored),
    )


def _street_keys(edge_ids: Numbers, keyed: bytes) -> StreetKeys:
    keys, edges = np.frombuffer(keyed, ">i8").astype(np.int64).reshape(-1, 2).T
    is_link = np.isin(edges, edge_ids)
    return StreetKeys(keys[is_link], edge_ids.searchsorted(edges[is_link]))


def _has_same_arcs(network: Network, source: Numbers, target: Numbers, direction: Numbers) -> bool:
    known = network.source, network.target, network.direction
    return all(map(np.array_equal, known, (source, target, direction), strict=False))


def _hierarchy(
    direction: Numbers,
    source: Numbers,
    target: Numbers,
    node_at: NDArray[np.complex128],
    stored: bytes | None,
) -> Hierarchy:
    forth, back = arcs(direction)
    tails = np.concatenate([source[forth], target[back]])
    heads = np.concatenate([target[forth], source[back]])
    # If this processor cannot run RoutingKit, SciPy runs the search instead. SciPy needs no
    # contraction order (the ranking of the nodes in a contraction hierarchy).
    if processor.missing_feature():
        return Hierarchy(np.arange(len(node_at)), tails, heads)
    order = np.frombuffer(stored or b"", "<u4").astype(np.int64)
    # Compute the contraction order if the stored one is missing or has the wrong number of nodes. A
    # city that an older release imported has no stored order.
    if len(order) != len(node_at):
        with computing(source, target, node_at.real.copy(), node_at.imag.copy()) as found:
            made = found()
        if made is None:
            raise RuntimeError("The process that indexes the city's streets for routing failed.")
        order = made
    return Hierarchy(order, tails, heads)


def _indexes(known: Numbers, wanted: list[int]) -> Numbers:
    """Return the indexes of those of `wanted` that are in the sorted array `known`."""
    found = np.minimum(np.searchsorted(known, wanted), len(known) - 1)
    return np.extract(known[found] == wanted, found)


def _links(connection: psycopg.Connection, city_id: int) -> dict[str, NDArray[Any]]:
    """Return a city's links, sorted by id, as one array per column."""
    layout = np.dtype(list(_LINKS.items()))
    pages, after = [np.empty(0, layout)], None
    while True:
        query = "select routing.link_page(%s, %s, %s)"
        [[page]] = connection.execute(query, [city_id, after, _PAGE], binary=True).fetchall()
        if page is None:
            break
        pages.append(np.frombuffer(page, layout))
        after = int(pages[-1]["edge_id"][-1])
    return {
        name: np.concatenate([page[name] for page in pages], dtype=kind[1:])
        for name, kind in _LINKS.items()
    }
