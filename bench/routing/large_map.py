"""The file of a larger city, and how long its import takes."""

import time
from pathlib import Path

import osmium
from osmium.osm import NODE, WAY, mutable

from bench.cluster import bench_server
from bench.routing.large import JOINTS
from ops.streets import command as osm

_IDS = 10**11
"""Of one copy: more than OpenStreetMap has given out."""


def write(city: Path, path: Path, copies: int) -> None:
    """A map so many times from west to east, with footpaths between the streets of neighbours."""
    nodes = {n.id: (n.lon, n.lat, dict(n.tags)) for n in osmium.FileProcessor(city, NODE)}
    ways = {
        way.id: ([node.ref for node in way.nodes], dict(way.tags))
        for way in osmium.FileProcessor(city, WAY)
    }
    corners = {refs[0] for refs, tags in ways.values() if tags.get("highway") == "residential"}
    eastwards = sorted(corners & nodes.keys(), key=lambda node: nodes[node][0])
    width = nodes[eastwards[-1]][0] - nodes[eastwards[0]][0] + 0.001
    joints = list(zip(eastwards[-JOINTS:], eastwards[:JOINTS], strict=True))
    with osmium.SimpleWriter(path) as writer:
        for copy in range(copies):
            for node, (lon, lat, tags) in nodes.items():
                place = (lon + copy * width, lat)
                writer.add_node(mutable.Node(id=copy * _IDS + node, location=place, tags=tags))
        for base in range(0, copies * _IDS, _IDS):
            for way, (refs, tags) in ways.items():
                moved = [base + ref for ref in refs]
                writer.add_way(mutable.Way(id=base + way, nodes=moved, tags=tags))
            for way, (east, west) in enumerate(joints if base else [], start=max(ways) + 1):
                ends = [base - _IDS + east, base + west]
                writer.add_way(mutable.Way(id=base + way, nodes=ends, tags={"highway": "footway"}))


def imported(path: Path) -> tuple[float, int]:
    """Seconds to import a map into a new server, and how many links it has."""
    with bench_server() as server:
        begun = time.perf_counter()
        loaded = osm.load(server.conninfo("saferoute_owner"), path, "City")
        return time.perf_counter() - begun, loaded.edges
