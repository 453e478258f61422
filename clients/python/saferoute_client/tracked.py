"""Track the queued calls of a walk or an alert, and the server's last answer."""

import asyncio
import contextlib
from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from typing import Any, Literal

from saferoute_client.auth import Auth
from saferoute_client.calls import Calls
from saferoute_client.errors import SafeRouteError
from saferoute_client.listeners import notify
from saferoute_client.outbox import Outbox, Outcome
from saferoute_client.queue import Queue
from saferoute_client.schemas import Fix
from saferoute_client.storage import QueuedCall
from saferoute_client.transport import Http
from saferoute_client.values import Values

_POLL_S = 0.5
"""How often `received` checks that the session and the client still exist."""


@dataclass(frozen=True, slots=True)
class Parts:
    """The parts of a client that a walk or an alert uses."""

    http: Http
    values: Values
    queue: Queue
    auth: Auth
    calls: Calls
    outbox: Outbox


class Tracked[Status](ABC):
    """The base class of a walk and an alert."""

    SLOT: str
    """The storage's key for the current object of this kind."""

    def __init__(
        self, parts: Parts, subject: str, person: str | None, status: Status | None = None
    ) -> None:
        self.on_change: Callable[[], object] | None = None
        """Is called whenever the state, the status or the delivery may have changed."""
        self.discarded: list[dict[str, Any]] = []
        """Each `point` that the server could not use since the app started, with its `reason`."""
        self._parts = parts
        self._subject = subject
        self._waiters: set[asyncio.Event] = set()
        new = {"subject": subject, "person": person, "status": status}
        self._saved: dict[str, Any] = self._stored() or new

    @property
    def person(self) -> str | None:
        """The id of the person in whose name its calls are sent."""
        return self._saved.get("person")

    @property
    def status(self) -> Status | None:
        """The server's last answer, or None before the first."""
        return self._saved.get("status")

    @property
    def error(self) -> SafeRouteError | None:
        """Why the server has refused a call. The next action other than `record` clears it."""
        return SafeRouteError(**fields) if (fields := self._saved.get("error")) else None

    @property
    def delivery(self) -> Literal["waiting", "received", "refused"]:
        """Whether a call is still on this phone, the server has them all, or has refused one."""
        if self.error:
            return "refused"
        return "waiting" if self._parts.queue.counts[self._subject] else "received"

    async def received(self) -> None:
        """Wait until the server has every call so far. Use `asyncio.timeout` to limit the wait.

        Raises SafeRouteError if the server has refused a call, or needs a new sign-in.
        """
        while self.delivery == "waiting":
            if self._parts.outbox.is_closed:
                raise SafeRouteError(0, "", "The client is closed.")
            if not self._parts.auth.is_signed_in(person := self._saved["person"]):
                await self._parts.outbox.flush()  # An ended session may still carry an SOS.
                if self.delivery == "waiting" and not self._parts.auth.is_signed_in(person):
                    raise SafeRouteError(401, "SR041", "Sign in again.")
                continue
            self._parts.outbox.retry_later()  # The loop of an earlier `asyncio.run` has ended.
            self._waiters.add(changed := asyncio.Event())
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(_POLL_S):
                    await changed.wait()
            self._waiters.discard(changed)
        if error := self.error:
            raise error

    def settle(self, outcome: Outcome) -> None:
        """Take the final result of one of this object's calls. Only the client calls this."""
        if isinstance(outcome.error, SafeRouteError):
            self._take_refusal(outcome.call, outcome.error)
        elif points := outcome.call["given"].get("points"):
            for each in outcome.answer.get("quarantined") or outcome.answer.get("discarded", ()):
                self.discarded.append({"point": points[each["index"]], "reason": each["reason"]})
        else:
            self._take(outcome.call, outcome.answer)

    def announce(self) -> None:
        """Tell the app of a change. Only the client calls this."""
        self._saved = self._stored() or self._saved  # Another client may have got the answer.
        while self._waiters:
            self._waiters.pop().set()
        if self.on_change:
            notify(self.on_change)

    @abstractmethod
    def _take(self, call: QueuedCall, answer: Any) -> None:
        """Take the answer to a call other than positions."""

    def _take_refusal(self, call: QueuedCall, error: SafeRouteError) -> None:
        """Keep an error, unless she has already tried again, for example with the right code."""
        for other in self._queued():
            have_codes = other["given"].get("code") and call["given"].get("code")
            is_alike = other["name"] == call["name"] and "points" not in call["given"]
            if other is not call and (have_codes or is_alike):
                return
        self._save(error=asdict(self.error or error))

    def _is_current(self) -> bool:
        """Return whether this object is the one that is kept across a restart."""
        return self._stored() is not None

    def _stored(self) -> dict[str, Any] | None:
        stored = self._parts.values.read(self.SLOT)
        return dict(stored) if stored and stored["subject"] == self._subject else None

    def _save(self, **changes: object) -> None:
        self._saved.update(changes)
        if self._is_current():
            self._parts.values.write(self.SLOT, dict(self._saved))

    def _queued(self) -> list[QueuedCall]:
        """Return this object's waiting calls other than positions."""
        actions = self._parts.queue.actions(self._saved["person"])
        return [each.call for each in actions if each.call["subject"] == self._subject]

    async def _queue(self, name: str, given: Mapping[str, Any]) -> None:
        auth, person = self._parts.auth, self._saved["person"]
        if auth.owner() != person and await auth.ask_owner() != person:
            raise SafeRouteError(401, "SR041", "Sign in again.")
        self._parts.outbox.enqueue(person, name, given, self._subject)
        if self.error and "points" not in given:
            self._save(error=None)
        self.announce()

    def _points(self, fix: Fix) -> list[dict[str, Any]]:
        return [{"recorded_at": self._parts.http.now(), **fix}]
