"""A contact's bad news reaches the others, however it is worded, and whichever page he has open."""

import pytest

from tests.evenings.family import read_by

SEEN = "I saw her pushed into a van"


def close(family):
    family.sos()
    family.page(family.mum, "resolve_by_link")
    family.wait(3)


@pytest.mark.parametrize("is_out", [False, True])
@pytest.mark.parametrize("text", ["Ana NOT SAFE", f"Ana not safe {SEEN}"])
def test_not_safe_after_her_name_reopens_even_during_his_own_walk(family, text, is_out):
    close(family)
    if is_out:
        family.bea.sets_out()
    assert "alerting everybody" in family.text(family.bea, text)
    assert family.page(family.mum)["state"] == "active"


@pytest.mark.parametrize("text", [f"{SEEN} NOT SAFE", "still not safe", "no not safe"])
def test_not_safe_reopens_wherever_it_stands(family, text):
    close(family)
    assert "alerting everybody" in family.text(family.bea, text)
    assert f'Bea wrote: "{text}"' in read_by("Mum", family.wait(0.2))


@pytest.mark.parametrize("text", ["Sorry I gave no answer before", "Good thing I was not there"])
def test_other_short_phrases_reopen_nothing_from_within_a_text(family, text):
    close(family)
    family.text(family.bea, text)
    assert family.page(family.mum)["state"] == "resolved"


def test_whoever_closes_over_unlisted_words_is_sent_them(family):
    family.sos()
    family.text(family.mum, "OK")
    family.text(family.bea, SEEN)
    family.page(family.mum, "resolve_by_link", news=1)
    told = read_by("Mum", family.wait(2))
    assert SEEN in told
    assert "reply NOT SAFE" in told


@pytest.mark.parametrize("is_closed_again", [False, True])
def test_not_safe_on_the_page_of_a_replaced_alert_counts_for_the_new_one(family, is_closed_again):
    close(family)
    [token] = [m.token for m in family.sos() if (m.to, m.channel) == ("Mum", "sms")]
    if is_closed_again:
        family.server.call("api.resolve_by_link", token=token)
    family.page(family.bea, "resume_by_link")
    assert "a contact has" in read_by("Mum", family.wait(0.2))
    assert family.server.call("api.resolve_by_link", token=token, news=1)["state"] == "active"


def test_an_email_quotes_an_objection_and_has_her_message_once(family):
    family.ana.adds_contact()
    family.ana.rpc("raise_sos", message="blue coat")
    assert read_by("Dad", family.wait(0.2), "email").count("blue coat") == 1
    family.text(family.bea, f"NOT SAFE {SEEN}")
    assert SEEN in read_by("Dad", family.wait(0.2), "email")


def test_the_all_clear_does_not_repeat_an_objection_that_was_quoted(family):
    family.sos()
    family.text(family.bea, f"NOT SAFE {SEEN}")
    assert SEEN in read_by("Mum", family.wait(0.5))
    family.page(family.bea, "resolve_by_link")
    told = read_by("Mum", family.wait(2))
    assert "is safe" in told
    assert SEEN not in told


def test_the_page_of_her_next_alert_keeps_the_contacts_words(family):
    close(family)
    family.text(family.bea, "white van AB12 CDE")
    token = family.sos()[0].token
    [kept] = family.server.call("api.alert_by_link", token=token)["contact_messages"]
    assert kept["text"] == "white van AB12 CDE"


def test_each_of_many_short_texts_of_hers_is_quoted(family):
    family.sos()
    texts = ["blue van", "2 men", "going north", "past tesco", "AB12CDE", "im in the back"]
    for text in texts:
        family.text(family.ana, text)
    told = read_by("Mum", family.wait(2))
    assert [text for text in texts if text not in told] == []


def test_words_that_reopen_the_alert_are_quoted_even_if_they_are_a_repeat(family):
    family.sos()
    family.text(family.bea, f"NOT SAFE {SEEN}")
    family.wait(0.5)
    family.page(family.mum, "resolve_by_link")
    family.text(family.bea, f"NOT SAFE {SEEN}")
    assert SEEN in read_by("Mum", family.wait(0.2))


def test_a_page_confirms_his_own_objection_while_it_is_the_newest_news(family):
    family.sos()
    assert not family.page(family.bea, "acknowledge_by_link")["objected_by_you"]
    assert family.page(family.bea, "resume_by_link")["objected_by_you"]
    assert not family.page(family.mum)["objected_by_you"]
    family.page(family.mum, "resolve_by_link", news=2)
    assert family.page(family.mum, "resume_by_link")["objected_by_you"]
    assert not family.page(family.bea)["objected_by_you"]
