"""Counts the parts (segments) of an SMS. Twilio limits throughput and bills per part."""

from common.providers.gsm import EXTENSION, is_gsm


def parts_of(text: str) -> int:
    """Return the number of SMS parts that `text` needs. A single character outside the GSM alphabet
    switches the whole text to UCS-2, which fits fewer characters in a part.
    """
    if is_gsm(text):
        size, alone, each = len(text) + sum(map(text.count, EXTENSION)), 160, 153
    else:
        size, alone, each = len(text.encode("utf-16-le")) // 2, 70, 67
    return 1 if size <= alone else -(-size // each)
