"""Thread pools for channels on which sending can take a long time.

Some mail servers scan an e-mail for minutes before they accept it, and a user's endpoint may hang.
Each such channel has its own pool, so that an SMS never waits for it. While a message waits or is
being sent, a background thread renews its lease (this worker's time-limited claim on it), so that
no other worker sends a duplicate. If this process dies, the leases expire within 30 s.
"""

import logging
import threading
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from typing import Any
from uuid import UUID

import psycopg

from worker import database

_PROMPT = ("sms", "voice")
"""The channels that are sent in the task's own thread. Every other one counts as slow."""
_AT_ONCE = 16
"""The number of threads per channel in each process.

If all are busy, further messages wait in memory, and their leases keep being renewed.
"""
_RENEW_EVERY_S = 3.0
"""How often leases are renewed: three times within the initial lease of 10 s, so that one failed
renewal does no harm.
"""
_LOG = logging.getLogger("saferoute.worker")


def attempt(claim: Mapping[str, Any], begun: float, work: Callable[[float], None]) -> None:
    """Run `work` for a claim: in this thread, or in the channel's pool if the channel is slow.

    `work` is passed the monotonic time from which to count its lease, so that it can tell whether
    there is still time to send. Normally that is `begun`. For a slow channel it is the time at
    which a pool thread starts the work, because the lease is renewed during the wait.
    """
    if claim["channel"] not in _PROMPT:
        _attempts().add(claim["channel"], UUID(claim["claim_id"]), work)
    else:
        work(begun)


class _Attempts:
    def __init__(self) -> None:
        self._claims: set[UUID] = set()
        self._lock = threading.Lock()
        self._threads: dict[str, ThreadPoolExecutor] = {}
        threading.Thread(target=self._renew_leases, name="claims", daemon=True).start()

    def add(self, channel: str, claim_id: UUID, work: Callable[[float], None]) -> None:
        with self._lock:
            self._claims.add(claim_id)
            if channel not in self._threads:
                self._threads[channel] = ThreadPoolExecutor(_AT_ONCE, thread_name_prefix=channel)
        self._threads[channel].submit(self._do, claim_id, work)

    def _do(self, claim_id: UUID, work: Callable[[float], None]) -> None:
        try:
            work(time.monotonic())
        # Log the error here, because the thread pool would swallow it. The periodic `sweep` task
        # requeues the message.
        except Exception:
            _LOG.exception("an attempt failed")
        finally:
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
                # Only log the error, because the renewal is tried again in 3 s.
                except psycopg.Error as error:
                    _LOG.warning("claims cannot be kept: %s", type(error).__name__)


@cache
def _attempts() -> _Attempts:
    """Return this process's thread pools."""
    return _Attempts()
