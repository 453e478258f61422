"""An aged database in which every call is measured."""

import json
from collections import Counter, defaultdict
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg

from tests.growth.meter import Cost, Meter
from tests.life_cycle.town import Catalogue, Town
from tests.life_cycle.walker import Walker
from tests.support import aged

ENTRY_POINTS = """
select n.nspname || '.' || p.proname from pg_proc as p
inner join pg_namespace as n on n.oid = p.pronamespace
where p.prorettype <> 'trigger'::regtype and (
    n.nspname in ('api', 'auth', 'live', 'tasks', 'tiles')
    or n.nspname = 'core' and has_function_privilege('authenticator', p.oid, 'execute')
)
union all
select 'api.' || viewname from pg_views where schemaname = 'api'
"""
_OF_OPERATORS = ("api.operator_", "api.incidents_to", "api.decide_", "api.close_", "api.reopen_")
_WARM_UPS = 5
"""PostgreSQL may switch to a generic plan at a statement's sixth run, as it will in production."""
_SLOW = ("api.help_nearby", "api.operator_partitions", "tasks.note_counters")
"""These get no warm-up. They spend their time on maps or the catalogue."""
_NOTHING = (None, "", "false", "null", "[]", "{}")
# Otherwise the machine's speed would decide how much a turn does.
_LONG_TURNS = """
create or replace function core.upkeep_turn() returns interval language sql return interval '1 hour'
"""
# Rolled-back calls leave many dead index entries for the one alert. An index scan meets each of
# them once, but a bitmap scan every time, and the planner may choose either.
_FORGET_REHEARSALS = "vacuum (index_cleanup on, truncate off) core.alert_deliveries"
_REFUSAL = "select coalesce(current_setting('response.status', true), '') >= '400'"


class MeteredTown(Town):
    """The town of the life cycle's tests, without the harness that would empty it."""

    def __init__(self, database: psycopg.Connection) -> None:
        Catalogue.__init__(self, database)
        self.began, self.passed, self.sent = datetime.now(UTC), timedelta(), []
        database.execute(_LONG_TURNS)
        self.meter = Meter(database)
        self.scene = ""
        self.costs: dict[tuple[str, str], list[Cost]] = defaultdict(list)
        """The cost of each run, by the name of the work and the scene."""
        self.busy: set[str] = set()
        """The work that has had something to do: a writer has written, or a reader has found."""
        self._runs: Counter[str] = Counter()

    def call(self, name: str, user_id: str | None = None, /, **arguments: Any) -> Any:
        """Call a function and commit."""
        return self.measure(name, user_id, arguments, is_kept=True)

    def run(self, name: str, *values: Any, user_id: str | None = None, is_kept: bool = True) -> Any:
        """Call a function with its first arguments, in order."""
        arguments = dict(zip(self.functions[name].types, values, strict=False))
        return self.measure(name, user_id, arguments, is_kept=is_kept)

    def rehearse(self, name: str, *values: Any, user_id: str | None = None) -> Any:
        """Call a function as `run` does, and roll back."""
        return self.run(name, *values, user_id=user_id, is_kept=False)

    def measure(
        self, name: str, user_id: str | None, arguments: dict[str, Any], *, is_kept: bool
    ) -> Any:
        """Call a function, record its cost, and return its result."""
        function, statement = self.functions[name], self.statement(name, arguments, user_id)
        if name.startswith(_OF_OPERATORS):
            statement = statement.replace('"authenticated"', '"web_operator"')
        result = self.execute(name, statement, is_kept=is_kept)
        return json.loads(result) if result and function.returns_json else result

    def execute(self, name: str, statement: str, *, is_kept: bool) -> Any:
        """Run the statement of a call after a warm-up, and record its cost."""
        while self._runs[name] < (0 if name in _SLOW else _WARM_UPS):
            with self.database.transaction(force_rollback=True):
                self.database.execute(statement)
            self._runs[name] += 1
        self.database.execute(_FORGET_REHEARSALS)
        with self.meter.transaction(is_kept=is_kept) as cost:
            cursor = self.database.execute(statement)
            cursor.nextset()
            (result,) = cursor.fetchone() or (None,)
            (is_refused,) = self.column(_REFUSAL)
        is_writer = self.functions[name].is_writer
        has_worked = cost.written.total() > 0 if is_writer else result not in _NOTHING
        self.record(name, cost, has_worked=has_worked and not is_refused)
        return result

    def record(self, name: str, cost: Cost, *, has_worked: bool) -> None:
        self.costs[name, self.scene].append(cost)
        if has_worked:
            self.busy.add(name)

    def arrange(self, statements: str) -> None:
        """Change rows without triggers. This session keeps its plans, because another does it."""
        info = self.database.info
        with psycopg.connect(info.dsn, password=info.password) as other:
            other.execute("set session_replication_role = replica; set search_path = core, public")
            other.execute(statements)

    def vacuum(self) -> None:
        """Remove the dead rows, which would count as work until autovacuum had come."""
        self.meter.settle()
        dead = "select relid::regclass::text from pg_stat_user_tables where n_dead_tup > 0"
        self.database.execute(f"vacuum (index_cleanup on) {', '.join(self.column(dead))}")


class Veteran(Walker):
    """The walker of the life cycle's tests, who has taken over the history of `aged.HEAVY`."""

    def __init__(self, town: MeteredTown) -> None:
        tables = ("users", "contacts", "contact_links", "alert_settings")
        user_id = aged.user_id(aged.HEAVY)
        town.arrange(";".join(f"delete from {one} where user_id = '{user_id}'" for one in tables))
        # Calls may read her walks of the last 24 hours, so move those into the past.
        town.arrange(f"""
            delete from idempotency_keys where caller_id = '{user_id}';
            update journey_shares set expires_at = created_at
            where user_id = '{user_id}' and expires_at > now();
            update journeys set started_at = started_at - interval '1 day'
            where user_id = '{user_id}' and started_at > now() - interval '1 day';
            update watches set ended_at = now() - interval '1 day'
            where user_id = '{user_id}' and ended_at > now() - interval '1 day'""")
        town.vacuum()
        super().__init__(town, user_id=user_id)
