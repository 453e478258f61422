"""Read a schema's functions and views for OpenAPI, with their comments, defaults and columns."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

import orjson

# The query finds functions through pg_proc and views through pg_rewrite. It does not scan pg_class,
# where thousands of partitions would slow it down.
QUERY = """
select coalesce(json_agg(f order by f.name), '[]')::text
from (
    select
        p.proname as name,
        coalesce(obj_description(p.oid, 'pg_proc'), '') as comment,
        p.provolatile = 'v' as is_volatile,
        p.proretset as is_set,
        p.prorettype::regtype::text as returns,
        coalesce(e.class, case when p.provolatile = 'v' then 'writes' else 'reads' end) as class,
        (
            select coalesce(json_agg(json_build_object(
                'name', coalesce(p.proargnames[a.position], ''),
                'type', format_type(a.type, null),
                'columns', (
                    select json_agg(json_build_object(
                        'name', c.attname, 'type', format_type(c.atttypid, null)
                    ) order by c.attnum)
                    from pg_type as y
                    inner join pg_attribute as c on c.attrelid = y.typrelid
                    where y.oid = a.type and y.typtype = 'c' and c.attnum > 0 and not c.attisdropped
                ),
                'is_variadic', a.mode = 'v',
                'is_required', a.number <= p.pronargs - p.pronargdefaults,
                'default', pg_get_function_arg_default(p.oid, a.position::int)
            ) order by a.position), '[]')
            from (
                select
                    u.type, u.position, coalesce(p.proargmodes[u.position], 'i')::text as mode,
                    row_number() over (order by u.position) as number
                from unnest(coalesce(p.proallargtypes, p.proargtypes::oid[]))
                    with ordinality as u (type, position)
                where coalesce(p.proargmodes[u.position], 'i') in ('i', 'b', 'v')
            ) as a
        ) as parameters,
        coalesce(
            (
                select json_agg(json_build_object(
                    'name', p.proargnames[u.position], 'type', format_type(u.type, null)
                ) order by u.position)
                from unnest(p.proallargtypes) with ordinality as u (type, position)
                where p.proargmodes[u.position] in ('o', 'b', 't')
            ),
            (
                select json_agg(json_build_object(
                    'name', c.attname, 'type', format_type(c.atttypid, null),
                    'comment', coalesce(col_description(c.attrelid, c.attnum), '')
                ) order by c.attnum)
                from pg_type as y
                inner join pg_attribute as c on c.attrelid = y.typrelid
                where y.oid = p.prorettype and y.typtype = 'c'
                    and c.attnum > 0 and not c.attisdropped
            )
        ) as columns
    from pg_proc as p
    left join core.endpoints as e on e.endpoint = p.proname
    where p.pronamespace = $1::regnamespace and p.prokind = 'f'
        and has_function_privilege($2, p.oid, 'execute')
    union all
    select
        '/' || c.relname,
        coalesce(obj_description(c.oid, 'pg_class'), ''),
        false, true, 'record', coalesce(e.class, 'reads'), '[]',
        (
            select json_agg(json_build_object(
                'name', a.attname, 'type', format_type(a.atttypid, null),
                'comment', coalesce(col_description(a.attrelid, a.attnum), '')
            ) order by a.attnum)
            from pg_attribute as a
            where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
        )
    from pg_rewrite as w
    inner join pg_class as c on c.oid = w.ev_class
    left join core.endpoints as e on e.endpoint = '/' || c.relname
    where w.rulename = '_RETURN'
        and case
            when c.relnamespace = $1::regnamespace and has_table_privilege($2, c.oid, 'select')
                then ops.leaked_table(c.oid) is null
        end
) as f
"""


@dataclass(frozen=True, slots=True)
class Column:
    """A column of a result, or of a composite argument."""

    name: str
    type: str
    comment: str = ""


@dataclass(frozen=True, slots=True)
class Parameter:
    """A function's input parameter."""

    name: str
    type: str
    columns: tuple[Column, ...]
    is_variadic: bool
    is_required: bool
    default: str | None
    """The default value as an SQL expression."""


@dataclass(frozen=True, slots=True)
class Described:
    """A function or a view."""

    name: str
    """The function's name, or the view's name with a leading slash."""
    comment: str
    is_volatile: bool
    is_set: bool
    returns: str
    """The SQL type of the result, or of each row."""
    endpoint_class: str
    parameters: tuple[Parameter, ...]
    columns: tuple[Column, ...]
    """The result's columns. Empty if the function returns scalars."""

    @property
    def is_view(self) -> bool:
        return self.name.startswith("/")

    @property
    def path(self) -> str:
        """The URL path of the endpoint."""
        return self.name if self.is_view else f"/rpc/{self.name}"


def described(answer: str) -> list[Described]:
    """Parse the result of `QUERY`."""
    return [
        Described(
            row["name"],
            row["comment"],
            row["is_volatile"],
            row["is_set"],
            row["returns"],
            row["class"],
            tuple(_parameter(found) for found in row["parameters"]),
            _columns(row["columns"]),
        )
        for row in orjson.loads(answer)
    ]


def _parameter(found: Mapping[str, Any]) -> Parameter:
    return Parameter(**{**found, "columns": _columns(found["columns"])})


def _columns(found: list[dict[str, str]] | None) -> tuple[Column, ...]:
    return tuple(Column(**column) for column in found or ())
