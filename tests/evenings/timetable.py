"""Further checks for a punctual evening, in which the manual says what must happen and when."""

import math

from tests.evenings.record import (
    ALARMS,
    ALL_CLEARS,
    ARRIVALS,
    CALLS,
    CONCERNS,
    ENDS,
    GRACE_S,
    REPEATS,
    WARNINGS,
    WORDS,
    Findings,
    Record,
)

_ACTS = (
    "pressed", "wrote", "ended", "said_home", "helped", "chatted", "closed", "declined", "objected",
)  # fmt: skip
_DURESS = {"duress", "duress_walk"}
_REPEATS_S = [60 * minutes for minutes in (1, 3, 10, 20, 40, 60, 180, 300)]


def _next_act(r: Record, her: str, after: float) -> float:
    """Return when anybody next does something about her alert, or her watch adds an alarm."""
    alarms = [m.at for m in r.sent(her, CONCERNS) if m.channel != "voice"]
    acts = [f.at for f in r.of(her, *_ACTS, "was_ignored")]
    return min([r.until, *(at for at in acts + alarms if at > after)])


def _first_acts(r: Record, her: str) -> list:
    """Return the acts that follow her first alarm, until her watch adds another."""
    alarms = r.sent(her, ALARMS)
    if not alarms or r.has_repeated_calls:
        return []
    acts = r.of(her, *_ACTS, "was_ignored")
    has_sos = any(f.kind == "pressed" for f in acts)
    is_watched = bool(r.of(her, "set_out"))
    if (has_sos and is_watched) or len(r.of(her, "set_out")) > 1:
        return []  # A watch's alarm may be news that nobody has had yet.
    if sum(f.at < alarms[0].at and f.kind != "wrote" for f in acts) > has_sos:
        return []
    return [f for f in acts if f.at > alarms[0].at]


def _contacts(r: Record, her: str) -> list[str]:
    return r.contacts(her, r.until, r.until)


def calls_are_told(r: Record, her: str) -> Findings:
    for first in r.sent(her, ALARMS - _DURESS)[:1]:
        until = _next_act(r, her, first.at + 0.1)
        for m in r.sent(her, {first.template}, until=first.at + 1):
            yield her in m.text and m.token, "an alarm lacked her name or its link", m.at
            for due in (first.at + s for s in _REPEATS_S if m.channel == "sms"):
                got = {n.channel for n in r.sent(her, ALARMS, m.to, due - 35, due + 5)}
                yield "voice" in got or due + 5 > until, "a tier was left out", due
            presses = r.of(her, "pressed")
            if (m.channel, m.template, len(presses)) == ("email", "alert_sos", 1):
                yield (presses[0].words or "") in m.text, "her words were lost", m.at
        for m in r.sent(her, {"lapsed"}):
            yield m.at > first.at + 86_000, "an alarm gave up", m.at
    if not r.of(her, "has_code", "ended"):
        called = {m.alert for m in r.sent(her, CALLS)}
        for m in r.sent(her, {"resolved", "cancelled"}):
            yield m.alert not in called, '"I am home" ended an SOS', m.at
    for fled in (f for f in r.of(her, "was_at") if f.has_fled):
        for m in r.sent(her, REPEATS, since=fled.at):
            yield m.place and abs(m.place - fled.place) < 100, "help went to her old place", m.at
    for forced in [f for f in r.of(her, "ended") if f.is_forced][:1]:
        for who in _contacts(r, her) if _next_act(r, her, forced.at) > forced.at + 5 else ():
            yield r.sent(her, _DURESS, who, until=forced.at + 5), "duress was not told", forced.at
    for text in r.of(her, "wrote"):
        told = r.sent(her, ALARMS, until=text.at)
        if told and r.ended_at(her, told[-1].alert) > text.at + 65:
            news = r.sent(her, ALARMS) + r.of(her, "looked")
            yield any(0 <= n.at - text.at <= 65 for n in news), "her text was not told", text.at
            if text.words and (page := r.pages.get(told[-1].alert, {})).get("messages"):
                yield text.words in str(page["messages"]), "her words were lost", text.at
    yield from _help_is_followed_up(r, her)


def _help_is_followed_up(r: Record, her: str) -> Findings:
    acts = _first_acts(r, her)
    while acts and acts[0].kind == "declined":
        acts.pop(0)
    if not acts or acts[0].kind != "helped":
        return
    helped, until = acts[0], _next_act(r, her, acts[0].at)
    if until > helped.at + 2410:
        yield r.sent(her, {"reminder"}, helped.who), "a helper was never asked again", helped.at
        again = r.sent(her, ALARMS, None, helped.at + 1800, helped.at + 2410)
        yield again, "an alarm gave up", helped.at
    for left in (f for f in acts[1:2] if (f.kind, f.who) == ("declined", helped.who)):
        for who in _contacts(r, her):
            again = r.sent(her, ALARMS, who, left.at, left.at + 5)
            yield again, "the only helper left unnoticed", left.at


def missing_walkers_are_reported(r: Record, her: str) -> Findings:
    for failed in r.of(her, "failed_check"):
        reports = r.sent(her, CONCERNS, until=failed.due + 60)
        yield reports or not _contacts(r, her), "a check did not notice her", failed.due
    walks = r.of(her, "set_out")
    if len(walks) == 1 and not r.of(her, "got_home", "checked_in", "ended"):
        due, acts = walks[0].due + 2 * GRACE_S + 90, r.of(her, "pressed", "wrote", "closed")
        was_far = all(abs(f.place) > 120 for f in r.of(her, "was_at", "jumped"))
        if was_far and not any(walks[0].due < f.at < due for f in acts):
            told = r.sent(her, CONCERNS | {"ended_without_code"}, until=due)
            yield told, "her missed deadline was no news", due
        for closed in r.of(her, "closed"):
            was_overdue = any(m.alert == closed.alert for m in r.sent(her, {"alert_overdue"}))
            is_told = was_overdue and not any(f.is_silent for f in r.of(her, "pressed"))
            if closed.is_over and is_told and _next_act(r, her, closed.at) > closed.at + 30:
                told = [m for m in r.sent(her, {"watch_ended"}) if "#timer" in m.text]
                yield told, "she believed that she was still watched", closed.at


def good_news_is_true(r: Record, her: str) -> Findings:
    for m in r.sent(her, ARRIVALS):
        alerts = {each.alert for each in r.sent(her, ALARMS, until=m.at - 1)}
        is_over = all(r.ended_at(her, alert) < m.at + 1 for alert in alerts)
        yield is_over, "an arrival was told during an alert", m.at
    hidden = {m.alert for m in r.sent(her, _DURESS)}
    for m in r.sent(her, ALL_CLEARS - {"cancelled", "resolved"}):
        closers = {f.who for f in r.of(her, "closed") if f.at <= m.at}
        yield len(closers) > 1 or m.alert not in hidden, "one contact ended duress", m.at
        warned = {each.alert for each in r.sent(her, _DURESS, until=m.at)}
        is_over = all(r.ended_at(her, alert) < m.at + 1 for alert in warned)
        yield is_over, "an all-clear came during duress", m.at
    for closed in r.of(her, "closed"):
        if closed.is_over and closed.by == "sms":
            calls = [m for m in r.sent(her, CALLS) if m.alert == closed.alert]
            is_guarded = r.of(her, "has_code") or (calls and not r.of(her, "ended"))
            yield not is_guarded, "a number that can be forged ended an alert", closed.at


def home_wakes_nobody(r: Record, her: str) -> Findings:
    walks = r.of(her, "set_out")
    for m in r.sent(her, {"alert_overdue"}):
        due = min((f.due for f in walks), default=math.inf)
        yield m.at > due, "an alarm came before her deadline", m.at
    for m in r.sent(her, CONCERNS)[:1] if not r.of(her, "pressed") else ():
        yield r.sent(her, WARNINGS, until=m.at - GRACE_S), "she was not warned in time", m.at
        for f in r.of(her, "checked_in"):
            is_extended = f.wants_time and m.template == "alert_overdue" and len(walks) == 1
            granted = 2 * GRACE_S - 5 + 900 * bool(is_extended)
            yield not 1 < m.at - f.at < granted, "her check-in was ignored", f.at
        for end in [f for f in r.of(her, "ended") if f.alert][:1] if len(walks) == 1 else ():
            yield (
                end.looks_over or r.of(her, "wrote", "closed", "said_home"),
                "she could not end her alert",
                end.at,
            )
            again = r.sent(her, {"alert_overdue"}, since=end.at + 1, until=end.at + 600)
            if end.is_over and end.at > walks[0].due:
                yield not again, "her own all-clear was followed by the same alarm", end.at
    acts = r.of(her, "pressed", "ended", "wrote", "closed", "set_out")
    if [f.kind for f in acts[:2]] == ["pressed", "ended"] and not r.has_repeated_calls:
        press, end = acts[:2]
        yield end.looks_over, "she could not end her alert", end.at
        if end.at < press.at + (press.countdown or 0) - 1 and not end.is_forced:
            woken = [m for m in r.sent(her, ALARMS) if m.alert == press.alert]
            yield not woken, "a cancelled countdown woke somebody", end.at


def one_story(r: Record, her: str) -> Findings:
    for who in _contacts(r, her):
        texts = [m for m in r.sent(her, ALARMS - _DURESS, who) if m.channel != "voice"]
        for m in texts if not r.of(her, "declined") else ():
            close = [n for n in texts if n.alert == m.alert and 0 <= n.at - m.at < 50]
            yield len(close) <= 3, "messages came in a burst", m.at
        for m in texts:
            yield m.at < r.ended_at(her, m.alert) + 1, "an alarm came after its end", m.at
        calls = [m for m in texts if m.template in CALLS]
        # A watch's alarm restarts tiers that have run out.
        causes = r.of(her, "pressed") + r.sent(her, CONCERNS, who)
        yield len(calls) <= len(causes), "one call was told twice", r.until
        # Her own all-clear follows a contact's if somebody has doubted that one.
        is_doubted = bool(r.of(her, "texted") or r.of(her, "remarked") or r.sent(her, WORDS))
        news = [(m.alert, is_doubted and m.template == "resolved") for m in r.sent(her, ENDS, who)]
        yield len(news) == len(set(news)), "an end was told twice", r.until
    for said in r.of(her, "said_home")[:1] if not r.of(her, "pressed", "ended") else ():
        for m in r.sent(her, CONCERNS, until=said.at)[-1:] if said.by in ("sms", "link") else ():
            yield r.sent(her, ENDS, m.to) or r.of(her, "closed"), "her alarm stayed open", said.at
    for act in _first_acts(r, her)[:1]:
        until = min(_next_act(r, her, act.at), act.at + 1800)
        if act.kind == "helped":
            woken = r.sent(her, ALARMS - {"wrote"}, None, act.at + 1, until - 1)
            yield not woken, "the escalation went on beside a helper", act.at
            for who in set(_contacts(r, her)) - {act.who}:
                yield r.sent(her, {"acknowledged"}, who), "help was not told", act.at
    for act in [f for f in _first_acts(r, her) if f.kind != "helped"][:1]:
        if act.kind in ("closed", "was_ignored"):
            yield act.is_over, "a contact could not end the alarm", act.at
    acts = r.of(her, *_ACTS)
    kinds = [f.kind for f in acts]
    only_presses = set(kinds) == {"pressed"} and not r.of(her, "set_out")
    if only_presses or kinds in (["pressed"], ["pressed", "helped"]):
        # Her SOS has two calls in these minutes. Further presses and her watch add none.
        calls = [
            m.to
            for m in r.sent(her, ALARMS, None, acts[0].at, acts[0].at + 590)
            if m.channel == "voice"
        ]
        yield all(calls.count(who) <= 2 for who in calls), "an escalation began twice", acts[0].at
    if r.until > 86_500:
        yield r.sent(her, ENDS), "a contact never heard of the end", r.until


def silence_is_kept(r: Record, her: str) -> Findings:
    presses, ends = r.of(her, "pressed"), r.of(her, "ended")
    if len(presses) != 1:
        return
    notices = {"own_alarm_resolved", "own_alarm_resolved_by_name", "own_alarm_lapsed"}
    if presses[0].is_silent:
        sounds = [m for m in r.sent(her, notices) if m.alert == presses[0].alert]
        yield not sounds, "a silent alarm made a sound", r.until
    if ends and ends[0].is_forced and ends[0].looks_over and not r.of(her, "set_out"):
        signs = r.sent(her, notices | {"reply_passed_on", "nobody_reached"}, since=ends[0].at)
        yield not signs, "her phone gave the duress code away", r.until


CHECKS = (
    calls_are_told,
    missing_walkers_are_reported,
    good_news_is_true,
    home_wakes_nobody,
    one_story,
    silence_is_kept,
)
"""One check for each promise, in their order."""
