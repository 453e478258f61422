"""What people write during an alert is on the contacts' page, without secrets or our own words."""

import re
from urllib.parse import quote

import pytest

from tests.evenings.family import Family, read_by
from tests.life_cycle.walker import CANCEL_CODE


def words(family, field="messages", **which):
    return [each["text"] for each in family.page(family.bea, **which)[field]]


def test_an_apology_ends_nothing_and_the_others_can_read_it(family):
    family.oversleep()
    assert "can read" in family.text(family.mum, "Sorry, asleep. She called")
    page = family.page(family.bea)
    [message] = page["contact_messages"]
    assert (message["name"], message["text"]) == ("Mum", "Sorry, asleep. She called")
    assert (page["ended_at"], page["messages"]) == (None, [])
    [own] = family.page(family.mum)["contact_messages"]
    assert (own["name"], own["is_yours"]) == (None, True), "she never reads what Ana calls her"


@pytest.mark.parametrize("text", ["Sorry, I'm fine", "False alarm"])
def test_her_good_words_are_shown_and_are_no_bad_news(family, text):
    family.oversleep()
    assert "can read" in family.text(family.ana, text)
    assert not read_by("Mum", family.wait(2))
    assert words(family) == [text]


def pause(family):
    family.sos()
    family.text(family.mum, "OK")
    family.wait(3)


def close(family):
    family.sos()
    family.page(family.mum, "resolve_by_link")
    family.wait(3)


@pytest.mark.parametrize("before", [pause, close])
@pytest.mark.parametrize(
    ("who", "other", "text"),
    [
        ("mum", "Bea", "Flat tyre, I won't get there"),
        ("bea", "Mum", "She just rang me screaming"),
        ("bea", "Mum", "Sorry I can't go, a man has her phone"),
    ],
)
def test_a_contacts_words_are_quoted_to_the_others(family, before, who, other, text):
    before(family)
    family.text(getattr(family, who), text)
    [news] = family.wait(20)
    assert (news.to, news.channel, news.template) == (other, "sms", "contact_wrote")
    assert f'\n{who.title()} wrote: "{text}"\n' in news.text
    page = family.server.call("api.alert_by_link", token=news.token)
    assert page["contact_messages"][-1]["text"] == text


@pytest.mark.parametrize("before", [pause, close])
@pytest.mark.parametrize("text", ["Thanks", "ok thanks", "No", "I can't", "Liked “Safe Route: …”"])
def test_listed_words_and_reactions_wake_nobody(family, before, text):
    before(family)
    family.text(family.bea, text)
    assert not family.wait(3)


def test_many_words_make_one_message_a_minute_and_thanks_for_it_promise_nothing(family):
    pause(family)
    news = []
    for n in range(8):
        family.text(family.mum, f"passing house {n}")
        news += family.wait(0.25)
    assert [round(m.at - news[0].at) // 60 for m in news + family.wait(5)] == [0, 1, 2]
    assert "NOT count on you" in family.text(family.bea, "OK")


@pytest.mark.parametrize(("way", "told"), [("sms", {"Mum"}), ("page", set())])
def test_words_from_just_before_the_pause_are_told_unless_the_helper_saw_them(family, way, told):
    family.sos()
    family.text(family.bea, "She just rang me screaming")
    if way == "sms":
        family.text(family.mum, "OK")
    else:
        family.page(family.mum, "acknowledge_by_link")
    assert {m.to for m in family.wait(3) if m.template == "contact_wrote"} == told


@pytest.mark.parametrize("before", [pause, close])
@pytest.mark.parametrize("for_good", [False, True])
def test_a_lost_message_about_words_is_sent_again(family, before, for_good):
    before(family)
    family.evening.provider.loses(for_good=for_good)
    family.text(family.mum, "Her bag is on the bench")
    assert [m.template for m in family.wait(10)] == ["contact_wrote"]


def test_texts_are_limited_and_our_answer_stays_true(family):
    family.oversleep()
    for person, field, most in (
        (family.mum, "contact_messages", 30),
        (family.ana, "messages", 100),
    ):
        answers = [family.text(person, f"{n} {'z' * 1100}") for n in range(most + 1)]
        assert ["can read" in each for each in answers] == [True] * most + [False]
        assert [len(each) for each in words(family, field)] == [1000] * most
    assert "can read" in family.text(family.bea, "I have her keys")


def test_a_contacts_words_are_kept_from_her_phone_and_erased_with_the_alert(family):
    family.sos()
    family.text(family.mum, "I've called the police")
    count = "select count(*) from core.{} where content::text ~ 'police'".format
    assert family.server.run(count("alert_events")) == (1,)
    assert family.server.run(count("shown_alert_events")) == (0,)
    family.page(family.mum, "resolve_by_link")
    family.server.run("select core.expire_alerts(array_agg(a), 'infinity') from core.alerts as a")
    assert family.server.run(count("alert_events")) == (0,)


@pytest.mark.parametrize(
    "form", ["Liked “{}”", "{}\nwhat is this", "👍 to \u2018{}\u2019", 'Loved "{:.60}…"']
)
def test_our_own_words_and_links_are_neither_obeyed_nor_shown(family, form):
    ours = [family.oversleep(10.5)[-1].text, family.text(family.ana, "hm")]
    for text in ours:
        family.text(family.ana, form.format(text))
    assert not read_by("Mum", family.wait(1))
    alarm = read_by("Mum", family.wait(3))
    family.text(family.mum, form.format(alarm))
    family.text(family.mum, f"look {alarm.splitlines()[3]}")
    shown = words(family) + words(family, "contact_messages")
    assert len(shown) == 4
    assert max(map(len, shown)) < 20, shown
    assert family.page(family.bea)["state"] == "active"


def test_a_link_that_a_mail_gateway_has_encoded_is_not_shown(family):
    [link] = re.findall(r"\S+/alert#\S+", read_by("Mum", family.oversleep()))
    wrapped = f"https://links.example/?url={quote(link, safe='')}"
    for changed in (link.replace("#", "%23"), wrapped, quote(wrapped, safe=":/?=")):
        family.text(family.mum, f"look {changed}")
    assert set(words(family, "contact_messages")) == {"look …"}


@pytest.mark.parametrize("form", ["Liked “{}”", 'Liked "{}"', "{}"])
@pytest.mark.parametrize("before", [pause, close])
def test_words_that_we_have_quoted_do_not_become_the_readers_own(family, before, form):
    before(family)
    family.text(family.mum, "I can't find her")
    family.text(family.mum, "OK")
    family.wait(2)
    family.text(family.mum, "She is NOT SAFE with him I think, call the police maybe")
    family.wait(2)
    for ours in family.bea.thread():
        family.text(family.bea, form.format(ours.text))
    shown = [m["text"] for m in family.page(family.bea)["contact_messages"] if m["is_yours"]]
    assert max(map(len, shown)) < 20, shown


def test_each_text_is_quoted_once_and_without_her_code(server):
    family = Family(server, code=True)
    family.sos(by="tracker")
    for text, quoted in ("blue van", "blue van"), (f"he wants {CANCEL_CODE}", "he wants ****"):
        family.text(family.ana, text)
        [sms] = (m.text for m in family.wait(1.1) if (m.to, m.template) == ("Bea", "wrote"))
        assert sms.splitlines()[1] == f'Ana wrote: "{quoted}"'


def test_a_cry_beside_our_quoted_words_is_heard(family):
    family.text(family.ana, f"“{family.oversleep(10.5)[-1].text}” no, help")
    assert "is asking for help" in read_by("Mum", family.wait(1))


@pytest.mark.parametrize(
    "form", ["Liked “{}”", "„{}“ gefällt mir", "A aimé « {:.30}… »", "👍 “{}”"]
)
def test_a_reaction_at_her_door_wakes_nobody(family, form):
    family.ana.sets_out(minutes=10)
    family.ana.ahead, family.ana.last_fix_at = [-30 + 0j], -30 + 0j
    asked = next(m for _ in range(40) for m in family.wait(0.5) if m.template == "are_you_home")
    family.text(family.ana, form.format(asked.text))
    assert "has not arrived" not in read_by("Mum", family.wait(30))


def test_words_that_fit_two_alarms_are_shown_only_once_they_have_a_name(family):
    family.bea.invite(family.mum, has_accepted=True)
    family.bea.presses_sos()
    family.oversleep()
    assert "SAFE and the name" in family.text(family.mum, "she just rang me")
    assert "Send it again" in family.text(family.mum, "Ana")
    assert "can read" in family.text(family.mum, "Ana just rang me")
    assert words(family, "contact_messages") == ["Ana just rang me"]
    assert family.page(family.mum, about="Bea")["contact_messages"] == []
    family.text(family.mum, "Ana and Bea left together")
    assert "alarm is closed" in family.text(family.mum, "SAFE Ana")
    family.text(family.mum, "Ana has lost sight of Bea")
    assert len(family.page(family.mum, about="Bea")["contact_messages"]) == 2


def test_her_words_during_a_silent_alarm_are_shown_and_not_answered(family):
    family.sos(silent=True)
    assert family.text(family.ana, "I'm fine") == ""
    assert words(family)[-1] == "I'm fine"


def test_words_that_she_repeats_after_others_are_news_again(family):
    family.oversleep()
    texts = ["he is outside", "he has gone", "he is outside"]
    for text in (*texts, texts[-1]):
        family.text(family.ana, text)
    assert (words(family), family.page(family.bea)["news"]) == (texts, 4)
