"""Helpers that read one result from the database, or call it as a signed-in user."""

import json
from collections.abc import Sequence
from typing import Any
from uuid import UUID

import psycopg


def scalar(db: psycopg.Connection, query: str, values: Sequence | dict | None = None) -> Any:
    """Return the first column of the query's first row, which must exist."""
    row = db.execute(query, values).fetchone()
    assert row is not None, query
    return row[0]


def authenticate(db: psycopg.Connection, user: UUID | str) -> None:
    """Give the connection this user's role and claims for the rest of its session."""
    claims = json.dumps({"role": "authenticated", "sub": str(user)})
    db.execute("select set_config('request.jwt.claims', %s, false)", [claims])
    db.execute("set role authenticated")


def call_as(user: UUID | str, db: psycopg.Connection, function: str, *arguments: Any) -> Any:
    """Call api.<function> as this user in one transaction, and return its result."""
    marks = ", ".join(["%s"] * len(arguments))
    with db.transaction():
        db.execute("select tests.authenticate_as(%s)", [user])
        return scalar(db, f"select api.{function}({marks})", arguments)
