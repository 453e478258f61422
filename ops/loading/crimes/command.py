"""Load crime files: `saferoute import crime`."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from enum import StrEnum
from pathlib import Path
from typing import Annotated, Any

from typer import Argument, Option, echo

from common.settings import settings
from ops.database.partitions.regions import fill_after_import
from ops.database.risk import proof, refresh_risk
from ops.loading.crimes import sources as crime_sources
from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.crimes.loading import Intent, Request, load
from ops.loading.crimes.report import print_import
from ops.loading.crimes.summary import Summary
from ops.loading.files.decoding import Encoding
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source
from ops.loading.files.sources import Unreadable, readable
from ops.shared.console import printable
from ops.shared.errors import OperatorError


class Dates(StrEnum):
    """The values of `--dates`."""

    DAY_FIRST = "day-first"
    MONTH_FIRST = "month-first"


def import_crime(
    files: Annotated[
        list[Path],
        Argument(
            exists=True,
            metavar="FILE...",
            help="Tables (CSV, Excel, LibreOffice; gzip, bzip2 or xz), GeoJSON, shapefiles, "
            "GeoPackages, and ZIP archives and folders of them.",
        ),
    ],
    city: Annotated[str, Option(help="The imported city whose crimes these are.")],
    format_name: Annotated[
        FormatName, Option("--format", help="Detected from the header by default.")
    ] = FormatName.AUTO,
    mapping: Annotated[
        str | None,
        Option(
            "--map",
            help="Columns, if the guess is wrong: id=...,time=...,lon=...,lat=...,category=...,"
            "srid=... "
            "If the hour or shift has a column of its own, add time_of_day=... "
            "Join parts with a plus: time=YEAR+MONTH+DAY,time_of_day=HOUR+MINUTE. "
            "If one column holds both coordinates, name it as lon and as lat. "
            "If each kind has a column of 0 and 1, join them: category=Arson+Theft. "
            "If all rows are of one kind, write it as in category=all:homicide.",
        ),
    ] = None,
    source: Annotated[
        str | None,
        Option(
            help="The publisher. It is required with --map. The default is the source of the last "
            "file with a similar header, or else CITY-police."
        ),
    ] = None,
    dates: Annotated[
        Dates | None,
        Option(help="How to read 02/11/2025. By default, the file's other dates decide."),
    ] = None,
    coverage: Annotated[
        Path | None,
        Option(exists=True, dir_okay=False, help="GeoJSON of the area the source reports on."),
    ] = None,
    time_zone: Annotated[
        str | None,
        Option(
            help="The zone of the file's times. The default is that of the source's last file, or "
            "else the city's. If all times end in a UTC offset, this overrules it. "
            "It also confirms hours that look doubtful."
        ),
    ] = None,
    encoding: Encoding = None,
    keep_piles: Annotated[
        bool,
        Option(
            "--keep-piles", help="Load crimes on points that look like placeholders or a wide grid."
        ),
    ] = False,
    replaces: Annotated[
        bool,
        Option(
            "--replace",
            help="The files have all of the source's crimes from their first day to their last. "
            "Remove the other stored crimes of those days.",
        ),
    ] = False,
    adds: Annotated[
        bool,
        Option("--add", help="The files have further crimes. Keep the stored ones that they lack."),
    ] = False,
    dry_run: Annotated[bool, Option("--dry-run", help="Load and roll back.")] = False,
) -> None:
    """Load crime files. Loading a file again changes nothing; a corrected file replaces its crimes.

    Each file is imported separately. If one cannot be read, the others are still loaded.

    A source's next file is read like its last one. The columns of its first file are guessed, and
    the guess is printed: `saferoute import crime download.zip --city London`

    To name the columns yourself: `saferoute import crime crimes.csv --city London --source
    example.org --map "id=Number,time=Date,lon=Longitude,lat=Latitude,category=Offence"`
    """
    wanted(format_name, mapping, source)  # Reject an invalid --map before any file is read.
    if replaces and adds:
        raise OperatorError("--replace and --add contradict each other: give only one")
    is_day_first = None if dates is None else dates is Dates.DAY_FIRST
    request = Request(
        city,
        format_name,
        mapping,
        source,
        coverage,
        time_zone,
        dry_run,
        is_day_first,
        encoding,
        keep_piles,
        intent=Intent.REPLACE if replaces else Intent.ADD if adds else None,
    )
    import_files(files, request)


def import_files(files: Sequence[Path], request: Request) -> Summary:
    """Load files, folders and archives, and print the summary. Raises FileError if one fails."""
    city, dry_run = request.city, request.dry_run
    found, left_out = crime_sources.survey(files)
    for name in left_out:
        echo(printable(f"{name}: left out, it has no street crimes"))
    if len(found) == 1:
        summary = load(settings().owner_conninfo, readable(found[0]), request)
        failures: list[str] = []
    else:
        if request.intent is Intent.REPLACE:
            request = _replacing_together(found, request)
        summary, failures = _load_each(found, request)
    if not dry_run:
        fill_after_import()
    print_import(f"{city}{' (dry run: rolled back)' if dry_run else ''}", summary)
    if not dry_run and (result := proof(settings().owner_conninfo, city)):
        echo(result)
    if failures:
        raise FileError(
            f"{len(failures)} of {len(found)} files could not be loaded: {', '.join(failures)}"
        )
    return summary


def check_together(files: Sequence[Path], request: Request) -> None:
    """Raise OperatorError if only some of the files could be loaded. Nothing is written.

    A single file needs no such trial, because its import is one transaction.
    """
    if len(crime_sources.find(files)[0]) > 1:
        trial(files, request)


def trial(files: Sequence[Path], request: Request) -> Summary:
    """Return what an import of the files would do, without printing or writing anything."""
    conninfo, dry = settings().owner_conninfo, replace(request, dry_run=True)
    return _combine([(f.name, load(conninfo, f, dry)) for f in crime_sources.find(files)[0]])


def _replacing_together(files: Sequence[Source | Unreadable], request: Request) -> Request:
    """Try all files, and return a request with which none removes the crimes of another.

    If one cannot be loaded, it may have the crimes that seem to be missing, so nothing is replaced.
    """
    dry, held = replace(request, dry_run=True), list[dict[str, Any]]()
    for file in files:
        try:
            summary = load(settings().owner_conninfo, readable(file), dry)
        except FileError:
            echo(
                printable(f"--replace is ignored, because {file.name} cannot be loaded."), err=True
            )
            return replace(request, intent=None)
        dry = replace(dry, replaced=(*dry.replaced, *summary.replaced_periods))
        held += summary.held_crimes
    return replace(request, replaced=tuple(held))


def _load_each(files: Sequence[Source | Unreadable], request: Request) -> tuple[Summary, list[str]]:
    """Load the files one by one, and print a line for each.

    Return the combined summary and the names of the files that could not be read.
    """
    summaries: list[tuple[str, Summary]] = []
    failures: list[str] = []
    for file in files:
        try:
            source = readable(file)
            summary = load(settings().owner_conninfo, source, request, refreshes_risk=False)
        except FileError as error:
            echo(printable(str(error)), err=True)
            failures.append(file.name)
        except OperatorError as error:  # Stop, because this error would affect every file.
            if summaries and not request.dry_run:
                refresh_risk()
            raise OperatorError(f"{file.name}: {error}") from error
        else:
            echo(printable(f"{file.name}: {_one_line_summary(summary)}"))
            summaries.append((file.name, summary))
            request = replace(request, replaced=(*request.replaced, *summary.replaced_periods))
    if not summaries:
        raise FileError(f"none of the {len(files)} files could be loaded")
    if not request.dry_run:
        refresh_risk()
    return _combine(summaries), failures


def _one_line_summary(summary: Summary) -> str:
    counts = {
        "loaded": summary.loaded,
        "replaced": summary.replaced,
        "unchanged": summary.unchanged,
        "removed": summary.removed,
        "left out": sum(summary.left_out.values()),
        "rejected": sum(summary.rejected.values()),
    }
    return ", ".join(f"{count:,} {what}" for what, count in counts.items() if count)


def _combine(summaries: Sequence[tuple[str, Summary]]) -> Summary:
    """Add up the files' summaries.

    For each reason for rejecting rows, keep the first example and add the name of its file.
    """
    rejected: Counter[str] = Counter()
    unknown: Counter[str] = Counter()
    areas: dict[str, dict[str, Any]] = {}
    examples: dict[str, dict[str, Any]] = {}
    for name, one in summaries:
        rejected.update(one.rejected)
        unknown.update(one.unknown_categories)
        areas.update({area["source"]: area for area in one.coverage})
        for reason, first in one.examples.items():
            examples.setdefault(reason, {**first, "line": f"{first['line']} of {name}"})
    every = [one for _, one in summaries]
    return Summary(
        read=sum(one.read for one in every),
        loaded=sum(one.loaded for one in every),
        replaced=sum(one.replaced for one in every),
        unchanged=sum(one.unchanged for one in every),
        removed=sum(one.removed for one in every),
        rejected=dict(rejected),
        left_out=dict(sum((Counter(one.left_out) for one in every), Counter[str]())),
        outside_the_streets=sum(one.outside_the_streets for one in every),
        unknown_categories=dict(unknown),
        coverage=list(areas.values()),
        examples=examples,
        hours=[sum(counts) for counts in zip(*(one.hours for one in every), strict=True)],
        without_hour=sum(one.without_hour for one in every),
        newest=max((one.newest for one in every if one.newest), default=None),
        publisher=every[0].publisher,
        mapping=every[0].mapping if len({one.mapping for one in every}) == 1 else None,
        notes=list(dict.fromkeys(note for one in every for note in one.notes)),
    )
