"""Get tokens from the app's `token` option, and track which person they belong to."""

import asyncio
import inspect
import json
from base64 import urlsafe_b64decode
from collections.abc import Awaitable, Callable

from saferoute_client.values import Values

Token = str | Callable[[], Awaitable[str | None] | str | None]

_ASK_S = 2
"""A call waits this long for the token function, and then belongs to the last person known.

A shorter time would send more calls for the wrong person, and a longer one would delay an SOS while
the identity provider is down.
"""


def subject_of(token: str | None) -> str | None:
    """Return the subject of a JWT without verifying it, or None."""
    try:
        return str(json.loads(urlsafe_b64decode((token or "").split(".")[1] + "=="))["sub"])
    except (ValueError, LookupError, TypeError):
        return None


class Provider:
    """A token, or a function that gives the newest one."""

    def __init__(self, given: Token, values: Values) -> None:
        self._given = given
        self._values = values
        self._asked = self._answered = 0
        self._asking: set[asyncio.Task[str | None]] = set()
        # This person has signed out. The function may still return her token for a while, so a
        # timeout never falls back on her.
        self._left: str | None = None
        # If the function stops giving tokens, its person has signed out at the identity provider.
        self._has_nobody = False
        self.last = given.strip() if isinstance(given, str) else None
        """The newest token, which may have expired."""

    async def token(self) -> str | None:
        """Ask for the newest token."""
        if isinstance(self._given, str):
            return self.last
        number = self._asked = self._asked + 1
        answer = self._given()
        while inspect.isawaitable(answer):  # SyncSafeRoute's thread may return a coroutine.
            answer = await answer
        token = (answer or "").strip()  # A token from a file often ends with a newline.
        if number > self._answered:
            self._has_nobody = not token and self.last is not None
        if token and number > self._answered:  # A slow answer may be of the previous account.
            if (person := subject_of(token)) not in (subject_of(self.last), self._left):
                self._values.write("token-owner", person)
            self.last, self._answered = token, number
        return token or None

    def known_owner(self) -> str | None:
        """Return the last person known. After an offline restart, the function may give nothing."""
        return subject_of(self.last) if self.last else self._values.read("token-owner")

    async def owner(self) -> str | None:
        """Ask the token function who is signed in. Its errors are raised if nobody is known."""
        known = self.known_owner()
        if isinstance(self._given, str):
            return known
        if self._has_nobody or known in (None, self._left):
            return subject_of(await self.token())
        # A late answer is not cancelled, because the next call must know of a change of account.
        asking = asyncio.create_task(self._token_or_none())
        self._asking.add(asking)
        asking.add_done_callback(self._asking.discard)
        await asyncio.wait([asking], timeout=_ASK_S)
        if asking.done() and asking.result():
            return subject_of(asking.result())
        return None if self._has_nobody else known

    def confirm(self, person: str) -> None:
        """Record that a person has made a call, and so is signed in again."""
        if person == self._left:
            self._values.write("token-owner", person)
        self._left = None

    def forget(self) -> None:
        """Forget the person, who has signed out."""
        if callable(self._given):
            self._left = self.known_owner() or self._left
            self.last, self._answered = None, self._asked
            self._values.write("token-owner", None)

    def close(self) -> None:
        """Stop waiting for the function."""
        for task in self._asking:
            task.cancel()

    async def _token_or_none(self) -> str | None:
        try:
            return await self.token()
        except Exception:  # The app's function may raise anything.
            return None
