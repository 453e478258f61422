"""The client's entry point, which connects its parts."""

import asyncio
import contextlib
import logging
from collections.abc import AsyncGenerator, Callable
from datetime import datetime, timedelta
from functools import partial
from typing import Self, Unpack
from uuid import uuid4

import httpx

from saferoute_client.alert import TrackedAlert, own_alert
from saferoute_client.auth import REFUSED_TOKEN, Auth
from saferoute_client.calls import ALL_CLEARS, EMERGENCY_CALLS, SOS, Calls
from saferoute_client.client import pause
from saferoute_client.cursors import Cursor
from saferoute_client.default_storage import ANYBODY, DefaultStorage
from saferoute_client.errors import RefusedError, SafeRouteError
from saferoute_client.events import watch_events
from saferoute_client.functions import Functions
from saferoute_client.guard import Guard
from saferoute_client.guess import Guess
from saferoute_client.messages import Message
from saferoute_client.outbox import Outbox, Outcome
from saferoute_client.provider import GLANCE_S, Doubt, Token
from saferoute_client.queue import Queue
from saferoute_client.schemas import Checks, Sos, Trip
from saferoute_client.storage import QueuedCall, Storage
from saferoute_client.tracked import Parts
from saferoute_client.transport import Http
from saferoute_client.values import Values
from saferoute_client.walk import Walk

_INVALID = (401, "PGRST301")
"""The status and code of a token that the server cannot verify."""
_LAST_ATTEMPT_S = 3
SOS_S = 10
"""How long an SOS is tried before the client raises, if nothing else will send it."""

logger = logging.getLogger("saferoute.client")


class SafeRoute(Functions):
    """A client of the API. Use it with `async with`. Reads see this client's earlier writes."""

    def __init__(
        self,
        url: str,
        *,
        storage: Storage | None = None,
        token: Token | None = None,
        api_key: str | None = None,
        timeout_s: float = 15,
        transport: httpx.AsyncBaseTransport | None = None,
    ) -> None:
        """`storage` keeps the session and the queue.

        Without one, the calls about alerts are kept in private files, and the rest in memory.
        `token` is an access token from elsewhere, or a function that gives the newest one.
        It replaces `auth.sign_in`. `timeout_s` limits each attempt.
        """
        self._guard = values_guard = Guard(is_inline=False)
        self._has_token_function = callable(token)
        if storage is None:
            storage = DefaultStorage(url, (*EMERGENCY_CALLS, *ALL_CLEARS), self._whose_calls)
            values_guard = Guard(is_inline=True)
        self._storage = storage
        self._values, self._queue = Values(storage, values_guard), Queue(storage, self._guard)
        self._http = Http(url, self._values, api_key, timeout_s, transport)
        self.auth: Auth = Auth(
            self._http, self._values, token, lambda: self.outbox.wake(), self._before_sign_out
        )
        self._calls = Calls(self._http, self.auth)
        self._queue.load()
        self._has_leftovers = bool(self._queue)
        self.outbox: Outbox = Outbox(
            self._queue, self._values, self.auth, self._calls, self.now, self._announce
        )
        self.outbox.on_outcome(self._settle)
        self._parts = Parts(
            self._http, self._values, self._queue, self.auth, self._calls, self.outbox
        )
        self._is_entered = False
        self._last_sos: Outcome | None = None
        self._guess: Guess | None = None
        self._walks: dict[str, Walk] = {}
        self._alerts: dict[str, TrackedAlert] = {}

    async def __aenter__(self) -> Self:
        """Resume sending what an earlier run has left in the queue."""
        self._is_entered, self._has_leftovers = True, False
        self.outbox.wake()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Try to send the queue for a few seconds, and stop. What is left stays in the storage.

        Raises SafeRouteError if that gives up an SOS, or if the server has refused the last one.
        """
        if self.outbox.is_closed:
            await self._http.close()
            return
        try:
            if self._guess:
                await self._guess.wait(is_closing=True)
            await self._insist(self._has_sent_all)
            if self._guard.is_stuck:
                await asyncio.to_thread(self._guard.await_late_work)
        finally:
            await self.outbox.close()
            await self.auth.close()
            await self._http.close()
            self._log_waiting_sos()
        self._log_lost_calls()
        self._check_sos(is_unsent=SOS in self._queue.at_risk())

    async def start_walk(self, trip: Trip, **checks: Unpack[Checks]) -> Walk:
        """Start a walk and its watch. Return as soon as both calls are stored."""
        walk = self._walk(str(uuid4()), await self.auth.require_owner())
        await walk.start(trip, checks)
        return walk

    async def continue_walk(self, journey_id: str) -> Walk:
        """Take over a watched walk from another device. This needs a network."""
        walk = self._walk(str(journey_id).lower(), await self.auth.require_owner())
        await walk.take_over()
        return walk

    async def sos(self, **given: Unpack[Sos]) -> TrackedAlert:
        """Call for help. Within `async with`, return as soon as the SOS is queued.

        Elsewhere the program may end at any moment, so this tries as long as `close` would, and
        raises in the same cases. The SOS then stays queued.
        """
        given["raised_at"] = given.get("raised_at") or self.time()
        found = await self.auth.require_identity(GLANCE_S)
        if isinstance(found, Doubt):
            alert = self._own_alert(found.person)
            self._guess_for(alert, found).press(given)
        else:
            alert = self._own_alert(found)
            alert.press(given)
        if not self._is_entered:
            if self._guess:
                await self._guess.wait()
            await self._await_sos(alert)
        return alert

    def current_walk(self) -> Walk | None:
        """Return the walk that was last started here, unless it is known to have ended."""
        saved = self._values.read(Walk.SLOT)
        if not saved or saved["person"] != self.auth.owner():
            return None
        walk = self._walk(saved["subject"], saved["person"])
        return None if walk.state == "ended" else walk

    def current_alert(self) -> TrackedAlert | None:
        """Return the alert that was last raised here, unless it is known to have ended."""
        alert = self._own_alert(self.auth.owner())
        has_ended = alert.state != "waiting" and alert.status and alert.status["ended_at"]
        return alert if alert.id and not has_ended else None

    async def alert(self, alert_id: str) -> TrackedAlert:
        """Fetch an alert that began elsewhere: a watch's alarm, or a friend's alert."""
        subject, status = str(uuid4()), await self.call("alert_status", {"alert_id": alert_id})
        return self._alerts.setdefault(
            subject, TrackedAlert(self._parts, subject, self.auth.owner(), status)
        )

    async def live(
        self, topic: str | None = None, *, since: int | None = None
    ) -> AsyncGenerator[Message]:
        """Yield the messages of `journey:<id>`, or by default the person's alerts and warnings.

        `since` is the last `seq` seen earlier. Raises RefusedError, or SafeRouteError if nobody
        is signed in.
        """
        topic = topic or f"user:{await self.auth.require_owner()}"
        cursor, used, refused = Cursor(since), None, None

        async def token() -> str:
            nonlocal used
            if (used := await self.auth.token(refused)) is None:
                raise SafeRouteError(401, "SR001", "Nobody is signed in.")
            return used

        while True:
            events = watch_events(
                f"{self._http.url}/live/events", topic, token=token, since=cursor.seq
            )
            try:
                async with contextlib.aclosing(events):
                    async for message in events:
                        if cursor.admits(message):
                            yield message
            except RefusedError as refusal:
                if refusal.code not in REFUSED_TOKEN or used == refused:
                    raise
                refused = used
                await asyncio.sleep(pause(1))

    def now(self) -> datetime:
        """Return the server's time. A phone's clock may be wrong."""
        return self._http.now()

    def time(self, seconds: float = 0) -> str:
        """Return the server's time after so many seconds, for arguments such as `expected_at`."""
        return (self.now() + timedelta(seconds=seconds)).isoformat()

    def _resume(self) -> None:
        if self._has_leftovers:
            self._has_leftovers = False
            self.outbox.wake()

    def _whose_calls(self) -> str | None:
        """Until a token function has answered, anybody's SOS may be this client's."""
        return self.auth.owner() or (ANYBODY if self._has_token_function else None)

    def _has_sent_all(self) -> bool:
        person = self._whose_calls()
        return not (self._queue if person == ANYBODY else self._queue.all(person))

    def _guess_for(self, alert: TrackedAlert, doubt: Doubt) -> Guess:
        def rehome(person: str) -> None:
            del self._alerts[own_alert(doubt.person)]
            self._alerts[own_alert(person)] = alert
            alert.belong_to(person)

        if not (self._guess and self._guess.is_open_for(doubt.person)):
            self._guess = Guess(self._parts, alert, doubt, rehome)
        return self._guess

    async def _await_sos(self, alert: TrackedAlert) -> None:
        await self._insist(lambda: not self._has_sos(alert.person))
        self._log_waiting_sos()
        self._check_sos(is_unsent=self._has_sos(alert.person) and SOS in self._queue.at_risk())

    async def _before_sign_out(self) -> None:
        if self._guess:
            self._guess.accept()  # Whoever signs out after a press has made it.
        await self.outbox.insist(lambda: not self._queue.all(self.auth.owner()), _LAST_ATTEMPT_S)
        self._log_waiting_sos()

    def _must_keep_trying(self) -> bool:
        return SOS in self._queue.at_risk()

    async def _insist(self, is_done: Callable[[], bool]) -> None:
        """Try for a few seconds, and longer for an SOS that no later run may send."""
        await self.outbox.insist(is_done, _LAST_ATTEMPT_S)
        await self.outbox.insist(
            lambda: is_done() or not self._must_keep_trying(), SOS_S - _LAST_ATTEMPT_S
        )

    def _log_lost_calls(self) -> None:
        if names := ", ".join(sorted(self._queue.at_risk())):
            logger.error("[client.calls_lost] Gave up unconfirmed calls of %s. Repeat them.", names)

    def _log_waiting_sos(self) -> None:
        if self._has_sos(self.auth.owner()):
            logger.error("[client.sos_unconfirmed] An SOS is unconfirmed. Get help in another way.")

    def _has_sos(self, person: str | None) -> bool:
        return any(entry.name == SOS for entry in self._queue.actions(person))

    def _check_sos(self, *, is_unsent: bool) -> None:
        """Raise if an SOS is unsent, or if the last one was refused."""
        last, self._last_sos = self._last_sos, None
        if is_unsent:
            message = "The server has not confirmed the SOS. Get help in another way."
            raise SafeRouteError(0, "", message) from (last.error if last else None)
        if last and last.is_final and last.error:
            raise last.error

    def _walk(self, subject: str, person: str) -> Walk:
        if subject not in self._walks:
            self._walks[subject] = Walk(self._parts, subject, person)
        return self._walks[subject]

    def _own_alert(self, person: str | None) -> TrackedAlert:
        if (subject := own_alert(person)) not in self._alerts:
            self._alerts[subject] = TrackedAlert(self._parts, subject, person)
        return self._alerts[subject]

    def _subject_of(self, call: QueuedCall) -> Walk | TrackedAlert | None:
        """Return the object that made a call, perhaps before a restart."""
        if (subject := call["subject"]) is None:
            return None
        if subject == own_alert(call["person"]):
            return self._own_alert(call["person"])
        is_walk = subject == call["given"].get("journey_id")
        return self._walk(subject, call["person"]) if is_walk else self._alerts.get(subject)

    def _settle(self, outcome: Outcome) -> None:
        error = outcome.error
        is_forged = isinstance(error, SafeRouteError) and (error.status, error.code) == _INVALID
        if isinstance(self._storage, DefaultStorage) and (is_forged or outcome.is_final):
            person = outcome.call["person"]
            self._guard.write(partial(self._storage.set_trusted, person, not is_forged))
        if outcome.call["name"] == SOS:
            self._last_sos = outcome
            if self._guess:
                self._guess.note(outcome)
        if outcome.is_final and (subject := self._subject_of(outcome.call)):
            subject.settle(outcome)

    def _announce(self, call: QueuedCall) -> None:
        if subject := self._subject_of(call):
            subject.announce()
