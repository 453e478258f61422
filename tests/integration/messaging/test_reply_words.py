"""Checks how freely worded replies, and the words that our messages ask for, are understood."""

import re
import tomllib
from pathlib import Path

import pytest

from common import languages

REPLIES = tomllib.loads(Path(__file__).with_name("reply_words.toml").read_text(encoding="utf-8"))
GOOD_NEWS = {"arrive", "check_in", "acknowledge", "close"}
NOT_ASKED_FOR = re.compile(
    "SMS|STOP|TESTE?|URGENTE?|DRILL|NOBODY|NOT|DRINGEND|KEINEN?|NICHT|NIEMAND|ÜBUNG|NADIE|PRUEBA"
    "|SIGUE|SIMULACRO|AUCUN|DEMEURE|EXERCICE|PAS|PERSONNE|PLUS|CONTINUA|NINGUÉM|SIMULADO"
)
"""Capitals that are emphasis, and the stop word, which is handled before a reply is read."""


def event_of(db, question: str, text: str) -> str | None:
    is_walker = question in ("home", "ok")
    return db.execute(
        "select min(event) from core.answers"
        " where kind = any(%s) and meaning = (select core.reply_meaning(%s, %s, %s))",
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


def test_the_words_that_messages_ask_for_are_understood(shared_db) -> None:
    capitals = re.findall(
        r"\b(?:A )?[A-ZÀ-Ü]{2,}(?: [A-ZÀ-Ü]{2,})*\b", str(languages.read("messages"))
    )
    asked = {each for each in capitals if not NOT_ASKED_FOR.fullmatch(each)}
    assert {"HOME", "A SALVO"} <= asked
    assert [each for each in asked if not any(event_of(shared_db, q, each) for q in REPLIES)] == []
