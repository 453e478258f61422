"""Judges the advice in each message by what the walker has done, and whether we have rung her.

| the walker                               | a contact is told | we ring her |
| has a silent or duress alert             | not to call       | no          |
| has written words that we do not know    | to read first     | no          |
| otherwise                                | to call           | yes         |
"""

import re

from tests.evenings.record import ALARMS, WORDS, Findings, Message, Record

_CALL = re.compile(r"\bCall [A-Z]")


def _with_advice(r: Record, her: str, alert: str, since: float, until: float) -> list[Message]:
    """Return the messages about an alert that were certainly written in this period."""
    kinds = ALARMS | WORDS | {"acknowledged", "reminder"}
    is_prompt = not (r.delays or r.queue)
    return [m for m in r.sent(her, kinds, None, since + 1, until) if is_prompt and m.alert == alert]


def silence_is_advised(r: Record, her: str, alert: str, since: float, until: float) -> Findings:
    for m in _with_advice(r, her, alert, since, until):
        is_warned = "Do NOT call" in m.text and not _CALL.search(m.text)
        yield is_warned, "a contact was not warned against a call", m.at


def advice_is_right(r: Record, her: str) -> Findings:
    for warning in r.sent(her, {"duress", "duress_walk"})[:1]:
        yield from silence_is_advised(r, her, warning.alert, warning.at - 1, r.until)
    presses, texts = r.of(her, "pressed"), [f for f in r.of(her, "wrote") if f.words]
    for press in presses:
        for m in _with_advice(r, her, press.alert, press.at - 1, r.until) if press.words else ():
            is_warned = re.search("Do NOT call|Read their message", m.text)
            yield is_warned and not _CALL.search(m.text), "her words were not advised", m.at
    for text in texts if len(r.of(her, "set_out")) == 1 and not r.of(her, "walked_before") else ():
        if text.at > r.of(her, "set_out")[0].at + 30 and not r.delays:
            calls = r.sent(her, {"warning_call"}, her, text.at + 1)
            yield not calls, "she was rung after words that we do not know", text.at
    if not (presses or r.of(her, "texted") or any(f.is_forced for f in r.of(her, "ended"))):
        for m in r.sent(her, ALARMS):
            yield _CALL.search(m.text), "nobody was asked to wake her", m.at
