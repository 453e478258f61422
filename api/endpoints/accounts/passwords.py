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
from typing import TypeVar

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

SHORTEST, LONGEST = 10, 256
"""The minimum and maximum password length, in characters."""
_WAITING = 40
"""The maximum number of queued hashes per thread."""
_COMMON_TEXT = """
1234567890 0123456789 12345678910 123456789a 123456789q 1234567891 0987654321 9876543210
12345123451 1234512345 1212121212 1231231231 123123123123 1122334455 11223344556 147258369147
qwertyuiop qwerty1234 qwerty12345 qwerty123456 1qaz2wsx3edc 1q2w3e4r5t 1q2w3e4r5t6y q1w2e3r4t5
q1w2e3r4t5y6 qazwsxedc1 qazwsxedcrfv asdfghjkl1 asdfghjkl; zxcvbnm123 qwertyuiop123 abcdefghij
abcdefghijk abcd123456 abcdef1234 abc1234567 a123456789 aa12345678 a1b2c3d4e5 password12
password123 password1234 password12345 password01 password11 password99 passw0rd123 p@ssw0rd123
p@ssword123 mypassword passwordpassword changeme123 letmein123 letmein1234 welcome123
welcome1234 iloveyou12 iloveyou123 iloveyou1234 sunshine123 princess123 football123 baseball123
basketball liverpool1 manchester chocolate1 superman123 michael123 charlie123 jennifer1
dragon12345 master1234 monkey1234 trustno1234 starwars123 computer123 internet123 administrator
admin12345 admin123456 administrator1 adminadmin rootroot12 testtest12 test123456 testing123
guest12345 user123456 secret1234 login12345 access1234 hello12345 helloworld hello123456
qwerty7890 zaq12wsx34 zaq1zaq1zaq1 google1234 facebook12 facebook123 samsung123 pokemon123
saferoute1 saferoute123 saferoutesaferoute
"""
_COMMON = frozenset(_COMMON_TEXT.split())
_Result = TypeVar("_Result")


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
            except (VerificationError, InvalidHashError):
                return False

        return await self._run(check) and password_hash is not None

    def is_outdated(self, password_hash: str) -> bool:
        """Return whether the hash was made with different parameters than the current ones."""
        return self._hasher.check_needs_rehash(password_hash)

    def close(self) -> None:
        """Shut down the thread pool."""
        self._pool.shutdown(wait=False, cancel_futures=True)

    async def _run(self, work: Callable[[], _Result]) -> _Result:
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
    if password.casefold() in _COMMON or len(set(password)) == 1:
        return "The password is too easy to guess. Choose a less common one."
    return None


def _normal(password: str) -> str:
    """Normalize to NFKC, because keyboards may send é as one character or as two."""
    return unicodedata.normalize("NFKC", password)
