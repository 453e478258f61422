"""The processes that search. Each is a fork of the keeper, and shares its memory as it was then.

A request passes through the lanes until one can afford it. So it waits only behind requests that
are about as expensive as itself.
"""

import logging
import math
import os
import socket
from collections.abc import Callable
from contextlib import suppress

from routing.engine import Budget, Engine, OverBudgetError

LANES = (0, 500_000, math.inf)
"""The number of links that a request may read in each lane for lack of cost sets."""
OVER_BUDGET, FAILED = b"over budget", b"failed"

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
    """Answer lines of a deadline and a request, until the server closes the socket."""
    for request in line.makefile("rb"):
        deadline, _, question = request.partition(b" ")
        # Leave a list of departures to the last lane, because it needs a search for each hour.
        allowed = 0 if question.startswith(b"[") and links < LANES[-1] else links
        try:
            answer = engine.answer(question, Budget(allowed, float(deadline)))
        except OverBudgetError:
            answer = OVER_BUDGET
        except Exception as error:  # Keep serving. The caller falls back to searching in SQL.
            logger.error(
                "[routing.search_failed] A route search failed (%s), so PostgreSQL finds this "
                "route instead. If this recurs, report it as a bug.",
                type(error).__name__,
            )
            answer = FAILED
        line.sendall(answer + b"\n")
