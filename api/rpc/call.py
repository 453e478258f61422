"""The fourth stage of a request, and the only code path that calls an API function.

HTTP requests, WebSocket frames and report downloads all use it. It applies the timeout, chooses the
server, batches small `record_points` calls, publishes live messages, and converts database errors
to HTTP errors.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

import asyncpg
import orjson

from api.callers.overload import NEVER_SHED
from api.catalogue.cache import SCHEMA, Catalogue
from api.catalogue.functions import Endpoint
from api.catalogue.sql import quoted
from api.database.consistency import Position
from api.database.logins import APPLICATION
from api.database.servers import Servers
from api.http.trace import Trace
from api.rpc.body import JSON_TYPE
from api.rpc.group_commit import GroupCommit
from api.rpc.hints import not_found
from api.rpc.plan import Plan, plan
from api.rpc.publications import Publications
from api.rpc.read import ParsedRequest
from api.rpc.route_engine import RouteEngine
from api.shared.caller import Caller

# These statements are incomplete on purpose. `Dispatcher` appends the last argument,
# `Plan.arguments`, and the closing parenthesis.
_CALL = "select * from core.call($1, $2, $3, $4, $5, $6, $7, $8, "
_CALL_UNDONE = "select * from core.call_undone($1, $2, $3, $4, $5, $6, $7, $8, "
_CALL_ONCE = "select * from core.call_once($10, $11, $1, $2, $3, $4, $5, $6, $7, $8, "


class Result(NamedTuple):
    """The result of a call: the columns of `core.call`."""

    body: str | None
    """The response body, in JSON or another requested format."""
    status: str | None = None
    """The status that the function set in `response.status`, if any."""
    headers: str | None = None
    publications: str | None = None
    """Messages to publish to watchers, as a JSON array."""
    row_count: int | None = None
    """The number of rows in the body, if the function returns rows."""
    total_count: int | None = None
    """The number of rows before paging, if the caller asked for a count."""


@dataclass(slots=True)
class Call:
    """One call of an SQL function, with its caller and options."""

    endpoint: Endpoint
    plan: Plan
    named: Mapping[str, Any]
    """The parsed arguments."""
    arguments: str
    """The arguments as JSON text, which is sent to PostgreSQL."""
    caller: Caller
    trace: Trace
    method: str = "POST"
    path: str = ""
    headers: str = "{}"
    """The request headers that the function can read, as JSON."""
    settings: Mapping[str, str] | None = None
    """PostgreSQL settings to apply during this call. `core.with_settings` documents them."""
    reads: bool = True
    """Whether the call runs in a read-only transaction."""
    is_newest: bool = False
    """Whether a read must use the primary, to avoid replication lag."""
    is_undone: bool = False
    key: str | None = None
    """The idempotency key: the call takes effect only once per key."""
    after: Position | None = None
    """A WAL position that the server must have replayed, for read-your-writes."""
    least_timeout: float = 0
    """Seconds that the call may take, even if the caller's role has a shorter timeout."""


class Dispatcher:
    """Runs each call on the right server, in a batch, or in the route engine."""

    def __init__(
        self,
        servers: Servers,
        catalogue: Catalogue,
        group_commit: GroupCommit,
        publications: Publications,
        route_engine: RouteEngine,
    ) -> None:
        self._route_engine = route_engine
        self._servers = servers
        self._catalogue = catalogue
        self._group_commit = group_commit
        self._publications = publications
        self.gate = group_commit.gate
        """Where small `record_points` calls gather before they are admitted."""

    async def call(self, call: Call) -> Result:
        """Run the call and publish its live messages. Raises RequestError."""
        result = await self._result(call)
        if result.publications is not None:
            self._publications.publish_all(result.publications)
        return result

    async def call_by_name(
        self,
        name: str,
        named: Mapping[str, Any],
        caller: Caller,
        trace: Trace,
        *,
        path: str,
        is_newest: bool = False,
    ) -> str:
        """Call an API function by name and return its JSON result. Raises RequestError."""
        endpoint = await self._catalogue.endpoint(SCHEMA, name)
        arguments = orjson.dumps(named).decode()
        found = None if endpoint is None else plan(endpoint, ParsedRequest(named, arguments))
        if endpoint is None or found is None:
            contents = self._catalogue.contents
            raise not_found(
                contents, SCHEMA, name, ParsedRequest(named, None, JSON_TYPE), caller.role
            )
        result = await self.call(
            Call(
                endpoint,
                found,
                named,
                arguments,
                caller,
                trace,
                path=path,
                reads=not found.function.is_volatile,
                is_newest=is_newest,
            )
        )
        return "null" if result.body is None else result.body

    async def _result(self, call: Call) -> Result:
        caller, plan = call.caller, call.plan
        timeout = max(await self._catalogue.timeout(caller.role), call.least_timeout)
        is_plain = not (call.reads or call.key or call.settings or call.is_undone)
        if is_plain and self._group_commit.takes(plan.function, caller, call.arguments):
            stored = await self._group_commit.record(caller, call.arguments, timeout)
            if stored is not None:
                return Result(stored)
        wants_plain_result = plan.is_whole and call.settings is None
        if wants_plain_result and call.endpoint.name in self._route_engine.functions:
            async with self._route_engine.answer(
                call.endpoint.name, call.path, call.arguments, timeout, call.after
            ) as found:
                return await self._run_in_sql(call, timeout) if found is None else Result(found)
        return await self._run_in_sql(call, timeout)

    async def _run_in_sql(self, call: Call, timeout: float) -> Result:
        caller, plan, trace = call.caller, call.plan, call.trace
        parameters: tuple[object, ...] = (
            caller.role,
            call.reads,
            caller.claims,
            call.method,
            call.path,
            call.headers,
            f"{APPLICATION}/{trace.request_id}",
            # The trace id goes into a comment in the query that `core.call` executes, because
            # PostgreSQL parses that query for every call anyway. In the outer statement (`select *
            # from core.call(...)`), the id would make the text unique to each call, so the prepared
            # statement could not be reused.
            f"{plan.text}/*action='{call.endpoint.action}',traceparent='{trace.traceparent}'*/",
            call.arguments,
        )
        run, arguments = _CALL, plan.arguments
        if call.is_undone:
            run = _CALL_UNDONE
        elif call.key is not None:
            run, parameters = _CALL_ONCE, (*parameters, call.key, call.endpoint.name)
        if call.settings is not None:
            parameters = (*parameters, orjson.dumps(call.settings).decode())
            arguments = f"core.with_settings({arguments}, ${len(parameters)})"
        if plan.function.is_view:
            view = f"{quoted(plan.function.schema)}.{quoted(plan.function.name)}"
            parameters = (*parameters, view)
            arguments = f"ops.if_view_is_safe({arguments}, ${len(parameters)})"
        contents = self._catalogue.contents
        is_priority = call.endpoint.endpoint_class in contents.priority_classes
        try:
            if call.reads and not call.is_newest:
                rows = await self._servers.read(
                    f"{run}{arguments})",
                    parameters,
                    timeout,
                    after=call.after,
                    is_priority=is_priority,
                    is_for_help=call.endpoint.name in NEVER_SHED,
                    absences=contents.absences,
                )
            else:
                rows = await self._servers.write(
                    f"{run}{arguments})",
                    parameters,
                    timeout,
                    is_priority=is_priority,
                    is_repeatable=call.reads or call.key is not None or call.endpoint.is_repeatable,
                    is_upload=call.endpoint.endpoint_class == "ingest",
                )
        except asyncpg.PostgresError as error:
            raise self._catalogue.refusal(error, is_known=caller.is_known) from None
        return Result(*rows[0])
