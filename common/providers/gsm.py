"""The GSM 03.38 alphabet. One character outside it more than doubles the parts of an SMS."""

from unicodedata import combining, normalize

from common import languages

_BASIC = frozenset(
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZ"
    "ÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
EXTENSION = frozenset("\f^{}\\[~]|€")
"""Each of these characters counts as two."""
_ALPHABET = _BASIC | EXTENSION
_LOOKALIKES = str.maketrans(
    "\u2018\u2019\u201a\u02bc`\u00b4\u201c\u201d\u201e\u2010\u2013\u2014\u0141\u0142\u0131",
    "''''''\"\"\"---Lli",
)


def is_gsm(text: str) -> bool:
    """Return whether the GSM alphabet has every character of `text`."""
    return _ALPHABET.issuperset(text)


def simplified(text: str, language: str) -> str:
    """Replace accents and typographic signs if the whole SMS then fits the alphabet.

    A language that needs Unicode anyway keeps them.
    """
    settings = languages.read("language")
    if is_gsm(text) or not settings.get(language, settings["en"])["is_gsm"]:
        return text
    plain = "".join(map(_plain, normalize("NFC", text).translate(_LOOKALIKES)))
    return plain if is_gsm(plain) else text


def _plain(character: str) -> str:
    if character in _ALPHABET:
        return character
    return "".join(each for each in normalize("NFKD", character) if not combining(each))
