"""The one repair of text that arrives from outside.

PostgreSQL cannot store NUL or half an emoji, JSON has no NaN, and some senders do not write UTF-8.
None of that may lose a call for help, a note or a position. A character that cannot be kept becomes
U+FFFD, the replacement character.
"""

import codecs
import json
import math
import re
from typing import Any
from urllib.parse import parse_qsl

import orjson

_REPLACEMENT = "\ufffd"
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")
_UTF8_SEQUENCE = re.compile(rb"[\xc2-\xf4][\x80-\xbf]")
_JSON_START = re.compile(rb"(?:\xef\xbb\xbf|[\xfe\xff\0\s])*+[\[{]")
_LONGEST_INTEGER = 18
"""The digits that always fit into 64 bits, beyond which orjson cannot write an integer."""


def repaired(text: str) -> str:
    """Replace each NUL and each unpaired surrogate."""
    return _UNSTORABLE.sub(_REPLACEMENT, text)


def decoded(data: bytes) -> str:
    """Decode and repair text. Bytes that show no sign of UTF-8 are read as Windows-1252.

    That encoding includes Latin-1, in which a gateway may send "ayúdame".
    """
    try:
        text = data.decode()
    except UnicodeDecodeError:
        text = data.decode("utf-8" if _UTF8_SEQUENCE.search(data) else "cp1252", "replace")
    return repaired(text)


def form_fields(form: bytes) -> list[tuple[str, str]]:
    """Split a form or a query string into its repaired fields."""
    # Latin-1 maps each byte to one character and back.
    fields = parse_qsl(form.decode("latin-1"), keep_blank_values=True, encoding="latin-1")
    return [
        (decoded(name.encode("latin-1")), decoded(value.encode("latin-1")))
        for name, value in fields
    ]


def is_json(data: bytes) -> bool:
    """Return whether the data begin like a JSON object or array, in any encoding."""
    return _JSON_START.match(data) is not None


def parsed_json(data: bytes) -> tuple[Any, bytes]:
    """Parse and repair JSON. Return its value, and its text as PostgreSQL can read it.

    Sound JSON is parsed once, and its text is `data` itself. NaN and infinity become strings, which
    PostgreSQL casts to those numbers. Raises ValueError if the data are not JSON.
    """
    if b"\\u0000" not in data:
        try:
            return orjson.loads(data), data
        except ValueError:
            pass
    try:
        value = _repaired_value(json.loads(_json_text(data), strict=False, parse_int=_integer))
        return value, orjson.dumps(value)
    except RecursionError, orjson.JSONEncodeError:
        raise ValueError("The JSON is nested too deeply.") from None


def _json_text(data: bytes) -> str:
    """Decode JSON, which may be in UTF-16 or UTF-32, have a byte order mark, or end in a NUL."""
    encoding = json.detect_encoding(data)
    if encoding.startswith("utf-8"):
        return decoded(data.removeprefix(codecs.BOM_UTF8).rstrip(b"\0"))
    return data.decode(encoding, "replace").rstrip("\0")


def _integer(digits: str) -> int | float:
    return int(digits) if len(digits) <= _LONGEST_INTEGER else float(digits)


def _repaired_value(value: object) -> object:
    match value:
        case str():
            return repaired(value)
        case dict():
            return {repaired(name): _repaired_value(entry) for name, entry in value.items()}
        case list():
            return [_repaired_value(entry) for entry in value]
        case float() if not math.isfinite(value):
            return str(value)
    return value
