"""The client for programs without `await`. It runs `SafeRoute` on an event loop in a thread."""

import asyncio
import atexit
import contextlib
import inspect
import os
import threading
import weakref
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import cache, partial
from typing import Any, Self

from saferoute_client.alert import TrackedAlert
from saferoute_client.api import SOS_S, SafeRoute
from saferoute_client.auth import Auth
from saferoute_client.errors import SafeRouteError
from saferoute_client.listeners import notify
from saferoute_client.outbox import Outbox
from saferoute_client.provider import Token, in_thread
from saferoute_client.tracked import Tracked


@cache
def _loop_of(_process_id: int) -> asyncio.AbstractEventLoop:
    """Start a process's loop. A forked worker has not inherited its parent's thread."""
    loop = asyncio.new_event_loop()
    threading.Thread(target=loop.run_forever, name="saferoute", daemon=True).start()
    return loop


_starting = threading.Lock()


def _run(work: Callable[[], Any], timeout_s: float | None = None) -> Any:
    """Run a function or coroutine function on the loop, and wait for its result."""

    async def run() -> Any:
        return await result if inspect.isawaitable(result := work()) else result

    with _starting:
        loop = _loop_of(os.getpid())
    future = asyncio.run_coroutine_threadsafe(run(), loop)
    try:
        result = future.result(timeout_s)
    finally:
        future.cancel()
    if inspect.isasyncgen(result):
        return _iterate(result)
    return Blocking(result) if isinstance(result, Auth | Outbox | Tracked) else result


def _iterate(messages: AsyncIterator[Any]) -> Iterator[Any]:
    # The loop closes the asynchronous generator once this one is discarded.
    while (message := _run(lambda: anext(messages, None))) is not None:
        yield message


def _in_own_thread(listener: Callable[..., object]) -> Callable[..., object]:
    """Let a listener block, or use the client, without stopping the loop."""
    return partial(ThreadPoolExecutor(1).submit, notify, listener)


class _Confirming(SafeRoute):
    """A client that raises in more cases, because a script has no screen and may not run again."""

    async def close(self) -> None:
        """Close, and also raise SafeRouteError if that gives up a call such as an all-clear."""
        was_closed = self.outbox.is_closed
        await super().close()
        if not was_closed and (names := ", ".join(sorted(self._queue.at_risk()))):
            raise SafeRouteError(0, "", f"The server has not confirmed {names}. Try again.")

    async def send_before_exit(self) -> None:
        """Try the queue as `close` would. The client stays open, because threads may still run."""
        if not self.outbox.is_closed and self._queue.all(self.auth.owner()):
            await self._insist(self._has_sent_all)
            self._log_lost_calls()

    def _must_keep_trying(self) -> bool:
        return bool(self._queue.at_risk())

    async def _await_sos(self, alert: TrackedAlert) -> None:
        await self.outbox.insist(lambda: not self._has_sos(alert.person), SOS_S)
        self._check_sos(is_unsent=self._has_sos(alert.person))


@cache
def _clients_of(process_id: int) -> weakref.WeakSet[_Confirming]:
    """Return a process's clients. A program that has not closed them still sends their queues."""
    clients: weakref.WeakSet[_Confirming] = weakref.WeakSet()

    async def send() -> None:
        await asyncio.gather(*(client.send_before_exit() for client in clients))

    def at_exit() -> None:
        if clients and os.getpid() == process_id:
            _run(send)

    # By the time of `atexit`, asyncio's executor has stopped, and no host name can be looked up.
    with contextlib.suppress(RuntimeError):  # The program is ending already.
        getattr(threading, "_register_atexit", atexit.register)(at_exit)
    return clients


class Blocking:
    """A part of the client, with methods that block. Each also takes `timeout_s`."""

    _inner: Any

    def __init__(self, inner: object) -> None:
        object.__setattr__(self, "_inner", inner)

    def __dir__(self) -> list[str]:
        return dir(self._inner)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_"):
            raise AttributeError(name)
        member = _run(partial(getattr, self._inner, name))
        if not inspect.ismethod(member):
            return member
        if name.startswith("on_"):
            return lambda listener: _run(partial(member, _in_own_thread(listener)))
        return lambda *given, timeout_s=None, **named: _run(
            partial(member, *given, **named), timeout_s
        )

    def __setattr__(self, name: str, value: Any) -> None:
        setattr(self._inner, name, _in_own_thread(value) if callable(value) else value)


class SyncSafeRoute(Blocking):
    """`SafeRoute` without `await`. Threads may share it, and it works inside a running loop."""

    def __init__(self, url: str, *, token: Token | None = None, **options: Any) -> None:
        """Take the options of `SafeRoute`. A `token` function may block."""
        given: Any = partial(in_thread, token) if callable(token) else token
        super().__init__(_Confirming(url, token=given, **options))
        _clients_of(os.getpid()).add(self._inner)
        if options.get("storage") is not None or self._inner._has_leftovers:
            _run(self._inner.outbox.wake)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()
