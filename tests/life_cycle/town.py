"""The database of these tests, with its clock and its workers."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import psycopg
from psycopg import sql

_FUNCTIONS = """
select
    p.pronamespace::regnamespace || '.' || p.proname,
    p.provolatile = 'v',
    p.prorettype in ('json'::regtype, 'jsonb'::regtype),
    (
        select coalesce(json_object_agg(p.proargnames[a.n], a.type::regtype::text), '{}')
        from unnest(p.proargtypes) with ordinality as a (type, n)
    )
from pg_proc as p
where p.pronamespace::regnamespace::text
    in ('api', 'tasks', 'auth', 'ops', 'live', 'tiles', 'core')
"""
_PUBLISHED = "'[' || coalesce(current_setting('response.publications', true), '') || ']'"
_WITH_DELETED_ROWS = (
    "select string_agg(relid::regclass::text, ',') from pg_stat_user_tables where n_tup_del > 0"
)
# The order is fixed, so that the ledgers of two walkers can be compared.
_DUE = {
    ("tasks.claim_delivery", "tasks.note_sent"): """
        select d.delivery_id from core.alert_deliveries as d
        inner join core.alerts as a using (alert_id)
        where d.delivery_id in (select core.due_deliveries(1000))
        order by a.raised_at, d.tier, d.kind, d.channel, d.contact_id
    """,
    ("tasks.claim_message", "tasks.note_message_sent"): """
        select message_id from core.outbound_messages
        where status = 'queued' and next_attempt_at <= clock_timestamp() order by created_at
    """,
}


@dataclass(frozen=True)
class Function:
    """A function in the database's catalogue."""

    is_writer: bool
    returns_json: bool
    types: dict[str, str]
    """The type of each argument, by name."""


class Catalogue:
    """Writes calls of the functions that a database has."""

    def __init__(self, database: psycopg.Connection) -> None:
        self.database = database
        self.functions = {name: Function(*rest) for name, *rest in database.execute(_FUNCTIONS)}

    def known(self, name: str, arguments: dict[str, Any]) -> dict[str, Any]:
        """Leave out the arguments that this version of the function does not have."""
        return {key: value for key, value in arguments.items() if key in self.functions[name].types}

    def statement(
        self,
        name: str,
        arguments: dict[str, Any],
        user_id: str | None = None,
        sid: str | None = None,
    ) -> str:
        """Return the SQL that calls a function for a user, and selects its result as text."""
        types, given = self.functions[name].types, []
        for key, value in self.known(name, arguments).items():
            if value is not None and types[key] in ("json", "jsonb"):
                value = json.dumps(value)
            given.append(f'"{key}" => {sql.quote(value)}::{types[key]}')
        claims = {"role": "authenticated", "sub": user_id} if user_id else {"role": "web_anon"}
        claims |= {"sid": sid} if sid else {}
        return (
            f"select set_config('request.jwt.claims', {sql.quote(json.dumps(claims))}, true);"
            f" select {name}({', '.join(given)})::text"
        )


class Town(Catalogue):
    """Calls the database's functions, lets time pass, and does what the workers would do."""

    def __init__(self, database: psycopg.Connection, restorer: psycopg.Connection) -> None:
        super().__init__(database)
        self.restorer = restorer
        """A session without triggers, which would protect the ledger from being restored. Switching
        them off and on in one session would discard all its query plans each time.
        """
        self._restores = 0
        restorer.execute("set session_replication_role = replica")
        database.execute((Path(__file__).parent / "harness.sql").read_bytes())
        self.clear()

    def clear(self) -> None:
        """Remove everybody, and reset the clock."""
        self.restorer.execute("select life_cycle.clear()")
        self.began = datetime.now(UTC)
        self.passed = timedelta()
        self.sent: list[dict[str, Any]] = []
        """Every message that the workers have sent, as they claimed it."""
        self.published: list[dict[str, Any]] = []
        """The live messages of the workers, each with its topic."""

    def save(self) -> None:
        self.database.execute("select life_cycle.save()")

    def restore(self) -> None:
        """Put everybody's rows back as they were at the last `save`."""
        self.restorer.execute("select life_cycle.restore()")
        self._restores += 1
        if self._restores % 200 == 0:
            vacuum(self.restorer)

    def column(self, query: str, *values: Any) -> list[Any]:
        return [row[0] for row in self.database.execute(query, values or None)]

    @property
    def now(self) -> datetime:
        """The simulated time, by which watches are judged."""
        return datetime.now(UTC) + self.passed

    def call(self, name: str, user_id: str | None = None, /, **arguments: Any) -> Any:
        """Call a function in a transaction of its own, and return its result."""
        statement = self.statement(name, arguments, user_id)
        cursor = self.database.execute(f"{statement}; select {_PUBLISHED}")
        _, result, published = (one.fetchone()[0] for one in _result_sets(cursor))
        self.published += json.loads(published)
        return json.loads(result) if result and self.functions[name].returns_json else result

    def wait(self, seconds: float) -> None:
        """Let time pass, and then let the workers do all that is due."""
        self.skip(seconds)
        self.work()

    def skip(self, seconds: float) -> None:
        """Let time pass while no worker runs."""
        self.passed += timedelta(seconds=seconds)
        self.database.execute("select tests.pass(%s)", [timedelta(seconds=seconds)])

    def work(self) -> None:
        """Check the watches, escalate the alerts, and send every message that is due."""
        self.call("tasks.sweep_journeys", p_now=self.now)
        while self.call("tasks.sound_alarm", p_now=self.now):
            pass
        self.call("tasks.escalate")
        if "tasks.sweep_access" in self.functions:
            self.call("tasks.sweep_access", p_now=self.now)
        for (claim, note), due in _DUE.items():
            for key in self.column(due):
                [message] = self.column(f"select {claim}(%s)", key)
                if message:
                    self.sent.append(message)
                    ids = {"p_claim_id": message["claim_id"], "p_provider_id": str(key)}
                    self.call(note, **ids, p_provider="twilio")

    def sent_to(self, *addresses: str) -> list[dict[str, Any]]:
        return [message for message in self.sent if message["address"] in addresses]


def vacuum(connection: psycopg.Connection) -> None:
    """Remove the deleted rows, which slow every scan long before autovacuum comes."""
    if tables := connection.execute(_WITH_DELETED_ROWS).fetchone()[0]:
        connection.execute(f"vacuum (truncate false) {tables}")


def _result_sets(cursor: psycopg.Cursor) -> Iterator[psycopg.Cursor]:
    yield cursor
    while cursor.nextset():
        yield cursor
