"""Tasks that generate the reports which people order with `request_report`."""

import json
import logging
import subprocess
import tempfile
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any

import psycopg

from worker.app import app
from worker.reports import rendering, route_engine
from worker.runtime import command, database

Claim = dict[str, Any]
Made = tuple[str, bytes]
"""A generated report: its media type and its content."""

_LEASE = timedelta(minutes=2)
_EXPORT_LEASE = timedelta(minutes=10)
_EXPORT_MAX_WAIT = timedelta(hours=1)
# The maximum size of an export, in bytes. It is limited because an export is stored in a single
# row, which is read into memory all at once.
_LARGEST = 100 * 2**20
# A report that rates many routes records its progress once per this many routes.
_PROGRESS_EVERY = 20
_SERVER_ERROR_CLASSES = ("08", "25", "53", "57", "58")
"""SQLSTATE classes that mean a failure of the database server. Such an error is not caused by the
route being rated, so the whole report is retried.
"""


logger = logging.getLogger("saferoute.worker")


class NotNowError(Exception):
    """A temporary failure. The report is retried."""


class FailedError(Exception):
    """A permanent failure. The message is shown to the user."""


@app.task(name="journey_report", time_limit=600)
def journey_report(report_id: str) -> None:
    """Generate the HTML page or the GPX file of a walk."""
    _make(report_id, _LEASE, _walk)


@app.task(name="route_safety_bulk", time_limit=3600)
def route_safety_bulk(report_id: str) -> None:
    """Rate the safety of many routes."""
    _make(report_id, _LEASE, _ratings)


@app.task(name="export", time_limit=900)
def export(report_id: str) -> None:
    """Export all data that is stored about a person."""
    _make(report_id, _EXPORT_LEASE, _export)


def _make(report_id: str, lease: timedelta, make: Callable[[Claim], Made]) -> None:
    """Claim a report, generate it with `make`, and store the result.

    Unexpected errors propagate. `sweep_reports` then requeues the report when its lease expires.
    """
    claim: Claim | None = database.call("claim_report", report_id, lease)
    if claim is None:
        return
    try:
        media_type, content = make(claim)
    except NotNowError as error:
        _give_up(claim, str(error), timedelta(minutes=1))
    except FailedError as error:
        _give_up(claim, str(error))
    except psycopg.Error as error:
        if not _is_refusal(error):
            raise
        _give_up(claim, f"{error.sqlstate}: {error.diag.message_primary}")
    else:
        database.call_retrying("finish_report", claim["claim_id"], media_type, content)


def _give_up(claim: Claim, reason: str, retry_after: timedelta | None = None) -> None:
    database.call_retrying("fail_report", claim["claim_id"], reason, retry_after)


def _walk(claim: Claim) -> Made:
    facts = database.call("report_facts", claim["claim_id"])
    if facts is None:
        raise FailedError("The walk has been deleted, so no report can be made.")
    if claim["kind"] == "gpx":
        return "application/gpx+xml", rendering.gpx(facts).encode()
    return "text/html; charset=utf-8", rendering.page(facts).encode()


def _ratings(claim: Claim) -> Made:
    answers = []
    rate = partial(database.call, "route_safety")
    for number, entry in enumerate(claim["parameters"]["routes"]):
        if number and number % _PROGRESS_EVERY == 0:
            database.call_retrying("note_report_progress", claim["claim_id"], number)
        answer = {"number": number, **_outcome(rate, entry)}
        if claim["parameters"].get("with_walks"):
            answer["walks"] = _outcome(route_engine.walks, entry)
        answers.append(answer)
    return "application/json", json.dumps({"routes": answers}, ensure_ascii=False).encode()


def _outcome(ask: Callable[[str, str | None], Any], entry: Any) -> dict[str, Any]:
    """Call `ask` for one route, and return its result or its error as a dict.

    Returning the error keeps one invalid route from failing the whole report. Failures of the
    database server are raised instead.
    """
    route, at = (entry.get("route"), entry.get("at")) if isinstance(entry, dict) else (entry, None)
    if isinstance(route, dict | list):
        route = json.dumps(route)
    if not isinstance(route, str) or not isinstance(at, str | None):
        return _error("SR016", "The route must be a GeoJSON line or an encoded polyline.")
    try:
        return {"answer": ask(route, at)}
    except psycopg.Error as error:
        if (error.sqlstate or "08")[:2] in _SERVER_ERROR_CLASSES:
            raise
        if _is_refusal(error) or isinstance(error, psycopg.DataError):
            details = error.diag.message_detail
            return _error(error.sqlstate, error.diag.message_primary, details or None)
        return _error(error.sqlstate, "Internal server error. If it recurs, tell the operator.")


def _error(code: str | None, message: str | None, details: str | None = None) -> dict[str, Any]:
    return {"error": {"code": code, "message": message, "details": details}}


def _is_refusal(error: psycopg.Error) -> bool:
    return (error.sqlstate or "").startswith("SR")


def _export(claim: Claim) -> Made:
    """Export a person's data with `saferoute users export`.

    We run the command instead of querying directly, because the command also reads archived data
    and blocks maintenance while it runs.
    """
    with tempfile.TemporaryDirectory(prefix="saferoute-export-") as folder:
        path = Path(folder) / "export.zip"
        timeout = _EXPORT_LEASE - timedelta(minutes=1)
        try:
            done = command.saferoute(
                *("users", "export", "-", str(path)),
                timeout_s=timeout.total_seconds(),
                stdin=claim["user_id"],
            )
        except subprocess.TimeoutExpired:
            raise FailedError("The export timed out. Ask the operator for your data.") from None
        if done.returncode != 0:
            logger.error(
                "[export.failed] Could not export a user's data: %s", done.stderr.strip()[-500:]
            )
            waited = datetime.now(UTC) - datetime.fromisoformat(claim["asked_at"])
            if waited < _EXPORT_MAX_WAIT:
                raise NotNowError("The export failed, and will be retried.")
            raise FailedError("The export failed. Ask the operator for your data.")
        if path.stat().st_size > _LARGEST:
            raise FailedError("The export is larger than 100 MB. Ask the operator for your data.")
        return "application/zip", path.read_bytes()
