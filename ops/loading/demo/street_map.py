"""The demo city's OpenStreetMap nodes and ways, with positions in metres from its centre."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise


@dataclass(frozen=True)
class Block:
    """A straight segment of a named street. Its ends are in metres east and north of the centre."""

    start: tuple[float, float]
    end: tuple[float, float]
    street: str


@dataclass
class Map:
    """The nodes (in metres east and north of the centre) and ways, in drawing order."""

    places: list[tuple[float, float]] = field(default_factory=list)
    node_tags: dict[int, Mapping[str, str]] = field(default_factory=dict)
    ways: list[tuple[list[int], Mapping[str, str]]] = field(default_factory=list)

    def node(self, east: float, north: float, **tags: str) -> int:
        """Add a node and return its index."""
        self.places.append((east, north))
        if tags:
            self.node_tags[len(self.places) - 1] = tags
        return len(self.places) - 1

    def way(self, nodes: Sequence[int], tags: Mapping[str, str]) -> None:
        """Add an OpenStreetMap way that connects the existing nodes with these indexes."""
        self.ways.append((list(nodes), tags))

    def line(self, places: Sequence[tuple[float, float]], tags: Mapping[str, str]) -> list[int]:
        """Add a node at each position and a way that connects them. Return the nodes' indexes."""
        nodes = [self.node(east, north) for east, north in places]
        self.way(nodes, tags)
        return nodes

    def blocks(self) -> Iterator[Block]:
        """Yield the segments of all named streets."""
        for nodes, tags in self.ways:
            if "highway" in tags and "name" in tags and tags["highway"] != "motorway":
                for one, other in pairwise(nodes):
                    yield Block(self.places[one], self.places[other], tags["name"])
