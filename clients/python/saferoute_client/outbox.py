"""The queue of calls that must arrive, however late. Each stays stored until the API answers it."""

import asyncio
import logging
import re
import time
from collections.abc import Callable, Coroutine, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from saferoute_client.auth import Auth
from saferoute_client.calls import ALL_CLEARS, EMERGENCY_CALLS, SOS, Calls, key_for
from saferoute_client.errors import SafeRouteError
from saferoute_client.storage import QueuedCall, Storage
from saferoute_client.transport import plain

_RETRY_S = 3
_BATCHES = {"record_points": 1000, "record_alert_points": 100}
"""How many queued positions are combined into one call."""
_PRIORITIES = range(3)

logger = logging.getLogger("saferoute.client")


@dataclass(frozen=True, slots=True)
class Outcome:
    """The result of one attempt. If `is_final`, the call then leaves the queue."""

    call: QueuedCall
    is_final: bool
    answer: Any = None
    error: Exception | None = None


def notify(listener: Callable[..., object], *arguments: object) -> None:
    """Call one of the app's listeners, whose fault must not stop the queue."""
    try:
        listener(*arguments)
    except Exception:
        logger.exception("[client.listener_failed] A listener has failed. The queue goes on.")


def _priority(call: QueuedCall) -> int:
    return 0 if call["name"] == SOS else 1 if call["name"] in ALL_CLEARS else 2


def _batch(call: QueuedCall) -> str:
    return f"{call['name']} {call['given'].get('journey_id')}"


def _is_refusal(call: QueuedCall, error: Exception) -> bool:
    """Return whether the API itself has refused for good. After a 401 she may sign in again."""
    if not isinstance(error, SafeRouteError) or error.is_passing or error.status == 401:
        return False
    ours = r"SR\d+" if call["name"] == SOS else r"PGRST\d+|[0-9A-Z]{5}"
    return re.fullmatch(ours, str(error.code)) is not None


def _batched(first: QueuedCall, waiting: list[QueuedCall]) -> tuple[QueuedCall, list[QueuedCall]]:
    """Combine a call with the later positions of the same walk, and return it with its parts."""
    if first["name"] not in _BATCHES or not isinstance(first["given"].get("points"), list):
        return first, [first]
    parts: list[QueuedCall] = []
    points: list[Any] = []
    for call in waiting:
        if _batch(call) == _batch(first) and isinstance(more := call["given"].get("points"), list):
            if parts and len(points) + len(more) > _BATCHES[first["name"]]:
                break
            points += more
            parts.append(call)
    return {**first, "given": {**first["given"], "points": points}}, parts


class Outbox:
    """Sends stored calls in the background: first an SOS, then all-clears, then the others."""

    def __init__(
        self, storage: Storage, auth: Auth, calls: Calls, on_dropped: Callable[[QueuedCall], None]
    ) -> None:
        self._storage = storage
        self._auth = auth
        self._calls = calls
        self._on_dropped = on_dropped
        self._listeners: list[Callable[[Outcome], object]] = []
        # Each priority has its own task, so that a hanging request holds up nothing more urgent.
        self._drains: dict[int, asyncio.Task[bool]] = {}
        self._tasks: set[asyncio.Task[Any]] = set()
        self._unstored: list[QueuedCall] = []  # Calls for help that a full storage has refused.
        self._limited_until: dict[str, float] = {}
        self._timer: asyncio.TimerHandle | None = None
        self.is_closed = False

    def on_outcome(self, listener: Callable[[Outcome], object]) -> None:
        """Call `listener` after every attempt, before the call is dropped."""
        self._listeners.append(listener)

    def waiting(self) -> list[QueuedCall]:
        """Return the present person's queued calls, oldest first."""
        me = self._auth.owner()
        return [call for call in self._storage.all() + self._unstored if call["person"] == me]

    async def add(self, name: str, given: Mapping[str, Any], subject: str | None = None) -> None:
        """Store a call, and send it in the background."""
        call = QueuedCall(
            name=name,
            given=plain(given),
            person=await self._auth.require_owner(),
            key=key_for(name, given),
            subject=subject,
        )
        if name == SOS:
            self._store_sos(call)
            self._start(self._send_sos(call))
            # If that attempt hangs, the queue sends a second one beside it.
            self._retry_later()
        else:
            self._storage.put(call)
            self.wake()

    async def flush(self) -> bool:
        """Try to send everything now, and return whether nothing is left."""
        try:
            for priority in _PRIORITIES:
                if priority not in self._drains or self._drains[priority].done():
                    self._drains[priority] = self._start(self._drain(priority))
                if not await asyncio.shield(self._drains[priority]):
                    break
            return not self.waiting()
        finally:
            if self.waiting():
                self._retry_later()

    def amend(self, matches: Callable[[QueuedCall], bool], changes: Mapping[str, Any]) -> None:
        """Change the arguments of the queued calls that match."""
        for call in filter(matches, self.waiting()):
            call["given"].update(plain(changes))
            if "id" in call:
                self._storage.put(call)

    def wake(self) -> None:
        """Flush in the background."""
        if not self.is_closed:
            self._start(self.flush())

    async def close(self) -> None:
        """Stop sending. Queued calls stay in the storage."""
        self.is_closed = True
        if self._timer:
            self._timer.cancel()
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    def _start(self, work: Coroutine[Any, Any, Any]) -> asyncio.Task[Any]:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    def _retry_later(self) -> None:
        def retry() -> None:
            self._timer = None
            self.wake()

        if self._timer is None and not self.is_closed:
            self._timer = asyncio.get_running_loop().call_later(_RETRY_S, retry)

    def _store_sos(self, call: QueuedCall) -> None:
        try:
            call["id"] = self._storage.put(call)
            # This SOS may join the earlier alert, and a later all-clear would end both.
            for other in self.waiting():
                if other["name"] in ALL_CLEARS and other["subject"] in (None, call["subject"]):
                    self._withdraw(other)
        except Exception:
            logger.error("[client.sos_not_stored] The storage has failed. The SOS is sent anyway.")
            if "id" not in call:
                self._unstored.append(call)

    def _withdraw(self, all_clear: QueuedCall) -> None:
        """Drop an all-clear. Its code may be the duress code, so a call without news carries it."""
        name, given = all_clear["name"], {**all_clear["given"], "news": 0}
        if given.get("code") and given.get("alert_id"):
            person, key = all_clear["person"], key_for(name, given)
            self._storage.put(
                QueuedCall(name=name, given=given, person=person, key=key, subject=None)
            )
        self._drop([all_clear])

    async def _send_sos(self, call: QueuedCall) -> None:
        if await self._send(call, [call]):
            self.wake()

    async def _drain(self, priority: int) -> bool:
        """Send the calls of one priority in order, and return whether none is left.

        Positions that fail hold up no other call. An overloaded server refuses them first, and it
        would alert the contacts of a walker who is home if the end of her walk waited for them.
        """
        postponed: set[str] = set()
        while True:
            waiting = [call for call in self.waiting() if _batch(call) not in postponed]
            if self._auth.user_id() is None:
                waiting = [call for call in waiting if call["name"] in EMERGENCY_CALLS]
            first = min(waiting, key=_priority, default=None)
            if first is None or _priority(first) > priority:
                return not postponed
            if _priority(first) < priority:
                return False
            if self._may_send(first) and await self._send(*_batched(first, waiting)):
                continue
            if first["name"] not in _BATCHES:
                return False
            postponed.add(_batch(first))

    def _may_send(self, call: QueuedCall) -> bool:
        is_limited = time.monotonic() < self._limited_until.get(call["name"], 0)
        return call["name"] == SOS or not is_limited

    async def _send(self, call: QueuedCall, parts: list[QueuedCall]) -> bool:
        """Make one attempt, and return whether the call has left the queue."""
        name = call["name"]
        try:
            answer = await self._calls.call(
                name, call["given"], idempotency_key=call["key"], retries=0
            )
            outcome = Outcome(call, True, answer)
        except Exception as error:  # The app's token function may raise anything.
            outcome = Outcome(call, _is_refusal(call, error), error=error)
            if isinstance(error, SafeRouteError) and error.status == 429:
                self._limited_until[name] = time.monotonic() + (error.retry_after or 0)
        for listener in self._listeners:
            notify(listener, outcome)
        if outcome.is_final:
            self._drop(parts)
            self._on_dropped(call)
        return outcome.is_final

    def _drop(self, calls: Iterable[QueuedCall]) -> None:
        for call in calls:
            if "id" in call:
                self._storage.drop(call["id"])
            elif call in self._unstored:
                self._unstored.remove(call)
