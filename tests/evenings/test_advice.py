"""Our messages name the next step, and whoever takes it succeeds."""

import pytest

from common import languages
from tests.evenings.family import Family, read_by
from tests.evenings.words import NAMED


@pytest.mark.parametrize("language", NAMED)
def test_whoever_is_asked_back_succeeds_with_the_word_that_we_name(server, language):
    home, safe, not_safe, coming, no = NAMED[language]

    def begin(minutes):
        family = Family(server)
        for table in ("users", "contacts"):
            server.run(f"update core.{table} set language = %s returning 1", language)
        family.oversleep(minutes)
        return family

    def answer(person, word):
        asked = family.text(person, "xyz")
        assert word in asked
        assert languages.read("messages")[language]["emergency_number"] in asked
        family.text(person, word)
        result = person.thread()[-1].template
        family.wait(0.2)
        return result.removeprefix("reply_")

    for minutes in (10.5, 12.5):
        for word, result in ((home, "walk_ended"), ("OK", "checked_in"), ("SOS", "sos_raised")):
            family = begin(minutes)
            assert answer(family.ana, word) == result
    family = begin(14.5)
    assert answer(family.mum, no) == "declined"
    assert answer(family.bea, "OK") == "acknowledged"
    assert answer(family.mum, coming) == "acknowledged"
    assert answer(family.mum, not_safe) == "resumed"
    assert answer(family.mum, safe) == "closed"
    assert answer(family.bea, not_safe) == "resumed"
    assert answer(family.ana, home) == "walk_ended"


def test_we_name_no_word_that_her_code_makes_useless(server):
    family = Family(server, code=True)
    family.oversleep(10.5)
    for text in ("No", "hm", "OK"):
        family.text(family.ana, text)
    family.wait(16)
    family.text(family.ana, "hmm")
    assert "HOME" not in read_by("Ana", family.ana.thread())
    assert "SAFE" not in family.text(family.mum, "hm")


def test_a_sleeper_is_rung_twice_and_then_her_contacts_are_asked_to_call(family):
    messages = family.oversleep()
    first, second = (m.at for m in messages if (m.to, m.channel) == ("Ana", "voice"))
    assert 50 < second - first < 180
    assert "has not arrived on time. Call Ana." in read_by("Mum", messages)


@pytest.mark.parametrize("text", ["Running late", "SOS"])
def test_she_is_not_rung_again_once_she_has_answered(family, text):
    family.oversleep(12.5)
    family.text(family.ana, text)
    assert not read_by("Ana", family.wait(3), "voice")


@pytest.mark.parametrize("is_hidden", [False, True])
def test_nobody_is_asked_to_call_a_walker_who_may_be_hiding(server, is_hidden):
    family = Family(server, code=True)
    family.oversleep(1)
    assert "Do NOT call Ana" in read_by("Mum", family.sos(silent=True))
    if is_hidden:
        family.ana.cancels(forced=True)
    texts = read_by("Mum", family.wait(30))
    assert "has not arrived on time" in texts
    assert "Call Ana" not in texts


def test_our_answers_to_her_sos_name_the_emergency_number_and_her_helper(family):
    family.ana.rpc("raise_sos", time_zone="Europe/London")
    assert "(999)" in family.text(family.ana, "SOS")
    family.wait(2)
    family.text(family.mum, "On my way")
    assert "is helping you" in family.text(family.ana, "is anyone coming")


def test_we_do_not_say_that_we_had_no_answer(family):
    family.oversleep(10.5)
    family.text(family.ana, "Not yet, 20 mins")
    assert "You have not checked in" in read_by("Ana", family.wait(5))


@pytest.mark.parametrize(("by", "has_words"), [("phone", True), ("sms", True), ("tracker", False)])
def test_the_sms_of_an_sos_says_whether_she_wrote_something(family, by, has_words):
    text = read_by("Mum", family.sos(by=by))
    assert "Ana is asking for help." in text
    assert ("Read their message at the link first." in text) == has_words


def test_the_call_about_an_sos_says_where_her_words_are(family):
    call = read_by("Mum", family.sos(by="phone") + family.wait(3), "voice")
    assert "asking for help. Read their message first, at the link in our text message." in call
