"""OpenTelemetry: a span for each request, with a child span for each SQL statement.

This module is imported only if `SAFEROUTE_OTLP_ENDPOINT` is set, because a span costs 60 µs. Spans
never contain client input: no query strings, arguments or error messages.
"""

import asyncio
from collections.abc import Awaitable, Callable
from functools import wraps
from typing import TYPE_CHECKING, Any

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from api.database.servers import Servers
from api.rpc.exchange import PREFIX
from common.system import tracing

if TYPE_CHECKING:
    from common.system.spans import Tracer

_PARENT = b"traceparent"


class Traced:
    """ASGI middleware that traces requests and their SQL statements."""

    def __init__(self, application: ASGIApp, servers: Servers, endpoint: str) -> None:
        """`endpoint` is the address of a collector, without `/v1/traces`."""
        self._application = application
        self._tracer = tracing.start("saferoute-api", endpoint)
        if self._tracer is not None:
            for name in ("read", "write"):
                setattr(servers, name, _traced(self._tracer, name, getattr(servers, name)))

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Handle one request in a span, which continues the caller's trace if there is one."""
        if (tracer := self._tracer) is None:
            await self._application(scope, receive, send)
            return
        if scope["type"] != "http":
            await self._application(scope, receive, _flushing(tracer, send))
            return
        headers = dict(scope["headers"])
        parent = headers.get(_PARENT, b"").decode("latin-1")
        attributes = {"http.request.method": scope["method"]}
        with tracer.span(scope["method"], "SERVER", attributes, parent=parent) as span:
            # An alert keeps this header, so that the workers can continue the trace.
            headers[_PARENT] = tracer.traceparent().encode()

            status = 500

            async def answer(message: Message) -> None:
                nonlocal status
                if message["type"] == "http.response.start":
                    status = message["status"]
                    span.set_attribute("http.response.status_code", status)
                    if status >= 500:
                        tracer.fail(span, str(status))
                await send(message)

            scope["headers"] = list(headers.items())
            await self._application(scope, receive, answer)
            route = _route(scope, status)
            span.update_name(f"{scope['method']} {route}")
            span.set_attribute("http.route", route)


def _flushing(tracer: Tracer, send: Send) -> Send:
    """Wrap `send` to flush the remaining spans on shutdown."""

    async def flushing(message: Message) -> None:
        if message["type"] == "lifespan.shutdown.complete":
            await asyncio.to_thread(tracer.close)
        await send(message)

    return flushing


def _traced(
    tracer: Tracer, name: str, run: Callable[..., Awaitable[Any]]
) -> Callable[..., Awaitable[Any]]:
    @wraps(run)
    async def traced(statement: str, *arguments: Any, **options: Any) -> Any:
        attributes = {"db.system.name": "postgresql", "db.query.text": statement}
        with tracer.span(f"postgresql {name}", "CLIENT", attributes):
            return await run(statement, *arguments, **options)

    return traced


def _route(scope: Scope, status: int) -> str:
    """Return the route to use in a span's name. An unknown path is replaced with a placeholder,
    because spans must not contain client input.
    """
    if scope["path"].startswith(PREFIX):
        return f"{PREFIX}{{function}}" if status == 404 else str(scope["path"])
    return str(getattr(scope.get("route"), "path", "unknown"))
