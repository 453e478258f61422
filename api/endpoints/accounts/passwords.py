"""Argon2id password hashing, in a thread pool so that it never blocks the event loop.

A hash is expensive by design: 19 MiB and about 20 ms of CPU. The pool therefore leaves one core
free, and queues only about a second of work. When the queue is full, clients are asked to retry.
Requests that need no password are unaffected.
"""

import asyncio
import os
import unicodedata
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

SHORTEST, LONGEST = 10, 256
"""The minimum and maximum password length, in characters."""
_WAITING = 40
"""The maximum number of queued hashes per thread."""
_LONGEST_JUDGED = 24
"""The length up to which zxcvbn judges a password. It takes a millisecond for an ordinary one, but
0.2 s for 24 symbols, and more for longer ones.
"""
_LEAST_SCORE = 2
"""The score that zxcvbn gives a password which takes a million guesses."""


class TooManyHashesError(Exception):
    """The hashing queue is full."""


class Passwords:
    """Hashes and checks passwords."""

    def __init__(self, cores: int | None = None) -> None:
        """Create a pool with one thread fewer than there are cores (at least one thread), and a
        hasher with the Argon2 parameters that OWASP recommends.
        """
        self._hasher = PasswordHasher(time_cost=2, memory_cost=19_456, parallelism=1)
        self._threads = max(1, (cores or os.cpu_count() or 1) - 1)
        self._pool = ThreadPoolExecutor(self._threads, "argon2")
        self._waiting = 0
        self._dummy_hash = self._hasher.hash(os.urandom(16).hex())

    async def hash(self, password: str) -> str:
        """Hash a password and return the PHC string."""
        return await self._run(lambda: self._hasher.hash(_normal(password)))

    async def verify(self, password_hash: str | None, password: str) -> bool:
        """Return whether the password matches the hash.

        If `password_hash` is None, check against a dummy hash and return False, so that the
        response time does not reveal whether an account exists.
        """

        def check() -> bool:
            try:
                return self._hasher.verify(password_hash or self._dummy_hash, _normal(password))
            except VerificationError, InvalidHashError:
                return False

        return await self._run(check) and password_hash is not None

    def is_outdated(self, password_hash: str) -> bool:
        """Return whether the hash was made with different parameters than the current ones."""
        return self._hasher.check_needs_rehash(password_hash)

    def close(self) -> None:
        """Shut down the thread pool."""
        self._pool.shutdown(wait=False, cancel_futures=True)

    async def _run[Result](self, work: Callable[[], Result]) -> Result:
        if self._waiting >= self._threads * _WAITING:
            raise TooManyHashesError
        self._waiting += 1
        try:
            return await asyncio.get_running_loop().run_in_executor(self._pool, work)
        finally:
            self._waiting -= 1


def weakness(password: str) -> str | None:
    """Return the reason why a password is unacceptable, or None."""
    length = len(_normal(password))
    if length < SHORTEST:
        return f"The password must have at least {SHORTEST} characters."
    if length > LONGEST:
        return f"The password must have at most {LONGEST} characters."
    if _is_common(_normal(password)):
        return "The password is too easy to guess. Choose a less common one."
    return None


def _is_common(password: str) -> bool:
    """Return whether this is a common password, a slight variation of one, or a simple pattern."""
    if len(password) > _LONGEST_JUDGED:
        # A long password is weak if it only repeats a short one.
        period = (password * 2).find(password, 1)
        return period <= _LONGEST_JUDGED and _is_common(password[:period])
    from zxcvbn import zxcvbn  # Its lists take 15 MB, which the lane for alarms never needs.

    # zxcvbn takes a line break after digits for part of a date, and then raises ValueError.
    score: int = zxcvbn(password.replace("\n", " "), user_inputs=["saferoute"])["score"]
    return score < _LEAST_SCORE


def _normal(password: str) -> str:
    """Normalize to NFKC, because keyboards may send é as one character or as two."""
    return unicodedata.normalize("NFKC", password)
