"""Build the sea from OSM's coastlines, which are lines with the water on their right."""

from collections.abc import Sequence
from typing import Any

import numpy as np
import shapely

# The map is enlarged to include coastlines that lie up to this many degrees from the streets.
_MARGIN = 0.01
# The map is padded by this many degrees, so that a coastline at its edge has some sea beyond it.
_SHORE = 0.0003
# Points this many degrees to each side of a coastline are used to tell sea from land.
_BESIDE = 1e-7


def sea(coastlines: Sequence[Any], bounds: Sequence[float]) -> list[Any]:
    """Return the polygons of the sea around the streets' bounds (west, south, east, north).

    An OSM extract cuts coastlines off at its border, so their loose ends are extended to the
    nearest edge of the map. The map covers the streets, and is enlarged only to include nearby
    coastlines.
    """
    streets = shapely.box(*bounds)
    pieces = shapely.multilinestrings(shapely.get_parts(list(coastlines)))
    near = pieces.intersection(streets.buffer(_MARGIN, join_style="mitre"))
    extent = shapely.box(*shapely.GeometryCollection([streets, near]).bounds)
    frame = extent.buffer(_SHORE, join_style="mitre")
    lines = shapely.get_parts(shapely.line_merge(pieces, directed=True))
    ends = [end for line in lines for end in line.boundary.geoms if frame.contains(end)]
    outside = frame.buffer(1e-6, join_style="mitre").exterior
    extensions = [shapely.shortest_line(end, outside) for end in ends]
    faces = shapely.polygonize([shapely.union_all([*lines, *extensions, frame.exterior])]).geoms
    points, line = shapely.get_coordinates(lines, return_index=True)
    is_segment = line[1:] == line[:-1]
    step, middle = np.diff(points, axis=0)[is_segment], ((points[1:] + points[:-1]) / 2)[is_segment]
    right = _BESIDE * step[:, ::-1] * (1, -1) / np.maximum(np.hypot(*step.T), 1e-12)[:, None]
    found = []
    for face in faces:
        shapely.prepare(face)
        wet, dry = (shapely.contains_xy(face, middle + side * right).sum() for side in (1, -1))
        # Each coastline segment has a probe point on its water side (`wet`) and on its land side
        # (`dry`). Treat a polygon as sea only if nearly all the probes in it are wet. A mix means
        # that the coastline has a gap, and drawing that polygon as sea would flood the city.
        if wet > 10 * dry and frame.contains(face.representative_point()):
            found.append(face)
    return found
