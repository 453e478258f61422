"""Tests how group commit decides which writes are combined into one SQL statement."""

import asyncio
from collections import Counter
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
    return batches.Batches(store)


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
@pytest.mark.parametrize(("apart_s", "size"), [(0.003, 48), (0.0007, 32), (0.0002, 8)])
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


@pytest.mark.parametrize(
    ("arrivals_ms", "groups"),
    [
        ([0], {50: 1}),
        (range(0, 20, 2), {50: 10}),
        (range(0, 400, 10), {200: 20, 400: 20}),
        (range(0, 384, 4), {188: 48, 380: 48}),
        ([*range(0, 144, 3), *[170] * 10, *range(173, 287, 3)], {141: 48, 284: 48}),
    ],
    ids=["alone", "no more come", "100 a second", "250 a second", "bunched by a pause"],
)
async def test_a_group_grows_only_while_uploads_keep_coming(monkeypatch, arrivals_ms, groups):
    loop, timers, released, now = asyncio.get_running_loop(), [], Counter(), 0

    def call_later(seconds, callback):
        timer = (now + round(seconds * 1000), callback)
        timers.append(timer)
        return SimpleNamespace(cancel=lambda: timers.remove(timer))

    async def pass_gate():
        await door.wait()
        released[now] += 1

    stepped = SimpleNamespace(
        call_later=call_later, call_soon=loop.call_soon, create_future=loop.create_future
    )
    monkeypatch.setattr(gate, "asyncio", SimpleNamespace(get_running_loop=lambda: stepped))
    monkeypatch.setattr(gate, "time", SimpleNamespace(monotonic=lambda: now / 1000))
    door, tasks = gate.Gate(), []
    door.is_busy = True
    for now in range(500):
        for due, callback in timers:
            if due == now:
                callback()
        tasks += [asyncio.create_task(pass_gate()) for _ in range(arrivals_ms.count(now))]
        await settle()
    assert released == groups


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
    monkeypatch.setattr(gate, "_BURSTS", {})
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
