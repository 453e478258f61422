"""Report this machine's readings to the database, and get its verdict as findings."""

import socket
from collections.abc import Mapping, Sequence
from typing import Any

from psycopg.types.json import Jsonb

from common.system.findings import Finding, Level, Result
from ops.deployment.checklist.context import connect
from ops.shared import maintenance

_LEVELS: dict[str, Level] = {"green": "ok", "red": "problem"}


def report(readings: Sequence[Mapping[str, Any]]) -> None:
    """Replace this machine's readings of the same probes. Raises psycopg.Error."""
    with connect() as connection:
        arguments = [socket.gethostname(), Jsonb(readings)]
        connection.execute("select ops.note_readings(%s, %s, false)", arguments)


def fresh_probes() -> set[str]:
    """Return the probes that this machine need not repeat yet. Raises psycopg.Error."""
    with connect() as connection:
        query = "select unnest(core.fresh_probes(%s))"
        return {probe for (probe,) in connection.execute(query, [socket.gethostname()])}


def rows(host: str | None = None) -> list[dict[str, Any]]:
    """Return the rows of `ops.verdict`, worst first. Raises psycopg.Error."""
    with connect() as connection:
        return maintenance.rows(connection, "select * from ops.verdict(p_host => %s)", [host])


def as_finding(row: Mapping[str, Any]) -> Finding:
    """Return a row of the verdict as a line of `saferoute check`. Unknown is a warning."""
    text = " ".join(filter(None, (row["says"], row["remedy"])))
    if row["state"] != "green" and not row["hosts"]:
        text += f" (docs/{row['manual']}.md)"
    return Finding(row["subject"], _LEVELS.get(row["state"], "warning"), text)


def unjudged(result: Result) -> Finding:
    """Return a probe's result as a finding while there is no verdict."""
    if isinstance(result, Finding):
        return result
    if result.is_exhausted:
        return Finding(result.subject, "problem", f"{result.text}. {result.remedy}")
    return Finding(result.subject, "warning", f"{result.text}. Only the database can judge that.")
