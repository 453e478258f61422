"""Build the map file of a larger city, and time its import."""

from pathlib import Path

import osmium
from osmium.osm import NODE, WAY, mutable

from bench.harness.figures import seconds_of
from bench.harness.postgres import bench_server, one
from bench.harness.processes import saferoute
from bench.harness.servers import settings_for
from bench.routing.large import JOINTS

_IDS = 10**11
"""The offset between the ids of one copy of the map and the next.

It exceeds every id in OpenStreetMap, so the copies' ids cannot collide.
"""


def write(city: Path, path: Path, copies: int) -> None:
    """Write copies of a map from west to east, with footpaths that join neighbouring copies."""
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
    """Run `saferoute import osm` on a new server. Return the seconds and the number of links."""
    with bench_server() as server, server.connect() as connection:
        seconds = seconds_of(
            saferoute, settings_for(server), "import", "osm", path, "--city", "City"
        )
        return seconds, one(connection, "select count(*) from core.road_links")
