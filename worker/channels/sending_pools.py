"""Thread pools in which messages are sent, so that a slow provider holds up no other task.

Some mail servers scan an e-mail for minutes before they accept it, and a user's endpoint may hang.
Each such channel has its own pool, so that an SMS never waits for it. While a message waits or is
being sent, a background thread renews its lease (this worker's time-limited claim on it), so that
no other worker sends a duplicate. If this process dies, the leases expire within 30 s.
"""

import logging
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from concurrent.futures import Future, ThreadPoolExecutor, wait
from functools import partial
from typing import Any
from uuid import UUID

import psycopg
from celery import signals

from worker.channels import telemetry
from worker.runtime import database

_PROMPT = ("sms", "voice")
"""The channels that are sent at once, within their first lease. Every other one counts as slow."""
_PROMPT_AT_ONCE = 96
"""The threads for those channels: enough for 35 SMS a second that each hang for 2.5 s."""
_FOLLOW_S = 0.2
"""How long a task waits for its SMS or call. If it did not wait, a worker that is short of CPU
would claim more messages than it can send within their leases.
"""
_AT_ONCE = 16
"""The number of threads per slow channel in each process. Calls for help have as many of their own.

If all are busy, further messages wait in memory, and their leases keep being renewed.
"""
_RENEW_EVERY_S = 3.0
"""How often leases are renewed: three times within the initial lease of 10 s, so that one failed
renewal does no harm.
"""
_LOG = logging.getLogger("saferoute.worker")


def start(
    attempts: Iterable[tuple[Mapping[str, Any], Callable[[float], None]]], begun: float
) -> None:
    """Start each claim's `work` in a thread pool. It may still be running when this returns.

    `work` is passed the monotonic time from which to count its lease, so that it can tell whether
    there is still time to send. Normally that is `begun`. For a slow channel it is the time at
    which a pool thread starts the work, because the lease is renewed during the wait.
    """
    running: list[Future[None]] = []
    for claim, work in attempts:
        if claim["channel"] not in _PROMPT:
            pool = claim["channel"] + ("-calls" if claim.get("is_call") else "")
            _ATTEMPTS.add(pool, UUID(claim["claim_id"]), work)
        elif started := _ATTEMPTS.start_now(partial(work, begun)):
            running.append(started)
    wait(running, _FOLLOW_S)


class _Attempts:
    """The attempts of one process. No thread is started before the first one."""

    def __init__(self) -> None:
        self._claims: set[UUID] = set()
        self._lock = threading.Lock()
        self._slow: dict[str, ThreadPoolExecutor] = {}
        self._prompt = ThreadPoolExecutor(_PROMPT_AT_ONCE, thread_name_prefix="prompt")
        self._free = threading.Semaphore(_PROMPT_AT_ONCE)

    def start_now(self, work: Callable[[], None]) -> Future[None] | None:
        if not self._free.acquire(blocking=False):
            work()  # Waiting for a thread would use up the lease.
            return None
        running = self._prompt.submit(_logged, work)
        running.add_done_callback(lambda _: self._free.release())
        return running

    def add(self, pool: str, claim_id: UUID, work: Callable[[float], None]) -> None:
        with self._lock:
            self._claims.add(claim_id)
            if not self._slow:
                threading.Thread(target=self._renew_leases, name="claims", daemon=True).start()
            if pool not in self._slow:
                self._slow[pool] = ThreadPoolExecutor(_AT_ONCE, thread_name_prefix=pool)
        self._slow[pool].submit(self._do, claim_id, work)

    def finish(self) -> None:
        for pool in (self._prompt, *self._slow.values()):
            pool.shutdown()

    def _do(self, claim_id: UUID, work: Callable[[float], None]) -> None:
        _logged(partial(work, time.monotonic()))
        with self._lock:
            self._claims.remove(claim_id)

    def _renew_leases(self) -> None:
        while True:
            time.sleep(_RENEW_EVERY_S)
            with self._lock:
                claims = list(self._claims)
            if claims:
                try:
                    database.call("keep_claims", claims)
                except psycopg.Error as error:
                    _LOG.warning(
                        "[message.renewal_failed] Could not renew this worker's claims on messages "
                        "in PostgreSQL (%s), so they may be sent twice. Will retry.",
                        type(error).__name__,
                    )


_ATTEMPTS = _Attempts()


def _logged(work: Callable[[], None]) -> None:
    """Run `work` and log its error, which a thread pool would swallow."""
    try:
        work()
    except Exception:
        _LOG.exception(
            "[message.internal_error] Unexpected error in sending a message. Will retry."
        )


@signals.worker_shutdown.connect
def _finish(**_: object) -> None:
    """Finish the attempts before Python exits, after which they could use no other thread pool."""
    _ATTEMPTS.finish()
    if (tracer := telemetry.tracer()) is not None:
        tracer.close()
