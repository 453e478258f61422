"""A watched walk."""

from typing import Any, Literal, Unpack
from uuid import uuid4

from saferoute_client.errors import SafeRouteError
from saferoute_client.schemas import Checks, Fix, MyWatchAnswer, Trip, Watch
from saferoute_client.storage import QueuedCall
from saferoute_client.tracked import Tracked


class Walk(Tracked[Watch]):
    """A watched walk. Its calls are queued, except `check_in` and `refresh`."""

    SLOT = "current-walk"

    @property
    def id(self) -> str:
        """The `journey_id`."""
        return self._subject

    @property
    def state(self) -> Literal["waiting", "planned", "active", "late", "overdue", "alarm", "ended"]:
        """The watch's state as the server last told it. While `waiting`, nobody may be watching."""
        if self._saved.get("has_ended"):
            return "ended"
        return self.status["state"] if self.status else "waiting"

    async def start(self, trip: Trip, checks: Checks) -> None:
        """Make this the current walk, and queue its first calls. Only the client calls this."""
        self._parts.values.write(self.SLOT, dict(self._saved))
        given = {"started_at": self._parts.http.now(), **trip, "journey_id": self.id}
        await self._queue("start_journey", given)
        await self.watch(**checks)

    async def take_over(self) -> None:
        """Continue this walk here, and make it the current one. Only the client calls this."""
        device_id = self._parts.values.read("device") or str(uuid4())
        self._parts.values.write("device", device_id)
        given = {"journey_id": self.id, "device_id": device_id}
        self._saved["status"] = await self._parts.calls.call(
            "continue_walk", given, self._saved["person"]
        )
        self._parts.values.write(self.SLOT, dict(self._saved))

    async def watch(self, **checks: Unpack[Checks]) -> None:
        """Change the checks that are named, and keep the others. None turns a check off."""
        await self._queue("watch_journey", {**checks, "journey_id": self.id})

    async def record(self, **fix: Unpack[Fix]) -> None:
        """Add a position. Its time is now by default."""
        await self._queue("record_points", {"journey_id": self.id, "points": self._points(fix)})

    async def extend(self, expected_at: str | None) -> None:
        """Move the expected time of arrival."""
        await self._queue("extend_watch", {"journey_id": self.id, "expected_at": expected_at})

    async def arrive(self, code: str | None = None) -> None:
        """End the walk, and say that she has arrived."""
        await self._end(arrived=True, code=code)

    async def end(self, code: str | None = None) -> None:
        """End the walk without an arrival."""
        await self._end(arrived=False, code=code)

    async def check_in(self) -> Watch:
        """Say that she is fine. Offline this raises, because a late check-in may be untrue."""
        watch: Watch = await self._ask("check_in")
        return watch

    async def refresh(self) -> MyWatchAnswer:
        """Ask the server for the watch."""
        watch: MyWatchAnswer = await self._ask("my_watch")
        return watch

    def _take(self, call: QueuedCall, answer: Any) -> None:
        if call["name"] == "end_journey":
            self._save(has_ended=True)
        elif call["name"] != "start_journey":
            self._save(status=answer)

    def _take_refusal(self, call: QueuedCall, error: SafeRouteError) -> None:
        super()._take_refusal(call, error)
        # A walk that the server does not know has nothing left to end.
        if call["name"] == "end_journey" and error.code == "SR002":
            self._save(has_ended=True)

    async def _end(self, **how: object) -> None:
        await self._queue(
            "end_journey", {"journey_id": self.id, "ended_at": self._parts.http.now(), **how}
        )

    async def _ask(self, name: str) -> Any:
        self._save(status=await self._parts.calls.call(name, {"journey_id": self.id}))
        self.announce()
        return self.status
