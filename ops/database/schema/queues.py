"""Installs the schema `pgmq`, which holds the workers' task queues, from the pgmq package.

The schema is in neither `sql/` nor the migrations. If it is outdated, it is simply dropped and
reinstalled. Losing the queued messages is safe, because our own tables record all pending work.
"""

import psycopg
from psycopg import sql

NAMES = ("alarm", "default", "bulk")
"""The names of the queues: `alarm` is for urgent alert work, `default` for other messages, and
`bulk` for long jobs.
"""
SENDERS = ("saferoute_api", "saferoute_auth", "saferoute_tasks")
"""The roles that own the SQL functions that enqueue tasks.

These roles can insert and count tasks, but cannot read the tasks' contents.
"""
_REVISION = 2
"""Increase this whenever `_replace` changes, so that existing databases are updated."""
_TRUNCATED = """
select relname from pg_class
where relnamespace = 'pgmq'::regnamespace and relname = any(%s)
    and ('vacuum_truncate=off' = any(reloptions)) is not true
"""
_WITHOUT_ORDER = """
select name from unnest(%s::text[]) as name where to_regclass('pgmq.' || name || '_order') is null
"""
_ORDER = "create index {} on pgmq.{} ((message #> '{{properties,priority}}'), msg_id)"
"""The index by which `worker.runtime.broker` takes the most urgent tasks first."""
_WITHOUT_IDENTITY = """
select c.relname, k.conname from pg_class as c
left join pg_constraint as k on k.conrelid = c.oid and k.contype = 'u'
    and k.conkey <@ array(select attnum from pg_attribute where attrelid = c.oid and attnotnull)
where c.relnamespace = 'pgmq'::regnamespace and c.relkind = 'r'
    and c.relreplident <> case when k.oid is null then 'f' else 'i' end::"char"
    and c.oid not in (select indrelid from pg_index where indisprimary)
"""
"""The tables that lack a suitable replica identity, each with its unique key if it has one."""


def install(connection: psycopg.Connection) -> None:
    """Install the schema unless this version is already installed. Needs the admin role.

    Schema and queues belong to the role `worker`, of which saferoute_owner is a member.
    """
    # Imported here because it takes a quarter of a second, which would slow every command.
    from pgmq.install import get_embedded_install_sql, get_embedded_sql_version

    version = f"pgmq {get_embedded_sql_version()}, revision {_REVISION}"
    with connection.transaction():
        connection.execute("select pg_advisory_xact_lock(hashtextextended('saferoute queues', 0))")
        if _installed(connection) != version:
            _replace(connection, get_embedded_install_sql(), version)
        # To shrink an emptied table, vacuum locks it exclusively, and an SOS would wait for that.
        tables = [f"q_{name}" for name in NAMES]
        for [name] in connection.execute(_TRUNCATED, [tables]).fetchall():
            keep = sql.SQL("alter table pgmq.{} set (vacuum_truncate = off)")
            connection.execute(keep.format(sql.Identifier(name)))
        for [name] in connection.execute(_WITHOUT_ORDER, [tables]).fetchall():
            names = sql.Identifier(f"{name}_order"), sql.Identifier(name)
            connection.execute(sql.SQL(_ORDER).format(*names))
        # A published table needs a replica identity for updates and deletions. Prefer a key,
        # because PostgreSQL 18 does not accept the whole row if it has a generated column.
        for name, key in connection.execute(_WITHOUT_IDENTITY).fetchall():
            how = sql.SQL("using index {}").format(sql.Identifier(key)) if key else sql.SQL("full")
            identify = sql.SQL("alter table pgmq.{} replica identity {}")
            connection.execute(identify.format(sql.Identifier(name), how))


def _replace(connection: psycopg.Connection, script: str, version: str) -> None:
    """Drop the schema, and create it with pgmq's `script` and our queues."""
    database = sql.Identifier(connection.info.dbname)
    connection.execute("drop schema if exists pgmq cascade")
    connection.execute("create schema pgmq authorization worker")
    # Grant CREATE temporarily: pgmq's script runs `create schema if not exists`, which needs
    # that right even if the schema exists.
    connection.execute(sql.SQL("grant create on database {} to worker").format(database))
    connection.execute("set local role worker")
    connection.execute(script.encode())
    for name in NAMES:
        connection.execute("select pgmq.create(%s)", [name])
    senders = sql.SQL(", ").join(map(sql.Identifier, SENDERS))
    connection.execute(sql.SQL("grant usage on schema pgmq to {}").format(senders))
    for name in NAMES:
        # The roles in `SENDERS` may read only two columns: msg_id, because pgmq.send returns
        # it, and vt (the time at which a task becomes visible), which shows how long a task has
        # been waiting.
        grant = sql.SQL("grant insert, select (msg_id, vt) on pgmq.{} to {}")
        connection.execute(grant.format(sql.Identifier(f"q_{name}"), senders))
    comment = sql.SQL("comment on schema pgmq is {}")
    connection.execute(comment.format(sql.Literal(version)))
    connection.execute("reset role")
    connection.execute(sql.SQL("revoke create on database {} from worker").format(database))


def _installed(connection: psycopg.Connection) -> str | None:
    row = connection.execute(
        "select obj_description(oid, 'pg_namespace') from pg_namespace where nspname = 'pgmq'"
    ).fetchone()
    return None if row is None else row[0]
