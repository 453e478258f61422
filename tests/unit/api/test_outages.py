"""Tests how write requests wait for a primary during a database outage."""

import asyncio
import time
from typing import Any, cast

import pytest

from api.database.lanes import LONGEST
from api.database.outages import Outages
from api.database.server import Server
from api.database.states import NotOnStandbysError
from common.settings import Settings


def test_all_waiting_writes_resume_when_a_primary_responds() -> None:
    async def scene() -> list[bool]:
        outages = Outages(2)
        now = time.monotonic()
        calls = [
            asyncio.create_task(outages.end(now, now + 10, is_priority=bool(number % 2)))
            for number in range(20)
        ]
        await asyncio.sleep(0)
        # This must not wake any request. Only a response that the primary gave after the writes
        # failed shows that it is back.
        outages.wake(now)
        await asyncio.sleep(0)
        assert not any(call.done() for call in calls)
        outages.wake(now + 0.001)
        return await asyncio.gather(*calls)

    assert all(asyncio.run(scene()))


def test_a_priority_call_may_wait_when_the_ordinary_queue_is_full() -> None:
    async def scene() -> None:
        outages = Outages(2)
        now = time.monotonic()
        calls = [
            asyncio.create_task(outages.end(now, now + 10, is_priority=False))
            for _ in range(2 * LONGEST)
        ]
        await asyncio.sleep(0)
        assert not await outages.end(now, now + 10, is_priority=False)
        first = asyncio.create_task(outages.end(now, now + 10, is_priority=True))
        await asyncio.sleep(0)
        assert not first.done()
        calls[0].cancel()  # The client disconnects.
        await asyncio.sleep(0)
        assert len(outages) == 2 * LONGEST
        outages.wake(now + 1)
        assert await first
        assert all(await asyncio.gather(*calls[1:]))
        assert len(outages) == 0

    asyncio.run(scene())


def test_the_wait_ends_at_its_deadline() -> None:
    now = time.monotonic()
    assert not asyncio.run(Outages(2).end(now, now + 0.01, is_priority=False))


class _CutShort:
    """A fake connection whose server fails while its commit is waiting for the standbys."""

    def __init__(self, server: Server) -> None:
        self.server = server

    async def fetch(self, *_: Any, **__: Any) -> list[Any]:
        self.server._not_on_standbys.add(cast(Any, self))
        self.server._mark_unavailable()
        return []

    def is_closed(self) -> bool:
        return False

    def terminate(self) -> None:
        """Do nothing, because there is no real connection."""


def test_an_unreplicated_commit_on_a_failed_server_is_not_acknowledged() -> None:
    async def scene() -> None:
        settings = Settings(database_hosts="127.0.0.1:1")
        server = Server(("127.0.0.1", 1), settings, lambda: None, lambda: None)
        server.state = "primary"
        connection: Any = _CutShort(server)
        server._idle[False].append(connection)
        with pytest.raises(NotOnStandbysError):
            await server.run("select 1", (), 1, False)
        assert not server._not_on_standbys

    asyncio.run(scene())
