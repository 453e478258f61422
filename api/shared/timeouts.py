"""A timeout that judges another program by its own delay, and not by this process's lag."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

_TICK_S = 0.2


@asynccontextmanager
async def timeout_without_lag(seconds: float) -> AsyncIterator[None]:
    """Raise TimeoutError if the block takes `seconds`, not counting the event loop's lag.

    Otherwise a starved process would blame a healthy server whose answer it has not yet read.
    """

    async def count() -> None:
        for _ in range(round(seconds / _TICK_S)):
            await asyncio.sleep(_TICK_S)
        timeout.reschedule(0)

    async with asyncio.timeout(None) as timeout:
        counting = asyncio.create_task(count())
        try:
            yield
        finally:
            counting.cancel()
