"""Tests the live gateway's Redis subscriber when messages arrive faster than it can
forward them.
"""

import asyncio
import time
from collections.abc import AsyncIterator

import pytest

from api.streams.subscriber import Subscriber
from common.redis.client import Redis
from tests.support.redis_cluster import TestCluster, client_of, wait_until_up

CHANNEL = b"channel"
MESSAGES = 2000
TELL_S = 0.001
"""The time that forwarding one message to its watchers takes."""


class Listener:
    """A slow listener that receives every published message."""

    def __init__(self, redis: Redis) -> None:
        self.received: list[int] = []
        self.is_heard = asyncio.Event()
        self.subscriber = Subscriber(redis, self.on_message, lambda _: self.is_heard.set())

    def on_message(self, _channel: bytes, message: bytes) -> None:
        time.sleep(TELL_S)
        self.received.append(int(message))


@pytest.fixture
async def listener(redis_cluster: TestCluster) -> AsyncIterator[Listener]:
    """Provide a listener that is subscribed to CHANNEL."""
    redis_cluster.wait_until_whole()
    async with client_of(redis_cluster) as redis:
        await wait_until_up(redis)
        listener = Listener(redis)
        listener.subscriber.open()
        try:
            listener.subscriber.listen(CHANNEL)
            async with asyncio.timeout(30):
                await listener.is_heard.wait()
            yield listener
        finally:
            await listener.subscriber.close()


async def test_a_burst_of_messages_does_not_starve_other_tasks(
    listener: Listener, redis_cluster: TestCluster
) -> None:
    with redis_cluster.master_of(CHANNEL.decode()).connect(redis_cluster.password) as client:
        pipeline = client.pipeline(transaction=False)
        for number in range(MESSAGES):
            pipeline.execute_command("SPUBLISH", CHANNEL, number)
        pipeline.execute()  # This blocks the event loop, so all messages arrive at once.
    most = 0
    async with asyncio.timeout(60):
        while len(listener.received) < MESSAGES:
            before = len(listener.received)
            await asyncio.sleep(0)
            most = max(most, len(listener.received) - before)
    assert listener.received == list(range(MESSAGES))
    assert most < MESSAGES / 10
