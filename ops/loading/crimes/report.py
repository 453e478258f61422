"""Print the summary of a crime import."""

import io
import sys
from collections.abc import Sequence
from typing import Any

from typer import echo

from ops.loading.crimes.names import map_command
from ops.loading.crimes.summary import Summary
from ops.shared.console import print_summary, printable

_CHART_ROWS = 4
_LEFT_OUT = {"no crime": "left out: no crimes", "repeat": "left out: further rows of a crime"}
_BLOCKS = " ▁▂▃▄▅▆▇█"


def hour_chart(hours: Sequence[int], without_hour: int, blocks: str = _BLOCKS) -> list[str]:
    """Draw a bar chart of crimes by hour. `blocks` are the bar characters, from empty to full."""
    most = max(hours, default=0)
    if not most:
        note = "No crime has an hour in this file, so its crimes count alike by day and by night."
        return [note] if without_hour else []
    steps = len(blocks) - 1
    # Round up, so that an hour with even one crime is visible.
    heights = [-(-count * steps * _CHART_ROWS // most) for count in hours]
    rows = [
        "".join(2 * blocks[min(steps, max(0, height - row * steps))] for height in heights)
        for row in reversed(range(_CHART_ROWS))
    ]
    title = f"Crimes by hour, city time (most: {most:,} at {hours.index(most):02}:00"
    title += f"; {without_hour:,} have no hour)" if without_hour else ")"
    axis = "".join(f"{hour:<6}" for hour in range(0, 25, 3))
    return [title, *(f"  {row}".rstrip() for row in (*rows, axis))]


def print_import(title: str, summary: Summary, *, is_whole: bool = True) -> None:
    """Print an import's row counts, its chart of crimes by hour, and its notes.

    For each crime name that has no category, also print the command that assigns a category.
    The changes of a feed are not `is_whole`, so they get no line numbers and no chart.
    """
    if isinstance(sys.stdout, io.TextIOWrapper):
        # Replace characters that cannot be encoded, so that "km²" does not fail in an ASCII locale.
        sys.stdout.reconfigure(errors="replace")
    figures: dict[str, int | str] = {
        "read": summary.read,
        "loaded": summary.loaded,
        "replaced": summary.replaced,
        "unchanged": summary.unchanged,
        "removed": summary.removed,
        "outside the streets, kept": summary.outside_the_streets,
    }
    for reason, count in sorted(summary.left_out.items()):
        figures[_LEFT_OUT[reason]] = count
    for name, count in sorted(summary.unknown_categories.items()):
        figures[f"loaded as other: {name or '(no category)'}"] = count
    for area in summary.coverage:
        figures[f"covered by {area['source']}"] = _covered(area)
    print_summary(title, figures, summary.reasons(with_lines=is_whole))
    if is_whole:
        is_unicode = (sys.stdout.encoding or "").lower().startswith("utf")
        chart = hour_chart(summary.hours, summary.without_hour, _BLOCKS if is_unicode else " .#")
        for line in chart:
            echo(line)
    for note in summary.notes:
        echo(printable(note))
    if summary.unknown_categories:
        echo("Some crime names are unknown and were loaded as `other`. To categorise them, run:")
    for name in sorted(summary.unknown_categories):
        echo(printable(f"  {map_command(name)}"))


def _covered(area: dict[str, Any]) -> str:
    """Describe the area and period that a source covers, from `core.crime_import_summary`."""
    text = f"{area['square_km']} km², {area['since']} to {area['until']}"
    missing = area["missing"]
    if len(missing) > 3:
        text += f", without {len(missing)} months from {missing[0]} to {missing[-1]}"
    elif missing:
        text += f", without {', '.join(missing)}"
    if area["reports_on"]:
        text += (
            f"; reports on {area['reports_on']}, so it does not count as coverage of street crime"
        )
    return text
