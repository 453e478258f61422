"""Normalize phone numbers and e-mail addresses.

`core.phone_number` and `core.mailbox` apply the same rules to contacts in SQL. We cannot call them
here, because rate limits count requests by address before the database is queried.
"""

import re
from dataclasses import dataclass
from typing import Literal
from unicodedata import normalize

import phonenumbers
from email_validator import EmailNotValidError, validate_email
from phonenumbers import PhoneMetadata, PhoneNumber, PhoneNumberType

HOW_TO_WRITE_A_NUMBER = "Write a phone number with + and its country, as +44 20 7946 0018."

_LONGEST_PHONE = 60  # characters, including separators
_ZEROS = "０٠۰०০੦૦୦௦౦೦൦๐໐၀០"
"""The digit zero in each writing system that phones may use, such as Arabic or Thai.

In Unicode, the digits 1 to 9 directly follow each zero, so they can be converted to ASCII too.
"""
_PLAIN = {ord(zero) + digit: str(digit) for zero in _ZEROS for digit in range(10)}
_PLAIN |= {ord("＋"): "+", ord("／"): "/"}
_INVISIBLE = r"\u00ad\u061c\u180e\u200b-\u200f\u202a-\u202e\u2060-\u2064\u2066-\u2069\ufeff"
"""Invisible characters that phones include when text is copied."""
_SEPARATORS = re.compile(
    rf"[ \t\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000{_INVISIBLE}"
    r"\-\u058a\u05be\u2010-\u2015\u2043\u2212\u2500\u2e3a\u2e3b\u30fc\ufe58\ufe63\uff0d\uff70"
    r".\u00b7\uff0e()\[\]\uff08\uff09\uff3b\uff3d]"
)
"""Separators between digits: spaces, dashes, dots and brackets."""
_AREA = re.compile(r"\+[0-9/]{2,9}/[0-9]{4,}")
"""Matches a phone number that has a single slash, after its area code.

Numbers with any other slash are rejected, because the slash may separate two phone numbers.
"""
_OBSOLETE_PREFIXES = re.compile(
    r"(?<=^\+52)(1|01|044|045)(?=[2-9][0-9]{9}$)"
    r"|(?<=^\+39)0(?=3(2[07-9]|3[03-9]|4[07-9]|6[068]|70|8[089])[0-9]{7}$)"
)
"""Matches obsolete prefixes that old address books still contain, so that they can be removed: 1,
01, 044 or 045 before a Mexican number, and 0 before an Italian mobile number.
"""

TEXTED = {
    PhoneNumberType.MOBILE,
    PhoneNumberType.FIXED_LINE_OR_MOBILE,
    PhoneNumberType.FIXED_LINE,
    PhoneNumberType.PERSONAL_NUMBER,
    PhoneNumberType.VOIP,
}
"""The types of phone number that we send verification codes to.

Premium-rate numbers are excluded to prevent toll fraud.
"""


@dataclass(frozen=True, slots=True)
class Address:
    """A phone number or e-mail address that receives codes and identifies an account."""

    channel: Literal["sms", "email"]
    text: str
    """E.164, or an e-mail address in lower case."""


def phone(text: str) -> Address | None:
    """Normalize a number to E.164. Return None if it is invalid or lacks a country code."""
    if len(text) > _LONGEST_PHONE:
        return None
    plain = _SEPARATORS.sub("", text.strip(" \t\r\n").translate(_PLAIN))
    # Replace the prefix 00 with +, but not in 0011, Australia's international prefix.
    plain = re.sub(r"^00(?!11)", "+", re.sub(r"^tel:", "", plain, flags=re.I | re.A))
    if _AREA.fullmatch(plain):
        plain = plain.replace("/", "")
    if not re.fullmatch(r"\+[1-9][0-9]+", plain):
        return None
    plain = _OBSOLETE_PREFIXES.sub("", plain)
    try:
        number = phonenumbers.parse(plain)
    except phonenumbers.NumberParseException:
        return None
    country = number.country_code
    assert country is not None  # Parsing without a region succeeds only if there is a country code.
    digits = plain.removeprefix(f"+{country}")
    if re.match("0[1-9]", digits) and not _has_zero(country, digits):
        # Drop the zero after the country code. Many people write "(0)" there by habit, even in
        # countries where national numbers are not dialled with a leading zero.
        number = PhoneNumber(country_code=country, national_number=int(digits))
    if phonenumbers.number_type(number) not in TEXTED:
        return None
    found = phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.E164)
    return Address("sms", found) if 8 <= len(found) <= 16 else None


def _has_zero(country: int, digits: str) -> bool:
    """Return whether the leading zero of `digits` is valid in this country, either as the prefix
    for national calls (the trunk prefix) or as part of the number itself.
    """
    regions = phonenumbers.COUNTRY_CODE_TO_REGION_CODE[country]
    plan = PhoneMetadata.metadata_for_region_or_calling_code(country, regions[0])
    assert plan is not None
    assert plan.general_desc is not None
    dialled, whole = plan.national_prefix_for_parsing, plan.general_desc.national_number_pattern
    return any(
        (dialled and re.match(dialled, digits), whole and re.fullmatch(whole, digits)),
    )


def email(text: str) -> Address | None:
    """Normalize an e-mail address to lower case. Return None if it is invalid.

    Deliverability is not checked. The domain is returned in Unicode (`münchen.example`).
    """
    plain = normalize("NFC", re.sub(f"[{_INVISIBLE}]", "", text)).strip(" \t\r\n\u00a0")
    try:
        found = validate_email(plain, check_deliverability=False)
    except EmailNotValidError:
        return None
    return Address("email", found.normalized.lower())
