"""Draw the ten trips on which the safest walk did worst against the shortest."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np
import shapely
from matplotlib.collections import LineCollection
from matplotlib.figure import Figure

from bench.risk.answers import Walks
from bench.risk.rivals import passed
from bench.risk.street_map import Geometries
from bench.risk.yardstick import Floats


def draw(walks: Sequence[Walks], streets: Geometries, attacks: Floats, path: Path) -> None:
    """Save a map of each trip, with both walks and the later attacks."""
    shortest, safest = (passed(each, attacks).sum(axis=1) for each in zip(*walks, strict=True))
    lines = [line.coords for line in streets]
    figure = Figure((15, 7), layout="constrained")
    figure.suptitle("Later attacks (red) near the safest walk (blue) and the shortest (dashed)")
    figure.supxlabel("© OpenStreetMap contributors; Baltimore Police Department", size="small")
    for axes, trip in zip(figure.subplots(2, 5).flat, np.argsort(shortest - safest), strict=False):
        walk = walks[trip]
        corners = shapely.total_bounds(walk).reshape(2, 2)
        (x, y), half = corners.mean(axis=0), 0.55 * np.ptp(corners, axis=0).max()
        axes.add_collection(LineCollection(lines, color="0.85", linewidth=0.5, zorder=0))
        axes.scatter(*attacks.T, 9, "crimson", alpha=0.3, linewidth=0)
        axes.plot(*walk.safest.xy, "tab:blue", *walk.shortest.xy, "k--")
        longer = walk.safest.length / walk.shortest.length - 1
        axes.set_title(f"{safest[trip]:.0f} against {shortest[trip]:.0f}, {longer:.0%} longer")
        axes.set(xlim=(x - half, x + half), ylim=(y - half, y + half), aspect=1)
        axes.set(xticks=[], yticks=[])
    figure.savefig(path, dpi=80)
