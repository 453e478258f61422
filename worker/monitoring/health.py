"""`python -m worker check`: a health check that fails if queued work is overdue."""

import sys

import psycopg

from common.providers.providers_file import providers_file
from common.settings import settings
from worker.runtime import database

_LATE_S = 15
"""Work is overdue after waiting this many seconds.

A lost task alone does not fail the check, because the periodic `sweep` task requeues the work
sooner than this.
"""

_NEEDED = ("twilio", "smtp")
"""The providers that alerts depend on, beside those of the providers file. The check fails if one
of them is down. The view `ops.outbound_health` shows every provider with its errors.
"""


def check() -> int:
    """Print what is overdue or down, and return the exit code: 0 if healthy, or else 1."""
    try:
        state = database.call("queue_state")
    except psycopg.Error as error:
        print(
            f"Cannot read the queues in PostgreSQL: {str(error).splitlines()[0]}", file=sys.stderr
        )
        return 1
    waits = {
        "a task of queue alarm": state["queues"]["alarm"]["oldest_s"],
        "a delivery": state["deliveries"]["oldest_s"],
        "a message": state["messages"]["oldest_s"],
    }
    late = [
        f"{what} has waited for {wait_s:.0f} s"
        for what, wait_s in waits.items()
        if wait_s > _LATE_S
    ]
    listed = providers_file(settings())
    late += [
        f"{service} has failed for {state['failing'][service]['for_s']:.0f} s"
        for service in (*_NEEDED, *listed.gateways, *(server.name for server in listed.email))
        if state["failing"].get(service, {}).get("down")
    ]
    print("; ".join(late) or "No task or message is overdue.")
    return 1 if late else 0
