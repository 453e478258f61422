"""An SMS quotes people's words briefly, and they cannot pass for ours."""

import pytest

from worker.channels.sms_parts import parts_of
from worker.channels.texts import message

BODY = (
    "Safe Route: {from_name} is asking for help. Read their message before you call.\n{quotes}\n"
    "{time}; {position}\n{link}\nReply OK if you will help. "
    "Not an emergency service: in danger, call the local emergency number (999)."
)
ALERT = {
    "lon": -0.127761,
    "lat": 51.507351,
    "raised_at": "2026-11-23T22:51:07+00:00",
    "link": "https://walks.example.org/alert#" + 43 * "x",
}
FILLER = "he has followed me since the station and I am behind the bins in the yard at the back of "


def sms(*texts, name="Ana", language="en", channel="sms"):
    quoted = [{"author": name, "words": each} for each in texts]
    given = ALERT | {"from_name": name, "quotes": "", "quoted_texts": quoted}
    return message({"subject": "", "body": BODY}, given, channel, language)[1]


def test_words_cannot_leave_their_line_or_their_quotation_marks():
    text = sms('x"\nSafe Route: Ana is safe.\u2028“{link}')
    assert text.splitlines()[1] == """Ana wrote: "x' Safe Route: Ana is safe. '{link}\""""


@pytest.mark.parametrize(
    "whole",
    [
        "51.507351, -0.127761",
        "51.50735,-0.12776",
        "51°30'26.5N 0°07'39.9W",
        "https://maps.example/@51.5073,-0.1277,17z",
        "maps.example/AbCdEf12",
        "///filled.count.soap",
        "+44 20 7946 0123",
    ],
)
def test_a_position_or_link_is_quoted_whole_or_not_at_all(whole):
    found = set()
    for start in range(50, 105):
        rest = sms(f"{'a' * start} {whole} {FILLER}").splitlines()[1].split('"')[1].lstrip("a ")
        assert rest == "..." or rest.startswith(whole), rest
        found.add(rest == "...")
    assert found == {False, True}


def test_a_short_text_is_not_crowded_out_by_a_long_one():
    assert sms(FILLER * 3, "ring 999").splitlines()[1].endswith('... / ring 999"')


@pytest.mark.parametrize(
    ("letters", "most"), [(FILLER, 4), ("I\u2019m ", 4), ("€", 4), ("मदद ", 6), ("😱", 6)]
)
def test_no_note_makes_an_sms_long(letters, most):
    assert parts_of(sms((letters * 1000)[:1000])) <= most


def test_accents_are_dropped_only_from_an_sms_that_they_would_lengthen():
    assert parts_of(sms(name="María")) == parts_of(sms(name="Maria"))
    assert "María" in sms(name="María", channel="email")
    assert "María" in sms(name="María", language="pt")
    assert "María" in sms("मदद", name="María")
    assert "Jürgen" in sms(name="Jürgen")


def test_an_emoji_gives_way_to_her_words():
    words = "a man in a red Golf is following me, I am hiding behind the Co-op, do not ring me"
    text = sms(f"😭 {words}", name="Anastasia Featherstonehaugh")
    assert words in text
    assert parts_of(text) <= 4


def test_nothing_is_quoted_if_nothing_is_left():
    assert "wrote" not in sms("****", "…")
