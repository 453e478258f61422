"""Finds safe walking routes for reports. It uses this host's route engine, and falls back to
PostgreSQL if the engine gives no result.
"""

import socket
from typing import Any

import psycopg

from common.settings import settings
from worker.runtime import database

_TIMEOUT_S = 1.0
"""The timeout for a route search. Only a very long walk at an unusual hour takes longer."""


def walks(route: str, at: str | None) -> Any:
    """Return the result of `safe_routes` from the start of `route` to its end. Raises
    psycopg.Error.
    """
    try:
        request = database.call("plan_walks", route, at)
    except psycopg.Error:
        # The engine's query could not be built, so skip the engine. The SQL function
        # `tasks.format_walks` then runs `safe_routes` in PostgreSQL, which tries other street maps
        # or raises the error to our caller.
        request = None
    found = _ask(request) if request else None
    return database.call("format_walks", route, at, request, found)


def _ask(request: str) -> str | None:
    """Send a query to the engine. Return None if it is not running or has no answer."""
    try:
        with socket.socket(socket.AF_UNIX) as line:
            line.settimeout(_TIMEOUT_S)
            line.connect(str(settings().route_engine))
            line.sendall(f"{request}\n".encode())
            with line.makefile(encoding="utf-8") as answers:
                answer = answers.readline()
    except OSError:
        return None
    return answer if answer.endswith("]\n") else None
