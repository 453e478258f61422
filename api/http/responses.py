"""Starlette's responses and exception handlers. Every error has PostgREST's JSON body."""

from typing import Any

import asyncpg
from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import Response

from api.catalogue.cache import Catalogue
from api.shared.errors import Headers, OverloadedError, RequestError, no_such_path


def response(status: int, headers: Headers, body: bytes) -> Response:
    """Build a response from headers that are already encoded."""
    built = Response(body, status)
    built.raw_headers.extend(headers)
    return built


def exception_handlers(catalogue: Catalogue) -> dict[Any, Any]:
    """Return the handlers of expected errors. `RequestLogMiddleware` answers all others."""

    async def on_postgres_error(_request: Request, error: asyncpg.PostgresError) -> Response:
        return response(*catalogue.refusal(error, is_known=True).answer())

    return {
        RequestError: _on_request_error,
        asyncpg.PostgresError: on_postgres_error,
        HTTPException: _on_routing_error,
    }


async def _on_request_error(request: Request, error: RequestError) -> Response:
    request.state.call.is_shed = isinstance(error, OverloadedError)
    return response(*error.answer())


async def _on_routing_error(request: Request, error: HTTPException) -> Response:
    if error.status_code == 405:
        message = f"Unsupported HTTP method: {request.method}"
        refusal = RequestError(405, "PGRST117", message, headers=error.headers)
    elif error.status_code == 404:
        refusal = no_such_path()
    else:
        refusal = RequestError(error.status_code, "PGRST100", error.detail)
    return response(*refusal.answer())
