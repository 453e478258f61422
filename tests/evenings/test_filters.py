"""A text loses only what we have recognised as a code, a private link or our own words."""

from random import Random

import pytest

from tests.evenings.family import Family
from tests.life_cycle.walker import CANCEL_CODE, DURESS_CODE

# In these model-written forms, % is a digit, ^ a capital letter, and {} one of her codes.
PLACES = (
    "38.%%%%%%, -77.%%%%%%", "38.{} -77.{}", "48,%%%% 2,%%%%", "38.%%%,-77.%%%", "38.%%, -77.%%",
    "38°54'%%.%%\"N 77°02'%%.%%\"W", "N38 54.%%% W77 02.%%%", "geo:38.%%{},-77.%%%%;u=35",
    "https://maps.example/?q=38.%%%%%%,-77.%%%%%%&z=17", "maps.example/{}/^^%%%%",
    "https://maps.example/place/the-dupont-circle-hotel-washington-dc-usa-1/@38.%%%%%,-77.%%%%%",
    "https://map.example/share#^^^^^^^^^^^^^^^^^^^^^^^^", "87C4WX47+V7", "8FVC{}+22", "{}+6W Delhi",
    "5%%% Park Road", "inside 3%%%% Ventura Blvd, flat 2%%%", "Hauptstraße 12, 1%115 Berlin",
    "मकान ५६७८, दिल्ली ११००२१", "plate ^^%% ^^^", "van 7^^^%%%", "^^^-4%%%", "B-^^ 6%%%",
    'He keeps asking "Are you home alone tonight"', "he said “You have no choice now…”",
    'he says "There is no way out..."', '"Thank you for coming with me" he says', '"Are you home?"',
    "#HeIsStillFollowingMeHome",
)  # fmt: skip
BARE = ("{}", "{}.", "{}?", "HOME {}", "{} I'm fine", "Ok, {}")


def filled(form, chance):
    kinds = {"%": "2345678", "^": "BCDFGHKMPX"}
    text = "".join(chance.choice(kinds.get(each, each)) for each in form)
    return text.replace("{}", chance.choice((CANCEL_CODE, DURESS_CODE)))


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
@pytest.mark.parametrize("form", ["{}", "is it {}"])
def test_nobody_can_find_her_code_by_watching_what_is_removed(server, who, free, form):
    family = Family(server, code=True)
    family.sos()
    person = getattr(family, who)
    family.text(person, "at " + ", ".join(map(str, range(5000, 5000 + free))))
    guesses = (CANCEL_CODE, "5555", DURESS_CODE)
    assert len({"*" in shown(family, person, form.format(each)) for each in guesses}) == 1
