"""Judges whether free words have reached a phone while no escalation would take them there."""

from itertools import pairwise

from tests.evenings.record import ALARMS, CLOSURES, ENDS, WORDS, Findings, Record

_SOON_S = 180


def _is_quiet(r: Record, her: str, at: float) -> bool:
    """Return whether the escalation is paused, or a contact has closed the alert within an hour."""
    states = [(m.at, m.template) for m in r.sent(her, ALARMS - {"wrote"} | ENDS | {"acknowledged"})]
    states += [(f.at, "closed") for f in r.of(her, "closed") if f.is_over]
    since, state = max((each for each in states if each[0] < at), default=(0, None))
    return state == "acknowledged" or (state in {*CLOSURES, "closed"} and at < since + 3400)


def _may_mean_another(r: Record, her: str, who: str, at: float) -> bool:
    """Return whether a contact's words may be about her own walk, or about another open alarm."""
    alarms = [m for m in r.messages if m.to == who and m.about != her and m.template in ALARMS]
    is_asked = any(m.at < at < r.ended_at(m.about, m.alert) for m in alarms)
    return is_asked or bool(r.of(who, "set_out", "pressed"))


def words_reach_phones(r: Record, her: str) -> Findings:
    for text in [f for f in r.of(her, "wrote") if f.words] + r.of(her, "remarked"):
        contacts = r.contacts(her, text.at, r.until)
        is_unclear = text.who and (
            text.who not in contacts or _may_mean_another(r, her, text.who, text.at)
        )
        for who in set(contacts) - {text.who} if not is_unclear else ():
            due = r.after(text.at, _SOON_S, who)
            is_final = any(f.at <= due for f in r.of(her, "ended", "said_home"))
            if due <= r.until and _is_quiet(r, her, text.at) and not is_final:
                seen = [f for f in r.of(her, "looked", "helped", "closed") if f.who == who]
                told = r.sent(her, ALARMS | WORDS | ENDS, who, text.at, due)
                has_seen = any(text.at <= f.at <= due and f.alert for f in seen)
                yield told or has_seen, "free words reached no phone", text.at
    for m in r.sent(her, WORDS):
        yield m.channel != "voice", "free words rang somebody", m.at
    for who in r.contacts(her, r.until, r.until) if not r.delays else ():
        for one, other in pairwise(r.sent(her, WORDS, who)):
            is_apart = other.at - one.at > 59 or one.alert != other.alert
            yield is_apart, "messages came in a burst", other.at
