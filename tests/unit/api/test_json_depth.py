"""The limit on the nesting depth of JSON."""

import json
import random
from typing import Any

import orjson
import pytest

from common.json_depth import DEPTH_LIMIT, is_too_deep


@pytest.fixture
def chance() -> random.Random:
    """A seeded generator, so that every run uses the same values."""
    return random.Random(1)


def tricky(chance: random.Random) -> str:
    """Return a random string of JSON's punctuation."""
    return "".join(chance.choices('[]{}"\\ax,:', k=chance.randrange(13)))


def any_value(chance: random.Random, levels: int = 5) -> Any:
    """Return a random JSON value that is nested at most `levels` deep."""
    count = chance.randrange(6)
    match chance.randrange(5 if levels else 3):
        case 0:
            return chance.choice([None, True, 0, -1.5e300])
        case 1 | 2:
            return tricky(chance)
        case 3:
            return [any_value(chance, levels - 1) for _ in range(count)]
    return {tricky(chance): any_value(chance, levels - 1) for _ in range(count)}


def depth(value: Any) -> int:
    if isinstance(value, dict):
        return 1 + max((depth(part) for part in value.values()), default=0)
    if isinstance(value, list):
        return 1 + max((depth(part) for part in value), default=0)
    return 0


def nested(levels: int, text: str) -> Any:
    """Return `levels` nested lists and objects that have the text in their keys and values."""
    value: Any = text
    for level in range(levels):
        value = {text: value, "b": text} if level % 2 else [text, value, text]
    return value


def test_brackets_in_strings_do_not_count(chance: random.Random) -> None:
    for levels in range(2 * DEPTH_LIMIT):
        for text in ("[\\", "]\\", '\\"', tricky(chance), tricky(chance)):
            value = nested(levels, text)
            assert is_too_deep(orjson.dumps(value)) == (depth(value) > DEPTH_LIMIT), value
            assert is_too_deep(json.dumps(value).encode()) == (depth(value) > DEPTH_LIMIT), value


def test_the_depth_check_agrees_with_the_real_depth_of_random_values(chance: random.Random) -> None:
    found = set()
    for _ in range(1000):
        value = any_value(chance)
        for _ in range(chance.randrange(DEPTH_LIMIT + 1)):
            value = [value]
        found.add(depth(value) > DEPTH_LIMIT)
        assert is_too_deep(json.dumps(value).encode()) == (depth(value) > DEPTH_LIMIT), value
    assert found == {True, False}


def test_one_level_beyond_the_limit_is_too_deep() -> None:
    for levels in (DEPTH_LIMIT, DEPTH_LIMIT + 1):
        for text in (b"[" * levels + b"]" * levels, b'{"a":' * levels + b"1" + b"}" * levels):
            assert is_too_deep(text) == (levels > DEPTH_LIMIT)


def test_invalid_json_raises_no_exception(chance: random.Random) -> None:
    for _ in range(200):
        noise = chance.randbytes(chance.randrange(2 * DEPTH_LIMIT, 1000))
        for text in (noise, tricky(chance).encode() * 50):
            assert is_too_deep(text) in (True, False)
