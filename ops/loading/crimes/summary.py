"""The outcome of a crime import: how many rows were loaded, and why the others were not."""

from collections import Counter
from dataclasses import dataclass, field
from typing import Any

REASONS = {
    "fields": "more or fewer fields than the header",
    "time": "no time that can be read",
    "future": "later than tomorrow",
    "position": "no position that can be read",
    "outside": "more than 300 km from the city",
    "pile": "on a point that stands for a secret or unknown place",
}


@dataclass(frozen=True)
class Summary:
    """The outcome of importing a file, as `core.crime_import_summary` returns it."""

    read: int
    loaded: int
    replaced: int
    unchanged: int
    removed: int
    rejected: dict[str, int]
    outside_the_streets: int
    unknown_categories: dict[str, int]
    coverage: list[dict[str, Any]]
    examples: dict[str, dict[str, Any]] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    left_out: dict[str, int] = field(default_factory=dict)
    """The number of rows that are no crimes or repeat another, by reason."""
    hours: list[int] = field(default_factory=list)
    """The number of crimes in each of the 24 hours of the day, in the city's time zone."""
    without_hour: int = 0
    newest: str | None = None
    """The date of the newest crime in the file, in ISO 8601."""
    publisher: str | None = None
    mapping: str | None = None
    """The value of `--map`, as given or guessed. It is None for a known format."""
    replaced_periods: list[dict[str, str]] = field(default_factory=list)
    """The rows of `core.file_periods`, if the file was imported with `--replace`."""
    held_crimes: list[dict[str, Any]] = field(default_factory=list)
    """Likewise, the rows of `core.held_crimes`."""

    def reasons(self, *, with_lines: bool = True) -> Counter[str]:
        """Count the rejected rows by reason.

        Each key is the reason in words, followed by the first line that was rejected for it.
        """
        words: Counter[str] = Counter()
        for reason, count in self.rejected.items():
            first = self.examples.get(reason)
            line = f"line {first['line']}: " if first and with_lines else ""
            example = f" ({line}{first['value']})" if first else ""
            words[REASONS[reason] + example] = count
        return words
