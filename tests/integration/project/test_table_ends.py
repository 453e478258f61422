"""Every table has an end, or a stated reason and size."""

import re

import psycopg

from ops.cli.reference import growth

TABLES = """
select format('%s.%s', n.nspname, c.relname)
from pg_class as c inner join pg_namespace as n on n.oid = c.relnamespace
where c.relkind in ('r', 'p', 'm') and not c.relispartition and case n.nspname
    when 'pgmq' then c.relname ~ '^[qa]_'
    else n.nspname !~ '^(pg_.*|information_schema|partman|public|tests)$'
end
"""
# A rule with a function of its own may anonymise a table's rows instead of deleting them.
EXPIRING = r"""
select t.name
from core.retentions as r, unnest(r.relations) as id, core.qualified_name(id) as t (name)
where r.counted <> 'without limit' and (r.expire_with is null or exists (
    select from pg_proc
    where proname = r.expire_with and prosrc ~ ('delete from ' || t.name || '\M')
))
"""


def tables_of(group: growth.Group) -> list[str]:
    """Return the names of a group's tables, with their schema."""
    return [name if "." in name else f"core.{name}" for name in group["tables"].split()]


def undeclared(db: psycopg.Connection) -> set[str]:
    """Return the tables that growth.toml lacks, and those that it lists without need."""
    groups = [group for kind in growth.groups().values() for group in kind]
    listed = [name for group in groups for name in tables_of(group)]
    assert len(listed) == len(set(listed))
    return {name for (name,) in db.execute(f"{TABLES} except {EXPIRING}")} ^ set(listed)


def test_every_table_expires_or_says_why_not(shared_db: psycopg.Connection) -> None:
    assert not undeclared(shared_db), "edit 991_rules.sql or ops/cli/reference/growth.toml"


def test_a_forgotten_table_is_found(shared_db: psycopg.Connection) -> None:
    shared_db.execute("create table ops.visits (at timestamptz)")
    assert "ops.visits" in undeclared(shared_db)


def test_the_function_that_is_said_to_empty_a_table_deletes_from_it(
    shared_db: psycopg.Connection,
) -> None:
    for group in growth.groups()["purged"]:
        [(body,)] = shared_db.execute("select pg_get_functiondef(%s::regproc)", [group["by"]])
        assert set(tables_of(group)) <= set(re.findall(r"delete from ([\w.]+)", body))
