"""Load a crime file into the database.

Python reads the file and identifies its columns. SQL interprets and validates the rows, and decides
which are new, replaced or removed (`core.compare_crime_file`, `core.store_crime_file`).
"""

import json
from concurrent.futures import wait
from dataclasses import dataclass, replace
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Any

import psycopg
from psycopg.types.json import Json, Jsonb

from common.system import edited_files
from ops.database import risk
from ops.loading import needs
from ops.loading.crimes import readings, staging
from ops.loading.crimes.formats import FormatName, wanted
from ops.loading.crimes.summary import Summary
from ops.loading.files import contents, geojson
from ops.loading.files.errors import FileError
from ops.loading.files.gis import Source
from ops.loading.importing import importing, in_background
from ops.shared import database_errors, priority
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_HAS_REJECTS = """
select count(*) > 0 from core.crime_rejects inner join core.crime_loads using (load_id)
where publisher = %s and settled_at is null
"""
_PERIODS = "select coalesce(jsonb_agg(p), '[]') from core.file_periods(%s::core.crime_loads) as p"
_HELD = "select coalesce(jsonb_agg(h), '[]') from core.held_crimes(%s) as h"
_TWINS = "select core.twin_source_note(%s::core.crime_loads)"
_MOST_HIDDEN = 10
"""A file with more rejected rows and no sound one is a broken export, and must remove nothing."""
_PAGE_SIZES = (1000, 2000)
"""The numbers of rows at which Socrata and ArcGIS end a download by default."""
_SRID_HINT = (
    "If the coordinates are not degrees, add srid=EPSG-CODE to --map, "
    "or leave out --map to have it guessed"
)


class Intent(StrEnum):
    """Says whether a file replaces its period, adds crimes, or is a feed's whole download."""

    REPLACE = "replace"
    ADD = "add"
    FEED = "feed"


@dataclass(frozen=True)
class Request:
    """The operator's options for importing a crime file."""

    city: str
    format_name: FormatName = FormatName.AUTO
    mapping: str | None = None
    source: str | None = None
    coverage: Path | None = None
    time_zone: str | None = None
    dry_run: bool = False
    is_day_first: bool | None = None
    """Whether dates put the day before the month. If None, the order is inferred from the dates in
    the file.
    """
    encoding: str | None = None
    keeps_piles: bool = False
    is_counted: bool = False
    """Whether the caller knows that the file has all the publisher's rows, and that they fit."""
    refuses_upheaval: bool = False
    """Whether to load nothing if the file would change many of the stored crimes."""
    inherits: bool = True
    """Whether options pass to the source's next file. A feed passes on only its encoding."""
    intent: Intent | None = None
    replaced: tuple[dict[str, Any], ...] = ()
    """The periods and crimes of the command's other files, which this file must not remove."""


def load(conninfo: str, path: Source, request: Request, *, refreshes_risk: bool = True) -> Summary:
    """Load the file in one transaction, and then refresh the risk scores of streets.

    A failure leaves the crimes unchanged, but any monthly partitions that were created for the file
    remain, empty. A dry run writes nothing. Concurrent imports wait for each other. `conninfo` must
    log in as the database owner. To load several files, pass `refreshes_risk=False` and refresh
    once at the end. Raises OperatorError if nothing can be loaded.
    """
    prepare = partial(risk.prepare, city=request.city)
    with importing(conninfo) as connection:
        priority.give_way(connection)
        preparing = None if request.dry_run else in_background(conninfo, prepare)
        with connection.transaction(force_rollback=request.dry_run):
            summary = _import(connection, conninfo, path, request)
            if not _is_usable(connection, summary):
                raise FileError(f"{path.name} {_why_nothing(summary, request)}")
        if preparing is not None:
            # Ignore an error, because the refresh does any work that the preparation left undone.
            with bar("Preparing the map"):
                preparing.exception()
            _refresh_statistics_and_risk(connection, conninfo, path.name, summary, refreshes_risk)
    return summary


def _is_usable(connection: psycopg.Connection, summary: Summary) -> bool:
    """Return whether the file has a crime, or else withdraws stored or quarantined ones."""
    if summary.loaded + summary.replaced + summary.unchanged:
        return True
    if summary.removed:
        return sum(summary.rejected.values()) <= _MOST_HIDDEN
    is_all_left_out = bool(summary.left_out) and not summary.rejected
    return is_all_left_out and _value(connection, _HAS_REJECTS, [summary.publisher])


def _why_nothing(summary: Summary, request: Request) -> str:
    sentences = ["holds no row that can be loaded"]
    if summary.rejected or not summary.left_out:
        reasons = ", ".join(f"{why}: {n:,}" for why, n in summary.reasons().items())
        sentences.append(f"Rejected rows, by reason: {reasons}")
    if "outside" in summary.rejected:
        sentences.append("Check that --city names the city of these crimes")
    if summary.rejected.keys() & {"position", "outside"} and request.mapping:
        sentences.append(_SRID_HINT)
    remedies = ("--keep-piles", "--replace", "no crimes")
    sentences += [note for note in summary.notes if any(words in note for words in remedies)]
    return ". ".join(sentences)


def _analyze(connection: psycopg.Connection) -> None:
    """Update the query planner's statistics of crimes.

    Autovacuum never analyzes a partitioned table. Without statistics, searches for crimes scan
    whole monthly partitions, and a small import scans all of `core.crime_key`.
    """
    priority.give_way(connection)
    # Use a tenth of the default sample size to save time, because ANALYZE samples every monthly
    # partition separately.
    connection.execute("set default_statistics_target = 10")
    connection.execute("analyze core.crime_data, core.crime_key")
    connection.execute("analyze core.published_crimes, core.crime_categories")


def _refresh_statistics_and_risk(
    connection: psycopg.Connection, conninfo: str, name: str, summary: Summary, refreshes_risk: bool
) -> None:
    """Update the query planner's statistics and the risk scores of streets, at the same time."""
    # ANALYZE opens every partition, so a small change is left to autovacuum's visit of its leaves.
    stored = "select greatest(reltuples, 0) from pg_class where oid = 'core.crime_key'::regclass"
    changed = summary.loaded + summary.replaced + summary.removed
    is_large = 10 * changed > _value(connection, stored, [])
    analyzing = in_background(conninfo, _analyze) if is_large else None
    try:
        if refreshes_risk:
            risk.refresh(connection)
        with bar("Updating statistics"):
            # The second session may have failed only because the server had no free connection.
            if analyzing is not None and analyzing.exception():
                _analyze(connection)
    except psycopg.Error as error:
        if analyzing is not None:
            # Let ANALYZE finish, because `saferoute refresh-risk` does not repeat it.
            wait([analyzing])
        raise OperatorError(
            f"{name} is loaded, but the risk of streets could not be updated "
            f"({database_errors.reason(error)}): run `saferoute refresh-risk`"
        ) from error


def _import(
    connection: psycopg.Connection, conninfo: str, path: Source, request: Request
) -> Summary:
    area = None if request.coverage is None else _read_json(request.coverage)
    compare = """
        select core.compare_crime_file(
            p_city_id => %s, p_publisher => %s, p_header => %s, p_columns => %s, p_srid => %s,
            p_file_name => %s, p_file_digest => %s, p_time_zone => %s, p_is_day_first => %s,
            p_keeps_piles => %s, p_intent => %s, p_replaced => %s
        )::text
    """
    store = "select core.store_crime_file(%s::core.crime_loads, %s, %s)"
    try:
        with bar("Waiting for other imports"):
            city_id = _value(connection, "select core.begin_crime_import(%s)", [request.city])
        digest = contents.digest(path)
        source = request.source or readings.source_of(connection, city_id, digest)
        known = readings.recall(connection, city_id, source)
        earlier = known if request.inherits else []
        encoding = request.encoding or _remembered_encoding(path, request, source, known)
        reading, how_read = _reading(connection, city_id, path, request, earlier, encoding)
        formats = wanted(request.format_name, reading.mapping, reading.source)
        _check_kind(connection, formats[0].kind)
        header, chosen = staging.stage(connection, path, formats, encoding)
        if contents.digest(path) != digest:
            raise FileError(
                f"{path.name} changed while it was read, and nothing was loaded: "
                "import it once it is complete"
            )
        if not request.is_counted:
            _check_needs(connection, city_id, chosen.publisher, request)
        positions = {role: at for role, at in chosen.positions(header).items() if role[0] != "+"}
        if "category" not in positions:
            header = [*header, "category of all rows"]
            positions["category"] = len(header)
        with bar("Comparing"):
            overruling_zone = reading.time_zone if reading.ignores_offsets else None
            offsets = _value(
                connection,
                "select to_jsonb(core.judge_offsets(%s, %s, %s, %s))",
                [city_id, header, Jsonb(positions), overruling_zone],
            )
            columns = Jsonb(offsets["columns"])
            values = [city_id, chosen.publisher, header, columns, chosen.srid, path.name, digest]
            is_day_first = request.is_day_first
            if is_day_first is None and reading.is_day_first is not None:
                order = "select coalesce(core.is_day_first(%s), %s)"
                is_day_first = _value(connection, order, [positions["time"], reading.is_day_first])
            how = [reading.time_zone, is_day_first, request.keeps_piles]
            intent = [request.intent, Jsonb(request.replaced)]
            read = _value(connection, compare, values + how + intent)
        twins, replaced, held = None, [], []
        if request.intent is not Intent.ADD:
            _check_other_sources(connection, city_id, chosen.publisher, path, digest)
            twins = _value(connection, _TWINS, [read])
        if request.intent is Intent.REPLACE:
            replaced = _value(connection, _PERIODS, [read])
            held = _value(connection, _HELD, [Jsonb(request.replaced)])
        if not request.dry_run:
            staging.make_months(connection, conninfo)
        with bar("Loading"):
            given = None if area is None else Json(area)
            summary = _value(connection, store, [read, given, request.dry_run])
        readings.remember(connection, city_id, digest, reading, is_feed=not request.inherits)
    except (psycopg.errors.InvalidParameterValue, psycopg.errors.NoDataFound) as error:
        raise OperatorError(error.diag.message_primary or str(error)) from error
    except psycopg.errors.CardinalityViolation as error:  # The question of core.match_edition
        raise FileError(error.diag.message_primary or str(error)) from error
    doubtful = "select core.count_doubtful_changes(%s)"
    if request.refuses_upheaval and (count := _value(connection, doubtful, [Jsonb(summary)])):
        raise FileError(
            f"the download would rewrite or remove {count:,} stored crimes of {chosen.publisher}, "
            "so it was not loaded. If that is right, run `saferoute feeds add` with --source"
        )
    notes = [
        *how_read,
        *summary["notes"],
        offsets["note"],
        twins,
        reading.is_guessed and readings.note_new_source(chosen.publisher, earlier),
    ]
    if summary["read"] in _PAGE_SIZES and not request.is_counted:
        notes.append(
            f"{path.name} has exactly {summary['read']:,} rows, which is where many portals end a "
            "download without saying so. To get all rows, give `saferoute feeds add` the "
            "address of the portal's data set."
        )
    return replace(
        Summary(**summary),
        notes=[note for note in notes if note],
        publisher=chosen.publisher,
        mapping=reading.mapping,
        replaced_periods=replaced,
        held_crimes=held,
    )


def _check_other_sources(
    connection: psycopg.Connection, city_id: int, publisher: str, path: Source, digest: str
) -> None:
    """Raise FileError if another source of the city has loaded this very file."""
    query = "select core.other_source_of_file(%s, %s, %s)"
    if other := _value(connection, query, [city_id, publisher, digest]):
        raise FileError(
            f"{path.name} is already loaded as the source {other}, so its crimes would count "
            f"twice. Give --source {other}, or load it as {publisher} too: run `saferoute import "
            "crime` with --add"
        )


def _check_needs(
    connection: psycopg.Connection, city_id: int, publisher: str, request: Request
) -> None:
    """Raise OperatorError if the machine has no room for the staged rows."""
    rows = _value(connection, "select count(*) from core.crime_staging", [])
    # A feed repeats its rows. Of any other file, all rows may be new.
    last = "select max(rows_read) from core.crime_loads where city_id = %s and publisher = %s"
    stored = _value(connection, last, [city_id, publisher]) if request.refuses_upheaval else 0
    edges = needs.edges_of(connection, request.city)
    estimate = needs.of_crimes(rows, rows if request.dry_run else stored or 0, edges)
    needs.check_crimes(connection, replace(estimate, download=0))


def _check_kind(connection: psycopg.Connection, kind: str | None) -> None:
    """Raise OperatorError if the kind that was given for all rows has no category."""
    known = "select category from core.crime_categories_of(array[%s])"
    if kind is not None and _value(connection, known, [kind]) is None:
        listed = "select string_agg(category, ', ' order by category) from core.crime_categories"
        raise OperatorError(
            f"{kind} is not a kind of crime: choose one of {_value(connection, listed, [])}"
        )


def _remembered_encoding(
    path: Source, request: Request, source: str | None, known: list[readings.Reading]
) -> str | None:
    formats = wanted(request.format_name, request.mapping, request.source)
    return readings.remembered_encoding(path, formats, source, known)


def _reading(
    connection: psycopg.Connection,
    city_id: int,
    path: Source,
    request: Request,
    earlier: list[readings.Reading],
    encoding: str | None,
) -> tuple[readings.Reading, list[str]]:
    """Return how the file is to be read, and notes on what was guessed or remembered."""
    formats = wanted(request.format_name, request.mapping, request.source)
    given = readings.Reading(
        source=request.source,
        mapping=request.mapping,
        time_zone=request.time_zone,
        ignores_offsets=True,
        encoding=request.encoding,
    )
    with bar("Detecting the columns"):
        return readings.decide(connection, city_id, path, formats, given, earlier, encoding)


def _read_json(path: Path) -> Any:
    try:
        geojson.check_depth(text := edited_files.read_text(path))
        return json.loads(text)
    except FileError as error:
        raise OperatorError(f"{path.name} {error}") from error
    except ValueError as error:
        raise OperatorError(f"{path.name} is not a GeoJSON file: {error}") from error


def _value(connection: psycopg.Connection, statement: str, parameters: list[Any]) -> Any:
    row = connection.execute(statement, parameters).fetchone()
    assert row is not None
    return row[0]
