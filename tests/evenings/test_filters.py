"""A text loses only what we have recognised as a code, a private link or our own words."""

import re
from random import Random
from urllib.parse import quote

import pytest

from tests.evenings.family import Family, read_by
from tests.life_cycle.walker import CANCEL_CODE, DURESS_CODE

# In these model-written forms, % is a digit that her codes lack, and ^ a capital letter.
PLACES = (
    "38.%%%%%%, -77.%%%%%%", "38.%%%% -77.%%%%", "48,%%%% 2,%%%%", "38.%%%,-77.%%%",
    "38.%%, -77.%%",
    "38°54'%%.%%\"N 77°02'%%.%%\"W", "N38 54.%%% W77 02.%%%", "geo:38.%%1111,-77.%%%%;u=35",
    "https://maps.example/?q=38.%%%%%%,-77.%%%%%%&z=17", "maps.example/%%%%/^^%%%%",
    "https://maps.example/place/the-dupont-circle-hotel-washington-dc-usa-1/@38.%%%%%,-77.%%%%%",
    "https://map.example/share#^^^^^^^^^^^^^^^^^^^^^^^^", "87C4WX47+V7", "8FVC%%%%+22",
    "%%%%+6W Delhi",
    "5%%% Park Road", "inside 3%%%% Ventura Blvd, flat 2%%%", "Hauptstraße 12, 1%115 Berlin",
    "मकान ५६७८, दिल्ली ११००२१", "plate ^^%% ^^^", "van 7^^^%%%", "^^^-4%%%", "B-^^ 6%%%",
    'He keeps asking "Are you home alone tonight"', "he said “You have no choice now…”",
    'he says "There is no way out..."', '"Thank you for coming with me" he says', '"Are you home?"',
    "#HeIsStillFollowingMeHome",
)  # fmt: skip
BARE = ("{}", "{}.", "{}?", "HOME {}", "{} I'm fine", "Ok, {}")


def filled(form, chance):
    kinds = {"%": "2345678", "^": "BCDFGHKMPX"}
    return "".join(chance.choice(kinds.get(each, each)) for each in form)


def last_words(family, person):
    return family.page(family.bea)["messages" if person is family.ana else "contact_messages"][-1]


@pytest.mark.parametrize("has_code", [False, True])
@pytest.mark.parametrize("seed", range(2))
def test_places_and_speech_arrive_as_written_and_a_code_by_itself_never_does(
    server, seed, has_code
):
    chance, family = Random(seed), Family(server, code=has_code)
    family.sos()
    for form in chance.sample(PLACES, len(PLACES)):
        person = chance.choice((family.ana, family.ana, family.mum))
        text = chance.choice(("{}", "{}", "SOS {}", "I see {} now")).format(filled(form, chance))
        family.text(person, text)
        assert last_words(family, person)["text"] == text
        if has_code and chance.random() < 0.3:
            code = chance.choice((CANCEL_CODE, DURESS_CODE, " ".join(CANCEL_CODE)))
            family.text(person, (bare := chance.choice(BARE)).format(code))
            assert last_words(family, person)["text"] == bare.format("****")


def shown(family, person, text):
    family.text(person, text)
    return last_words(family, person)["text"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"my code is {CANCEL_CODE} just stop it", "my code is **** just stop it"),
        (f"SOS {DURESS_CODE} at 1600 Main St", "SOS **** at 1600 Main St"),
        (f"{CANCEL_CODE} at 38.90{CANCEL_CODE}", f"**** at 38.90{CANCEL_CODE}"),
        (f"its {' '.join(CANCEL_CODE)}", "its ****"),
        (f"code {CANCEL_CODE} 2 men here", "code **** 2 men here"),
        ("कोड ११११ है", "कोड **** है"),
        ("HOME 1357", "HOME ****"),
        ("cancel 1357", "cancel ****"),
        ("Code: 13/57", "Code: ****"),
        ("door code 1357", "door code 1357"),
        (f"its {','.join(CANCEL_CODE)}", "its ****"),
        (f"its {CANCEL_CODE[:2]}/{CANCEL_CODE[2:]}", "its ****"),
        (f"HOME+{CANCEL_CODE}", "HOME+****"),
        (f"HOME {CANCEL_CODE} 2330", "HOME **** 2330"),
        (f"{CANCEL_CODE} 07700 900123", "**** 07700 900123"),
        (f"flat 3,{CANCEL_CODE}", "flat 3,****"),
        ("ring the bar on 020 7946 0999", "ring the bar on 020 7946 0999"),
    ],
)
def test_her_codes_are_removed_and_other_numbers_stay(server, text, expected):
    family = Family(server, code=True)
    family.oversleep()
    assert shown(family, family.ana, text) == expected


def test_without_a_code_a_number_by_itself_is_shown(family):
    family.sos()
    assert shown(family, family.ana, "1420") == "1420"


def test_neither_her_contacts_nor_her_positions_spend_her_comparisons(server):
    family = Family(server, code=True)
    family.sos()
    for n in range(5000, 5010):
        family.text(family.mum, f"try {n} Park Road")
        family.text(family.ana, f"38.90{n}, -77.03{n} https://maps.example/{n}")
    assert shown(family, family.ana, f"my code is {CANCEL_CODE}") == "my code is ****"


@pytest.mark.parametrize(("who", "free"), [("mum", 0), ("ana", 8)])
@pytest.mark.parametrize("form", ["{}", "is it {}", "38.{}"])
def test_nobody_can_find_her_code_by_watching_what_is_removed(server, who, free, form):
    family = Family(server, code=True)
    family.sos()
    person = getattr(family, who)
    family.text(person, "at " + ", ".join(map(str, range(5000, 5000 + free))))
    for n in range(3 * free):
        family.text(person, f"38.{6000 + n}")
    guesses = (CANCEL_CODE, "5555", DURESS_CODE)
    assert len({"*" in shown(family, person, form.format(each)) for each in guesses}) == 1


NEIGHBOURS = (
    "HOME", "ok", "call me on", "flat", "van", "2330", "23:30", "07700 900123", "+447700900123",
    "38.90722,-77.03687", "3", "12", "90210", "5/1/2027", "87C4WX47+V7",
)  # fmt: skip
SIGNS = (" ", " ", ",", ", ", ".", "-", "+", "/", ":", "#", "\n", " (", "!", "x")


def write(family, way, text):
    """Let her write through one of her three ways, and return what the page shows of it."""
    if way == "note":
        family.ana.rpc("set_walk_note", journey_id=family.ana.walks[-1], note=text)
    elif way == "sos":
        family.ana.rpc("raise_sos", message=text)
    else:
        family.text(family.ana, text)
    page = family.page(family.bea)
    return page["walk_note"] if way == "note" else page["messages"][-1]["text"]


def write_line(family, way, text):
    """Return only the last line of what is shown, because the page joins her notes."""
    return write(family, way, text).splitlines()[-1]


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
@pytest.mark.parametrize("seed", range(16))
def test_either_code_is_found_among_other_numbers_signs_and_words(server, way, seed):
    chance, family = Random(f"{way} {seed}"), Family(server, code=True)
    family.ana.sets_out(locked=True, minutes=30)
    family.sos()
    code = (CANCEL_CODE, DURESS_CODE)[seed % 2]
    pieces = chance.sample(NEIGHBOURS, chance.randint(1, 3)) + ["{0}"] * chance.randint(1, 2)
    chance.shuffle(pieces)
    form = pieces[0] + "".join(chance.choice(SIGNS) + each for each in pieces[1:])
    assert write(family, way, form.format(code)) == form.format("****")
    news = read_by("Mum", family.wait(1.2))
    assert code not in news.replace("#", " ").split()
    assert ("forced" in news) == (code == DURESS_CODE)


def alarmed_family(server):
    """Return a family during an SOS. Her cancel code is 4711, and her duress code 9035."""
    family = Family(server, code=True)
    family.ana.sets_out(locked=True, minutes=30)
    family.sos()
    change_codes(family, CANCEL_CODE, cancel_code="4711", duress_code="9035")
    return family


def change_codes(family, current_code, **codes):
    assert family.ana.rpc("set_alert_settings", current_code=current_code, **codes)["has_code"]


def keycaps(digits):
    return "".join(f"{each}\ufe0f\u20e3" for each in digits)


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
@pytest.mark.parametrize("seed", range(16))
def test_either_code_is_found_in_groups_beside_other_numbers(server, way, seed):
    chance, family = Random(f"groups {way} {seed}"), alarmed_family(server)
    code = ("4711", "9035")[seed % 2]
    groups = chance.choice(([code[:2], code[2:]], list(code), list(map(keycaps, code))))
    written = chance.choice((" ", " ", "  ", ", ", "-", " - ", "\n", "\u00a0")).join(groups)
    pieces = [*chance.sample((*NEIGHBOURS, "10 mins", "5 min"), chance.randint(1, 3)), "{}"]
    chance.shuffle(pieces)
    form = pieces[0] + "".join(chance.choice((" ", " ", ", ", "\n")) + each for each in pieces[1:])
    assert write(family, way, form.format(written)) == form.format("****")
    assert ("forced" in read_by("Mum", family.wait(1.2))) == (code == "9035")


@pytest.mark.parametrize("code", ["4711", "9035"])
@pytest.mark.parametrize(
    "form",
    [
        "ok <{} {}> 10 mins", "im ok <{} {}> 5 min", "ok <{} {}> 23:15", "23:15 <{} {}>",
        "+44 7700 900123 <{} {}>", "06 12 34 56 78 <{} {}>", "its <{}  {}>", "its <{}, {}>",
        "its <{}:{}>", "its <{keycaps}> ok", "bus 12 <{} {}> 10 15 min",
        "ring 06 {} {} 22 33", "ring +33 6 12 34 {} {}", "at 51.{}, {}.23", "at {}.{}, 8.54",
        "at N{} {}.234 E8 32.100",
    ],
)  # fmt: skip
def test_groups_are_a_code_unless_they_belong_to_a_phone_number_or_position(server, form, code):
    family = alarmed_family(server)
    text = form.format(code[:2], code[2:], keycaps=keycaps(code))
    assert shown(family, family.ana, re.sub("[<>]", "", text)) == re.sub("<.*>", "****", text)
    assert ("forced" in read_by("Mum", family.wait(1.2))) == (code == "9035" and "<" in form)


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
def test_a_repeated_number_counts_once(server, way):
    family = alarmed_family(server)
    for n in range(13):
        write(family, way, f"taxi 8842 flat 1204 at 38.90722,-77.03687 in 10 15 or 20 25 help {n}")
    assert write_line(family, way, "it is 4711") == "it is ****"
    assert write_line(family, way, "it is 47 11") == "it is ****"
    assert write_line(family, way, "flat 3,4711") == "flat 3,****"


def test_groups_have_a_limit_of_their_own(server):
    family = alarmed_family(server)
    for n in range(24):
        family.text(family.ana, f"bus 50 {10 + n}")
    assert shown(family, family.ana, "it is 47 11") == "it is 47 11"
    assert shown(family, family.ana, "it is 4711") == "it is ****"


def test_a_code_that_was_hidden_before_cannot_be_found_past_the_limit(server):
    family = alarmed_family(server)
    family.text(family.ana, "4711 at " + ", ".join(map(str, range(5000, 5008))))
    assert shown(family, family.ana, "is it 4711") == "is it 4711"


def compared_digests(family):
    query = "select sum(cardinality(compared_digests)) from core.alert_settings"
    return family.server.run(query)[0]


def test_new_codes_erase_the_compared_numbers_but_allow_no_more_guesses(server):
    family = alarmed_family(server)
    family.text(family.ana, "at " + " or ".join(map(str, range(5000, 5008))))
    assert compared_digests(family) == 8
    change_codes(family, "9035", cancel_code="6000")
    assert compared_digests(family) == 0
    assert shown(family, family.ana, "is it 4711") == "is it 4711"


def test_the_compared_numbers_are_erased_after_their_day(server):
    family = Family(server, code=True)
    family.text(family.ana, "taxi 8842")
    for hours, kept in ((0, 1), (24, 0)):
        server.now += 3600 * hours
        server.run("select ops.expire(10, 'compared_numbers')")
        assert compared_digests(family) == kept


def test_a_reset_of_her_codes_erases_the_compared_numbers(server):
    family = Family(server, code=True)
    family.text(family.ana, "taxi 8842")
    assert compared_digests(family) == 1
    family.ana.rpc("start_code_reset")
    server.run("select core.reset_due_codes(now() + interval '25 hours', 10)")
    assert compared_digests(family) == 0


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
@pytest.mark.parametrize("gap", ["\n", "\r\n", " ", "\r\n    ", "\n> ", "=\r\n", "\u200b"])
def test_a_private_link_is_removed_wherever_it_is_split(family, way, gap):
    family.ana.sets_out(locked=True, minutes=30)
    token = next(m.token for m in family.sos() if m.to == "Mum")
    for at in (1, 19, 20, 30, 42):
        link = f"https://walk.example/alert#{token[:at]}{gap}{token[at:]}"
        assert write_line(family, way, f"see {link} knife {at}") == f"see … knife {at}"


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
def test_the_duress_code_warns_when_nothing_is_hidden_any_more(server, way):
    family = Family(server, code=True)
    family.ana.sets_out(locked=True, minutes=30)
    family.sos()
    family.text(family.ana, "at " + ", ".join(map(str, range(5000, 5008))))
    write(family, way, f"it is {DURESS_CODE}")
    assert "forced" in read_by("Mum", family.wait(0.2))


@pytest.mark.parametrize("way", ["sms", "sos", "note"])
def test_a_private_link_is_removed_in_any_form(family, way):
    family.ana.sets_out(locked=True, minutes=30)
    token = next(m.token for m in family.sos() if m.to == "Mum")
    link = f"https://walk.example/alert#{token}"
    for n, written in enumerate((
        f"link:{token}",
        f"https://mail.example/?url={quote(link, safe='')}&data=05",
        f"https://mail.example/?u=https-3A__walk.example_alert-23{token}&d=Dw",
        f"{link[:-35]} {link[-35:]}",
        f"{token[:9]}\n{token[9:30]}\n{token[30:]}",
    )):  # fmt: skip
        text = write(family, way, f"see {written} he has a knife {n}")
        assert text.endswith(f" he has a knife {n}")
        assert token[10:30] not in text
        assert token[-10:] not in text
