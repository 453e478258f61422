"""The database's verdict, as `saferoute status` shows it below the programs."""

import psycopg
import typer

from ops.deployment import checklist
from ops.deployment.checklist import verdict
from ops.deployment.checklist.runner import verdict_failure

_ABOUT_RUNNING = ("locks", "programs", "workers", "self_test", "replicas")


def show() -> bool:
    """Print each red or yellow concern. Return whether a program is stalled, or nobody can tell."""
    try:
        rows = [row for row in verdict.rows() if row["state"] in ("red", "yellow")]
    except psycopg.Error as error:
        typer.echo(f"Workers and replicas: {verdict_failure(error)}.")
        return True
    checklist.show([verdict.as_finding(row) for row in rows])
    return any(row["state"] == "red" and row["concern"] in _ABOUT_RUNNING for row in rows)
