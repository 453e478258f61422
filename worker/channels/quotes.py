"""Shortens people's words for a message that passes them on."""

import re

LENGTH = 100
"""A message quotes about this many characters, of all its texts together."""
_SHORTEST = 20
_QUOTATION_MARK = re.compile(r'["\u00ab\u00bb\u2018-\u201f\u2033\uff02]')
_EMOJI = re.compile("[\u200d\u2600-\u27bf\ufe0f\U0001f000-\U0001faff]")
# Half a link, a coordinate or a phone number would lead somewhere else.
_WHOLE = re.compile(r"\S*\w[./]+\w\S*[a-z]\S*|[-+]?\d(?:[-+\d.,;/ '°\u2032NSEW]*[\dNSEW])?\S?")


def shortened(words: str, length: int) -> str:
    """Return the start of one line of words, without any mark that could end the quotation."""
    words = _QUOTATION_MARK.sub("'", words)
    if len(words) <= length:
        return words
    end = words.rfind(" ", length - _SHORTEST, length + 1)
    end = length if end < 0 else end
    for whole in reversed(list(_WHOLE.finditer(words))):
        if whole.start() < end < whole.end():
            end = whole.start()
    return words[:end].rstrip() + "..."


def share_of(lengths: list[int], total: int) -> int:
    """Return how much of `total` each text may use. A short one leaves its rest to the others."""
    share = 0
    for done, length in enumerate(sorted(lengths)):
        share = total // (len(lengths) - done)
        if length > share:
            break
        total -= length
    return max(share, _SHORTEST)


def without_emoji(words: str) -> str:
    """Drop the pictures, for which a whole SMS needs Unicode, unless they are all that there is."""
    plain = _EMOJI.sub("", words)
    return plain if says_something(plain) else words


def says_something(words: str) -> bool:
    """Return whether anything is left beside the marks of what was cut or hidden."""
    return bool(words.strip(" ./'*\u2026"))
