"""Every entry point opens only the leaves of its person or city, however many regions exist."""

from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

import psycopg
import pytest

from tests.growth import errands, evening
from tests.growth.exemptions import LOCKS_MORE, NOT_MEASURED, OPENS_ALL_REGIONS
from tests.growth.town import ENTRY_POINTS, MeteredTown, Veteran
from tests.support import aged
from tests.support.postgres import conninfo

MOST_RELATIONS = 250
"""The tables and indexes that one call may lock. A stock lock table has room for 25 such calls."""
OTHER_REGIONS = ["r1r0", "r1r1", "r3gx", "u33d", "u33e"]
ADD_REGIONS = """
with added as (
    insert into core.regions (prefix, label) select unnest(%s::text[]), 'Elsewhere' returning prefix
)
select core.add_leaf(p.period, a.prefix)
from added as a, core.partition_sets as s, core.periods(s.parent) as p
"""
LOCKED = """
select coalesce(c.relname::text, '') from pg_locks as l
left join pg_class as c on c.oid = l.relation
where l.pid = pg_backend_pid() and l.locktype = 'relation' and l.relation >= 16384
"""


class LockingTown(MeteredTown):
    """Records the relations that each call locks, in each way in which it may be planned."""

    def __init__(self, database: psycopg.Connection) -> None:
        super().__init__(database)
        self.locked: dict[str, list[list[str]]] = defaultdict(list)

    def execute(self, name: str, statement: str, *, is_kept: bool) -> Any:
        # PostgreSQL tries a generic plan at a statement's sixth run, unless a function forbids it.
        for plans in ("auto", "force_generic_plan"):
            self._call_twice(name, f"set local plan_cache_mode = {plans}; {statement}")
        if any("_p2" in relation for relation in self.locked[name][-1]):
            self._call_twice(name, f"discard plans; {statement}")
        with self.database.transaction(force_rollback=not is_kept):
            cursor = self.database.execute(statement)
            cursor.nextset()
            return (cursor.fetchone() or (None,))[0]

    def _call_twice(self, name: str, statement: str) -> None:
        with self.database.transaction(force_rollback=True):
            self.database.execute(statement)
            with suppress(psycopg.Error), self.database.transaction():  # A repeat may be refused.
                self.database.execute(statement)
            self.locked[name].append(self.column(LOCKED))


@pytest.fixture(scope="module", params=[[], OTHER_REGIONS], ids=["one region", "many regions"])
def town(request, primary, demo) -> Iterator[LockingTown]:
    """The demo city, after a day with every call."""
    where = primary.conninfo("locks")
    with primary.copy(demo, "locks"), psycopg.connect(where, autocommit=True) as database:
        database.execute("set application_name = 'saferoute growth'")
        aged.fill(conninfo(database), 20)
        database.execute(ADD_REGIONS, [request.param])
        town = LockingTown(database)
        errands.open_up(town)
        zoe = Veteran(town)
        errands.play(town, zoe)
        evening.play(town, zoe)
        town.run("tasks.has_new_crimes")
        town.run("tasks.tidy", 100)
        town.run("auth.delete_account", zoe.user_id)
        town.rehearse("auth.empty_account", zoe.user_id)
        town.run("tasks.continue_deletions")
        town.run("core.rebuild_city_risk", *town.column("select city_id from core.cities"))
        yield town


def test_every_entry_point_was_called(town: LockingTown) -> None:
    wanted = set(town.column(ENTRY_POINTS)) - set(" ".join(NOT_MEASURED.values()).split())
    assert not wanted - town.locked.keys()


def test_no_call_opens_a_leaf_of_another_region(town: LockingTown) -> None:
    opened = {
        name: relation
        for name, runs in town.locked.items()
        for run in runs
        for relation in run
        if name not in OPENS_ALL_REGIONS and relation.endswith(tuple(OTHER_REGIONS))
    }
    assert not opened


def test_each_call_locks_few_relations(town: LockingTown) -> None:
    most = {name: max(map(len, runs)) for name, runs in town.locked.items()}
    allowed = dict.fromkeys(LOCKS_MORE, 3 * MOST_RELATIONS)
    assert not {name: n for name, n in most.items() if n > allowed.get(name, MOST_RELATIONS)}
