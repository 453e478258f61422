"""How a walker answers her watch, in words that she chooses from its messages."""

from functools import partial

from tests.evenings import words
from tests.evenings.evening import degrees
from tests.evenings.record import WARNINGS
from tests.evenings.walker import HOME, Walker
from tests.life_cycle.walker import DURESS_CODE

ASKED = WARNINGS | {"are_you_home", "own_alarm_raised"}


class Answerer(Walker):
    def _hear(self, answer, channel):
        """Do as we ask, if we could not tell at her door whether she is home."""
        heard = super()._hear(answer, channel)
        is_doubted = heard.template in ("reply_not_checked_in", "reply_unknown", "reply_which")
        if is_doubted and heard.offers("HOME") and abs(self.place) < 120:
            self.evening.plan(self.evening.now + 130, partial(self.says_home, "sms"))
        return heard

    def is_robbed(self, by="phone"):
        """Let somebody without her code answer her warning and end her walk."""
        warning = self.read(self.name, WARNINGS)
        if not (self.is_missing and self.code and warning and self.evening.is_online):
            return
        self._by_link(warning, "more_time")
        self.evening.last_until(
            self.evening.now + (0 if by == "phone" else 1000 + 2 * self.grace_s)
        )
        if by == "sms":
            self.text(words.HOME)
        elif by == "link":
            self._by_link(warning, "home", code="0000")
            self._by_link(warning, "home")
        else:
            end = partial(self.rpc, "end_journey", journey_id=self.walks[-1], arrived=True)
            self.evening.send(end)

    def _by_link(self, message, answer, **more):
        found = self.server.call("api.check_in_by_link", token=message.token, answer=answer, **more)
        if answer != "home":
            self.evening.note("checked_in", self.name, wants_time=answer == "more_time")
        return found

    def _has_open_question(self, question):
        """Return whether her newest SMS asks this, and she has not answered it in any way."""
        answers = self.record.of(self.name, "checked_in", "texted")
        return self.is_asked(question) and all(f.at < self.thread()[-1].at for f in answers)

    def says_ok(self, by="phone", **network):
        warning = self.read(self.name, WARNINGS, by == "key")
        if not warning or self.is_dead:
            return

        def answered(_):
            self.evening.note("checked_in", self.name)

        if by == "sms":
            choices = words.FINE + (words.UNDER_WAY if abs(self.place) > 120 else ())
            yes = words.YES if self._has_open_question("Are you OK?") else ()
            self.text(choices + yes + warning.offers("OK"), answered, **network)
        elif by == "key":
            self.evening.send(lambda: answered(self.press(warning, "1")), **network)
        elif by == "phone":
            self.evening.send(
                lambda: answered(self.rpc("check_in", journey_id=self.walks[-1])), **network
            )
        else:
            self.evening.send(
                partial(self._by_link, warning, "ok" if by == "link" else by), **network
            )
        self.evening.last_until(self.evening.now + 1000 + 2 * self.grace_s)

    def evades(self, says_no=False):
        """Answer a warning far from home, with words that are no good news."""
        if self.read(self.name, WARNINGS) and abs(self.place) > 120 and not self.is_dead:
            choices = words.NO if says_no else words.EVASIVE
            self.text(choices, lambda _: self.evening.note("wrote", self.name))

    def lingers(self, says="no"):
        """Lose the signal near her door, tell us that she is not home, and never go in."""
        if self.ahead != [HOME] or abs(self.place) < 120:
            return
        self.ahead, self.last_fix_at = [HOME - 30], HOME - 30
        choices = {"no": words.NO, "under_way": words.UNDER_WAY, "unclear": words.EVASIVE}[says]

        def react(message):
            if "Are you home?" in message.text and not self.is_missing:
                self.is_missing = True
                kind = "checked_in" if says == "under_way" else "wrote"
                self.text(choices, lambda _: self.evening.note(kind, self.name))
                self.evening.last_until(self.evening.now + 1000 + 2 * self.grace_s)

        self.evening.on_message.append(react)

    def gives_up(self, by_mistake=False, forced=False):
        """End her walk away from home, perhaps with the button for an arrival."""
        if self.walks and abs(self.place) > (600 if by_mistake else 120) and not self.is_dead:
            self._upload()
            code, warning = DURESS_CODE if forced else self.code, self.read(self.name, WARNINGS)
            given = {"journey_id": self.walks[-1], "arrived": by_mistake or None, "code": code}
            if forced and warning:
                self.evening.send(partial(self._by_link, warning, "home", code=code))
            else:
                self.evening.send(partial(self.rpc, "end_journey", **given))
            if forced:
                self.evening.note("ended", self.name, made=self.evening.now, is_forced=True)
            self.ahead = []
            for walk in self.record.of(self.name, "set_out"):
                walk.kind = "gave_up"

    def runs_errand(self):
        """Start and finish another walk, to a place near where she is."""
        walk, at = self.evening.new_id(), degrees(self.place)
        ends = {f"{end}_{axis}": at[axis] for end in ("from", "to") for axis in at}
        self.rpc("start_journey", journey_id=walk, **ends)
        self.rpc("watch_journey", journey_id=walk)
        self.rpc("end_journey", journey_id=walk, arrived=True, code=self.code)

    def is_robbed_early(self):
        """Let somebody without her code end her walk far from home, before any warning."""
        if self.walks and self.code and abs(self.place) > 600 and not self.is_locked:
            self.goes_missing()
            self.evening.send(partial(self.rpc, "end_journey", journey_id=self.walks[-1]))

    def says_home(self, by="phone", **network):
        if not self.is_home or not self.walks:
            return
        asked = self.read(self.name, ASKED, by == "key")
        made = self.evening.now + network.get("late", 0)

        def answered(answer):
            if "code" not in answer:
                self.evening.note("said_home", self.name, made=made, by=by)

        def follow_link(heard):
            if heard.template == "reply_which" and heard.offers("HOME"):
                self.text("HOME", follow_link)  # "Home safe" could have meant her friend.
            elif not self.code:
                answered({})
            elif heard.token:
                self._by_link(heard, "home", code=self.code)
                self.evening.note("said_home", self.name, made=self.evening.now)

        def end_in_app():
            walk = self.walks[0]
            if by == "laptop":
                walk = (self.rpc("my_watches", by) or self.rpc("my_journeys", by))[0]["journey_id"]
            answered(self.rpc("end_journey", by, journey_id=walk, arrived=True, code=self.code))

        if by == "sms":
            self._text_home(asked, follow_link, network)
        elif by == "key" and asked:
            self.evening.send(lambda: follow_link(self.press(asked, "2")), **network)
        elif by == "link" and asked:
            self.evening.send(
                lambda: answered(self._by_link(asked, "home", code=self.code)), **network
            )
        else:
            self.evening.send(end_in_app, **network)
        self.evening.last_until(made + 700 + 2 * self.grace_s)

    def _text_home(self, asked, then, network):
        """Write that she is home. If a yes could answer something else, she stays up to check."""

        def check(heard):
            if len(self.thread()) <= 2 and self.record.is_punctual:
                then(heard)
            else:
                self.says_home("sms")

        if self._has_open_question("Are you home?"):
            self.text(words.YES, check, **network)
        else:
            self.text(words.HOME + (asked.offers("HOME") if asked else ()), then, **network)
