"""Checks how freely worded replies, and the words that our messages ask for, are understood."""

import re
import tomllib
from pathlib import Path

import pytest

from common import languages

HERE = Path(__file__).parent
REPLIES = tomllib.loads((HERE / "reply_words.toml").read_text(encoding="utf-8"))
TRICKS = tomllib.loads((HERE / "trick_replies.toml").read_text(encoding="utf-8"))
ENDINGS = """
select language, meaning, sender, array_agg(phrase order by lower(phrase) collate "C")
from core.installed_replies
where meaning = 'filler'
    or meaning in (select meaning from core.answers where event in ('arrive', 'close'))
group by 1, 2, 3
order by 1, meaning = 'filler', 2, 3
"""
GOOD_NEWS = {"arrive", "check_in", "acknowledge", "close"}
NOT_ASKED_FOR = re.compile(
    "SMS|STOP|TESTE?|URGENTE?|DRILL|NOBODY|NOT|DRINGEND|KEINEN?|NICHT|NIEMAND|ÜBUNG|NADIE|PRUEBA"
    "|SIGUE|SIMULACRO|AUCUN|DEMEURE|EXERCICE|PAS|PERSONNE|PLUS|CONTINUA|NINGUÉM|SIMULADO"
)
"""Capitals that are emphasis, and the stop word, which is handled before a reply is read."""


def event_of(db, question: str, text: str) -> str:
    is_walker = question in ("home", "ok")
    return db.execute(
        "select coalesce(min(event), 'nothing') from core.answers where kind = any(%s)"
        " and meaning = (select core.reply_meaning(core.own_words(%s), %s, %s))",
        [[question, "out"], text, "walker", None]
        if is_walker
        else [[question], text, "contact", "Ana"],
    ).fetchone()[0]


@pytest.mark.parametrize("question", REPLIES)
def test_plain_answers_are_understood(shared_db, question: str) -> None:
    expected = {
        text: event
        for event, texts in REPLIES[question].items()
        for text in texts
        if event != "trap"
    }
    assert {text: event_of(shared_db, question, text) for text in expected} == expected


@pytest.mark.parametrize("question", REPLIES)
def test_no_trap_is_good_news(shared_db, question: str) -> None:
    traps = REPLIES[question]["trap"]
    assert [text for text in traps if event_of(shared_db, question, text) in GOOD_NEWS] == []


@pytest.mark.parametrize("question", TRICKS)
def test_no_trick_ends_anything(shared_db, question: str) -> None:
    events = {text: event_of(shared_db, question, text) for text in TRICKS[question]}
    assert [text for text, event in events.items() if event in ("arrive", "close")] == []


def test_everything_that_can_end_a_watch_or_an_alarm_is_listed(shared_db, tmp_path) -> None:
    """`good_news.txt` spells out every such sentence and every courtesy (filler) for a reviewer."""
    parts = []
    for language, meaning, sender, phrases in shared_db.execute(ENDINGS).fetchall():
        parts.append("\n".join([f"# {language}: {meaning}, from {sender}", *phrases, ""]))
        question, event = ("safe", "close") if sender == "contact" else ("home", "arrive")
        for text in (each.replace("{name}", "Ana") for each in phrases if meaning != "filler"):
            assert event_of(shared_db, question, text) == event, text
            assert event_of(shared_db, question, f"{text}?") != event, text
    found = tmp_path / "good_news.txt"
    found.write_text("\n".join(parts), encoding="utf-8")
    assert (HERE / found.name).read_bytes() == found.read_bytes(), f"Review and copy {found}."


def test_the_words_that_messages_ask_for_are_understood(shared_db) -> None:
    capitals = re.findall(
        r"\b(?:A )?[A-ZÀ-Ü]{2,}(?: [A-ZÀ-Ü]{2,})*\b", str(languages.read("messages"))
    )
    asked = {each for each in capitals if not NOT_ASKED_FOR.fullmatch(each)}
    assert {"HOME", "A SALVO"} <= asked
    for word in asked:
        assert {event_of(shared_db, question, word) for question in REPLIES} != {"nothing"}, word
