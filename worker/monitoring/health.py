"""`python -m worker check`: a health check that fails if the workers' own work is red."""

import sys

import psycopg

from worker.runtime import database

_OF_WORKERS = ("workers", "undelivered_alerts", "services")


def check() -> int:
    """Print what is overdue or down, and return the exit code: 0 if healthy, or else 1."""
    try:
        rows = database.call("verdict", True)["concerns"]
    except psycopg.Error as error:
        print(
            f"Cannot read the queues in PostgreSQL: {str(error).splitlines()[0]}", file=sys.stderr
        )
        return 1
    red = [row["says"] for row in rows if row["concern"] in _OF_WORKERS and row["state"] == "red"]
    print("\n".join(red) or "No task or message is overdue.")
    return 1 if red else 0
