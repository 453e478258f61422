"""The links that each name in `avoid` stands for, such as a street, the steps or unlit streets."""

from collections.abc import Iterable

import numpy as np
from numpy.typing import NDArray

from common.graphs.hierarchy import Numbers


class StreetKeys:
    """An index from core.edge_keys to links. A lookup costs no more for a key with many links."""

    def __init__(self, keys: Numbers, links: Numbers) -> None:
        """Index the pairs of a key and a link, which may be in any order."""
        order = np.lexsort((links, keys))
        self._keys, self._links = keys[order], links[order]

    def have_any(self, links: Numbers, keys: Iterable[int]) -> NDArray[np.bool_]:
        """Return whether each of `links` has one of `keys`."""
        found = np.zeros(len(links), bool)
        for key in keys:
            own = self._links[self._keys.searchsorted(key) : self._keys.searchsorted(key, "right")]
            if len(own):
                found |= own.take(own.searchsorted(links), mode="clip") == links
        return found
