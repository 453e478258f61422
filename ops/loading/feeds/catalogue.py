"""The catalogue of known crime feeds, which is `catalogue.toml`."""

import tomllib
from dataclasses import dataclass
from importlib.resources import files

from ops.loading.feeds.datasets import Box
from ops.loading.feeds.refresh import Feed
from ops.loading.files.headings import words

UNVERIFIED = "The catalogue's entries are unverified: `saferoute feeds check` tests them."


@dataclass(frozen=True)
class Entry:
    """A city's feed. The head of `catalogue.toml` describes the fields."""

    city: str
    at: list[float]
    url: str
    source: str
    credit: str
    facts: str
    columns: str | None = None
    where: str | None = None
    time_zone: str | None = None
    licence: str | None = None
    notice: str | None = None
    note: str | None = None

    def feed(self, city: str) -> Feed:
        """Return the entry as a feed of the imported city with this name."""
        return Feed(
            city,
            self.url,
            source=self.source,
            mapping=self.columns,
            row_filter=self.where,
            time_zone=self.time_zone,
            credit=self.credit,
            licence=self.licence,
            notice=self.notice,
        )

    def __str__(self) -> str:
        """Describe the entry for an operator who is about to download it."""
        licence = self.licence or "not known, so ask the publisher"
        lines = (f"{self.credit}, {self.url}", f"Licence: {licence}.", self.note, UNVERIFIED)
        return "\n  ".join(line for line in lines if line)


def entries() -> list[Entry]:
    """Return all entries."""
    text = files("ops.loading.feeds").joinpath("catalogue.toml").read_text("utf-8")
    return [Entry(**entry) for entry in tomllib.loads(text)["feed"]]


def find(name: str, box: Box) -> Entry | None:
    """Return the entry of a city. Its centre must lie in the box, because names recur."""
    west, south, east, north = box
    for entry in entries():
        lon, lat = entry.at
        if west <= lon <= east and south <= lat <= north and words(entry.city) in words(name):
            return entry
    return None
