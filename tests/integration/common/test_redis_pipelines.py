"""Tests the shared, pipelined Redis connections: how replies are matched, and how they fail."""

import asyncio
import contextlib
from collections.abc import AsyncIterator

import pytest
from redis.exceptions import ResponseError

from api.shared.redis_pipeline import RedisPipeline
from common.redis.client import RedisGoneError
from tests.support.migration import growing
from tests.support.redis_cluster import TestCluster, client_of, wait_until_up


@pytest.fixture
def unhurried(monkeypatch: pytest.MonkeyPatch) -> None:
    """Raise the 50 ms timeout for tests about matching replies, since a busy machine
    may exceed it.
    """
    monkeypatch.setattr("common.redis.client.BUDGET_S", 5)
    monkeypatch.setattr("api.shared.redis_pipeline.BUDGET_S", 5)


@pytest.fixture
async def lines(redis_cluster: TestCluster) -> AsyncIterator[RedisPipeline]:
    """Connect to every master, and store each number from 0 to 99 under its own key."""
    redis_cluster.wait_until_whole()
    async with client_of(redis_cluster) as redis:
        await wait_until_up(redis)
        lines = RedisPipeline(redis)
        try:
            for n in [*range(100), *range(100)]:
                await asked(lines, "SET", n, n)
            yield lines
        finally:
            await lines.close()


async def asked(lines: RedisPipeline, command: str, key: int, *values: int) -> object:
    """Retry until there is a reply, and return it."""
    while True:
        with contextlib.suppress(RedisGoneError):
            return await lines.ask(str(key), command, str(key), *values)
        await asyncio.sleep(0.05)


async def answers(lines: RedisPipeline, keys: range) -> list[object]:
    found = await asyncio.gather(
        *(lines.ask(str(n), "GET", str(n)) for n in keys), return_exceptions=True
    )
    return [int(answer) if isinstance(answer, bytes) else type(answer) for answer in found]


@pytest.mark.usefixtures("unhurried")
async def test_each_caller_gets_its_own_reply(lines: RedisPipeline) -> None:
    assert await answers(lines, range(100)) == list(range(100))


@pytest.mark.usefixtures("unhurried")
async def test_a_cancelled_caller_takes_no_other_callers_reply(lines: RedisPipeline) -> None:
    asked = [asyncio.create_task(lines.ask(str(n), "GET", str(n))) for n in range(100)]
    await asyncio.sleep(0)
    for task in asked[::2]:
        task.cancel()
    assert [int(await task) for task in asked[1::2]] == list(range(1, 100, 2))
    assert await answers(lines, range(100)) == list(range(100))


@pytest.mark.usefixtures("unhurried")
async def test_a_command_that_gets_an_error_reply_is_retried_through_the_ordinary_client(
    lines: RedisPipeline,
) -> None:
    with pytest.raises(ResponseError, match="not an integer"):
        await lines.ask("1", "EXPIRE", "1", "soon")
    assert await answers(lines, range(100)) == list(range(100))


@pytest.mark.usefixtures("unhurried")
async def test_a_key_whose_slot_is_moved_is_found(
    lines: RedisPipeline, redis_cluster: TestCluster
) -> None:
    with growing(redis_cluster, "7") as migration:
        migration.begin("7")
        assert await answers(lines, range(100)) == list(range(100))
        assert await lines.ask("7", "INCR", "7") == 8, "done once"
        migration.end()
        assert await lines.ask("7", "DECR", "7") == 7
        assert await answers(lines, range(100)) == list(range(100))


@pytest.mark.servers
async def test_calls_to_a_hung_master_fail_and_succeed_again_once_it_recovers(
    lines: RedisPipeline, redis_cluster: TestCluster
) -> None:
    master = redis_cluster.master_of("1")
    with redis_cluster.stopped(master):
        found = await answers(lines, range(100))
        assert found[1] is RedisGoneError
        assert set(found) - {RedisGoneError} <= set(range(100))
    while await answers(lines, range(100)) != list(range(100)):
        await asyncio.sleep(0.05)


@pytest.mark.servers
async def test_a_master_that_dies_is_replaced(
    lines: RedisPipeline, redis_cluster: TestCluster
) -> None:
    with redis_cluster.killed(redis_cluster.master_of("1")):
        async with asyncio.timeout(20):
            while await answers(lines, range(100)) != list(range(100)):
                await asyncio.sleep(0.05)
