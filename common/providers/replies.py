"""The wording of our answers to SMS replies and key presses (see `tasks.note_reply`)."""

import re
from collections.abc import Mapping
from typing import Any

from common.languages import DEFAULT_NAME


def template_of(answer: Mapping[str, Any]) -> str:
    """Return the name of the message template for an answer."""
    name = answer.get("template") or f"reply_{answer['result']}"
    return f"drill_{name}" if answer.get("drill") else str(name)


def filled(body: str, answer: Mapping[str, Any]) -> str:
    """Fill in the template's body, or the version of it that the database has put in the answer.

    Inserted values are not scanned for further placeholders.
    """
    body = answer.get("body", body)
    values = {"from_name": answer.get("from_name") or DEFAULT_NAME, "link": answer.get("link", "")}
    return re.sub(r"\{(from_name|link)\}", lambda found: values[found[1]], body)
