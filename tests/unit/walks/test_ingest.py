"""Group commit of positions, against a fake primary that answers when the test tells it to."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from typing import Any

import asyncpg
import pytest

from api.database import batches
from api.rpc.group_commit import GroupCommit
from api.shared.caller import Caller
from api.shared.errors import RequestError, unavailable

CALLER = Caller("authenticated", "{}", True, float("inf"), "00000000-0000-4000-8000-000000000001")


class Primary:
    """A fake for Servers. Each statement blocks until the test calls `answer`."""

    def __init__(self) -> None:
        self.statements: list[list[str]] = []
        self.running: list[asyncio.Future[Any]] = []

    async def write(
        self, _text: str, arguments: Sequence[Any], _timeout: float, **kind: bool
    ) -> Any:
        assert kind == {"is_repeatable": True, "is_upload": True}
        users, bodies = arguments
        assert bodies[0] + bodies[-1] == "[]"
        assert len(users) == bodies.count("c")
        self.statements.append(bodies[1:-1].split(","))
        self.running.append(asyncio.get_running_loop().create_future())
        # If a test forgets to answer, its calls fail instead of hanging.
        return await asyncio.wait_for(self.running[-1], 5)

    def answer(self, number: int, error: Exception | None = None) -> None:
        if error:
            self.running[number].set_exception(error)
        else:
            self.running[number].set_result(
                [[[f"+{body}" for body in self.statements[number]], None]]
            )


@pytest.fixture
def primary() -> Primary:
    return Primary()


@pytest.fixture
async def collector(primary: Primary) -> AsyncIterator[GroupCommit]:
    others = asyncio.all_tasks()
    yield GroupCommit(primary, None)  # type: ignore[arg-type]
    for unanswered in asyncio.all_tasks() - others - {asyncio.current_task()}:
        unanswered.cancel()


async def settle() -> None:
    for _ in range(10):
        await asyncio.sleep(0)


def post(collector: GroupCommit, *bodies: str) -> list[asyncio.Task[str | None]]:
    return [asyncio.create_task(collector.record(CALLER, body, 10)) for body in bodies]


async def fill(collector: GroupCommit) -> None:
    """Start the maximum number of concurrent statements."""
    for number in range(batches._IN_FLIGHT):
        post(collector, f"c{number}")
        await settle()


async def test_a_single_call_is_sent_immediately(collector: GroupCommit, primary: Primary) -> None:
    [call] = post(collector, "c")
    await settle()
    assert primary.statements == [["c"]]
    primary.answer(0)
    assert await call == "+c"


async def test_calls_that_arrive_during_a_write_are_grouped(
    collector: GroupCommit, primary: Primary
) -> None:
    await fill(collector)
    calls = post(collector, "ca", "cb", "cd")
    await settle()
    assert len(primary.statements) == batches._IN_FLIGHT
    primary.answer(0)
    await settle()
    assert primary.statements[-1] == ["ca", "cb", "cd"]
    primary.answer(-1)
    assert await asyncio.gather(*calls) == ["+ca", "+cb", "+cd"]


async def test_a_statement_combines_at_most_512_calls(
    collector: GroupCommit, primary: Primary
) -> None:
    await fill(collector)
    post(collector, *(f"c{number}" for number in range(600)))
    await settle()
    primary.answer(0)
    await settle()
    assert len(primary.statements[-1]) == 512


async def test_if_the_combined_statement_fails_each_call_falls_back_to_running_separately(
    collector: GroupCommit, primary: Primary
) -> None:
    calls = post(collector, "ca", "cb")
    await settle()
    primary.answer(0, asyncpg.DeadlockDetectedError("deadlock"))
    assert await asyncio.gather(*calls) == [None, None]


async def test_without_a_database_every_call_is_refused(
    collector: GroupCommit, primary: Primary
) -> None:
    calls = post(collector, "ca", "cb")
    await settle()
    primary.answer(0, unavailable("gone"))
    answers = await asyncio.gather(*calls, return_exceptions=True)
    assert [type(answer) for answer in answers] == [RequestError] * 2
    [after] = post(collector, "c")
    await settle()
    primary.answer(-1)
    assert await after == "+c"


async def test_a_full_queue_refuses_with_503(
    collector: GroupCommit, primary: Primary, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(batches, "_MOST_WAITING", 3)
    await fill(collector)
    post(collector, "c", "c", "c")
    await settle()
    with pytest.raises(RequestError) as refused:
        await collector.record(CALLER, "c", 10)
    assert (refused.value.status, refused.value.extra) == (503, {"retry-after": "1"})


async def test_a_waiting_call_times_out(
    collector: GroupCommit, primary: Primary, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(batches, "MAX_WAIT", 0.01)
    await fill(collector)
    with pytest.raises(RequestError) as refused:
        await collector.record(CALLER, "c", 10)
    assert refused.value.status == 503
    primary.answer(0)
    await settle()
    assert len(primary.statements) == batches._IN_FLIGHT  # The call that timed out is not stored.


async def test_a_cancelled_call_does_not_affect_its_group(
    collector: GroupCommit, primary: Primary
) -> None:
    gone, staying = post(collector, "ca", "cb")
    await settle()
    gone.cancel()
    await settle()
    primary.answer(0)
    assert await staying == "+cb"


async def test_closing_waits_until_queued_calls_are_stored(
    collector: GroupCommit, primary: Primary
) -> None:
    await fill(collector)
    [call] = post(collector, "c")
    await settle()
    ending = asyncio.create_task(collector.close())
    for number in range(batches._IN_FLIGHT + 1):
        await settle()
        assert not ending.done()
        primary.answer(number)
    await ending
    assert await call == "+c"
