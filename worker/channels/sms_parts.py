"""Counts the parts (segments) of an SMS. Twilio limits throughput and bills per part."""

_GSM = frozenset(
    "@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !\"#¤%&'()*+,-./0123456789:;<=>?¡ABCDEFGHIJKLMNOPQRSTUVWXYZ"
    "ÄÖÑÜ§¿abcdefghijklmnopqrstuvwxyzäöñüà"
)
_GSM_TWO = frozenset("\f^{}\\[~]|€")
"""The extension table of GSM 03.38. Each of these characters counts as two."""
_ALPHABET = _GSM | _GSM_TWO


def is_gsm(text: str) -> bool:
    """Return whether the GSM alphabet has every character of `text`."""
    return _ALPHABET.issuperset(text)


def parts_of(text: str) -> int:
    """Return the number of SMS parts that `text` needs. A single character outside the GSM alphabet
    switches the whole text to UCS-2, which fits fewer characters in a part.
    """
    if is_gsm(text):
        size, alone, each = len(text) + sum(map(text.count, _GSM_TWO)), 160, 153
    else:
        size, alone, each = len(text.encode("utf-16-le")) // 2, 70, 67
    return 1 if size <= alone else -(-size // each)
