"""Operations on the flat arrays that hold a street network."""

from typing import cast

import numpy as np
from numpy.typing import NDArray

Integers = NDArray[np.int64]
Floats = NDArray[np.float64]
Flags = NDArray[np.bool_]


def among(values: Integers, few: Integers) -> Flags:
    """Return whether each of `values` is in `few`. Unlike np.isin, this does not sort `values`,
    which is large.
    """
    few = np.sort(few)
    return np.searchsorted(few, values, "left") < np.searchsorted(few, values, "right")


def numbered(keys: Integers) -> tuple[Integers, Integers]:
    """Renumber the distinct keys from 0, in order of first appearance.

    Return two arrays: the index in `keys` at which each distinct key first appears, and `keys` with
    every key replaced by its new number.
    """
    places = np.arange(len(keys))
    first = np.full(keys.max() + 1, len(keys))
    np.minimum.at(first, keys, places)
    is_first = first[keys] == places
    return np.flatnonzero(is_first), (np.cumsum(is_first) - 1)[first[keys]]


def z_order(lonlat: Floats) -> Integers:
    """Return each point's position on a Z-order curve over the bounding box.

    Sorting edges by this value keeps neighbouring edges together on disk. A search of 3 km x 3 km
    in Porto then reads a third as many pages as with the edges in the file's order.
    """
    low = lonlat.min(axis=0)
    size = float((lonlat.max(axis=0) - low).max()) or 1.0
    bits = ((lonlat - low) / size * 0xFFFF).astype(np.int64)
    for shift, mask in ((8, 0x00FF00FF), (4, 0x0F0F0F0F), (2, 0x33333333), (1, 0x55555555)):
        bits = (bits | bits << shift) & mask
    return bits[:, 0] | bits[:, 1] << 1


def components(source: Integers, target: Integers, vertices: int) -> tuple[int, Integers]:
    """Return the number of connected components, and the component of each vertex."""
    # Imported late, because it would add a third of a second to every `saferoute` command.
    from scipy.sparse import coo_array
    from scipy.sparse.csgraph import connected_components

    links = coo_array((np.ones(len(source), bool), (source, target)), (vertices, vertices))
    count, label = connected_components(links, directed=False)
    return count, label


def ranked_component(source: Integers, target: Integers, vertices: int) -> Integers:
    """Return the number of each edge's connected component.

    Components are numbered from 1 by descending number of vertices. Ties keep their original order.
    """
    count, label = components(source, target, vertices)
    rank = np.empty(count, np.int64)
    rank[np.argsort(-np.bincount(label), kind="stable")] = np.arange(1, count + 1)
    return rank[label[source]]


def segment_metres(lonlat: Floats) -> Floats:
    """Return the n - 1 distances in metres between n consecutive positions, on the WGS 84 spheroid.

    This uses the radii of curvature at each segment's middle latitude: Snyder, Map Projections: A
    Working Manual (USGS Professional Paper 1395, 1987), p. 24-25. For segments of a street the
    error is below 1e-6 (compared with PostGIS in the tests).
    """
    a, e2 = 6378137.0, 0.00669437999014
    lon, lat = np.radians(lonlat).T
    middle = (lat[1:] + lat[:-1]) / 2
    w = 1 - e2 * np.sin(middle) ** 2
    east = a / np.sqrt(w) * np.cos(middle) * np.diff(lon)
    north = a * (1 - e2) / w**1.5 * np.diff(lat)
    return cast(Floats, np.hypot(east, north))
