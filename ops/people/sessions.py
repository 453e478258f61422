"""Remove what Redis holds of a person: their sessions, and the newest positions of their walks."""

import asyncio
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from tenacity import AsyncRetrying, retry_if_exception_type, stop_after_delay, wait_fixed

from common.redis.client import Redis, RedisUnavailableError
from common.redis.keys import last_key, sessions_key
from common.settings import settings

_MAX_WAIT_S = 5
"""Seconds for which Redis is retried. A single attempt times out after 50 ms, which is too short on
a busy machine.
"""


def end_all(user_id: UUID, journey_ids: Sequence[UUID] = ()) -> int:
    """End a person's sessions, and delete these walks' positions. Return the number of sessions.

    Raises RedisUnavailableError.
    """
    return asyncio.run(_end_all(user_id, journey_ids))


async def _end_all(user_id: UUID, journey_ids: Sequence[UUID]) -> int:
    redis = Redis(settings())
    ended = 0
    try:
        await redis.warm()
        async for attempt in AsyncRetrying(
            retry=retry_if_exception_type(RedisUnavailableError),
            stop=stop_after_delay(_MAX_WAIT_S),
            wait=wait_fixed(0.1),
            reraise=True,
        ):
            with attempt:
                found: Any = await redis.hlen(sessions_key(user_id))
                ended = max(ended, found)
                positions = (last_key(f"journey:{one}") for one in journey_ids)
                await redis.delete(sessions_key(user_id), *positions)
    finally:
        await redis.aclose()
    return ended
