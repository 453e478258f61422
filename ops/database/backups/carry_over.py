"""Save what must outlive a restore, show it to the operator, and replay it afterwards.

The file has one line for each row of `core.changes_since`, and a last line that marks it as whole.
"""

import json
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import psycopg
import typer

from ops.shared import console, database_errors
from ops.shared.errors import OperatorError

PARTS = ("decisions", "alarms", "bookkeeping")
REFUSED_ROWS = "docs/how-to/back-up-and-restore.md#refused-rows"
_END = '{"end": true}\n'
_ARCHIVE_DELAY = timedelta(minutes=3)
_NEVER = datetime(9000, 1, 1, tzinfo=UTC)
_ACTIONS = {"add": "added", "change": "changed", "remove": "removed"}
_COLUMNS = ("added", "changed", "removed", "as they are now")


@dataclass
class Plan:
    """A summary of the saved changes that a restore will replay."""

    moment: datetime
    without: Collection[str]
    saved_at: datetime = _NEVER
    rows: dict[str, Counter[str]] = field(default_factory=lambda: defaultdict(Counter))
    open: Counter[str] = field(default_factory=Counter)
    problems: dict[str, str] = field(default_factory=dict)
    manual: list[dict[str, Any]] = field(default_factory=list)

    def add(self, batch: dict[str, Any]) -> None:
        """Count one line of the file."""
        table = batch["table"]
        if "problem" in batch:
            self.problems[table] = batch["problem"]
            if batch["part"] == "decisions":
                self.problems.setdefault("decisions", batch["problem"])
        for row in batch.get("rows", ()):
            if batch["part"] == "manual":
                if row["operation"] != "repair":
                    self.manual.append(row)
                elif not self._is_later(row["changed_at"]):
                    self.manual = [m for m in self.manual if m["table_name"] != row["table_name"]]
                if row["table_name"] == "decisions" and self._is_later(row["changed_at"]):
                    self.problems.setdefault("decisions", "has lost rows to a manual statement")
            elif batch["part"] != "decisions":
                self.rows[table][_COLUMNS[-1]] += 1
                self.open[table] += row.get("ended_at") is None
            elif self._is_later(row["decided_at"]):
                is_old = any(at < self.moment.timestamp() for at, _ in row["fields"].values())
                self.rows[table]["changed" if is_old else _ACTIONS[row["action"]]] += 1

    def compare_with_archive(self, archived_until: datetime | None) -> None:
        """Note a problem if the changes come from a standby or copy that is behind the archive."""
        if archived_until and self.saved_at < archived_until - _ARCHIVE_DELAY:
            end = f"{self.saved_at:%F %T %Z}"
            self.problems.setdefault("decisions", f"after {end}, where its only readable copy ends")

    @property
    def lacks_decisions(self) -> bool:
        """Whether erasures or withdrawals may be missing, without the operator having said so."""
        return "decisions" in self.problems and "decisions" not in self.without

    def show(self) -> None:
        """Print what is carried over by table, what was changed by hand, and what is unreadable."""
        rows = [
            {"table": table, **{name: counts[name] or None for name in _COLUMNS}}
            for table, counts in sorted(self.rows.items())
        ]
        if rows:
            console.show(rows, as_json=False, title="Rows that are carried over")
        if self.without:
            typer.echo(f"Left out: {', '.join(self.without)}.")
        statements = defaultdict(list)
        for each in self.manual:
            cause = "A migration's" if each.get("is_migration") else "The manual"
            operation = f"{cause} {each['operation']}"
            key = each["changed_at"], operation, each["table_name"], each.get("has_keys")
            statements[key].append(each["column_name"])
        for (at, operation, table, has_keys), names in statements.items():
            columns = ", ".join(sorted(filter(None, names)))
            what = f"core.{table} ({columns})" if columns else f"core.{table}"
            outcome = "is undone, except in alerts and walks that began after the moment"
            if not self._is_later(at):
                outcome = "is before the moment, so this restore does NOT undo it"
            elif has_keys and columns:
                outcome = "is undone in the rows that it changed"
            elif has_keys and table in ("alerts", "watches"):
                outcome = "is undone, except in ended ones that began after the moment"
            typer.echo(f"{operation} of {what} at {at} {outcome}.")
        for table, problem in self.problems.items():
            typer.echo(f"Not carried over: core.{table} {problem}.")

    def _is_later(self, time: str) -> bool:
        return datetime.fromisoformat(time) >= self.moment


def save(servers: Iterable[str], moment: datetime, path: Path) -> None:
    """Write the changes since `moment` from the first of these servers that can be read.

    If there is none, an existing file stays, and a new one records the reason.
    """
    draft = path.with_name(f".{path.name}")
    reasons = []
    try:
        draft.touch(mode=0o600)
        for conninfo in servers:
            try:
                with psycopg.connect(conninfo) as connection, draft.open("w") as file:
                    cursor = connection.cursor("changes")
                    cursor.execute("select b::text from core.changes_since(%s) as b", [moment])
                    file.writelines(f"{line}\n" for (line,) in cursor)
                    file.write(_END)
                    cursor.close()
                break
            except psycopg.Error as error:
                reasons.append(database_errors.reason(error))
        else:
            if path.exists():
                return
            header = {"moment": moment.isoformat(), "saved_at": _NEVER.isoformat()}
            problem = f"cannot be read, nor can any other table: {reasons[0]}"
            batch = {"part": "decisions", "table": "decisions", "problem": problem}
            draft.write_text(f"{json.dumps(header)}\n{json.dumps(batch)}\n{_END}")
        draft.replace(path)
    except OSError as error:
        raise OperatorError(f"Cannot write {path}: {error.strerror}.") from error
    finally:
        draft.unlink(missing_ok=True)


def plan(path: Path, without: Collection[str]) -> Plan:
    """Summarise a file of changes. Raise OperatorError if it is not one, or not whole."""
    try:
        tables = {batch.get("table") for _, batch in _lines(path, ())} if without else set()
        lines = _lines(path, without)
        header = next(lines)[1]
        moment, saved_at = (datetime.fromisoformat(header[key]) for key in ("moment", "saved_at"))
        found = Plan(moment, without, saved_at)
        for _, batch in lines:
            found.add(batch)
    except OSError as error:
        raise OperatorError(f"Cannot read {path}: {error.strerror}.") from error
    except (ValueError, KeyError, AttributeError, StopIteration) as error:
        raise OperatorError(f"{path} is not a whole file of `saferoute restore --save`.") from error
    if unknown := set(without) - tables - set(PARTS):
        raise OperatorError(
            f"--without takes {', '.join(PARTS)} or a table of the plan, not {min(unknown)}."
        )
    return found


def confirm_lost_decisions(advice: str) -> None:
    """Ask whether to go on although erasures or withdrawals cannot be read."""
    question = (
        "Later erasures and withdrawals cannot all be read. Erased people may come back, and "
        "contacts who withdrew may get alerts again. Go on?"
    )
    try:
        typer.confirm(question, err=True, abort=True)
    except typer.Abort:
        typer.echo(err=True)
        raise OperatorError(f"Nothing was changed. {advice}") from None


def replay(connection: psycopg.Connection, path: Path, without: Collection[str]) -> int:
    """Apply a file of changes in one transaction, and return the number of refused rows.

    It leaves erasures open for the caller.
    """
    codes: Counter[str | None] = Counter()
    connection.add_notice_handler(lambda notice: codes.update([notice.sqlstate]))
    with warnings_shown(connection), connection.transaction(), connection.cursor() as cursor:
        cursor.execute("create temporary table saved (n serial, batch jsonb) on commit drop")
        with cursor.copy("copy saved (batch) from stdin") as copy:
            for line, _ in _lines(path, without):
                copy.write_row([line])
        cursor.execute("declare batches cursor for select batch from saved order by n")
        try:
            cursor.execute("select core.replay('batches'); close batches; drop table saved")
        except psycopg.ProgrammingError as error:
            raise OperatorError(
                f"The restored database is damaged too ({error.diag.message_primary}). Choose a "
                "moment before the mistake."
            ) from error
    return codes[psycopg.errors.IntegrityConstraintViolation.sqlstate]


def exit_if_refused(rows: int, source: Path | None) -> None:
    """Exit with 1 if `replay` has refused rows, which now exist only in `source`."""
    if rows:
        typer.echo(
            f"The database is restored, but rows were refused ({rows:,}). The warnings above name "
            f"their people. Keep {source or 'the backups'}, and see {REFUSED_ROWS}."
        )
        raise typer.Exit(1)


@contextmanager
def warnings_shown(connection: psycopg.Connection) -> Iterator[None]:
    """Print each warning that the block's statements raise once, at its end."""
    warnings: Counter[str | None] = Counter()
    connection.add_notice_handler(lambda notice: warnings.update([notice.message_primary]))
    yield
    for text, times in warnings.items():
        typer.echo(f"Warning: {text}{f' ({times:,} times)' if times > 1 else ''}", err=True)


def _lines(path: Path, without: Collection[str]) -> Iterator[tuple[str, dict[str, Any]]]:
    with path.open(encoding="utf-8-sig") as file:
        for line in file:
            if line.strip() == _END.strip():
                return
            batch = json.loads(line)
            if batch.get("part") not in without and batch.get("table") not in without:
                yield line, batch
    raise ValueError("the last line is missing")
