"""The judge reads only this record of true events, messages and the answers of calls."""

import math
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from types import SimpleNamespace
from typing import Any

Findings = Iterator[tuple[object, str, float]]
GRACE_S = 120
CALLS = {"alert_sos", "called_again", "duress", "duress_walk"}
CONCERNS = {
    f"alert_{cause}"
    for cause in (
        "overdue", "check_in", "silence", "deviation", "wrong_way", "stopped", "poor_positions",
        "geofence",
    )
}  # fmt: skip
REPEATS = {"escalated", "escalated_concern"}
ALARMS = CALLS | CONCERNS | REPEATS | {"no_news", "helper_left", "not_found", "reopened", "wrote"}
CLOSURES = {"resolved_by_name", "resolved_by_contact", "resolved_after_call"}
ALL_CLEARS = CLOSURES | {"cancelled", "resolved"}
WORDS = {"contact_wrote", "wrote_after_end"}
ENDS = ALL_CLEARS | {"no_all_clear", "other_alarm_open", "other_alarm_after_call", "lapsed"}
ENDS_THAT_TELL_A_CALL = {"resolved_after_call", "other_alarm_after_call"}
ARRIVALS = {"arrived", "last_seen_at_destination"}
WARNINGS = {"pre_warning", "pre_warning_alone", "arrival_due", "warning_call"}


class Fact(SimpleNamespace):
    """Something true about a walker. For a call, `made` is when it left and `at` when it came."""

    def __getattr__(self, name: str) -> None:
        return None


@dataclass
class Message:
    at: float
    to: str
    about: str
    template: str
    channel: str = "sms"
    alert: str | None = None
    token: str = ""
    place: complex | None = None
    key: str | None = None
    says_at: float | None = None
    """The time that the text gives for the alarm."""
    text: str = ""

    def offers(self, word: str) -> tuple[str, ...]:
        """Return the word if the text names it as a reply, or else nothing."""
        return (word,) if re.search(rf"[Rr]eply\b[^.]*\b{word}\b", self.text) else ()


@dataclass
class Record:
    facts: list[Fact] = field(default_factory=list)
    messages: list[Message] = field(default_factory=list)
    delays: list[tuple[float, float, str | None]] = field(default_factory=list)
    """The periods in which no message could arrive, each with the only person concerned, if any."""
    queue: list[tuple[float, str, str]] = field(default_factory=list)
    """The time, channel and template of everything that has left a sender with a rate."""
    pages: dict[str, dict[str, Any]] = field(default_factory=dict)
    """Maps each alert's id to its page at the end of the evening, if a contact could open it."""
    until: float = 0
    has_late_calls: bool = False
    has_repeated_calls: bool = False

    @property
    def is_punctual(self) -> bool:
        """Whether only one person is out, with our times, her contacts stay, and nothing is lost
        or delayed.
        """
        walkers = {f.about for f in self.facts if f.kind in ("set_out", "pressed")}
        changes = any(
            f.kind in ("withdrew", "walked_before", "undecided", "lost", "has_bare_app")
            for f in self.facts
        )
        return not (self.delays or self.has_late_calls or changes or len(walkers) > 1)

    def of(self, about: str, *kinds: str) -> list[Fact]:
        return [fact for fact in self.facts if fact.kind in kinds and fact.about == about]

    def grace_s(self, about: str) -> float:
        """Return how long each of her two warnings lasts."""
        return next((f.grace_s for f in self.of(about, "has_bare_app")), GRACE_S)

    def sent(
        self, about, templates=None, to=None, since=-math.inf, until=math.inf
    ) -> list[Message]:
        return [
            m
            for m in self.messages
            if m.about == about
            and (templates is None or m.template in templates)
            and to in (None, m.to)
            and since <= m.at <= until
        ]

    def add_delay(self, since: float, until: float, who: str | None = None) -> None:
        self.delays.append((since, until, who))

    def after(self, start: float, seconds: float, who: str | None = None) -> float:
        """Return when the server, the provider and this phone have worked for that long."""
        end = start + seconds
        for since, until in sorted(each[:2] for each in self.delays if each[2] in (None, who)):
            if since <= end and until > start:
                end, start = end + until - max(since, start), until
        return end

    def contacts(self, about: str, since: float, until: float) -> list[str]:
        """Return who was her accepted contact for this whole period."""
        left = {f.who for f in self.of(about, "withdrew") if f.at <= until}
        return [f.who for f in self.of(about, "accepted") if f.at <= since and f.who not in left]

    def ended_at(self, about: str, alert: str) -> float:
        """Return when somebody was first answered or sent that this alert had ended."""
        answers = [
            f.at for f in self.of(about, "ended", "closed") if f.alert == alert and f.is_over
        ]
        news = [m.at for m in self.sent(about, ENDS) if m.alert == alert]
        return min(answers + news, default=math.inf)
