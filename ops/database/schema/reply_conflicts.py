"""Checks that no language's reply phrases can hide a call for help in any language.

`core.reply_meaning` applies the phrases of all languages at once.
"""

import re
from collections.abc import Iterator
from itertools import chain, product
from typing import NamedTuple
from unicodedata import normalize

from common.languages import LanguageError, Texts

_IGNORED = re.compile(
    r"[\u0300-\u036f'`\u2018\u2019\u02bc\u200b-\u200f\u202a-\u202e\u2060-\u2069\ufe0f\ufeff"
    r"\U0001f3fb-\U0001f3ff]"
)
_SYMBOL = re.compile(r"[?\u00bf\u2600-\u27bf\U0001f000-\U0001faff]")
_SEPARATORS = re.compile(r'[\s.,!"\u00a1\u0964\u2013\u2014\u201c\u201d:;()*/_~#&+-]+')
_CRIES = ("help", "own_help")
_ANSWERS = ("yes", "ok", "coming", "home", "arrived", "safe", "no", "cannot")


class _Phrase(NamedTuple):
    words: str
    meaning: str
    sender: str
    language: str
    text: str

    def __str__(self) -> str:
        key = f"{self.meaning}.{self.sender}".rstrip(".")
        return f'"{self.text}" ({key} in languages/{self.language}/replies.toml)'


def phrases(texts: Texts) -> Iterator[tuple[str, str, str]]:
    """Yield the meaning, sender and text of each phrase of a `replies.toml`."""
    for meaning, senders in (texts | {"stop": {"": texts["stop"]}}).items():
        for sender, patterns in senders.items():
            yield from ((meaning, sender, text) for each in patterns for text in _expanded(each))


def _expanded(pattern: str) -> list[str]:
    """Return every choice of the alternatives in brackets, as in "(|at) home"."""
    choices = (part.split("|") for part in re.split(r"[()]", pattern))
    return [" ".join("".join(choice).split()) for choice in product(*choices)]


def words(text: str) -> str:
    """Normalise a text as `core.reply_key` does."""
    text = re.sub(r"([a-z])\1\1+", r"\1", _IGNORED.sub("", normalize("NFKD", text).lower()))
    return _SEPARATORS.sub(" ", _SYMBOL.sub(r" \g<0> ", text) + " ").lstrip()


def check(languages: dict[str, Texts]) -> None:
    """Raise LanguageError if a call for help, or a yes, could be taken for something else."""
    for code, texts in languages.items():
        lists = (each for key in texts.keys() - {"stop"} for each in texts[key].values())
        for pattern in chain(texts["stop"], *lists):
            if re.search(r"[()|]", re.sub(r"\([^()]*\)", "", pattern)):
                raise LanguageError(
                    f'languages/{code}/replies.toml: the brackets of "{pattern}" do not match. '
                    'Write alternatives as in "(|at) home".'
                )
    every = [
        _Phrase(words(text), meaning, sender, code, text)
        for code, texts in languages.items()
        for meaning, sender, text in phrases(texts)
    ]
    if empty := next((each for each in every if not each.words), None):
        raise LanguageError(f"The reply {empty} has no words. Remove it.")
    for phrase, others in _conflicts(every):
        if others:
            raise LanguageError(
                f"The reply {phrase} could be mistaken for {others[0]}. "
                "Remove or lengthen the phrase that you added."
            )


def _conflicts(every: list[_Phrase]) -> Iterator[tuple[_Phrase, list[_Phrase]]]:
    """Yield phrases, each with the other phrases that would hide it, if there are any."""
    harmless = [each for each in every if each.meaning == "harmless"]
    stops = {each.words: [each] for each in every if each.meaning == "stop"}
    others = [each for each in every if each.meaning not in (*_CRIES, "missing")]
    # A cry does not count within a longer phrase, so only a harmless one may contain it.
    calm = [
        each
        for each in others
        if each.sender != "contact" and not any(_contains(each, other) for other in harmless)
    ]
    for each in every:
        if each.meaning in _ANSWERS:
            yield each, stops.get(each.words, [])
        elif each.meaning == "help":
            yield each, [other for other in others if other.words == each.words]
            yield each, [other for other in harmless if _contains(each, other)]
            yield each, [other for other in calm if _contains(other, each)]


def _contains(whole: _Phrase, part: _Phrase) -> bool:
    return f" {part.words}" in f" {whole.words}"
