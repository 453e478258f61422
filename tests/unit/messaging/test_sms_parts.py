"""Tests counting the parts (segments) of an SMS.

See https://www.twilio.com/docs/glossary/what-sms-character-limit.
"""

import pytest

from worker.channels.sms_parts import parts_of


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("", 1),
        ("a" * 160, 1),
        ("a" * 161, 2),
        ("ñ" * 306, 2),
        ("a" * 307, 3),
        ("€" * 80, 1),
        ("€" * 81, 2),
        ("म" * 70, 1),
        ("a" * 70 + "ú", 2),
        ("🆘" * 35, 1),
        ("🆘" * 36, 2),
    ],
)
def test_parts_depend_on_length_and_alphabet(text: str, parts: int) -> None:
    assert parts_of(text) == parts
