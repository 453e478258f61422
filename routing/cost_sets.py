"""The cache of cost sets. A cost set holds the cost of every link of a city for one kind of search.

With a cost set, a search takes microseconds, but computing one takes a second in a metropolis.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

import numpy as np

from common.graphs.hierarchy import Numbers, Weights
from routing.network import Floats, Network

_BYTES_PER_ARC, _BYTES_PER_NODE = 12, 30
"""These estimate the memory of a cost set. For Porto they give 4.5 MiB, and we measured 4.3 MiB."""
_SETS_PER_CITY = 48
"""This keeps a small town on a large machine from filling gigabytes with sets of past hours."""
_LEAST_MISSES = 3
"""A set must be missed this often, so that one long walk cannot evict another set."""
_MOST_COUNTED = 10_000
"""The limit on the keys whose misses are counted, because callers can choose any aversion."""


@dataclass(frozen=True, slots=True)
class Key:
    """All that the costs of a city's links depend on."""

    city_id: int
    week_hour: int
    is_dark: bool
    aversion: float
    lamps_off: Sequence[str] = ()
    """As in core.trip."""
    closures: str = ""
    """A digest of the closed ways and gates, or "" if all are open."""
    month: int = field(default=0, compare=False)
    minutes: Sequence[tuple[int, int]] = field(default=(), compare=False)
    """With `month`, one of the times at which exactly these ways and gates are closed."""
    is_step_free: bool = False

    def __post_init__(self) -> None:
        """Make the key hashable, even if it was read from JSON."""
        object.__setattr__(self, "lamps_off", tuple(self.lamps_off))

    @classmethod
    def of(
        cls,
        city_id: int,
        week_hour: int,
        is_dark: bool,
        aversion: float,
        lamps_off: Sequence[str] = (),
    ) -> Key:
        """Return the key without closures. At aversion 0, all hours share one key."""
        if not aversion:
            return cls(city_id, 0, False, 0)
        return cls(city_id, week_hour, is_dark, aversion, lamps_off)


@dataclass(frozen=True)
class CostSet:
    """The exact cost of each link, and the hierarchy with the rounded costs."""

    exact: Sequence[float]
    weights: Weights
    size: int


class CostSets:
    """Holds the pinned cost sets and, in the remaining memory, those that were often missed."""

    def __init__(self, networks: Mapping[int, Network], memory: int) -> None:
        """Start empty. The sets take at most `memory` bytes."""
        self._networks = networks
        self._memory = memory
        self._pinned: set[Key] = set()
        self._misses: dict[Key, tuple[int, int]] = {}
        self.ready: dict[Key, CostSet] = {}
        """The computed sets, oldest first."""

    @property
    def size(self) -> int:
        """The bytes that the sets take."""
        return sum(each.size for each in self.ready.values())

    @property
    def limit(self) -> int:
        """The bytes that the sets may take."""
        return min(self._memory, _SETS_PER_CITY * sum(map(self._size_of, self._networks)))

    def exact(self, key: Key, links: Numbers) -> Floats:
        """Return the exact costs of some links, from a set if one is ready."""
        if found := self.ready.get(replace(key, closures="")):
            costs: Floats = np.asarray(found.exact)[links]
            return costs
        return self._computed(key, links)

    def _computed(self, key: Key, links: Numbers | slice) -> Floats:
        return self._networks[key.city_id].costs(
            key.week_hour,
            key.aversion,
            links,
            is_dark=key.is_dark,
            lamps_off=key.lamps_off,
            is_step_free=key.is_step_free,
        )

    def pin(self, keys: Sequence[Key]) -> list[Key]:
        """Reserve memory for as many of `keys` as fit, in their order, and unpin all other sets.

        Return the pinned keys that still need `prepare`.
        """
        pinned, free = [], self.limit
        for key in dict.fromkeys(keys):
            if key.city_id in self._networks and (size := self._size_of(key.city_id)) <= free:
                pinned.append(key)
                free -= size
        self._pinned = set(pinned)
        return [key for key in pinned if key not in self.ready]

    def count_miss(self, key: Key, links: int) -> bool:
        """Record that a search read this many links for lack of a set. Return whether the set was
        prepared as a result.

        That happens once such searches have read as many links as the city has, which is about the
        work of preparing it. So no pattern of requests can cause much more work than its own.
        """
        if key in self.ready or key.city_id not in self._networks:
            return False
        if len(self._misses) >= _MOST_COUNTED:
            self._misses.clear()
        misses, read = self._misses.pop(key, (0, 0))
        misses, read = misses + 1, read + links
        if misses >= _LEAST_MISSES and read >= len(self._networks[key.city_id].edge_ids):
            return self.prepare(key)
        self._misses[key] = misses, read
        return False

    def prepare(self, key: Key) -> bool:
        """Compute a set, evicting the oldest unpinned ones. Return False if it does not fit."""
        if sum(self._size_of(each.city_id) for each in {key, *self._pinned}) > self.limit:
            return False
        network, size = self._networks[key.city_id], self._size_of(key.city_id)
        while self.size + size > self.limit:
            del self.ready[next(each for each in self.ready if each not in self._pinned)]
        exact = self._computed(key, slice(None))
        closed = network.closures.during(key.month, key.minutes)
        # The key may come from a search in the previous map, in which other ways were closed.
        key = replace(key, closures=closed.digest)
        whole = network.rounded(exact, closed, is_step_free=key.is_step_free)
        weights = Weights(network.hierarchy, whole[network.arc_link])
        self.ready[key] = CostSet(exact.data, weights, size)
        return True

    def drop(self, city_id: int) -> None:
        """Remove a city's sets."""
        self.ready = {key: each for key, each in self.ready.items() if key.city_id != city_id}
        self._pinned = {key for key in self._pinned if key.city_id != city_id}

    def _size_of(self, city_id: int) -> int:
        hierarchy = self._networks[city_id].hierarchy
        return _BYTES_PER_ARC * hierarchy.arcs + _BYTES_PER_NODE * hierarchy.nodes
