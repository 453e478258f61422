"""Read the text files that operators write, whichever editor has saved them."""

import codecs
import re
import tomllib
from pathlib import Path
from typing import Any, Literal

UNDECODED = re.compile("[\udc80-\udcff]+")
"""Matches the bytes that are not UTF-8, in a text that was read with "surrogateescape"."""
_UTF_16_MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)
BYTE_ORDER_MARKS = (codecs.BOM_UTF8, *_UTF_16_MARKS)


def read_text(path: Path, errors: Literal["replace", "surrogateescape"] = "replace") -> str:
    """Return a file's text without byte order marks, and with Unix line ends.

    `errors` says what becomes of bytes that are not UTF-8, which do no harm in a comment.
    """
    data = path.read_bytes()
    if data.startswith(_UTF_16_MARKS):
        text = data.decode("utf-16", "replace")
    else:
        text = data.decode("utf-8", errors)
    # If files were joined, a later line may begin with a mark too.
    return re.sub("(?m)^\ufeff", "", re.sub("\r\n?", "\n", text))


def read_toml(path: Path) -> dict[str, Any]:
    """Parse a TOML file. Raise ValueError if it is invalid, or if a value is not in UTF-8."""
    text = read_text(path, "surrogateescape")
    document = tomllib.loads(text)
    for found in UNDECODED.finditer(text):
        before, after = text[: found.start()], text[found.end() :]
        is_in_comment = tomllib.loads(f"{before}?{after}") == document
        if not is_in_comment:
            line = before.count("\n") + 1
            raise ValueError(f"line {line} is in another encoding: save it as UTF-8")
    return document
