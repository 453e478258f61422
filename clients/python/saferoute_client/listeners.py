"""Call the app's listeners."""

import asyncio
import inspect
import logging
from collections.abc import Awaitable, Callable
from typing import Any

logger = logging.getLogger("saferoute.client")
_FAILED = "[client.listener_failed] A listener has failed. The queue goes on."
_running: set[asyncio.Future[Any]] = set()  # The event loop keeps only weak references.


def notify(listener: Callable[..., object], *arguments: object) -> None:
    """Call one of the app's listeners, whose fault must not stop the queue."""
    try:
        if inspect.isawaitable(result := listener(*arguments)):
            task = asyncio.create_task(_finish(result))
            _running.add(task)
            task.add_done_callback(_running.discard)
    except Exception:
        logger.exception(_FAILED)


async def _finish(work: Awaitable[object]) -> None:
    try:
        await work
    except Exception:
        logger.exception(_FAILED)
