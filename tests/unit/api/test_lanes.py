import asyncio

import pytest

from api.database import lanes
from api.database.lanes import Lanes
from api.shared.errors import RequestError


def fill(queue: Lanes, count: int, is_priority: bool = False) -> None:
    for _ in range(count):
        assert queue.enter(is_priority)


async def waits(queue: Lanes, is_priority: bool = False) -> asyncio.Task[None]:
    task = asyncio.create_task(queue.wait(is_priority))
    await asyncio.sleep(0)
    assert not task.done()
    return task


@pytest.mark.parametrize(("size", "kept"), [(2, 1), (8, 1), (16, 2)])
def test_some_database_connections_are_reserved_for_priority_calls(size: int, kept: int) -> None:
    queue = Lanes(size)
    fill(queue, size - kept)
    assert not queue.enter(False)
    fill(queue, kept, is_priority=True)
    assert not queue.enter(True)


async def test_priority_calls_go_first_and_others_in_order_of_arrival() -> None:
    queue = Lanes(2)
    fill(queue, 1)
    fill(queue, 1, is_priority=True)
    first, second = await waits(queue), await waits(queue)
    urgent = await waits(queue, is_priority=True)
    queue.leave(False)
    await urgent
    queue.leave(True)
    await first
    assert not second.done()
    queue.leave(False)
    await second
    assert queue.waiting == 0


async def test_a_write_goes_before_waiting_reads_even_if_their_queue_is_full() -> None:
    queue = Lanes(2)
    fill(queue, 1)
    reads = [asyncio.create_task(queue.wait(False, is_read=True)) for _ in range(128)]
    check_in = await waits(queue)
    queue.leave(False)
    await check_in
    assert not any(read.done() for read in reads)
    for read in reads:
        queue.leave(False)
        await read


async def test_a_waiting_call_times_out_with_503(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lanes, "MAX_WAIT", 0.01)
    queue = Lanes(2)
    fill(queue, 1)
    with pytest.raises(RequestError) as raised:
        await queue.wait(False)
    assert (raised.value.status, raised.value.code) == (503, "PGRST003")
    queue.leave(False)
    assert queue.enter(False)


async def test_an_sos_keeps_waiting_after_an_ordinary_call_has_timed_out(monkeypatch):
    monkeypatch.setattr(lanes, "MAX_WAIT", 0.01)
    queue = Lanes(2)
    assert queue.enter(False)
    assert queue.enter(True)
    sos = asyncio.create_task(queue.wait(True))
    await asyncio.sleep(0)
    with pytest.raises(RequestError):
        await queue.wait(False)
    queue.leave(True)
    await sos
    assert not queue.enter(True), "the SOS holds the connection that became free"


async def test_a_call_is_refused_immediately_if_the_queue_is_full() -> None:
    queue = Lanes(2)
    fill(queue, 1)
    tasks = [await waits(queue) for _ in range(128)]
    with pytest.raises(RequestError) as raised:
        await queue.wait(False)
    assert raised.value.code == "PGRST003"
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
    assert queue.waiting == 0


async def test_a_cancelled_call_passes_its_connection_on() -> None:
    queue = Lanes(2)
    fill(queue, 1)
    first, second, third = await waits(queue), await waits(queue), await waits(queue)
    first.cancel()
    # Free a connection. It must go to the second call, even though the cancelled first call has not
    # yet removed itself from the queue.
    queue.leave(False)
    # Cancel the second call after it was granted the connection, which must then pass to the third.
    second.cancel()
    await asyncio.gather(first, second, return_exceptions=True)
    await third
    assert not queue.enter(False)
