"""The third stage of a request: choose the function and build the SQL that calls it."""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, NamedTuple

import orjson

from api.catalogue.cache import Contents
from api.catalogue.functions import Endpoint, Function
from api.catalogue.sql import literal, quoted
from api.rpc import query
from api.rpc.body import JSON_TYPE, parsed
from api.rpc.cost_limit import CostLimit
from api.rpc.preferences import Preferences
from api.rpc.read import ParsedRequest
from api.rpc.shape import Shape
from api.shared.errors import RequestError
from common.json_depth import is_too_deep

_LOST_PLUS = re.compile(r"(?<=:\d\d)(\.\d+)? (?=\d\d(:?\d\d)?$)")
_ONE_VALUE = "pgrst_scalar"
"""PostgREST's column name for a scalar result, or for a set of scalars."""
# CSV for functions that return rows. Casting a row to text doubles its backslashes, so `replace`
# undoes that.
_CSV = r"""
coalesce(
    (
        select string_agg(k.name, ',' order by k.number)
        from (select row_to_json(h.*) as names from chosen as h limit 1) as f,
            json_object_keys(f.names) with ordinality as k (name, number)
    ) || E'\n' || string_agg(
        replace(substring((t.*)::text, 2, length((t.*)::text) - 2), E'\\\\', E'\\'), E'\n'
    ), ''
)"""
# CSV for JSON lists. They hold text that people typed, so a cell that begins like a formula gets a
# leading apostrophe, which stops spreadsheets from running it. Signed numbers, such as phone
# numbers, are harmless and stay unchanged.
_LIST_CSV = r"""
coalesce(
    (
        select string_agg(k.name, ',' order by k.number)
        from (select row_to_json(h.*) as names from chosen as h limit 1) as f,
            json_object_keys(f.names) with ordinality as k (name, number)
    ) || E'\n' || string_agg((
        select string_agg(
            case
                when s.cell is null then ''
                when s.cell ~ E'[",\n\r;\t]|^$' then '"' || replace(s.cell, '"', '""') || '"'
                else s.cell
            end, ',' order by m.number
        )
        from json_each_text(row_to_json(t.*)) with ordinality as m (name, value, number),
            regexp_replace(
                m.value, E'^(?![+-][0-9.]+$)(?=[[:space:]]*[=+@-]|[\t\r])', chr(39)
            ) as s (cell)
    ), E'\n'), ''
)"""
_GEOJSON = """
json_build_object(
    'type', 'FeatureCollection',
    'features', coalesce(json_agg(public.st_asgeojson(t.*)::json), '[]')
)::text"""


class Plan(NamedTuple):
    """The chosen function and the SQL that calls it."""

    function: Function
    text: str
    """The query, which runs as the caller's role with the arguments in $1. It returns the body, the
    number of rows in it, and the total number of rows.
    """
    arguments: str
    """The SQL expression that validates the JSON arguments ($9). See `Function.checked`."""
    is_whole: bool
    """Whether the function's result is returned unchanged."""
    has_pattern: bool = False
    """Whether the query filters by a pattern or a text search of the caller's."""


def plan(endpoint: Endpoint, request: ParsedRequest) -> Plan | None:
    """Return the plan for a request, or None if no function takes these arguments.

    Raises TooCostlyError if the request's options could take too long.
    """
    # An argument that the SQL call omits gets its default, although it stays in the JSON.
    unset = {name for name in endpoint.defaulted if request.named.get(name) is None}
    names = frozenset(request.named) - unset
    if not request.shape.is_whole:
        return _plan(endpoint, request, names)
    if endpoint.leaves_out:
        names &= endpoint.names
    key = (names, request.content_type)
    found: Plan | None = endpoint.plans.get(key)
    if found is None:
        found = _plan(endpoint, request, names)
        # Cache the plan only if the endpoint knows all the argument names. Otherwise callers could
        # grow the cache without bound by inventing names.
        if found is not None and names <= endpoint.names:
            endpoint.plans[key] = found
    return found


def check_rows(function: Function, preferences: Preferences) -> None:
    """Raise PGRST128 if `max-affected` is used on a function that does not return rows."""
    if preferences.most_rows is not None and not (function.is_set or function.list_columns):
        raise RequestError(
            400,
            "PGRST128",
            "Function must return SETOF or TABLE when max-affected preference is used with "
            "handling=strict",
        )


def texts(function: Function, named: Mapping[str, Any], contents: Contents) -> str:
    """Convert query-string or form arguments to JSON. PostgreSQL casts each string to its type."""
    given = dict(named)
    for name in function.time_names & given.keys():
        # URL decoding turns the plus sign of an unescaped UTC offset ("+01:00") into a space.
        # Restore the plus sign.
        given[name] = _LOST_PLUS.sub(r"\1+", given[name])
    for name in function.json_names & given.keys():
        text = given[name].encode()
        if is_too_deep(text):
            raise contents.error("SR033")
        parsed(text)
        given[name] = orjson.Fragment(text)
    return orjson.dumps(given).decode()


def _plan(endpoint: Endpoint, request: ParsedRequest, names: frozenset[str]) -> Plan | None:
    if endpoint.leaves_out:
        [function] = endpoint.functions
        names = names & function.types.keys() | function.required | {"left_out"}
        types = literal(orjson.dumps(function.types).decode())
        usable = f"core.usable_arguments($9, {types})"
        return _planned(function, *function.call(names), usable, request.shape)
    found = endpoint.taking(names) if request.content_type in (None, JSON_TYPE) else None
    if found is not None:
        return _planned(found, *found.call(names), found.checked(names), request.shape)
    found = endpoint.taking_body(request.content_type) if request.content_type else None
    if found is not None:
        return _planned(found, *found.call_with_body(), "$9", request.shape)
    return None


def _planned(function: Function, call: str, source: str, arguments: str, shape: Shape) -> Plan:
    """Return the plan that runs the call and gives its result the requested shape."""
    if shape.is_whole:
        return Plan(function, _whole(function, call, source), arguments, is_whole=True)
    cost_limit = CostLimit()
    text = _shaped(function, call, source, shape, cost_limit)
    return Plan(function, text, arguments, is_whole=False, has_pattern=cost_limit.has_pattern)


def _whole(function: Function, call: str, source: str) -> str:
    if not function.returns_rows:
        # Select the result even if it is void. If the value were unused, PostgreSQL's planner would
        # skip the call of a STABLE function.
        value = call if function.is_void or function.is_json else f"to_json({call})"
        return f"select {value}::text" + (f" from {source}" if source else "")
    rows = _rows(function, call)
    value = _value(function, "json", without_nulls=False)
    count = ", count(*)" if function.is_set else ""
    return f"select {value}{count} from {f'{source}, lateral ' if source else ''}{rows}"


def _shaped(function: Function, call: str, source: str, shape: Shape, cost_limit: CostLimit) -> str:
    """Return a query that filters, orders, pages and counts the result of a single call."""
    relation = quoted(function.relation)
    columns = query.columns(relation, shape.select, cost_limit)
    if function.list_columns:
        types = ", ".join(f"{quoted(name)} {kind}" for name, kind in function.list_columns.items())
        call = f"json_to_recordset({call}::json) as items ({types})"
        function = replace(function, is_set=True, is_composite=True)
    if function.returns_rows:
        answered = (
            f"select t.* from {f'{source}, lateral ' if source else ''}{_rows(function, call)}"
        )
    else:
        value = f"{call}::text" if function.is_void else call
        answered = f"select {value} as {_ONE_VALUE}" + (f" from {source}" if source else "")
    conditions = " and ".join(
        query.logic(relation, name, text, cost_limit)
        if name.rpartition(".")[2] in ("and", "or")
        else query.condition(relation, name, text, cost_limit)
        for name, text in shape.conditions
    )
    chosen = f"from answered as {relation}" + (f" where {conditions}" if conditions else "")
    total = f"(select count(*) {chosen})" if shape.preferences.counts else "null::bigint"
    order = f" order by {query.order(relation, shape.order, cost_limit)}" if shape.order else ""
    limit = "" if shape.limit is None else f" limit {shape.limit}"
    offset = f" offset {shape.offset}" if shape.offset else ""
    # After `limit=0`, or a filter that is always false, PostgreSQL would not call the function, and
    # we would report a write that has not happened.
    called = " having (select count(*) from answered) >= 0" if function.is_volatile else ""
    return (
        f"with answered as ({answered}), "
        f"chosen as (select {columns} {chosen}{order}{limit}{offset}) "
        f"select {_value(function, shape.media.kind, without_nulls=shape.media.without_nulls)}, "
        f"count(*), {total} from chosen as t{called}"
    )


def _rows(function: Function, call: str) -> str:
    """Return the call as a FROM item with the alias `t`."""
    return (
        f"(select * from {call}) as t" if function.is_composite else f"{call} as t ({_ONE_VALUE})"
    )


def _value(function: Function, kind: str, *, without_nulls: bool) -> str:
    """Return the SQL expression that aggregates the rows of `t` into the response body."""
    if kind == "csv":
        return _LIST_CSV if function.list_columns else _CSV
    if kind == "geojson" and not function.is_json:
        return _GEOJSON
    rows = f"json_agg({'t.*' if function.is_composite else f't.{_ONE_VALUE}'})"
    if without_nulls:
        rows = f"json_strip_nulls({rows})"
    return (
        f"coalesce({rows}, '[]')::text"
        if function.is_set
        else f"coalesce({rows} -> 0, 'null')::text"
    )
