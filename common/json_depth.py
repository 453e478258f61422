"""Limit the depth of JSON before it is parsed."""

from itertools import accumulate

DEPTH_LIMIT = 64
"""The maximum nesting depth of JSON."""
_NO_BRACKETS = bytes(set(range(256)) - set(b'[]{}"\\'))
# A translation table for `is_too_deep`. It maps opening brackets to +1 and closing brackets to -1,
# as signed bytes, so that their running sum is the nesting depth.
_STEPS = bytes.maketrans(b"[{]}", b"\1\1\xff\xff")


def is_too_deep(text: bytes) -> bool:
    """Return whether JSON text exceeds the depth limit. The result is undefined for invalid JSON.

    This scans the brackets, which is faster than walking the parsed value: 1.5 ms instead of 2.4 ms
    for 5,000 points, and 2 µs for ten. For comparison, orjson parses 5,000 points in 2.5 ms.
    """
    if len(text) <= 2 * DEPTH_LIMIT:
        return False
    brackets = text.translate(None, _NO_BRACKETS).replace(b'""', b"")
    if b'"' in brackets:  # Some string contains a bracket or an escape, so strip all strings.
        plain = text.replace(b"\\\\", b"").replace(b'\\"', b"").replace(b"\\", b"")
        brackets = b"".join(plain.translate(None, _NO_BRACKETS).split(b'"')[::2])
    if len(brackets) <= 2 * DEPTH_LIMIT:
        return False
    steps = memoryview(brackets.translate(_STEPS)).cast("b")
    return max(accumulate(steps)) > DEPTH_LIMIT
