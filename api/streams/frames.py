"""Parse the text frames that clients send."""

from typing import Any, NamedTuple

from api.streams import codes
from api.streams.codes import ClosedError
from common.json_depth import is_too_deep
from common.repair import parsed_json


class Frame(NamedTuple):
    """A client's frame."""

    fields: dict[str, Any]
    is_too_deep: bool


def parsed_frame(text: bytes) -> Frame:
    """Parse and repair a frame. Raises ClosedError if it is not a JSON object."""
    try:
        fields, repaired = parsed_json(text)
    except ValueError:
        raise ClosedError(codes.BAD_FRAME if _is_utf8(text) else codes.NOT_TEXT) from None
    if not isinstance(fields, dict):
        raise ClosedError(codes.BAD_FRAME)
    # The protocol demands UTF-8, but we would rather repair a frame than lose its positions.
    if repaired is not text and "points" not in fields and not _is_utf8(text):
        raise ClosedError(codes.NOT_TEXT)
    # A typed client writes null for the fields that it does not use.
    used = {name: value for name, value in fields.items() if value is not None}
    return Frame(used or fields, is_too_deep(repaired))


def _is_utf8(text: bytes) -> bool:
    try:
        text.decode()
    except UnicodeDecodeError:
        return False
    return True
