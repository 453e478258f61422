"""Takes the gate, together with the locks that some statements will need.

The gate is an exclusive lock on core.endpoints. Every RPC call begins with a shared lock on that
table, in core.call, and so does every task, through the view tasks.gate. They therefore wait before
they hold anything else. Other sessions, such as an import or a DBA's, may hold one table
while they wait for the next. Taking all locks at once leaves them almost no time to get in between.
"""

import re
from collections.abc import Iterable
from contextlib import suppress

import psycopg

_BLOCKING = re.compile(
    r"(?=create|drop|alter|do\b).*?\b(?:(?:create|drop)(?: or replace| constraint| unique)? "
    r"(?:policy|trigger|view|index)|references |drop table|alter type"
    r"|alter table (?:if exists )?\S+\s+(?!set \(|validate))",
    re.DOTALL,
)
_LETS_READERS_PASS = re.compile(
    r"create (?:or replace |constraint |unique )?(?:trigger|index|table)"
)
_TARGET = re.compile(r"\b(?:on|table|references|view|index)(?: if exists| only)*\s+(\w+\.\w+)")
# LOCK TABLE on a view would also lock the tables behind it. Giving a view to its own owner changes
# nothing, and locks only the view. After the gate come the views, as in a query. Otherwise the
# order is random, so that a session with the opposite order cannot defeat every attempt.
_LOCKS = """
select format('set local role %%s; ', c.relowner::regrole) || case c.relkind
    when 'v' then format('alter view %%s owner to %%s;', c.oid::regclass, c.relowner::regrole)
    else format('lock table only %%s in %%s mode;', c.oid::regclass, min(n.mode))
end
from unnest(%s::text[], %s::text[]) as n (name, mode)
left join pg_index as i on i.indexrelid = to_regclass(n.name)
inner join pg_class as c on c.oid = coalesce(i.indrelid, to_regclass(n.name))
where c.relkind in ('r', 'p', 'v') and c.relowner::regrole::text like 'saferoute%%'
group by c.oid, c.relkind, c.relowner
order by array_position(array['tasks.gate', 'core.endpoints'], c.oid::regclass::text),
    c.relkind = 'v' desc, random()
"""
# Only the server's own processes have no user.
_VACUUMED = """
select format(
    'set local role %s; lock table only %s in share update exclusive mode; reset role',
    c.relowner::regrole, c.oid::regclass
)
from pg_locks as l
inner join pg_stat_activity as a using (pid)
inner join pg_class as c on c.oid = l.relation
where a.usesysid is null and a.datname = current_database() and l.mode = 'ShareUpdateExclusiveLock'
    and c.relkind = 'r' and c.relowner::regrole::text like 'saferoute%'
"""
_OUTWAIT_VACUUM = """
select set_config('lock_timeout', (setting::integer + 1000)::text, true)
from pg_settings where name = 'deadlock_timeout'
"""


def hold_off_autovacuum(connection: psycopg.Connection) -> None:
    """Make autovacuum leave the tables that it is working on, until the transaction ends.

    It gives way only to a request that has waited for `deadlock_timeout`. Calls would queue behind
    a strong one, so this asks for the weak lock that core.hold_off_vacuum uses. The caller must set
    its own `lock_timeout` afterwards.
    """
    for (lock,) in connection.execute(_VACUUMED).fetchall():
        connection.execute(_OUTWAIT_VACUUM)
        # A vacuum against wraparound never gives way, but its table may not be needed.
        with suppress(psycopg.errors.LockNotAvailable), connection.transaction():
            connection.execute(lock.encode())


def is_blocking(statement: str) -> bool:
    """Return whether the statement may take a lock that keeps others from reading or writing."""
    return _BLOCKING.match(statement) is not None


def take(connection: psycopg.Connection, statements: Iterable[str]) -> None:
    """Take the gate, and lock the tables and views that these statements change.

    The caller must have opened a transaction. Its `lock_timeout` limits all the waits together,
    because calls wait from the first one on. Raise LockNotAvailable when it has passed.
    """
    wanted = [("tasks.gate", "access exclusive"), ("core.endpoints", "access exclusive")]
    for text in filter(is_blocking, statements):
        names = _TARGET.findall(text)
        if text.startswith(("create view", "create or replace view")):
            del names[1:]
        elif text.startswith("do"):
            names += [f"core.{word}" for word in re.findall(r"'([a-z_]+)'", text)]
        mode = "share row exclusive" if _LETS_READERS_PASS.search(text) else "access exclusive"
        wanted += [(name, mode) for name in names]
    found = connection.execute(_LOCKS, [list(each) for each in zip(*wanted, strict=True)])
    if locks := " ".join(lock for (lock,) in found):
        try:
            connection.execute(
                "select set_config('statement_timeout', current_setting('lock_timeout'), true);"
                f"do $$ begin {locks} end $$; reset statement_timeout; reset role".encode()
            )
        except psycopg.errors.QueryCanceled as error:
            raise psycopg.errors.LockNotAvailable(
                "canceling statement due to lock timeout"
            ) from error
