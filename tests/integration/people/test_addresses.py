"""Tests that sign-up (Python) and contacts (SQL) parse numbers and e-mail addresses alike."""

import random
from collections.abc import Iterator

import phonenumbers
import psycopg
import pytest
from phonenumbers import PhoneMetadata, PhoneNumberFormat

from api.endpoints.accounts import addresses
from ops import numbering

NO_TRUNK = {"1", "57"}
"""Country calling codes for which the test never inserts a national prefix after the code, because
nobody writes numbers that way there. In Colombia, the prefix would select a carrier.
"""
SPACES = [" ", "\u00a0", "\u202f", "\u2009", "-", "–", "‑", "−", ".", ""]
DIGITS = ["0123456789", "０１２３４５６７８９", "٠١٢٣٤٥٦٧٨٩", "۰۱۲۳۴۵۶۷۸۹", "०१२३४५६७८९"]


def examples() -> Iterator[tuple[str, str]]:
    """Yield example numbers of all regions in E.164, each with its national prefix."""
    for region in sorted(phonenumbers.SUPPORTED_REGIONS):
        plan = PhoneMetadata.metadata_for_region(region)
        for kind in sorted(addresses.TEXTED):
            number = phonenumbers.example_number_for_type(region, kind)
            if plan and number:
                yield (
                    phonenumbers.format_number(number, PhoneNumberFormat.E164),
                    plan.national_prefix or "",
                )


def written(number: str, trunk: str, chance: random.Random) -> str:
    """Format the number as a person might type it or a phone might copy it."""
    parsed = phonenumbers.parse(number)
    code, national = str(parsed.country_code), phonenumbers.national_significant_number(parsed)
    space = chance.choice(SPACES)
    cut = chance.randint(2, 3)
    text = chance.choice(["+", "00", "+ ", "＋"]) + code + space
    if trunk and code not in NO_TRUNK and chance.random() < 0.5:
        text += f"({trunk})" if chance.random() < 0.7 else trunk
    text += national[:cut] + space + national[cut:]
    text = text.translate(dict(zip(map(ord, DIGITS[0]), chance.choice(DIGITS), strict=True)))
    return chance.choice(["{}", "\u202a{}\u202c", "\u2068{}\u2069", "tel:{}", " {}\n"]).format(text)


def in_sql(db: psycopg.Connection, function: str, texts: list[str]) -> list[str | None]:
    statement = (
        f"select core.{function}(t) from unnest(%s::text[]) with ordinality u (t, n) order by n"
    )
    return [found for (found,) in db.execute(statement, [texts]).fetchall()]


def signed_up(text: str) -> str | None:
    found = addresses.phone(text)
    return found and found.text


def test_every_notation_of_a_phone_number_is_parsed_to_the_same_number(
    shared_db: psycopg.Connection,
) -> None:
    chance = random.Random(7)
    numbers = [(number, written(number, trunk, chance)) for number, trunk in examples()]
    assert len(numbers) > 500
    found = in_sql(shared_db, "phone_number", [text for _, text in numbers])
    wrong = [
        (right, text, got)
        for (right, text), got in zip(numbers, found, strict=True)
        if got != right
    ]
    assert wrong == []
    wrong = [(right, text, signed_up(text)) for right, text in numbers if signed_up(text) != right]
    assert wrong == []


def test_python_and_sql_parse_malformed_numbers_alike(shared_db: psycopg.Connection) -> None:
    """Fuzz with missing, doubled and changed digits, and with every kind of separator."""
    chance = random.Random(11)
    texts = []
    for number, trunk in examples():
        for _ in range(4):
            digits = list(number[1:])
            at = chance.randrange(len(digits))
            digits[at : at + 1] = chance.choice(
                ["", digits[at] * 2, chance.choice("0123456789"), trunk]
            )
            texts.append("+" + "".join(digits))
    texts += [f"+4420{chr(code)}79460018" for code in (*range(1, 0x3100), *range(0xF900, 0x10000))]
    for text, found in zip(texts, in_sql(shared_db, "phone_number", texts), strict=True):
        at_sign_up = signed_up(text)
        if at_sign_up:
            assert found == at_sign_up, text
        elif found:
            # Contacts may have numbers to which we send no codes, such as premium-rate numbers.
            assert phonenumbers.number_type(phonenumbers.parse(found)) not in addresses.TEXTED, text


def test_the_numbering_plans_in_sql_match_the_phonenumbers_library(
    shared_db: psycopg.Connection,
) -> None:
    kept = numbering.FILE.read_text()
    assert kept == numbering.renewed(kept), "run `make generate`"
    codes = [str(code) for code in phonenumbers.COUNTRY_CODE_TO_REGION_CODE]
    assert in_sql(shared_db, "calling_code", [f"+{code}0000000000" for code in codes]) == codes


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Anna+walks@Example.COM", "anna+walks@example.com"),
        ("jörg@example.org", "jörg@example.org"),
        ("JO\u0308RG@example.org", "jörg@example.org"),
        ("joerg@münchen.example", "joerg@münchen.example"),
        ("joerg@MÜNCHEN.example", "joerg@münchen.example"),
        ("joerg@xn--mnchen-3ya.example", "joerg@münchen.example"),
        ("joerg@XN--MNCHEN-3YA.example", "joerg@münchen.example"),
        ("a@xn--strae-oqa.de", "a@straße.de"),
        ("मोहन@xn--r2bi6d.xn--h2brj9c", "मोहन@मेल.भारत"),
        ("a@xn--fiqs8s.xn--fiqs8s", "a@中国.中国"),
        ("\u202aanna@example.com\u202c ", "anna@example.com"),
        ("anna@mail。example", "anna@mail.example"),
        ("anna", None),
        ("@example.com", None),
        ("anna@", None),
        ("anna@example", None),
        ("a@b@example.com", None),
        ("anna@example..com", None),
        ("anna@-example.com", None),
        ("anna.@example.com", None),
        ("an na@example.com", None),
        ("Anna <anna@example.com>", None),
        ("anna@1.2.3.4", None),
        ("anna@☃.example", None),
        ("anna@xn--a.example", None),
        ("anna@xn--99999999999.example", None),
        ("anna@ex_ample.org", None),
        ("anna@example.com\r\nBcc: x@example.com", None),
        ("x" * 300 + "@example.com", None),
        ("", None),
    ],
)
def test_python_and_sql_parse_email_addresses_alike(
    shared_db: psycopg.Connection, text: str, expected: str | None
) -> None:
    found = addresses.email(text)
    assert (found and found.text) == expected
    assert in_sql(shared_db, "mailbox", [text]) == [expected]
