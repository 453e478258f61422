"""Tests how group commit decides which writes are combined into one SQL statement."""

import asyncio
from types import SimpleNamespace

import pytest

from api.database import batches, gate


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
    monkeypatch.setattr(gate, "_LINGER", 5)


def upload(writes, item):
    """Start a request. Its admission takes up to two iterations of the event loop."""

    async def run():
        await writes.gate.wait()
        for _ in range(item % 3):
            await asyncio.sleep(0)
        return await writes.add(item)

    return asyncio.create_task(run())


async def overlap(writes, store):
    await asyncio.gather(writes.add(0), writes.add(1))
    await settle()
    store.batches.clear()


@pytest.mark.usefixtures("long_linger")
async def test_writes_that_come_one_at_a_time_never_wait(writes, store):
    for item in range(3):
        task = upload(writes, item)
        await settle()
        assert task.result() == f"stored {item}"
    assert store.batches == [[0], [1], [2]]


@pytest.mark.usefixtures("long_linger")
@pytest.mark.parametrize(("apart_s", "size"), [(0.003, 32), (0.0002, 8)], ids=["steady", "burst"])
async def test_overlapping_writes_wait_until_enough_have_gathered_for_a_batch(
    writes, store, monkeypatch, apart_s, size
):
    await overlap(writes, store)
    tasks = []
    monkeypatch.setattr(gate, "time", SimpleNamespace(monotonic=lambda: len(tasks) * apart_s))
    for item in range(size):
        tasks.append(upload(writes, item))
        await settle()
    assert [sorted(batch) for batch in store.batches] == [list(range(size))]
    assert await asyncio.gather(*tasks) == [f"stored {item}" for item in range(size)]


async def test_if_no_other_write_joins_a_waiting_write_the_next_write_does_not_wait(
    writes, store, monkeypatch
):
    await overlap(writes, store)
    await upload(writes, 2)
    await settle()
    monkeypatch.setattr(gate, "_LINGER", 5)
    task = upload(writes, 3)
    await settle()
    assert task.done()
    assert store.batches == [[2], [3]]


async def test_a_group_is_stored_although_some_of_its_requests_never_arrive(
    writes, store, monkeypatch
):
    monkeypatch.setattr(gate, "_BURST_S", 0)
    await overlap(writes, store)
    refused = asyncio.create_task(writes.gate.wait())
    cancelled, *others = (upload(writes, item) for item in range(10))
    await asyncio.sleep(0)
    cancelled.cancel()
    await asyncio.wait_for(asyncio.gather(refused, *others), 30)
    assert sorted(item for batch in store.batches for item in batch) == list(range(1, 10))


async def test_closing_stores_writes_that_are_still_waiting_for_a_batch(writes, store, monkeypatch):
    monkeypatch.setattr(batches, "_LINGER", 5)
    await overlap(writes, store)
    task = upload(writes, 2)
    await writes.gate.wait()
    await settle()
    assert not task.done()
    await writes.close()
    await settle()
    assert task.result() == "stored 2"
