"""`saferoute quarantine`: list, explain, fix, replay or discard rows that could not be stored.

Rejected journey points (walkers' positions) are kept in `core.point_quarantine`, and rejected rows
of imported crime files in `core.crime_rejects`. To replay a row is to try again to store it. SQL
functions diagnose each row, suggest a fix, and decide whether it can be stored now.
"""

import json
import re
import shlex
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from typing import Annotated, Any

import psycopg
import typer
from psycopg.rows import dict_row
from psycopg.types.json import Json

from ops.database import risk
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import progress

KINDS = ("point", "crime")
_CHOSEN = "from core.quarantined where kind = %s and reason = coalesce(%s, reason)"
_EXPLAIN = {
    "point": "select problem, sentence, changes from core.explain_point(%s)",
    "crime": "select problem, sentence, changes from core.explain_reject(%s)",
}
_FIX = {
    "point": "select core.fix_point(%s, %s::json)",
    "crime": "select core.fix_reject(%s, %s::jsonb)",
}
_SWAP = {"point": "select core.swap_points(%s)", "crime": "select core.swap_rejects(%s)"}
_DISCARD = {
    "point": "select core.discard_points(%s::bigint[])",
    "crime": "select core.discard_rejects(%s::bigint[])",
}
_REPLAY = {
    "point": "select core.replay_chosen_points(%s::bigint[])",
    "crime": "select core.replay_crimes(%s::bigint[])",
}
_OUTDATED = """
select count(settled_at) from core.crime_rejects where reject_id = any(%s) and replayed_as is null
"""
_BATCH_SIZE = 1000
"""The number of points replayed per transaction."""

app = typer.Typer(
    help="Manage points and crime rows that could not be stored.",
    no_args_is_help=True,
)
Ids = Annotated[
    list[str] | None, typer.Argument(metavar="[ID]...", help="As listed: point:12, crime:7.")
]
Reason = Annotated[str | None, typer.Option(help="All rows quarantined for this reason.")]
Points = Annotated[bool, typer.Option("--points", help="Points only.")]
Crimes = Annotated[bool, typer.Option("--crimes", help="Crimes only.")]


@dataclass(frozen=True)
class Row:
    """A reference to a quarantined row."""

    kind: str
    number: int

    @property
    def id(self) -> str:
        """The id that the commands show, such as `point:12`."""
        return f"{self.kind}:{self.number}"


@app.command("list")
def list_rows(
    points: Points = False,
    crimes: Crimes = False,
    reason: Reason = None,
    limit: Annotated[int, typer.Option(min=1, help="The most rows to list of each kind.")] = 100,
    as_json: console.AsJson = False,
) -> None:
    """List the quarantined rows, oldest first.

    The list shows each row's id, why it was quarantined, when it arrived and where it came from.
    """
    query = f"""
        select kind || ':' || number as id, reason, arrived_at, origin, is_fixed
        {_CHOSEN} order by number limit %s"""
    with _session() as connection, connection.cursor(row_factory=dict_row) as cursor:
        rows: list[dict[str, Any]] = []
        more = 0
        for kind in _kinds(connection, points, crimes, reason):
            rows += cursor.execute(query, [kind, reason, limit]).fetchall()
            more += max(0, _waiting(connection, kind, reason) - limit)
    console.show(rows, as_json)
    if more:
        typer.echo(f"{more:,} more rows are in quarantine. Raise --limit to see them.", err=True)


@app.command()
def explain(ids: Ids = None, as_json: console.AsJson = False) -> None:
    """Explain why rows are in quarantine.

    The output shows each row's values, the limits that apply to them, and a suggested fix.
    """
    chosen = _parse(ids)
    if not chosen:
        raise OperatorError("give the ids of the rows to explain: see `saferoute quarantine list`")
    with _session() as connection:
        _refuse_unknown(connection, chosen)
        found = [_explained(connection, row) for row in chosen]
    if as_json:
        console.show(found, as_json)
        return
    for entry in found:
        typer.echo(console.printable(f"{entry['id']} {entry['explanation']}"))
        if entry["command"]:
            typer.echo(console.printable(f"    {entry['command']}"))


@app.command()
def fix(
    ids: Ids = None,
    changes: Annotated[
        list[str] | None,
        typer.Option("--set", metavar="KEY=VALUE", help="Repeatable. `KEY=` removes the key."),
    ] = None,
    swap: Annotated[
        bool, typer.Option("--swap", help="Exchange longitude and latitude if that helps.")
    ] = False,
    reason: Reason = None,
    points: Points = False,
    crimes: Crimes = False,
    dry_run: console.DryRun = False,
) -> None:
    """Correct the values of quarantined rows.

    The original values are kept too. Corrected rows stay in quarantine until you run `replay`. The
    KEY of --set is a field of a point (recorded_at, lon, lat, ...) or a column of the crime file.
    To swap longitude and latitude in all rows that were quarantined for one reason, run for
    example: fix --reason far --swap.
    """
    chosen = _parse(ids)
    if bool(chosen) == bool(reason) or bool(chosen) != bool(changes) or bool(reason) != swap:
        raise OperatorError(
            "say what to change: give either IDs with --set KEY=VALUE, or --reason with --swap"
        )
    with _session() as connection, connection.transaction(force_rollback=dry_run):
        _refuse_unknown(connection, chosen)
        for row in chosen:
            values = _values(changes or [], row)
            connection.execute(_FIX[row.kind], [row.number, Json(values)])
            typer.echo(console.printable(f"{row.id} {_explained(connection, row)['explanation']}"))
        if reason:
            for kind in _kinds(connection, points, crimes, reason):
                fixed = _count(connection, _SWAP[kind], [reason])
                typer.echo(f"{_pluralized(fixed, kind)} fixed{_dry_run_suffix(dry_run)}")


@app.command()
def replay(
    ids: Ids = None,
    reason: Reason = None,
    points: Points = False,
    crimes: Crimes = False,
    dry_run: console.DryRun = False,
    as_json: console.AsJson = False,
) -> None:
    """Try again to store quarantined rows.

    This applies to the rows that you name, or else to all quarantined rows. Corrections made with
    `fix` are used.
    """
    chosen = _parse(ids)
    if chosen and reason:
        raise OperatorError("say which rows to replay: give either IDs or --reason")
    with _session() as connection:
        _refuse_unknown(connection, chosen)
        kinds = [kind for kind in KINDS if any(row.kind == kind for row in chosen)]
        with connection.transaction(force_rollback=True) if dry_run else nullcontext():
            outcome: list[dict[str, Any]] = []
            for kind in kinds or _kinds(connection, points, crimes, reason):
                numbers = [row.number for row in chosen if row.kind == kind]
                counts = _replay(connection, kind, reason, numbers)
                waiting = _waiting(connection, kind, reason)
                outcome.append({"kind": kind, **counts, "waiting": waiting})
            stay = [_explained(connection, row) for row in chosen if _is_waiting(connection, row)]
        if not dry_run and any(entry["kind"] == "crime" and entry["replayed"] for entry in outcome):
            risk.refresh(connection)
    if as_json:
        console.show(outcome, as_json)
        return
    for entry in outcome:
        count = _pluralized(entry["replayed"], entry["kind"])
        parts = [f"{count} replayed", f"{entry['waiting']:,} still in quarantine"]
        if "outdated" in entry:
            parts.insert(1, f"{entry['outdated']:,} discarded as outdated by a later file")
        typer.echo(", ".join(parts) + _dry_run_suffix(dry_run))
    for found in stay:
        typer.echo(console.printable(f"{found['id']} stays in quarantine: {found['explanation']}"))


@app.command()
def discard(
    ids: Ids = None,
    reason: Reason = None,
    points: Points = False,
    crimes: Crimes = False,
    yes: console.Yes = False,
    dry_run: console.DryRun = False,
) -> None:
    """Discard quarantined rows.

    Points are deleted. Crimes are marked as discarded, so that a later import does not bring them
    back.
    """
    chosen = _parse(ids)
    if bool(chosen) == bool(reason):
        raise OperatorError("say which rows to discard: give either IDs or --reason")
    with _session() as connection:
        _refuse_unknown(connection, chosen)
        if reason:
            kinds = {
                kind: _numbers(connection, kind, reason)
                for kind in _kinds(connection, points, crimes, reason)
            }
        else:
            kinds = {kind: [row.number for row in chosen if row.kind == kind] for kind in KINDS}
        kinds = {kind: numbers for kind, numbers in kinds.items() if numbers}
        what = " and ".join(_pluralized(len(numbers), kind) for kind, numbers in kinds.items())
        if not kinds:
            typer.echo("There are none.")
            return
        console.confirm(f"Discard {what}?", yes or dry_run)
        with connection.transaction(force_rollback=dry_run):
            for kind, numbers in kinds.items():
                discarded = _count(connection, _DISCARD[kind], [numbers])
                typer.echo(f"{_pluralized(discarded, kind)} discarded{_dry_run_suffix(dry_run)}")


def replay_points(connection: psycopg.Connection, reason: str) -> Iterator[int]:
    """Replay the points that were quarantined for this reason, in batches of one transaction each.

    Yield the number of points replayed in each batch.
    """
    query = "select core.replay_points(%s, %s)"
    while (row := connection.execute(query, [reason, _BATCH_SIZE]).fetchone()) and row[0]:
        yield row[0]


@contextmanager
def _session() -> Iterator[psycopg.Connection]:
    """Connect as the owner, and turn SQL's validation errors into OperatorError."""
    with maintenance.connect() as connection:
        try:
            yield connection
        except (psycopg.errors.InvalidParameterValue, psycopg.errors.NoDataFound) as error:
            message = error.diag.message_primary or str(error)
            raise OperatorError(f"{message}; nothing was changed") from error


def _replay(
    connection: psycopg.Connection, kind: str, reason: str | None, numbers: list[int]
) -> dict[str, int]:
    """Replay the quarantined rows in `numbers`, and count the "replayed" and any "outdated".

    If `numbers` is empty, replay all rows of this `kind`, limited to `reason` if that is given.
    """
    with progress() as bars:
        if numbers or kind == "crime":
            bars.add_task(f"Replaying {kind}s", total=None)
            chosen = numbers or _numbers(connection, kind, reason)
            counts = {"replayed": _count(connection, _REPLAY[kind], [chosen])}
            if kind == "crime" and (outdated := _count(connection, _OUTDATED, [chosen])):
                counts["outdated"] = outdated
            return counts
        bar = bars.add_task("Replaying points", total=_waiting(connection, kind, reason))
        replayed = 0
        for each in _reasons(connection, reason):
            for step in replay_points(connection, each):
                replayed += step
                bars.update(bar, completed=replayed)
        return {"replayed": replayed}


def _parse(ids: list[str] | None) -> list[Row]:
    rows = []
    for text in ids or []:
        match = re.fullmatch(r"(point|crime):([1-9]\d{0,17})", text)
        if match is None:
            raise OperatorError(
                f"{text} is not an id such as point:12 or crime:7: see `saferoute quarantine list`"
            )
        rows.append(Row(match[1], int(match[2])))
    return list(dict.fromkeys(rows))


def _kinds(
    connection: psycopg.Connection, points: bool, crimes: bool, reason: str | None
) -> list[str]:
    """Return the kinds of row ("point", "crime") that `--points` and `--crimes` select.

    Without either option, both kinds are selected. If `reason` is given, a kind that is never
    quarantined for that reason is left out.
    """
    requested = [
        kind for kind, yes in zip(KINDS, (points, crimes), strict=True) if yes or points == crimes
    ]
    known = connection.execute("select kind, reason from core.quarantine_reasons()").fetchall()
    kinds = [kind for kind in requested if reason is None or (kind, reason) in known]
    if not kinds:
        reasons = ", ".join(dict.fromkeys(each for kind, each in known if kind in requested))
        raise OperatorError(f"{reason} is not a reason: choose one of {reasons}")
    return kinds


def _waiting(connection: psycopg.Connection, kind: str, reason: str | None) -> int:
    return _count(connection, f"select count(*) {_CHOSEN}", [kind, reason])


def _numbers(connection: psycopg.Connection, kind: str, reason: str | None) -> list[int]:
    rows = connection.execute(f"select number {_CHOSEN} order by number", [kind, reason])
    return [number for (number,) in rows]


def _reasons(connection: psycopg.Connection, reason: str | None) -> list[str]:
    rows = connection.execute(f"select distinct reason {_CHOSEN}", ["point", reason])
    return [each for (each,) in rows]


def _is_waiting(connection: psycopg.Connection, row: Row) -> bool:
    query = "select count(*) from core.quarantined where kind = %s and number = %s"
    return _count(connection, query, [row.kind, row.number]) > 0


def _refuse_unknown(connection: psycopg.Connection, chosen: list[Row]) -> None:
    for row in chosen:
        if not _is_waiting(connection, row):
            raise OperatorError(
                f"{row.id} is not in the quarantine: see `saferoute quarantine list`; nothing was "
                "changed"
            )


def _values(changes: list[str], row: Row) -> dict[str, str | None]:
    """Parse the `--set KEY=VALUE` options into a dict.

    An empty VALUE becomes None for a point, and stays an empty string for a crime.
    """
    values: dict[str, str | None] = {}
    for change in changes:
        key, equals, value = change.partition("=")
        if not (key and equals):
            raise OperatorError(f"--set {change} is not valid: write KEY=VALUE")
        values[key] = value or (None if row.kind == "point" else "")
    return values


def _explained(connection: psycopg.Connection, row: Row) -> dict[str, Any]:
    found = connection.execute(_EXPLAIN[row.kind], [row.number]).fetchone()
    assert found is not None
    problem, sentence, changes = found
    return {
        "id": row.id,
        "problem": problem,
        "explanation": sentence,
        "command": None if changes is None else _command(row, changes),
    }


def _command(row: Row, changes: dict[str, Any]) -> str:
    texts = {k: v if isinstance(v, str) else json.dumps(v) for k, v in changes.items()}
    words = [f"--set {shlex.quote(f'{key}={text}')}" for key, text in texts.items()]
    return " ".join(["saferoute quarantine fix", row.id, *words])


def _count(connection: psycopg.Connection, query: str, parameters: list[Any]) -> int:
    row = connection.execute(query, parameters).fetchone()
    assert row is not None
    return int(row[0])


def _pluralized(number: int, kind: str) -> str:
    return f"{number:,} {kind}{'' if number == 1 else 's'}"


def _dry_run_suffix(dry_run: bool) -> str:
    return " (dry run: nothing was changed)" if dry_run else ""
