"""The processes that search. Each is a fork of the keeper, and shares its memory as it was then.

A request passes through the lanes until one can afford it. So it waits only behind requests that
are about as expensive as itself.
"""

import logging
import math
import os
import select
import socket
from collections.abc import Callable
from contextlib import suppress

from routing.engine import Budget, Engine, OverBudgetError

LANES = (0, 500_000, math.inf)
"""The number of links that a request may read in each lane for lack of cost sets."""
OVER_BUDGET, FAILED = b"over budget", b"failed"
CANCEL = b"\n"
"""Stops the running search, which is still answered. The server sends nothing else during one."""

logger = logging.getLogger("saferoute.routing")


def fork(run: Callable[[], None]) -> int:
    """Call `run` in a child process, and return its id. The caller must have no other threads."""
    if pid := os.fork():
        return pid
    try:
        with suppress(ConnectionError):  # The server process has ended.
            run()
    except Exception:
        logger.exception(
            "[routing.process_failed] A process of the route engine failed, and will be replaced. "
            "If this recurs, report it as a bug."
        )
    finally:
        # Skip Python's cleanup, which would end the parent's database session.
        os._exit(0)


def serve(engine: Engine, line: socket.socket, links: float) -> None:
    """Answer one request at a time, until the server closes the socket."""
    incoming = select.poll()
    incoming.register(line, select.POLLIN)
    while request := _receive(line):
        if request.endswith(b"\n" + CANCEL):
            answer = OVER_BUDGET
        else:
            # Leave a list of departures to the last lane, because it needs a search for each hour.
            allowed = 0 if request.startswith(b"[") and links < LANES[-1] else links
            answer = _answer(engine, request, Budget(allowed, lambda: bool(incoming.poll(0))))
        line.sendall(answer + b"\n")


def _answer(engine: Engine, request: bytes, budget: Budget) -> bytes:
    try:
        return engine.answer(request, budget)
    except OverBudgetError:
        return OVER_BUDGET
    except Exception as error:  # Keep serving. The caller falls back to searching in SQL.
        logger.error(
            "[routing.search_failed] A route search failed (%s), so PostgreSQL finds this route "
            "instead. If this recurs, report it as a bug.",
            type(error).__name__,
        )
        return FAILED


def _receive(line: socket.socket) -> bytes:
    """Return the next request, or b"" at the end. Skip a `CANCEL` that came after its answer."""
    request = b""
    while not request.endswith(b"\n"):
        if not (data := line.recv(2**16)):
            return b""
        request = (request + data).lstrip(CANCEL)
    return request
