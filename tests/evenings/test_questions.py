"""Replies belong to their questions, by the texts that people read."""

import pytest

from tests.evenings.play import play
from tests.evenings.stories import read

LATE = "00:10 Ana sets out, locked, minutes=10; 01:00 Ana sleeps over"
"""She is asked "Are you home?" at 10:10 and "Are you OK?" at 12:10, and is reported at 14:10."""
ASKED = f"{LATE}; 14:30 Mum texts, text=OK"
"""Mum is asked "Is Ana safe?" at 44:30."""


@pytest.fixture(scope="module")
def evening(server):
    def texts(story, ana="", bea=""):
        """Play a story, and return all that each person has read."""
        people = f"00:00 Ana joins{ana}; 00:00 Bea joins{bea}; 00:00 Mum joins; "
        _, record = play(server, read((people + story).replace("; ", "\n")))
        return {
            name: "\n".join(m.text for m in record.messages if m.to == name)
            for name in ("Ana", "Bea", "Mum")
        }

    return texts


@pytest.mark.parametrize(
    ("replies", "is_home"),
    [
        ("10:30 Ana texts, text=Yes", True),
        ("12:30 Ana texts, text=Sorry fell asleep. I'm home", True),
        ("10:30 Ana texts, text=OK", False),
        ("12:30 Ana texts, text=Yes", True),
        ("10:30 Ana texts, text=hmm he is here; 10:50 Ana texts, text=Yes", False),
        ("10:30 Ana texts, text=No; 10:50 Ana texts, text=Yes", False),
        ("12:30 Ana texts, text=OK; 22:50 Ana texts, text=Yes", True),
    ],
)
def test_a_yes_means_home_only_as_the_answer_to_that_question(evening, replies, is_home):
    texts = evening(f"{LATE}; {replies}; 30:00 Server waits")
    assert "If you are home, reply HOME." in texts["Ana"]
    assert ("Ana has arrived" in texts["Mum"]) == is_home
    assert ("has not arrived on time" in texts["Mum"]) != is_home


@pytest.mark.parametrize(
    ("story", "answer"),
    [
        (f"{ASKED}; 45:00 Mum texts, text=Yes", "The alarm is closed"),
        (f"{LATE}; 15:00 Mum texts, text=Not yet; 16:00 Mum texts, text=SAFE", "is closed"),
        (f"{ASKED}; 45:00 Mum texts, text=No", "alerting everybody again"),
        (f"{ASKED}; 45:00 Mum texts, text=hm; 45:30 Mum texts, text=Yes", "The alarm goes on"),
        ("00:10 Ana presses sos; 01:00 Mum texts, text=SAFE", "close it here"),
        (f"{LATE}; 15:00 Ana writes; 25:00 Mum texts, text=SAFE", "close it here"),
        (f"{LATE}; 15:00 Bea texts, text=Not yet; 16:00 Mum texts, text=SAFE", "close it here"),
        (f"{LATE}; 14:20 Mum sets out; 15:00 Mum texts, text=safe", "about you or Ana"),
        (f"{LATE}; 14:20 Bea sets out; 14:30 Bea drills; 15:00 Mum texts, text=SAFE", "Whom do"),
        (
            f"{LATE}; 14:20 Bea presses sos; 15:00 Mum texts, text=SAFE; 15:20 Mum texts, text=Ana",
            "The alarm goes on",
        ),
    ],
)
def test_a_reply_closes_an_alarm_only_beyond_doubt(evening, story, answer):
    texts = evening(story)
    assert answer in texts["Mum"]
    assert ("says that Ana is safe" in texts["Bea"]) == ("is closed" in answer)


def test_her_code_protects_her_alarm_and_is_not_passed_on(evening):
    story = f"{LATE}; 11:00 Ana texts, text=4821!; 15:00 Mum texts, text=SAFE"
    texts = evening(story, ana=", code", bea=", email")
    assert "close it here" in texts["Mum"]
    assert "Message: ****! (as of 20:11)" in texts["Bea"]


def test_positions_at_her_door_do_not_overrule_her_words(evening):
    positions = "; ".join(f"{minute}:00 Ana unlocks phone" for minute in range(11, 16))
    texts = evening(f"00:10 Ana sets out, minutes=10; 01:00 Ana lingers; {positions}")
    assert "has arrived" not in texts["Mum"]
    assert "has not arrived on time" in texts["Mum"]


@pytest.mark.parametrize(
    ("story", "answer"),
    [
        ("1441:00 Mum texts, text=OK on my way", "We have NO all-clear"),
        ("01:00 Ana cancels; 02:00 Mum texts, text=she's not home", "NOBODY was told"),
        ("01:00 Mum texts, text=I can't; 01:20 Mum texts, text=ok thanks", "NOT count on you"),
        (
            "00:20 Mum sets out, timer, minutes=40; 01:00 Ana cancels; "
            "36:00 Mum texts, text=are you hurt?",
            "about you or Ana",
        ),
    ],
)
def test_our_answer_promises_no_more_than_we_did(evening, story, answer):
    assert answer in evening(f"00:10 Ana presses sos; {story}")["Mum"]
