"""Reads the folders of `languages/`, and checks each against the English one.

docs/how-to/add-a-language.md describes the files.
"""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from common.system import edited_files, listings
from common.system.paths import FILES

FOLDER = FILES / "languages"
DEFAULT_NAME = "Safe Route"
"""In every language, these words stand for the name that `saferoute site name` sets."""
Texts = dict[str, Any]

_TYPES = {str: "a text in quotes", list: "a list", dict: "a table", bool: "true or false"}
_CLOCK = {"{hour}", "{hour_of_12}", "{half}", "{minute}", "{minute:02}"}


class LanguageError(Exception):
    """A language's folder is malformed or incomplete. The message names the file and the key."""


@cache
def read(name: str, folder: Path = FOLDER) -> dict[str, Texts]:
    """Return the file `<name>.toml` of each language by its code, with English first.

    Raise LanguageError if a file lacks the keys, types or placeholders of the English one.
    """
    found: dict[str, Texts] = {}
    others = {path.name for path in listings.inside(folder, "[!._]*") if path.is_dir()} - {"en"}
    for code in ("en", *sorted(others)):
        # The pages choose a language by the first two letters of the browser's locale.
        if not re.fullmatch("[a-z]{2}", code):
            raise LanguageError(f"Rename languages/{code} to a two-letter code, such as it.")
        file = f"{code}/{name}.toml"
        try:
            found[code] = edited_files.read_toml(folder / file)
        except (OSError, ValueError) as error:
            raise LanguageError(f"Cannot read languages/{file}: {error}") from error
        if problem := next(_problems(name, "", found[code], found["en"]), None):
            raise LanguageError(f"languages/{file}: {problem}. See languages/en/{name}.toml.")
    return found


def _problems(name: str, key: str, value: Any, english: Any) -> Iterator[str]:
    """Yield each way in which a value of the file `name` differs in form from the English one."""
    if type(value) is not type(english):
        yield f"{key} must be {_TYPES[type(english)]}"
    elif isinstance(value, dict):
        expected = dict.fromkeys(value, "") if key == "corrections" else english
        for each in expected | value:
            inner = f"{key}.{each}".lstrip(".")
            if each in value and each in expected:
                yield from _problems(name, inner, value[each], expected[each])
            else:
                yield f"the key {inner} is {'unknown' if each in value else 'missing'}"
    elif isinstance(value, list):
        if not all(isinstance(each, str) and each.strip() for each in value):
            yield f"{key} must list only texts that are not empty"
        elif key == "months" and len(value) != 12:
            yield "months must list 12 names"
        elif not value and key.startswith(("yes.anybody", "help.")):
            yield f"{key} is empty"
    elif isinstance(value, str):
        used, needed = _placeholders(name, value), _placeholders(name, english)
        allowed, needed = (_CLOCK, set()) if key.startswith("spoken.") else (needed, needed)
        if english and not value.strip():
            yield f"{key} is empty"
        yield from (f"{key} has the unknown placeholder {each}" for each in sorted(used - allowed))
        yield from (f"{key} lacks the placeholder {each}" for each in sorted(needed - used))


def _placeholders(name: str, text: str) -> set[str]:
    """Return a text's placeholders, and any stray sign that would make its formatting fail."""
    if name != "guidance":
        return set(re.findall(r"\{[^{}]*\}|[{}]", text))
    found = re.findall(r"%(?:\d\$)?s?", text)
    # Number the arguments, so that a translation may reorder them.
    return {f"%{n + 1}$s" for n in range(len(found))} if set(found) == {"%s"} else set(found)
