"""The presses of SOS whose person is only a guess, because the token function is still running.

They are stored at once for the last person known, and held for ASK_S. If the function then still
names somebody else, they become hers, and an alert that they have raised is taken back.
"""

import asyncio
import contextlib
import time
from collections.abc import Callable

from saferoute_client.alert import TrackedAlert, own_alert
from saferoute_client.calls import SOS
from saferoute_client.errors import SafeRouteError
from saferoute_client.order import Entry
from saferoute_client.outbox import Outcome
from saferoute_client.provider import ASK_S, LIMIT_S, Doubt, subject_of
from saferoute_client.schemas import Sos
from saferoute_client.tracked import Parts

_LATEST_ANSWER_S = 120
"""A later answer may name somebody who has signed in since the press, and so changes nothing."""


class Guess:
    """Follows the function's answer, from the first such press on."""

    def __init__(
        self, parts: Parts, alert: TrackedAlert, doubt: Doubt, rehome: Callable[[str], None]
    ) -> None:
        """`rehome` makes `alert` the object of another person's presses."""
        self._parts = parts
        self._alert = alert
        self._doubt = doubt
        self._rehome = rehome
        self._presses: list[Entry] = []
        self._confirmed: set[str] = set()
        self._is_held = True
        self._is_settled = False
        self._task = parts.outbox.start(self._follow())

    def is_open_for(self, person: str) -> bool:
        """Return whether a further press of this person joins the guess."""
        return person == self._doubt.person and not (self._is_settled or self._task.done())

    def press(self, sos: Sos) -> None:
        """Queue an SOS."""
        held_until = time.time() + self._left_s(ASK_S) if self._is_held else None
        self._presses.append(self._alert.press(sos, held_until))

    def note(self, outcome: Outcome) -> None:
        """Count the presses that the server has."""
        if outcome.answer and any(outcome.call is entry.call for entry in self._presses):
            self._confirmed.add(outcome.call["given"]["alert_id"])

    def accept(self) -> None:
        """Send the presses for the last person known, whatever the function says later."""
        self._is_settled = True
        self._release()

    async def wait(self, *, is_closing: bool = False) -> None:
        """Wait until the presses are no longer held. A client that closes waits for longer."""
        if not self._task.done():
            await asyncio.wait([self._task], timeout=self._left_s(LIMIT_S if is_closing else ASK_S))

    def _left_s(self, limit_s: float) -> float:
        return max(0, self._doubt.requested_at + limit_s - time.monotonic())

    async def _follow(self) -> None:
        answer = self._doubt.answer
        await asyncio.wait([answer], timeout=self._left_s(ASK_S))
        if not answer.done():
            self._release()
            await asyncio.wait([answer], timeout=self._left_s(_LATEST_ANSWER_S))
        person = subject_of(answer.result()) if answer.done() else None
        if person is None or person == self._doubt.person or self._is_settled:
            self.accept()
            return
        self._is_settled = True
        self._hand_over(person)
        if not self._is_held and self._doubt.token:
            await self._take_back(self._doubt.token)

    def _release(self) -> None:
        if self._is_held:
            self._is_held = False
            for entry in self._presses:
                self._parts.outbox.release(entry)

    def _hand_over(self, person: str) -> None:
        """Repeat the presses for their person, with the positions and all-clears that followed."""
        subject, first = own_alert(self._doubt.person), self._presses[0]
        followers = [
            entry
            for entry in self._parts.queue.all(self._doubt.person)
            if entry.call["subject"] == subject and entry.name != SOS and entry.age > first.age
        ]
        entries = sorted(self._presses + followers, key=lambda entry: entry.age)
        self._rehome(person)
        for entry in entries:
            self._alert.repeat(entry.call)
        self._parts.queue.remove(entries)

    async def _take_back(self, token: str) -> None:
        """Cancel our own presses. An alert of the last person's own, or with a code, stays open."""
        await self._parts.outbox.await_sos_attempts(self._doubt.person)
        given = {
            "alert_id": self._presses[0].call["given"]["alert_id"],
            "news": len(self._confirmed) or 1,
            "said_at": self._parts.http.now(),
        }
        with contextlib.suppress(SafeRouteError):
            await self._parts.calls.call("cancel_sos", given, token=token)
