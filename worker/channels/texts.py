"""Renders message templates, which are rows of `core.message_templates`.

Only plain placeholders in braces are replaced. Unlike `str.format`, there is no attribute access,
indexing or conversion, and inserted values are not scanned for further placeholders.
"""

import re
from collections.abc import Iterator, Mapping
from itertools import groupby
from typing import Any

from common.providers import gsm
from worker.channels import phrases, quotes
from worker.channels.sms_parts import parts_of

_NAME = re.compile(r"\{([a-z_]+)\}")
_LINE_OF_ONE = re.compile(r"^[^{}\n]*\{([a-z_]+)\}[^{}\n]*\n", re.MULTILINE)
_LONGEST = 1_000
"""The maximum length of a placeholder's value, in characters. It equals the limit for a walker's
note, so that no note is cut off.
"""


def names(template: str) -> set[str]:
    """Return the names of the template's placeholders."""
    return set(_NAME.findall(template))


def rendered(template: str, parameters: Mapping[str, str]) -> str:
    """Fill in the placeholders. Raises KeyError if a parameter is missing.

    If a line has only one placeholder and its value is empty, the whole line is dropped.
    """
    kept = _LINE_OF_ONE.sub(lambda line: line[0] if parameters[line[1]] else "", template)
    return _NAME.sub(lambda found: parameters[found[1]], kept)


def shown(
    parameters: Mapping[str, Any],
    language: str,
    *,
    is_spoken: bool = False,
    quoted: int = quotes.LENGTH,
) -> dict[str, str]:
    """Convert a message's parameters from SQL to display text, or to speech text if `is_spoken`.

    `position` and `time` are derived with `phrases`, and `note` defaults to empty. Every
    value becomes one line without control characters, because some go into an e-mail's subject.
    Only `quotes` has a line for each author, with about `quoted` characters of words in all.
    """
    found = {"position": phrases.where(parameters, language), "note": ""}
    time = phrases.when(parameters, language, is_spoken=is_spoken)
    if time is not None:
        found["time"] = time
    given = {name: value for name, value in parameters.items() if value is not None}
    lines = {name: _line(str(value)) for name, value in (found | given).items()}
    if parameters.get("quoted_texts"):
        lines["quotes"] = "\n".join(_quotations(parameters, language, quoted))
    return lines | {"note": phrases.dated_note(lines["note"], parameters, language)}


def message(
    template: Mapping[str, str], parameters: Mapping[str, Any], channel: str, language: str
) -> tuple[str, str, str | None]:
    """Return a message's subject and text, and its text for a provider that takes no replies."""
    if "{note}" in template["body"]:
        parameters = {**parameters, "quoted_texts": _beside_the_note(parameters)}
    if channel != "sms":
        values = shown(parameters, language, is_spoken=channel == "voice")
        return rendered(template["subject"], values), rendered(template["body"], values), None
    body = template["body"]
    text, one_way = _sms(body, parameters, language), template.get("one_way_body", body)
    return "", text, text if one_way == body else _sms(one_way, parameters, language)


def _beside_the_note(parameters: Mapping[str, Any]) -> list[Mapping[str, Any]]:
    """Return the texts that an e-mail must quote, although it has her whole note."""
    note = parameters.get("note") or ""
    return [
        each for each in parameters.get("quoted_texts") or [] if not note.startswith(each["words"])
    ]


def _sms(template: str, parameters: Mapping[str, Any], language: str) -> str:
    """Render an SMS in few parts. If it would have too many, it quotes no emoji, and then less."""
    texts = parameters.get("quoted_texts") or []
    plain = [each | {"words": quotes.without_emoji(each["words"])} for each in texts]
    for given, quoted in (texts, quotes.LENGTH), (plain, quotes.LENGTH), (plain, 70), (plain, 40):
        values = shown({**parameters, "quoted_texts": given}, language, quoted=quoted)
        text = rendered(template, values)
        text = gsm.simplified(text, language)
        if parts_of(text) <= _most_parts(text, language):
            break
    return text


def _most_parts(text: str, language: str) -> int:
    if gsm.is_gsm(text):
        return 4
    return 6 if language == "en" else 8


def _quotations(parameters: Mapping[str, Any], language: str, length: int) -> Iterator[str]:
    texts = [each | {"words": _line(each["words"])} for each in parameters["quoted_texts"]]
    share = quotes.share_of([len(each["words"]) for each in texts], length)
    for author, run in groupby(texts, lambda each: each.get("author")):
        own = list(run)
        words = " / ".join(quotes.shortened(each["words"], share) for each in own)
        if quotes.says_something(words):
            name = author and quotes.shortened(_line(author), 60)
            yield phrases.quotation(name, words, own[-1].get("at"), parameters, language)


def _line(text: str) -> str:
    """Replace line breaks, control characters and bidirectional overrides with spaces."""
    text = text[:_LONGEST]
    if not text.isprintable():
        text = "".join(character if character.isprintable() else " " for character in text)
    return " ".join(text.split())
