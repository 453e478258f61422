"""Starlette routing for the paths outside `/rpc`. Their errors have the same JSON body as the
errors of `/rpc`.
"""

from collections.abc import Callable, Sequence
from typing import Any

import asyncpg
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import BaseRoute, Route
from starlette.types import Message, Receive, Scope, Send

from api.catalogue.cache import Catalogue
from api.http.request_log import RequestLog, error_location
from api.http.trace import REQUEST_ID
from api.shared.errors import Headers, OverloadedError, RequestError, mistake, no_such_path


class Web:
    """The ASGI application for the Starlette routes. It logs each request, and turns a handler's
    RequestError into a response.
    """

    def __init__(
        self,
        log: RequestLog,
        catalogue: Catalogue,
        routes: Sequence[BaseRoute],
        lifespan: Callable[[Starlette], Any],
    ) -> None:
        """`lifespan` is the ASGI lifespan context manager, which opens the process's connections at
        start-up and closes them at shutdown.
        """
        self._log = log
        self._catalogue = catalogue
        self._starlette = Starlette(
            routes=routes,
            lifespan=lifespan,
            exception_handlers={
                RequestError: _on_request_error,
                asyncpg.PostgresError: self._on_postgres_error,
                HTTPException: _on_routing_error,
                Exception: _on_unexpected_error,
            },
        )

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer one request, or run the lifespan."""
        if scope["type"] != "http":
            await self._starlette(scope, receive, send)
            return
        call = self._log.began(scope)
        scope["trace"] = call.trace
        answer = _ResponseRecorder(send, [(REQUEST_ID, call.trace.request_id.encode())])
        try:
            await self._starlette(scope, receive, answer.send)
        except Exception as error:
            # Starlette has already sent a 500 and re-raised the exception, so only log its
            # location.
            call.mistake = error_location(error)
        call.is_shed = scope.get("is_shed", False)
        route = scope.get("route")
        if isinstance(route, Route):
            call.function = route.path
        self._log.ended(call, answer.status, answer.body)

    async def _on_postgres_error(self, _request: Request, error: Exception) -> Response:
        assert isinstance(error, asyncpg.PostgresError)
        return response(self._catalogue.refusal(error, is_known=True))


class _ResponseRecorder:
    """Wraps `send` to add headers, and records the status and body for the request log."""

    def __init__(self, send: Send, headers: Headers) -> None:
        self._send = send
        self._headers = headers
        self.status = 500
        self.body = b""

    async def send(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self.status = message["status"]
            message = {**message, "headers": [*message["headers"], *self._headers]}
        else:
            self.body = message.get("body", b"")
        await self._send(message)


def response(error: RequestError) -> Response:
    """Convert an error to a Starlette response."""
    status, headers, body = error.answer()
    answer = Response(body, status)
    answer.raw_headers.extend(headers)
    return answer


async def _on_request_error(request: Request, error: Exception) -> Response:
    assert isinstance(error, RequestError)
    request.scope["is_shed"] = isinstance(error, OverloadedError)
    return response(error)


async def _on_routing_error(request: Request, error: Exception) -> Response:
    """Respond to a routing error, such as an unknown path or an unsupported method."""
    assert isinstance(error, HTTPException)
    if error.status_code == 405:
        refusal = f"Unsupported HTTP method: {request.method}"
        return response(RequestError(405, "PGRST117", refusal, headers=error.headers))
    if error.status_code == 404:
        return response(no_such_path())
    return response(RequestError(error.status_code, "PGRST100", error.detail))


async def _on_unexpected_error(_request: Request, _error: Exception) -> Response:
    return response(mistake())
