"""Renders message templates, which are rows of `core.message_templates`.

Only plain placeholders in braces are replaced. Unlike `str.format`, there is no attribute access,
indexing or conversion, and inserted values are not scanned for further placeholders.
"""

import re
from collections.abc import Mapping
from typing import Any

from worker.channels import phrases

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
    parameters: Mapping[str, Any], language: str, *, is_spoken: bool = False
) -> dict[str, str]:
    """Convert a message's parameters from SQL to display text, or to speech text if `is_spoken`.

    `position` and `time` are derived with `phrases`, and `note` defaults to empty. Every
    value becomes one line without control characters, because some go into an e-mail's subject.
    """
    found = {"position": phrases.where(parameters, language), "note": ""}
    time = phrases.when(parameters, language, is_spoken=is_spoken)
    if time is not None:
        found["time"] = time
    given = {name: value for name, value in parameters.items() if value is not None}
    lines = {name: _line(str(value)) for name, value in (found | given).items()}
    return lines | {"note": phrases.dated_note(lines["note"], parameters, language)}


def _line(text: str) -> str:
    """Replace line breaks, control characters and bidirectional overrides with spaces."""
    text = text[:_LONGEST]
    if not text.isprintable():
        text = "".join(character if character.isprintable() else " " for character in text)
    return " ".join(text.split())
