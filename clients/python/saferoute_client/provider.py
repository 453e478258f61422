"""Get tokens from the app's `token` option, and track which person they belong to."""

import asyncio
import contextlib
import contextvars
import inspect
import json
import sqlite3
import threading
import time
from base64 import urlsafe_b64decode
from collections.abc import Awaitable, Callable
from concurrent.futures import Future
from dataclasses import dataclass
from typing import Any

from saferoute_client.errors import SafeRouteError
from saferoute_client.values import Values

Token = str | Callable[[], Awaitable[str | None] | str | None]

ASK_S = 10
"""A call waits this long for the token function, and then belongs to the last person known.

A shorter time would send more calls for the wrong person, and a longer one would delay an SOS while
the identity provider is down.
"""
GLANCE_S = 2
"""An SOS waits only this long for the function before it is stored."""
LIMIT_S = 20
"""An attempt then fails, so that one call of the function that hangs cannot stop the queue."""
_NEEDS_OWN_THREAD = (RuntimeError, AttributeError, sqlite3.ProgrammingError)
"""Another thread has no running loop, no thread-local values, and cannot use a connection."""


@dataclass(frozen=True, slots=True)
class Doubt:
    """The function is still running, so `person` and `token` are only the last ones known."""

    person: str
    token: str | None
    requested_at: float
    """By the monotonic clock."""
    answer: asyncio.Future[str | None]
    """The token that the function gives in the end, or None."""


async def in_thread(function: Callable[[], Any]) -> Any:
    """Call a function that may hang, in a thread of its own.

    In the loop's executor, it would hold up the look-up of host names, and the program's end.
    """
    future: Future[Any] = Future()

    def run() -> None:
        if future.set_running_or_notify_cancel():
            try:
                future.set_result(function())
            except Exception as error:
                future.set_exception(error)

    threading.Thread(target=contextvars.copy_context().run, args=[run], daemon=True).start()
    return await asyncio.wrap_future(future)


async def _call(function: Callable[[], Any]) -> str:
    """Call a token function of any kind without blocking the loop."""
    if inspect.iscoroutinefunction(function):
        answer: Any = function()
    else:
        try:
            answer = await in_thread(function)
        except _NEEDS_OWN_THREAD:
            answer = function()
    while inspect.isawaitable(answer):
        answer = await answer
    return (answer or "").strip()  # A token from a file often ends with a newline.


async def _in_time(answer: asyncio.Future[str | None]) -> str | None:
    await asyncio.wait([answer], timeout=LIMIT_S)
    if not answer.done():
        raise SafeRouteError(0, "", "The app's token function has not answered.")
    return answer.result()


def subject_of(token: str | None) -> str | None:
    """Return the subject of a JWT without verifying it, or None."""
    try:
        return str(json.loads(urlsafe_b64decode((token or "").split(".")[1] + "=="))["sub"])
    except ValueError, LookupError, TypeError:
        return None


class Provider:
    """A token, or a function that gives the newest one."""

    def __init__(self, given: Token, values: Values, on_person: Callable[[], None]) -> None:
        """`on_person` is called when the function has named another person."""
        self._on_person = on_person
        self._given = given
        self._values = values
        self._requested = self._answered = 0
        self._asking: set[asyncio.Task[str | None]] = set()
        self._open: dict[asyncio.Future[str | None], float] = {}  # With the times of asking.
        # This person has signed out. The function may still return her token for a while, so a
        # timeout never falls back on her.
        self._left: str | None = None
        # If the function stops giving tokens, its person has signed out at the identity provider.
        self._has_nobody = False
        self.last = given.strip() if isinstance(given, str) else None
        """The newest token, which may have expired."""

    async def token(self) -> str | None:
        """Ask for the newest token. Raises SafeRouteError if the function hangs."""
        return self.last if isinstance(self._given, str) else await _in_time(self._ask(self._given))

    def known_owner(self) -> str | None:
        """Return the last person known. After an offline restart, the function may give nothing."""
        return subject_of(self.last) if self.last else self._values.read("token-owner")

    async def identify(self, timeout_s: float) -> str | Doubt | None:
        """Ask the token function who is signed in. Its errors are raised if nobody is known."""
        known = self.known_owner()
        if isinstance(self._given, str):
            return known
        requested_at, answer = time.monotonic(), asyncio.get_running_loop().create_future()
        asking = self._ask(self._given, answer)
        await asyncio.wait([answer], timeout=timeout_s)
        if not answer.done():
            self._ask(self._given)  # Perhaps only that one call of the function hangs.
        if known is None or known == self._left or self._has_nobody:
            return subject_of(await _in_time(answer) or asking.result())
        if not answer.done():
            return Doubt(known, self.last, requested_at, answer)
        return subject_of(answer.result()) if answer.result() else known

    def confirm(self, person: str) -> None:
        """Record that a person has made a call, and so is signed in again."""
        if person == self._left:
            self._values.write("token-owner", person)
        self._left = None

    def forget(self) -> None:
        """Forget the person, who has signed out."""
        if callable(self._given):
            self._left = self.known_owner() or self._left
            self.last, self._answered = None, self._requested
            self._values.write("token-owner", None)

    def close(self) -> None:
        """Stop waiting for the function."""
        for task in self._asking:
            task.cancel()

    def _ask(
        self, function: Callable[[], Any], answer: asyncio.Future[str | None] | None = None
    ) -> asyncio.Task[str | None]:
        """Call the function. `answer` gets the first token of this call or of one that follows.

        A late call is not cancelled, because the client must learn of a change of account.
        """
        now = time.monotonic()
        self._open = {each: at for each, at in self._open.items() if now < at + ASK_S}
        if answer:
            self._open[answer] = now
        self._requested += 1

        def end(task: asyncio.Task[str | None]) -> None:
            self._asking.discard(task)
            has_failed = task.cancelled() or task.exception() is not None
            if answer:
                self._open.pop(answer, None)
                if not answer.done():
                    answer.set_result(None if has_failed else task.result())

        task = asyncio.create_task(self._take(function, self._requested, list(self._open)))
        self._asking.add(task)
        task.add_done_callback(end)
        return task

    async def _take(
        self, function: Callable[[], Any], number: int, answers: list[asyncio.Future[str | None]]
    ) -> str | None:
        token = await _call(function)
        if number > self._answered:
            self._has_nobody = not token and self.last is not None
        if token and number > self._answered:  # A slow answer may be of the previous account.
            if (person := subject_of(token)) not in (subject_of(self.last), self._left):
                self._values.write("token-owner", person)
                self._on_person()
            self.last, self._answered = token, number
            for answer in answers:
                with contextlib.suppress(asyncio.InvalidStateError):
                    answer.set_result(token)
        return token or None
