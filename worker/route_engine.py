"""Walks for reports, by the route engine of this host. Without it PostgreSQL searches."""

import socket
from typing import Any

import psycopg

from common.settings import settings
from worker import database

_TIMEOUT_S = 1.0
"""The first walks of an hour take 0.1: the engine makes new costs."""


def walks(route: str, at: str | None) -> Any:
    """What `safe_routes` answers for the ends of a route. Raises psycopg.Error as that does."""
    try:
        question = database.call("plan_walks", route, at)
    except psycopg.Error:
        question = None  # another map may have the walk; if not, PostgreSQL says what is wrong
    found = _ask(question) if question else None
    return database.call("tell_walks", route, at, question, found)


def _ask(question: str) -> str | None:
    """The engine's answer; None if it is not there or does not know."""
    try:
        with socket.socket(socket.AF_UNIX) as line:
            line.settimeout(_TIMEOUT_S)
            line.connect(str(settings().route_engine))
            line.sendall(f"{question}\n".encode())
            with line.makefile(encoding="utf-8") as answers:
                answer = answers.readline()
    except OSError:
        return None
    return answer if answer.endswith("]\n") else None
