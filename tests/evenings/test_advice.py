"""Our messages name the next step, and whoever takes it succeeds."""

import pytest

from tests.evenings.family import Family, read_by
from tests.evenings.words import NAMED
from tests.life_cycle.walker import DURESS_CODE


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


def test_the_call_about_an_sos_says_where_her_words_are(family):
    call = read_by("Mum", family.sos(by="phone") + family.wait(3), "voice")
    assert "asking for help. Read their message first, at the link in our text message." in call


DONT_RING = "dont ring he will hear it"


@pytest.mark.parametrize(
    ("how", "advice", "sentence"),
    [
        ({"by": "tracker"}, "call", "Call Ana."),
        ({"by": "phone"}, "read_first", "Read their message"),
        ({"by": "sms"}, "read_first", "Read their message"),
        ({"silent": True}, "do_not_call", "Do NOT call Ana"),
    ],
)
def test_every_channel_and_the_page_give_the_same_advice(family, how, advice, sentence):
    family.ana.adds_contact()
    alarms = [m for m in family.sos(**how) + family.wait(11) if m.to != "Ana" and m.alert]
    assert {m.channel for m in alarms} == {"sms", "voice", "email"}
    assert all(sentence in m.text for m in alarms)
    assert family.page(family.bea)["advice"] == advice
    assert (sentence in family.text(family.mum, "OK")) == (advice != "call")


def test_the_duress_code_does_not_take_the_warning_away(server):
    family = Family(server, code=True)
    family.sos(silent=True)
    family.ana.cancels(forced=True)
    assert all("Do NOT call Ana" in m.text for m in family.wait(11))
    assert family.page(family.bea)["advice"] == "do_not_call"


def test_a_contact_whom_the_holder_adds_is_not_told_of_the_hidden_alert(server):
    family = Family(server, code=True)
    family.sos()
    family.ana.cancels(forced=True)
    family.ana.code = DURESS_CODE
    family.ana.adds_contact()
    assert "Call Ana." in read_by("Dad", family.sos(by="tracker") + family.wait(3), "email")


def test_words_that_we_do_not_understand_stop_our_calls_and_reach_her_contacts(family):
    family.oversleep(10.5)
    family.text(family.ana, DONT_RING)
    messages = family.wait(5)
    assert not read_by("Ana", messages, "voice")
    assert f'Ana wrote: "{DONT_RING}"' in read_by("Mum", messages)
    assert "Call Ana" not in read_by("Mum", messages)


def test_a_walker_who_is_not_home_yet_is_still_woken(family):
    family.oversleep(10.5)
    family.text(family.ana, "Not yet")
    assert read_by("Ana", family.wait(3), "voice")


def test_she_gets_no_warning_during_her_sos_and_her_lateness_is_still_told(family):
    family.oversleep(1)
    family.sos()
    family.text(family.mum, "OK")
    messages = family.wait(15)
    assert not [m for m in messages if m.to == "Ana"]
    assert "has not arrived" in read_by("Mum", messages)


def test_a_walker_who_hides_is_not_rung_about_a_friend(family):
    family.bea.invite(family.ana, has_accepted=True)
    family.sos(silent=True)
    family.bea.presses_sos()
    messages = family.wait(11)
    assert not read_by("Ana", messages, "voice")
    assert "Bea is asking for help" in read_by("Ana", messages)


def test_both_warnings_name_home_and_only_the_first_has_the_notice(family):
    first, second = (m.text for m in family.oversleep(12.5) if m.channel == "sms")
    assert "reply HOME" in first
    assert "reply HOME" in second
    assert ["emergency service" in each for each in (first, second)] == [True, False]


@pytest.mark.parametrize("is_sos", [False, True])
def test_we_ask_a_helper_for_safe_only_if_it_closes_the_alarm(family, is_sos):
    family.sos() if is_sos else family.oversleep()
    thanks = family.text(family.mum, "OK")
    [reminder] = (m.text for m in family.wait(31) if m.template == "reminder")
    is_closed = "alarm is closed" in family.text(family.mum, "SAFE")
    assert ["SAFE" in thanks, "SAFE" in reminder, is_closed] == [not is_sos] * 3
