"""The streets and places that one caller avoids. They never become part of a shared cost set."""

from dataclasses import dataclass, field
from functools import cached_property

import numpy as np

from common.graphs.hierarchy import NEVER, Numbers
from routing.network import Floats
from routing.walks import Piece


@dataclass(frozen=True)
class Restrictions:
    """The links that a walk must not pass, and the pieces that cost more."""

    avoided: frozenset[int] = frozenset()
    """A walk may still begin or end on these links."""
    surcharges: dict[Piece, float] = field(default_factory=dict)
    """The `surcharge_m` of each core.near_piece, which is infinite if the piece is barred."""

    def __bool__(self) -> bool:
        """Return whether anything is restricted."""
        return bool(self.avoided or self.surcharges)

    def surcharge(self, piece: Piece) -> float:
        """Return the extra metres of a piece, in either direction."""
        link, begin, end = piece
        return self.surcharges.get(piece if begin < end else (link, end, begin), 0)

    def affect(self, walk: list[Piece]) -> bool:
        """Return whether the walk uses anything that is barred or costs more."""
        if self.avoided and not self.avoided.isdisjoint([link for link, _, _ in walk[1:-1]]):
            return True
        return bool(self.surcharges) and any(map(self.surcharge, walk))

    def add_to(self, costs: Numbers, links: Numbers, units: float) -> None:
        """Raise the `costs` of the sorted `links` by `units` for each extra metre."""
        restricted, metres = self._whole_links
        places = np.minimum(links.searchsorted(restricted), len(links) - 1)
        is_there = links[places] == restricted
        places = places[is_there]
        costs[places] = np.minimum(costs[places] + units * metres[is_there], NEVER)

    @cached_property
    def _whole_links(self) -> tuple[Numbers, Floats]:
        metres = {piece[0]: each for piece, each in self.surcharges.items() if piece[1:] == (0, 1)}
        metres |= dict.fromkeys(self.avoided, np.inf)
        return np.fromiter(metres, np.int64), np.fromiter(metres.values(), np.float64)


UNRESTRICTED = Restrictions()
