"""Measure the engine on a larger city, made of several joined copies of one network."""

import time
from dataclasses import dataclass

import numpy as np

from common.graphs.hierarchy import Hierarchy, Weights, node_order
from routing.network import Network, arcs

COPIES = 10
JOINTS = 30
"""The number of links that join two neighbouring copies."""


@dataclass(frozen=True)
class Size:
    """The measurements for a city of one size."""

    links: int
    import_s: float
    """Seconds to compute the node order and build the contraction hierarchy."""
    costs_ms: float
    search_us: list[float]


def measure(
    network: Network, x: np.ndarray, y: np.ndarray, copies: int, pairs: list[tuple[int, int]]
) -> Size:
    """Join `copies` copies of the network in a row, and time searches on the result.

    `pairs` holds each search's start and end node, which both lie in the first copy.
    """
    count, width = len(x), np.ptp(x) + 100
    offsets = np.repeat(np.arange(copies) * count, len(network.source))
    east, west = np.argsort(-x)[:JOINTS], np.argsort(x)[:JOINTS]
    joints = np.arange(copies - 1)[:, None] * count
    source = np.concatenate([np.tile(network.source, copies) + offsets, (joints + east).ravel()])
    target = np.concatenate(
        [np.tile(network.target, copies) + offsets, (joints + count + west).ravel()]
    )
    direction = np.concatenate(
        [np.tile(network.direction, copies), np.zeros(joints.size * JOINTS, np.int64)]
    )
    gaps = np.full(joints.size * JOINTS, 500)
    length = np.concatenate([np.tile(network.length_m, copies), gaps])
    x = np.concatenate([x + width * number for number in range(copies)])
    begun = time.perf_counter()
    order = node_order(source, target, x, np.tile(y, copies))
    forth, back = arcs(direction)
    tails = np.concatenate([source[forth], target[back]])
    heads = np.concatenate([target[forth], source[back]])
    hierarchy = Hierarchy(order, tails, heads)
    made = time.perf_counter()
    link = np.concatenate([forth, back])
    weights = Weights(hierarchy, np.maximum(1, np.rint(1000 * length[link])).astype(np.int64))
    ready = time.perf_counter()
    times = []
    for start, end in pairs * 3:
        before = time.perf_counter()
        weights.search([(start, 0)], [(end, 0)])
        times.append(1e6 * (time.perf_counter() - before))
    return Size(len(source), made - begun, 1000 * (ready - made), times[len(pairs) :])
