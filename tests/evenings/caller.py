"""How a walker calls for help, and how she takes a call back."""

import json

from tests.evenings.evening import degrees
from tests.evenings.stories import clock
from tests.evenings.walker import Walker
from tests.life_cycle.walker import DURESS_CODE

_TRACKER_SOS = "select alert from tasks.raise_tracker_sos(%s, %s, %s, %s)"


class Caller(Walker):
    def __init__(self, *given, **traits) -> None:
        super().__init__(*given, **traits)
        self._screens = {}
        """The alert that each device shows."""

    def presses_sos(self, by="phone", silent=False, countdown=None, **network):
        if self.is_missing:
            return
        evening, made, time, place = self.evening, self.evening.now, self.clock(), self.place
        press_id, fix = evening.new_id(), self.fix(place)
        words = None if by == "tracker" else f"HELP he is following me ({int(made)})"

        def answered(answer):
            if not any(fact.id == press_id for fact in self.record.of(self.name, "pressed")):
                evening.note(
                    "pressed", self.name, id=press_id, made=made, words=words, by=by,
                    looks_old=evening.now - made - self.traits.get("clock", 0) > 1,
                    is_silent=silent if by in ("phone", "laptop") else None,
                    alert=answer.get("joined_alert_id") or answer.get("alert_id"),
                )  # fmt: skip
                if self.walks:
                    self.hear_spare_tracker()

        def by_app():
            self._screens[by] = self.rpc(
                "raise_sos", by, alert_id=press_id, **degrees(place), raised_at=time,
                message=words, silent=silent, countdown_s=countdown,
            )  # fmt: skip
            answered(self._screens[by])

        def by_tracker():
            key = self.tracker("pocket")
            [alert] = self.server.run(_TRACKER_SOS, key, time, time, json.dumps(fix))
            answered(alert)
            self.server.call("tasks.confirm_tracker_sos", p_digest=key, p_alert=alert)

        if by == "sms":
            self.text(words, answered, **network)
        else:
            evening.send(by_tracker if by == "tracker" else by_app, **network)

    def writes(self, **network):
        """Send an SMS that has bad news, but no cry for help."""
        if not self.is_missing and not self.is_home:
            words = f"He is back at {clock(self.evening.now)}"
            self.text(words, lambda _: self.evening.note("wrote", self.name), **network)

    def cancels(self, by="phone", forced=False, **network):
        """Take back the press that this device shows, without looking for news."""
        if shown := self._screens.get(by):
            self._end("cancel_sos", shown, by, forced, network)

    def says_safe(self, by="phone", forced=False, **network):
        if self.evening.is_online:
            shown = next(iter(self.rpc("who_can_see_me", by)["alerts"]), self._screens.get(by))
            if shown:
                status = self.rpc("alert_status", by, alert_id=shown["alert_id"])
                self._end("resolve_alert", status, by, forced, network)

    def _end(self, function, shown, device, forced, network):
        if self.is_missing:
            return
        made, is_forced = self.evening.now, bool(forced and self.code)
        given = {"code": DURESS_CODE if is_forced else self.code, **self.count_of(shown)}

        def arrive():
            answer = self.rpc(function, device, alert_id=shown["alert_id"], **given)
            self.evening.note(
                "ended", self.name, made=made, by=device, is_forced=is_forced,
                alert=shown.get("joined_alert_id") or shown["alert_id"], has_count="news" in given,
                looks_over=bool(answer.get("ended_at")),
                is_over=bool(answer.get("ended_at")) and not is_forced,
            )  # fmt: skip

        self.evening.send(arrive, **network)
