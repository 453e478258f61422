"""Send the calls that must arrive, however late. Each stays queued until the API answers it."""

import asyncio
import contextlib
import random
import re
import time
from collections import Counter
from collections.abc import Callable, Coroutine, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import uuid4

from saferoute_client.auth import Auth
from saferoute_client.calls import ALL_CLEARS, EMERGENCY_CALLS, SOS, Calls, key_for
from saferoute_client.errors import SafeRouteError
from saferoute_client.listeners import notify
from saferoute_client.order import Batch, Entry, Lane, Order
from saferoute_client.queue import Queue
from saferoute_client.storage import QueuedCall
from saferoute_client.transport import plain
from saferoute_client.values import Values

_RETRY_S = 3
_MOST_SKIPS = 4
"""Failures skip up to this many retries. With more, a waiting arrival could cause an alarm."""
_URGENT_CALLS = {*EMERGENCY_CALLS, *ALL_CLEARS, "acknowledge_alert"}
_TIMES = {SOS: "raised_at", "end_journey": "ended_at", **dict.fromkeys(ALL_CLEARS, "said_at")}
"""The argument for the time of the tap, in calls that mean something else if they arrive late."""


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of one attempt. If `is_final`, the call then leaves the queue."""

    call: QueuedCall
    is_final: bool
    answer: Any = None
    error: Exception | None = None


def _is_refusal(call: QueuedCall, error: Exception) -> bool:
    """Return whether the API itself has refused for good. After a 401 she may sign in again."""
    if not isinstance(error, SafeRouteError) or error.is_passing or error.status == 401:
        return False
    ours = r"SR\d+" if call["name"] == SOS else r"PGRST\d+|[0-9A-Z]{5}"
    return re.fullmatch(ours, str(error.code)) is not None


class Outbox:
    """Sends the queued calls in the background, in the lanes of `order.py`."""

    def __init__(
        self,
        queue: Queue,
        values: Values,
        auth: Auth,
        calls: Calls,
        now: Callable[[], datetime],
        on_dropped: Callable[[QueuedCall], None],
    ) -> None:
        self._queue = queue
        self._values = values
        self._auth = auth
        self._calls = calls
        self._now = now
        self._on_dropped = on_dropped
        self._order = Order()
        self._listeners: list[Callable[[Outcome], object]] = []
        self._drains: dict[Lane, asyncio.Task[bool]] = {}
        self._tasks: set[asyncio.Task[Any]] = set()
        self._first_attempt: asyncio.Task[None] | None = None
        self._sos_attempts: Counter[str] = Counter()
        self._timer: asyncio.Task[None] | None = None
        self._is_offline = self._have_positions_failed = False
        self._failures = self._skips = 0
        self.is_closed = False

    def on_outcome(self, listener: Callable[[Outcome], object]) -> None:
        """Call `listener` after every attempt, before the call is dropped."""
        self._listeners.append(listener)

    def waiting(self) -> list[QueuedCall]:
        """Return the present person's queued calls, oldest first."""
        self._load()
        return [entry.call.copy() for entry in self._own()]

    async def add(self, name: str, given: Mapping[str, Any], subject: str | None = None) -> None:
        """Store a call, and send it in the background."""
        if time_name := _TIMES.get(name):
            given = {**given, time_name: given.get(time_name) or self._now()}
        if name == SOS:
            given = {**given, "alert_id": given.get("alert_id") or uuid4()}
        self.enqueue(await self._auth.require_owner(), name, given, subject)

    def enqueue(
        self,
        person: str,
        name: str,
        given: Mapping[str, Any],
        subject: str | None,
        held_until: float | None = None,
    ) -> Entry:
        """Queue a call whose person is known. Only the client calls this."""
        if name == SOS and self.is_closed:
            raise SafeRouteError(0, "", "The SOS was not sent, because the client is closed.")
        key = key_for(name, given)
        call = QueuedCall(name=name, given=plain(given), person=person, key=key, subject=subject)
        if held_until:
            call["held_until"] = held_until
        entry = self._queue.add(call)
        self.retry_later()
        is_failing = self._is_offline or self._have_positions_failed
        if name == SOS:
            if not held_until:
                self._first_attempt = self.start(self._send_sos(entry))
            self._withdraw_all_clears(person, subject)
        # While sending fails, a round for each position costs ever more, and defeats the backoff.
        elif not (self.is_closed or (is_failing and entry.is_positions)):
            self.start(self._send_all())
        return entry

    def release(self, entry: Entry) -> None:
        """Send an SOS that was held. Only the client calls this."""
        entry.call.pop("held_until", None)
        if entry in self._queue.actions(entry.call["person"]):
            self._first_attempt = self.start(self._send_sos(entry))

    async def await_sos_attempts(self, person: str) -> None:
        """Wait until no SOS of this person is on its way. Only the client calls this."""
        while self._sos_attempts[person]:
            await asyncio.sleep(0.02)

    async def flush(self) -> bool:
        """Try to send everything now, and return whether nothing is left."""
        return await self._flush(is_skipped=False)

    async def _flush(self, *, is_skipped: bool) -> bool:
        self.retry_later()
        self._load()
        self._queue.catch_up()
        self._values.catch_up()
        if len(self._queue) > len(self._own()):
            # The token function may by now give the token of somebody else whose calls wait.
            with contextlib.suppress(Exception):
                await asyncio.wait_for(self._auth.ask_owner(), _RETRY_S)
        if not is_skipped or any(each.name in _URGENT_CALLS for each in self._own()):
            await self._send_all()
        return self._queue.is_loaded and not self._own()

    async def insist(self, is_done: Callable[[], bool], limit_s: float) -> None:
        """Flush twice a second, until `is_done` or the time is up. Only the client calls this."""
        until, next_at = time.monotonic() + limit_s, 0.0
        while not is_done() and (now := time.monotonic()) < until:
            if now >= next_at:
                next_at = now + 0.5
                self.wake()
            await asyncio.sleep(0.02)

    def amend(self, matches: Callable[[QueuedCall], bool], changes: Mapping[str, Any]) -> None:
        """Change the arguments of the queued calls that match."""
        for entry in self._own():
            if matches(entry.call):
                self._change(entry, plain(changes))

    def wake(self) -> None:
        """Flush in the background."""
        if not self.is_closed:
            self.start(self.flush())

    async def close(self) -> None:
        """Stop sending. Queued calls stay in the storage."""
        self.is_closed = True
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def _own(self) -> list[Entry]:
        return self._queue.all(self._auth.owner()) if self._queue else []

    def _load(self) -> None:
        for call in {each.call["subject"]: each.call for each in self._queue.load()}.values():
            self._on_dropped(call)

    def _change(self, entry: Entry, changes: Mapping[str, Any]) -> None:
        entry.call["given"] = {**entry.call["given"], **changes}
        self._queue.store(entry)

    def start(self, work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
        """Run work in the background until the client closes. Only the client calls this."""
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def retry_later(self) -> None:
        """Keep flushing in the background. Only the client calls this."""

        async def retry() -> None:
            # Another client may leave calls in the app's storage.
            while self._queue or self._queue.is_resumed:
                await asyncio.sleep(_RETRY_S * (1 - random.random() / 3))  # noqa: S311
                self.start(self._flush(is_skipped=self._skips > 0))
                self._skips -= 1

        if (self._timer is None or self._timer.done()) and not self.is_closed:
            self._timer = self.start(retry())

    def _withdraw_all_clears(self, person: str, subject: str | None) -> None:
        """Drop the all-clears, which would end both the earlier alert and an SOS that joins it."""
        for entry in self._queue.actions(person):
            if entry.name not in ALL_CLEARS or entry.call["subject"] not in (None, subject):
                continue
            # Her code may be the duress code, so a call that ends nothing still carries it.
            given = entry.call["given"]
            if given.get("code") and given.get("alert_id"):
                self.enqueue(person, entry.name, {**given, "news": 0}, None)
            elif given.get("code") and given.get("said_at"):
                self.enqueue(person, entry.name, given, None)
            self._queue.remove([entry])

    async def _send_sos(self, entry: Entry) -> None:
        if await self._send(Batch(entry, entry.call, [entry])):
            self.start(self._send_all())

    async def _send_all(self) -> None:
        running = []
        for lane in Lane:
            if lane not in self._drains or self._drains[lane].done():
                self._drains[lane] = self.start(self._drain(lane))
            running.append(drain := self._drains[lane])
            # A request that hangs keeps its lane, but the next lane does not wait for its timeout.
            await asyncio.wait([drain], timeout=_RETRY_S)
            if drain.done() and not drain.result():
                break
        await asyncio.wait(running)

    async def _drain(self, lane: Lane) -> bool:
        """Try each call of a lane once, and return whether the next lane may follow."""
        if lane == Lane.SOS and self._first_attempt and not self._first_attempt.done():
            # If that attempt hangs, the queue sends a second one beside it.
            attempt, self._first_attempt = self._first_attempt, None
            await asyncio.wait([attempt], timeout=1)
        failed: set[object] = set()
        while self._queue and (batch := self._order.next(lane, self._sendable(lane), failed)):
            if not await self._send(batch):
                failed.add(batch.first.group)
        # Without a connection nothing else is tried, so that the SOS is the first to get through.
        return not (lane == Lane.SOS and failed and self._is_offline)

    def _sendable(self, lane: Lane) -> list[Entry]:
        select = self._queue.actions if lane < Lane.WATCH else self._queue.all
        if person := self._auth.user_id():
            return select(person)
        # The token of an ended session still carries an SOS and its positions.
        return [each for each in select(self._auth.owner()) if each.name in EMERGENCY_CALLS]

    async def _send(self, batch: Batch) -> bool:
        """Make one attempt, and return whether the call has left the queue."""
        call, began = batch.call, time.monotonic()
        self._sos_attempts[call["person"]] += call["name"] == SOS
        try:
            answer = await self._calls.call(
                call["name"], call["given"], call["person"], idempotency_key=call["key"], retries=0
            )
            outcome = Outcome(call, True, answer)
        except Exception as error:  # The app's token function may raise anything.
            outcome = Outcome(call, _is_refusal(call, error), error=error)
        finally:
            self._sos_attempts[call["person"]] -= call["name"] == SOS
        self._is_offline = not outcome.is_final and getattr(outcome.error, "status", 0) == 0
        if batch.first.is_positions:
            self._have_positions_failed = not outcome.is_final
        self._failures = 0 if outcome.is_final else self._failures + 1
        self._skips = int(random.random() * min(self._failures / 2, _MOST_SKIPS + 1))  # noqa: S311
        self._order.note(batch, outcome.is_final, outcome.error, time.monotonic() - began)
        for listener in self._listeners:
            notify(listener, outcome)
        if outcome.is_final:
            others = [] if outcome.error else self._queue.actions(call["person"])
            obsolete = [each for each in others if each.is_ended_by(batch.first)]
            self._queue.remove(batch.parts + obsolete)
            if batch.split:
                self._change(batch.split[0], {"points": batch.split[1]})
            self._on_dropped(call)
        return outcome.is_final
