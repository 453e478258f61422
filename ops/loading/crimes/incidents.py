"""`saferoute incidents`: list and moderate the incidents that people report.

Grouping nearby reports, finding signs of abuse and applying decisions all happen in SQL
(`ops.incident_reports`, `ops.decide_incidents`).
"""

import getpass
import os
import re
from typing import Annotated, Any
from uuid import UUID

import psycopg
import typer

from ops.database import risk
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError

STATES = ("waiting", "accepted", "refused")
app = typer.Typer(
    help="Look at incidents that people report. Accept or refuse them.", no_args_is_help=True
)
_LIST = """
select
    r.report_id::text as id, dense_rank() over (order by r.group_since, r.group_id) as place,
    r.kind, r.local_time, r.city, r.note, r.doubts,
    ops.crimes_around_incident(r.report_id) as crimes_nearby, r.reported_at
from (
    select * from ops.incident_reports where state = %s
    order by group_since, group_id, reported_at, report_id limit %s
) as r
order by r.group_since, r.group_id, r.reported_at, r.report_id
"""
_SHOW = """
select
    report_id::text as id, state, kind, date_trunc('minute', local_time) as local_time, city,
    round(lon::numeric, 6)::float8 as lon, round(lat::numeric, 6)::float8 as lat, note, doubts,
    ops.crimes_around_incident(report_id) as crimes_nearby,
    date_trunc('minute', reported_at) as reported_at, decisions
from ops.incident_reports where report_id = any(%s)
order by reported_at, report_id
"""
_FIND = """
select report_id from ops.incident_reports
where starts_with(replace(report_id::text, '-', ''), %s) limit 2
"""
_GROUP = """
select report_id from ops.incident_reports
where state = 'waiting' and (%(doubtful)s or doubts = '{}')
    and group_id in (select group_id from ops.incident_reports where report_id = any(%(ids)s))
"""
_DECIDE = """
select report_id::text as id, kind, was, state from ops.decide_incidents(%s, %s, %s, %s)
"""

Ids = Annotated[
    list[str],
    typer.Argument(metavar="ID...", help="A report's id, or at least its first eight characters."),
]
Group = Annotated[
    bool, typer.Option("--group", help="Include all waiting reports with the same `place`.")
]
By = Annotated[str | None, typer.Option(help="Who decides. Your login name if not given.")]


@app.command("list")
def list_reports(
    state: Annotated[
        str, typer.Option(metavar="|".join(STATES), help="List the reports in this state.")
    ] = "waiting",
    limit: Annotated[int, typer.Option(min=1, help="List at most this many reports.")] = 100,
    as_json: console.AsJson = False,
) -> None:
    """List reports, oldest first, with nearby reports grouped together.

    The column `place` numbers the groups. Each report in a group is within 100 m of another report
    in that group. `doubts` lists signs of abuse. `crimes_nearby` counts the crimes within 75 m in
    the last year of the crime data.
    """
    if state not in STATES:
        raise OperatorError(f"{state} is not a state of reports: choose one of {', '.join(STATES)}")
    with maintenance.connect() as connection:
        rows = maintenance.rows(connection, _LIST, [state, limit])
        counted = "select count(*) as reports from ops.incident_reports where state = %s"
        more = maintenance.rows(connection, counted, [state])[0]["reports"] - len(rows)
    if not as_json:
        rows = [{**row, "note": _short(row["note"]), **_nearby(row)} for row in rows]
    console.show(rows, as_json)
    if more > 0:
        typer.echo(f"{more:,} more reports are not shown. Raise --limit to see them.", err=True)


@app.command()
def show(ids: Ids, as_json: console.AsJson = False) -> None:
    """Show the details of reports: the note, the exact place and every decision."""
    with maintenance.connect() as connection:
        rows = maintenance.rows(connection, _SHOW, [_resolve_ids(connection, ids)])
    if as_json:
        console.show(rows, as_json)
        return
    for row in rows:
        decisions = [
            f"{each['state']} by {each['by']}, {each['at'][:16].replace('T', ' ')} UTC"
            + (f": {each['reason']}" if each["reason"] else "")
            for each in row.pop("decisions")
        ]
        for key, value in {**row, **_nearby(row), "decisions": decisions}.items():
            text = "; ".join(value) if isinstance(value, list) else str(value or "")
            line = console.printable(f"{key + ':':15}{text}")
            typer.echo(line.rstrip().replace("\n", "\n" + " " * 15))
        typer.echo()


@app.command()
def accept(
    ids: Ids,
    reason: Annotated[str | None, typer.Option(help="Shown to the person.")] = None,
    group: Group = False,
    by: By = None,
    dry_run: console.DryRun = False,
) -> None:
    """Accept reports, so that they count towards the risk of streets.

    --group skips reports with signs of abuse (`doubts`). To accept such a report, give its id.
    """
    _decide(ids, "accepted", reason, by, dry_run, group)


@app.command()
def refuse(
    ids: Ids,
    reason: Annotated[
        str, typer.Option(help='Shown to the person, so write plainly: "We found no such street."')
    ],
    group: Group = False,
    by: By = None,
    dry_run: console.DryRun = False,
) -> None:
    """Refuse reports, even accepted ones, so that they do not count towards risk.

    Refused reports are deleted after 30 days.
    """
    _decide(ids, "refused", reason, by, dry_run, group)


@app.command()
def reopen(
    ids: Ids,
    reason: Annotated[str | None, typer.Option(help="Shown to the person.")] = None,
    by: By = None,
    dry_run: console.DryRun = False,
) -> None:
    """Undo decisions. The reports wait for moderation again, and do not count towards risk."""
    _decide(ids, "waiting", reason, by, dry_run, group=False)


def _decide(
    ids: list[str], state: str, reason: str | None, by: str | None, dry_run: bool, group: bool
) -> None:
    by = by or os.environ.get("SUDO_USER") or getpass.getuser()
    with maintenance.connect() as connection:
        chosen = set(_resolve_ids(connection, ids))
        if group:
            which = {"ids": list(chosen), "doubtful": state == "refused"}
            chosen |= {report_id for (report_id,) in connection.execute(_GROUP, which)}
        try:
            with connection.transaction(force_rollback=dry_run):
                changed = maintenance.rows(connection, _DECIDE, [list(chosen), state, reason, by])
        except (psycopg.errors.InvalidParameterValue, psycopg.errors.NoDataFound) as error:
            message = error.diag.message_primary or str(error)
            raise OperatorError(f"{message}; nothing was changed") from error
        if changed:
            console.show(changed, as_json=False)
        reports = f"{len(changed):,} report{'' if len(changed) == 1 else 's'}"
        note = " (dry run: nothing was changed)" if dry_run else ""
        typer.echo(f"{reports} {'reopened' if state == 'waiting' else state}{note}")
        if not dry_run and any("accepted" in (row["was"], row["state"]) for row in changed):
            risk.refresh(connection)


def _resolve_ids(connection: psycopg.Connection, ids: list[str]) -> list[UUID]:
    """Return the full report id for each id or id prefix in `ids`.

    Raise OperatorError if any of them matches no report or several reports.
    """
    chosen = []
    for text in ids:
        beginning = text.lower().replace("-", "")
        if not re.fullmatch("[0-9a-f]{8,32}", beginning):
            raise OperatorError(f"{text} is not a report's id: see `saferoute incidents list`")
        found = connection.execute(_FIND, [beginning]).fetchall()
        if len(found) != 1:
            problem = "more than one report's id begins" if found else "no report's id begins"
            raise OperatorError(
                f"{problem} with {text}: see `saferoute incidents list`; nothing was changed"
            )
        chosen.append(found[0][0])
    return chosen


def _short(note: str | None) -> str:
    line = " ".join((note or "").split())
    return line if len(line) <= 60 else line[:59] + "…"


def _nearby(row: dict[str, Any]) -> dict[str, str]:
    found = row["crimes_nearby"]
    if found is None:
        return {"crimes_nearby": "not known"}
    return {"crimes_nearby": ", ".join(f"{count} {kind}" for kind, count in found.items()) or "0"}
