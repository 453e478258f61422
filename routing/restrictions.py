"""The streets and places that one caller avoids. They never become part of a shared cost set."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Self

import numpy as np
from numpy.typing import NDArray

from common.graphs.hierarchy import Numbers
from routing.network import Floats, Network
from routing.walks import Piece, Point


@dataclass(frozen=True)
class Circle:
    """A place to keep away from that contains a stop, in metres."""

    centre: complex
    radius: float

    @classmethod
    def parse(cls, text: str) -> Self:
        """Read PostgreSQL's notation, `<(x,y),radius>`."""
        x, y, radius = (float(each.strip("<()>")) for each in text.split(","))
        return cls(complex(x, y), radius)

    def surcharges(self, network: Network, links: Numbers) -> Floats:
        """Price links by the formulas of core.with_surcharges and core.segment_in_circle."""
        source = network.node_at[network.source[links]]
        line, to_centre = network.node_at[network.target[links]] - source, self.centre - source
        length = np.abs(line)
        near = np.flatnonzero((length > 0) & (np.abs(to_centre) < self.radius + length))
        length = length[near]
        at = to_centre[near] / line[near] * length
        half = np.sqrt(np.maximum(self.radius**2 - at.imag**2, 0))
        inside = np.clip([-at.real, length - at.real], -half, half)
        begins, ends = np.arcsinh(inside / np.maximum(np.abs(at.imag), 5))
        metres = np.zeros(len(links))
        metres[near] = 10 * self.radius * (ends - begins) * network.length_m[links[near]] / length
        return metres


@dataclass(frozen=True)
class Restrictions:
    """The links that a walk must not pass, and the pieces that cost more."""

    avoided: frozenset[int] = frozenset()
    """The core.avoided_keys. A walk may still begin or end on a link that has one."""
    kept_away: frozenset[int] = frozenset()
    """The ids of the edges that lead into a barred circle."""
    surcharges: dict[Piece, float] = field(default_factory=dict)
    """The `surcharge_m` of each core.near_piece, which is infinite if the piece is barred."""
    circles: Sequence[Circle] = ()
    """They set the surcharges of all other links."""

    def __bool__(self) -> bool:
        """Return whether anything is restricted."""
        return bool(self.avoided or self.kept_away or self.surcharges)

    def surcharge(self, piece: Piece) -> float:
        """Return the extra metres of a piece in `surcharges`, in either direction."""
        link, begin, end = piece
        return self.surcharges.get(piece if begin < end else (link, end, begin), 0)

    def is_in_circle(self, stop: Point) -> bool:
        """Return whether the link of a stop reaches into one of `circles`."""
        return 0 < self.surcharge((stop[0], 0, 1)) < np.inf

    def affect(self, network: Network, walk: list[Piece]) -> bool:
        """Return whether the walk may use anything that is barred or costs more."""
        passed = np.array([link for link, _, _ in walk[1:-1]], int)
        return (
            bool(self._are_barred(network, passed).any())
            or (bool(self.surcharges) and any(map(self.surcharge, walk)))
            or any(each.surcharges(network, passed).any() for each in self.circles)
        )

    def extra_metres(self, network: Network, links: Numbers) -> Floats:
        """Return the surcharge of each of the sorted `links`, which is infinite if it is barred."""
        metres = np.zeros(len(links))
        for circle in self.circles:
            metres += circle.surcharges(network, links)
        given = {piece[0]: each for piece, each in self.surcharges.items() if piece[1:] == (0, 1)}
        restricted = np.fromiter(given, np.int64)
        places = np.minimum(links.searchsorted(restricted), len(links) - 1)
        is_there = links[places] == restricted
        metres[places[is_there]] = np.fromiter(given.values(), np.float64)[is_there]
        metres[self._are_barred(network, links)] = np.inf
        return metres.round()

    def _are_barred(self, network: Network, links: Numbers) -> NDArray[np.bool_]:
        are_barred = network.street_keys.have_any(links, self.avoided)
        if self.kept_away:
            are_barred |= np.isin(network.edge_ids[links], list(self.kept_away))
        return are_barred


UNRESTRICTED = Restrictions()
