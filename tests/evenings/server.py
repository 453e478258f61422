"""The real database, with a clock that the simulator owns."""

import json
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psycopg
from psycopg import sql

from tests.life_cycle.town import Catalogue, vacuum
from tests.support.postgres import TEMPLATE, Primary

_TRANSITIONS = """
select concat_ws(' ', 'alert', state, event, actor) from evening.alert_transitions
union all select concat_ws(' ', 'watch', state, event, actor) from evening.watch_transitions
"""
_CALL_ONCE = """
select body from core.call_once(
    {}, {}, 'none', false, current_setting('request.jwt.claims'), 'POST', '', '{{}}', '', {}, {}
)
"""


class Server(Catalogue):
    """Runs each call in a transaction of its own. Times are seconds since the evening began."""

    def __init__(self, database: psycopg.Connection, cleaner: psycopg.Connection) -> None:
        super().__init__(database)
        self._cleaner, self._evenings, self._requests = cleaner, 0, 0
        self._began = (
            datetime.now(UTC).replace(hour=20, minute=0, second=0, microsecond=0).timestamp()
        )
        self.now = 0.0
        self.transitions: Counter[str] = Counter()
        self.warnings: list[str] = []
        self.called: set[str] = set()
        database.execute((Path(__file__).parent / "server.sql").read_bytes())
        database.add_notice_handler(self._note)
        cleaner.execute("set session_replication_role = replica")  # The ledgers refuse deletions.
        cleaner.execute("set evening.now = 0")  # Deleting a walk is noted for the live gateways.
        self.all_transitions = [name for (name,) in database.execute(_TRANSITIONS)]

    def clear(self) -> None:
        """Remove everybody, and reset the clock."""
        self._cleaner.execute("select evening.clear()")
        self._evenings += 1
        if self._evenings % 25 == 0:
            vacuum(self._cleaner)
        self.now, self.transitions, self.warnings = 0.0, Counter(), []

    def time(self, seconds: float) -> str:
        return datetime.fromtimestamp(self._began + seconds, UTC).isoformat()

    def seconds(self, time: str) -> float:
        return datetime.fromisoformat(time).timestamp() - self._began

    def run(self, statement: str, *values: Any) -> tuple[Any, ...]:
        """Run SQL a millisecond after the last call, and return its last row."""
        self.now += 0.001
        if values:
            statement %= tuple(map(sql.quote, values))
        clock = f"set evening.now = '{self._began + self.now:.4f}';"
        cursor = self.database.execute(clock + statement, prepare=False)
        while cursor.nextset():
            pass
        return cursor.fetchone()

    def call(self, name: str, caller: tuple[str, ...] = (), /, **arguments: Any) -> Any:
        """Call a function as (user, session). A refusal is returned as {"code": ...}."""
        return self._result(name, self.statement(name, arguments, *caller))

    def call_without_key(self, name: str, caller: tuple[str, ...] = (), /, **arguments: Any) -> Any:
        """Call a function as the API does if the request has no Idempotency-Key."""
        claims, _, call = self.statement(name, arguments, *caller).partition("; select ")
        self._requests += 1
        key, query = f"supplied {self._requests}", f"select {call}, null::bigint, null::bigint"
        given = (key, name.removeprefix("api."), query, json.dumps(arguments))
        return self._result(name, f"{claims}; {_CALL_ONCE.format(*map(sql.quote, given))}")

    def _result(self, name: str, statement: str) -> Any:
        self.called.add(name)
        try:
            [result] = self.run(statement)
        except psycopg.Error as error:
            if not (error.sqlstate or "").startswith("SR"):
                raise
            return {"code": error.sqlstate}
        return json.loads(result or "{}") if self.functions[name].returns_json else result

    def work(self, is_provider_up: bool = True) -> tuple[list[dict[str, Any]], float]:
        """Let the workers run. Return what they sent, and when they next have work."""
        sent, due = self.run("select evening.work(%s), evening.next_work()", is_provider_up)
        return sent, max(due - self._began, self.now + 1) if due else float("inf")

    def _note(self, notice: psycopg.errors.Diagnostic) -> None:
        if notice.message_primary.startswith("transition "):
            self.transitions[notice.message_primary.removeprefix("transition ")] += 1
        elif notice.severity_nonlocalized == "WARNING":
            self.warnings.append(notice.message_primary)


@contextmanager
def server_on(primary: Primary, name: str, template: str = TEMPLATE) -> Iterator[Server]:
    """Copy the installed schema into the database `name`, and take over its clock."""
    with (
        primary.copy(template, name),
        psycopg.connect(primary.conninfo(name), autocommit=True) as database,
        psycopg.connect(primary.conninfo(name), autocommit=True) as cleaner,
    ):
        yield Server(database, cleaner)
