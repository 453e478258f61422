"""Judges whether each piece of bad news has reached every contact's phone, and stops a close."""

import unicodedata

from tests.evenings.record import ALARMS, CLOSURES, ENDS, WORDS, Fact, Findings, Record

_SOON_S = 130
"""News waits for up to a minute after the last message, and so do words after a close."""


def _without_accents(text: str) -> str:
    """An SMS drops the accents that its alphabet lacks."""
    return "".join(c for c in unicodedata.normalize("NFD", text) if not unicodedata.combining(c))


def _has_reached(r: Record, news: Fact, who: str, due: float) -> bool:
    looks = [f for f in r.of(news.about, "looked") if f.who == who and news.at <= f.at <= due]
    answers = [f for f in r.of(news.about, "closed", "helped", "objected") if f.who == who]
    # An answer on the page shows the page as it is now.
    if looks or any(f.alert and not f.words and news.at <= f.at <= due for f in answers):
        return True
    if news.words:
        texts = r.sent(news.about, ALARMS | ENDS | WORDS, who, news.at, due)
        return any(_without_accents(news.words) in _without_accents(m.text) for m in texts)
    return bool(r.sent(news.about, ALARMS | CLOSURES, who, news.at, due))


def _pieces(r: Record, her: str) -> list[Fact]:
    """Return her worrying texts during an alarm, and the objections that are no repeat."""
    pieces = {}
    for f in r.of(her, "objected"):
        pieces.setdefault((f.who, f.alert, f.words), f)
    return list(pieces.values()) + [
        f
        for f in r.of(her, "wrote")
        if f.words and any(m.at < f.at < r.ended_at(her, m.alert) for m in r.sent(her, ALARMS))
    ]


def bad_news_reaches_phones(r: Record, her: str) -> Findings:
    for news in _pieces(r, her):
        for who in set(r.contacts(her, news.at, r.until)) - {news.who}:
            due = r.after(news.at, _SOON_S, who)
            ends = r.of(her, "ended", "said_home")
            is_taken_back = any(news.at <= f.at <= due and not f.is_forced for f in ends)
            if due <= r.until and not is_taken_back:
                yield _has_reached(r, news, who, due), "bad news reached no phone", news.at


def old_pages_close_nothing(r: Record, her: str) -> Findings:
    for closed in r.of(her, "closed"):
        for news in (f for f in _pieces(r, her) if f.alert == closed.alert and closed.knew):
            is_first = r.ended_at(her, closed.alert) == closed.at
            if closed.knew < news.at < closed.at:
                yield not is_first, "a close overruled an objection unseen", closed.at
