"""Tests how group commit decides which writes are combined into one SQL statement."""

import asyncio
from types import SimpleNamespace

import pytest

from api import batches


class Store:
    def __init__(self):
        self.batches = []

    async def __call__(self, items):
        self.batches.append(items)
        await asyncio.sleep(0)
        return [f"stored {item}" for item in items]


async def settle():
    for _ in range(10):
        await asyncio.sleep(0)


@pytest.fixture
def store():
    return Store()


@pytest.fixture
def writes(store):
    servers = SimpleNamespace(until=lambda since, seconds: since + seconds)
    return batches.Batches(servers, store)


@pytest.fixture
def long_linger(monkeypatch):
    monkeypatch.setattr(batches, "_LINGER", 5)


@pytest.mark.usefixtures("long_linger")
async def test_writes_that_come_one_at_a_time_never_wait(writes, store):
    for item in range(3):
        task = asyncio.create_task(writes.add(item))
        await settle()
        assert task.result() == f"stored {item}"
    assert store.batches == [[0], [1], [2]]


@pytest.mark.usefixtures("long_linger")
async def test_overlapping_writes_wait_until_enough_have_gathered_for_a_batch(writes, store):
    tasks = [asyncio.create_task(writes.add(item)) for item in range(2)]
    for item in range(2, 10):
        await settle()
        tasks.append(asyncio.create_task(writes.add(item)))
    assert await asyncio.gather(*tasks) == [f"stored {item}" for item in range(10)]
    assert store.batches == [[0, 1], list(range(2, 10))]


async def test_if_no_other_write_joins_a_waiting_write_the_next_write_does_not_wait(
    writes, store, monkeypatch
):
    await asyncio.gather(writes.add(0), writes.add(1))
    await writes.add(2)
    await settle()
    monkeypatch.setattr(batches, "_LINGER", 5)
    task = asyncio.create_task(writes.add(3))
    await settle()
    assert task.done()
    assert store.batches == [[0, 1], [2], [3]]


@pytest.mark.usefixtures("long_linger")
async def test_closing_stores_writes_that_are_still_waiting_for_a_batch(writes, store):
    await asyncio.gather(writes.add(0), writes.add(1))
    task = asyncio.create_task(writes.add(2))
    await settle()
    assert not task.done()
    await writes.close()
    await settle()
    assert task.result() == "stored 2"
