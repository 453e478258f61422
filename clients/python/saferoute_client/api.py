"""The client's entry point, which connects its parts."""

import asyncio
import contextlib
from collections.abc import AsyncGenerator
from datetime import datetime, timedelta
from typing import Self, Unpack
from uuid import uuid4

import httpx

from saferoute_client.alert import TrackedAlert, own_alert
from saferoute_client.auth import REFUSED_TOKEN, Auth
from saferoute_client.calls import Calls
from saferoute_client.client import Token, pause
from saferoute_client.cursors import Cursor
from saferoute_client.errors import RefusedError, SafeRouteError
from saferoute_client.events import watch_events
from saferoute_client.functions import Functions
from saferoute_client.messages import Message
from saferoute_client.outbox import Outbox, Outcome
from saferoute_client.schemas import Checks, Sos, Trip
from saferoute_client.storage import FileStorage, QueuedCall, Storage
from saferoute_client.tracked import Parts
from saferoute_client.transport import Http
from saferoute_client.walk import Walk

_LAST_ATTEMPT_S = 3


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
        """`storage` keeps the session and the queue, by default only in memory.

        `token` is an access token from elsewhere, or an async function that gives the newest one.
        It replaces `auth.sign_in`. `timeout_s` limits each attempt.
        """
        self._storage = FileStorage(":memory:") if storage is None else storage
        self._http = Http(url, self._storage, api_key, timeout_s, transport)
        self.auth: Auth = Auth(self._http, self._storage, token, lambda: self.outbox.wake())
        self._calls = Calls(self._http, self.auth)
        self.outbox: Outbox = Outbox(self._storage, self.auth, self._calls, self._announce)
        self.outbox.on_outcome(self._settle)
        self._parts = Parts(self._http, self._storage, self.auth, self._calls, self.outbox)
        self._walks: dict[str, Walk] = {}
        self._alerts: dict[str, TrackedAlert] = {}

    async def __aenter__(self) -> Self:
        """Resume sending what an earlier run has left in the queue."""
        self.outbox.wake()
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Give the queue a last, brief attempt, and stop. What is left stays in the storage."""
        try:
            if not self.outbox.is_closed:
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(self.outbox.flush(), _LAST_ATTEMPT_S)
        finally:
            await self.outbox.close()
            await self.auth.close()
            await self._http.client.aclose()

    async def start_walk(self, trip: Trip, **checks: Unpack[Checks]) -> Walk:
        """Start a walk and its watch. Return as soon as both calls are stored."""
        await self.auth.require_owner()
        walk = self._walk(str(uuid4()))
        await walk.start(trip, checks)
        return walk

    async def sos(self, **given: Unpack[Sos]) -> TrackedAlert:
        """Call for help. Return as soon as the SOS is stored."""
        await self.auth.require_owner()
        alert = self._own_alert()
        await alert.press(given)
        return alert

    def current_walk(self) -> Walk | None:
        """Return the walk that was last started here, unless it is known to have ended."""
        saved = self._storage.read(Walk.SLOT)
        if not saved or saved["person"] != self.auth.owner():
            return None
        walk = self._walk(saved["subject"])
        return None if walk.state == "ended" else walk

    def current_alert(self) -> TrackedAlert | None:
        """Return the alert that was last raised here, unless it is known to have ended."""
        alert = self._own_alert()
        has_ended = alert.state != "waiting" and alert.status and alert.status["ended_at"]
        return alert if alert.id and not has_ended else None

    async def alert(self, alert_id: str) -> TrackedAlert:
        """Fetch an alert that began elsewhere: a watch's alarm, or a friend's alert."""
        subject, status = str(uuid4()), await self.call("alert_status", {"alert_id": alert_id})
        return self._alerts.setdefault(subject, TrackedAlert(self._parts, subject, status))

    async def live(
        self, topic: str | None = None, *, since: int | None = None
    ) -> AsyncGenerator[Message, None]:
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

    def _walk(self, subject: str) -> Walk:
        if subject not in self._walks:
            self._walks[subject] = Walk(self._parts, subject)
        return self._walks[subject]

    def _own_alert(self) -> TrackedAlert:
        if (subject := own_alert(self.auth.owner())) not in self._alerts:
            self._alerts[subject] = TrackedAlert(self._parts, subject)
        return self._alerts[subject]

    def _subject_of(self, call: QueuedCall) -> Walk | TrackedAlert | None:
        """Return the object that made a call, perhaps before a restart."""
        if (subject := call["subject"]) is None:
            return None
        if subject == own_alert(self.auth.owner()):
            return self._own_alert()
        is_walk = subject == call["given"].get("journey_id")
        return self._walk(subject) if is_walk else self._alerts.get(subject)

    def _settle(self, outcome: Outcome) -> None:
        if outcome.is_final and (subject := self._subject_of(outcome.call)):
            subject.settle(outcome)

    def _announce(self, call: QueuedCall) -> None:
        if subject := self._subject_of(call):
            subject.announce()
