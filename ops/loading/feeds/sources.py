"""Recognise the address of a crime feed, and download what it offers."""

import csv
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from pathlib import Path
from urllib.parse import unquote, urlsplit

from ops.loading.feeds import arcgis, datasets, police_uk, portals
from ops.loading.feeds.datasets import YEARS, Ask, Box, Dataset
from ops.loading.feeds.web import FeedError, Web, version_of

Reader = Callable[[Ask], list[Dataset]]
_SITE = r"(?P<site>https?://[^/?#]+)"
_FOLDER = r"(?P<site>https?://[^?#]+?)"
_END = r"/?([?#].*)?$"
_SOCRATA_ID = r"(?P<id>[a-z0-9]{4}-[a-z0-9]{4})"
_READERS: tuple[tuple[str, Reader], ...] = (
    (r"(?P<service>https?://[^?#]+/(Feature|Map)Server)(/(?P<layer>\d+))?(/|\?|$)", arcgis.read),
    (rf"{_SITE}/api/v2/sql\?(.*&)?q=.*?\bfrom[ +]+(?P<table>\w+)", portals.carto),
    (
        rf"{_SITE}/(explore/(dataset|assets)|api/.*/catalog/datasets)/(?P<id>[\w@-]+)",
        portals.opendatasoft,
    ),
    (rf"{_FOLDER}/dataset/[^/]+/resource/(?P<id>[\w-]+){_END}", portals.ckan),
    (
        rf"{_FOLDER}/api/(3/)?action/datastore_search\?(.*&)?resource_id=(?P<id>[\w-]+)",
        portals.ckan,
    ),
    (rf"{_FOLDER}/dataset/(?P<package>[\w-]+){_END}", portals.ckan),
    (
        rf"{_SITE}/(resource|d|api/(v3/)?views)/{_SOCRATA_ID}(/\w+)?(\.(csv|json|geojson))?{_END}",
        portals.socrata,
    ),
    (
        rf"{_SITE}/[^/]+/[^/]+/{_SOCRATA_ID}(/(about_data|data|data_preview|explore))?{_END}",
        portals.socrata,
    ),
    (rf"(?P<site>https://data\.police\.uk)(/data|/api)?{_END}", police_uk.read),
    (rf"{_SITE}/api/crimes-street\b", police_uk.read),
)
_MISSING = (400, 403, 404, 410, 499)
"""The statuses with which servers say that they have no data set for a year."""


@dataclass
class Offer:
    """The current contents of a feed: either a portal's tables, or the URLs of plain files."""

    tables: list[Dataset] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    versions: list[str | None] = field(default_factory=list)
    file_bytes: int = 0

    @property
    def version(self) -> str | None:
        """A value that changes whenever the data do, or None if the publisher has none."""
        return None if None in self.versions else " ".join(map(str, self.versions))

    @cached_property
    def rows(self) -> int | None:
        """The number of rows, or None if the publisher does not count them."""
        counts = [table.count() for table in self.tables if table.count]
        return sum(counts) if counts else None

    def size(self) -> str:
        """Describe the size of the download, as far as the publisher tells it."""
        if self.rows is not None:
            return f"{self.rows:,} rows"
        return f"{self.file_bytes / 1e6:,.1f} MB" if self.file_bytes else "not published"


def recognise(url: str) -> tuple[Reader, dict[str, str]] | None:
    """Return the reader for a portal's address with the address's parts, or None for a file."""
    if not re.match(r"https?://[^/?#\s]+", url):
        raise FeedError(f"{url} is not a web address. For a file, use `saferoute import crime`")
    for pattern, reader in _READERS:
        if found := re.match(pattern, unquote(url), re.IGNORECASE):
            return reader, found.groupdict("")
    return None


def probe(web: Web, url: str, where: str | None, box: Box) -> Offer:
    """Ask the publisher what the feed offers, without downloading it.

    `{year}` in the address stands for each of the last three years that the publisher has. In the
    condition, `{first_year}` stands for the first of those three.
    """
    years = [str(date.today().year - age) for age in range(YEARS)]
    where = where and where.replace("{first_year}", years[-1])
    addresses = list(dict.fromkeys(url.replace("{year}", year) for year in years))
    offer, missing = Offer(), []
    for address in addresses:
        try:
            with understood(address):
                _add(offer, web, address, where, box)
        except FeedError as error:
            if error.status not in _MISSING:
                raise
            missing.append(error)
    if len(missing) == len(addresses):
        raise missing[0]
    return offer


def _add(offer: Offer, web: Web, url: str, where: str | None, box: Box) -> None:
    if portal := recognise(url):
        reader, parts = portal
        tables = reader(Ask(web, parts, where, box))
        offer.tables += tables
        offer.versions += [table.version for table in tables]
        return
    if where:
        raise FeedError("a plain file cannot be filtered: leave out --where")
    try:
        head = web.head(url)
        offer.versions.append(version_of(head))
        offer.file_bytes += int(head.headers.get("Content-Length", 0))
    except FeedError as error:
        if error.status in (None, 404, 410):
            raise
        offer.versions.append(None)  # Some servers refuse HEAD, but serve the file.
    offer.files.append(url)


def fetch(web: Web, url: str, offer: Offer, folder: Path) -> tuple[list[Path], int]:
    """Download into `folder`. Return the files, and a portal's rows or the plain files' bytes."""
    if offer.tables:
        target = folder / f"{urlsplit(url).hostname}.csv"
        with understood(url):
            return [target], datasets.write(offer.tables, target)
    files = []
    for number, address in enumerate(offer.files):
        name = Path(urlsplit(address).path).name.lstrip(".")[-100:] or "download"
        files.append(folder / str(number) / name)
        files[-1].parent.mkdir()
        web.download(address, files[-1])
    return files, sum(file.stat().st_size for file in files)


@contextmanager
def understood(url: str) -> Iterator[None]:
    """Turn the errors of reading a response with an unexpected shape into a FeedError."""
    try:
        yield
    except (LookupError, TypeError, ValueError, AttributeError, OverflowError, csv.Error) as error:
        raise FeedError(
            f"{url} sent a response in an unexpected format ({error!r}): check the address"
        ) from error
