"""An alert, as its walker or a contact knows it."""

import contextlib
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal, Unpack
from uuid import uuid4

from saferoute_client.calls import SOS
from saferoute_client.order import Entry
from saferoute_client.schemas import Fix
from saferoute_client.storage import QueuedCall
from saferoute_client.tracked import Tracked

Status = Mapping[str, Any]
"""The walker's view (`schemas.Alert` or `AlertStatus`), or a contact's (`schemas.ToldAlert`)."""
State = Literal["waiting", "countdown", "active", "acknowledged", "resolved", "cancelled", "lapsed"]
_FRESH = timedelta(seconds=30)
"""A position that is older than this is not passed off as that of an SOS."""


def own_alert(person: str | None) -> str:
    """Return the subject of the one object to which all presses of SOS on this phone belong."""
    return f"sos {person}"


def _order(status: Status) -> tuple[datetime, bool, int]:
    """Return a sort key. Responses overtake each other, and an old end must not hide a new SOS."""
    return datetime.fromisoformat(status["received_at"]), bool(status["ended_at"]), status["news"]


class TrackedAlert(Tracked[Status]):
    """An alert. Its calls are queued, except `refresh`."""

    SLOT = "current-alert"

    @property
    def id(self) -> str:
        """The `alert_id`."""
        if presses := self._presses():
            return presses[-1]
        return self.status["alert_id"] if self.status else ""

    @property
    def state(self) -> State:
        """The state as the server last told it, or `waiting` until it has confirmed every SOS."""
        return "waiting" if self._presses() or not self.status else self.status["state"]

    @property
    def is_silent(self) -> bool:
        """Whether the app must show nothing. This is known before the server has answered."""
        known = [self.status or {}, *(call["given"] for call in self._queued())]
        return any(each.get("silent") for each in known)

    def press(self, sos: Mapping[str, Any], held_until: float | None = None) -> Entry:
        """Queue an SOS. Only the client calls this."""
        if self.status and self.status["ended_at"]:
            self._saved["status"] = None
        counted = self._news() + 1
        position = self._waiting_position() if sos.get("lon") is None else {}
        given = {**sos, **position, "alert_id": uuid4()}
        entry = self._parts.outbox.enqueue(
            self._saved["person"], SOS, given, self._subject, held_until
        )
        self._save(counted=counted, error=None)
        self.announce()
        return entry

    def belong_to(self, person: str) -> None:
        """Become the object of another person's presses. Only the client calls this."""
        self._subject = own_alert(person)
        self._saved = {"subject": self._subject, "person": person}

    def repeat(self, call: QueuedCall) -> None:
        """Make a call again that was queued for the wrong person. Only the client calls this."""
        name, given = call["name"], call["given"]
        if name == SOS:
            self.press(given)
            return
        if "points" not in given:
            given = {**given, "alert_id": self.id, "news": self._news()}
        self._parts.outbox.enqueue(self._saved["person"], name, given, self._subject)

    async def record(self, **fix: Unpack[Fix]) -> None:
        """Send a position to her contacts. During a walk, `walk.record` does that too."""
        await self._queue("record_alert_points", {"points": self._points(fix)})

    async def cancel(self, code: str | None = None) -> None:
        """Say that it was a false alarm."""
        await self._answer("cancel_sos", code=code, said_at=self._tapped_at())

    async def resolve(self, code: str | None = None) -> None:
        """Say that the walker is safe."""
        await self._answer("resolve_alert", code=code, said_at=self._tapped_at())

    async def acknowledge(self) -> None:
        """Say, as a contact, that you will help."""
        await self._answer("acknowledge_alert")

    async def refresh(self) -> Status:
        """Ask the server for the alert. Show the result, because later answers claim to know it."""
        status = self._show(await self._parts.calls.call("alert_status", {"alert_id": self.id}))
        self.announce()
        return status

    def _take(self, call: QueuedCall, answer: Any) -> None:
        status = self._show(answer)
        if call["name"] == SOS and self._presses() == [call["given"]["alert_id"]]:
            self._limit_answers(status["news"])

    def _is_current(self) -> bool:
        return self._subject == own_alert(self._parts.auth.owner())

    def _waiting_position(self) -> dict[str, Any]:
        """Return her present position if it is still in the queue, where an SOS overtakes it."""
        with contextlib.suppress(AttributeError, LookupError, TypeError, ValueError):
            waiting = [each.call for each in self._parts.queue.all(self._saved["person"])]
            last = [point for call in waiting for point in call["given"].get("points", ())][-1]
            if self._parts.http.now() - datetime.fromisoformat(last["recorded_at"]) < _FRESH:
                return {name: last.get(name) for name in ("lon", "lat", "accuracy_m")}
        return {}

    def _tapped_at(self) -> datetime:
        """Return the time. Her tap follows the alert that she sees, even if this clock is slow."""
        now = self._parts.http.now()
        return max(now, _order(self.status)[0] + timedelta(milliseconds=1)) if self.status else now

    def _presses(self) -> list[str]:
        """Return the ids of the presses of SOS that the server has not confirmed."""
        return [call["given"]["alert_id"] for call in self._queued() if call["name"] == SOS]

    def _news(self) -> int:
        """Return what she knows: the last status, and her own presses since."""
        if self._presses():
            return int(self._saved.get("counted", 0))
        return self.status["news"] if self.status else 0

    def _show(self, status: Status) -> Status:
        if self.status and _order(status) < _order(self.status):
            return self.status
        is_new = not self.status or status["received_at"] != self.status["received_at"]
        if is_new and (presses := self._presses()):
            # Her presses have begun a new alert, in which the news of the old one do not count.
            self._limit_answers(len(presses))
        self._save(status=status)
        return status

    def _limit_answers(self, news: int) -> None:
        """Lower the `news` of queued answers. Too high a count would cover an unknown SOS."""
        self._save(counted=min(self._saved.get("counted", 0), news))
        self._parts.outbox.amend(
            lambda call: call["subject"] == self._subject and call["given"].get("news", 0) > news,
            {"news": news},
        )

    async def _answer(self, name: str, **more: object) -> None:
        await self._queue(name, {"alert_id": self.id, "news": self._news(), **more})
