"""Tests the registry of message channels, such as SMS and e-mail."""

from datetime import UTC, datetime

import pytest

from worker.channels import Channels, Message, Sent
from worker.outside.errors import RefusedError

SMS = Message("sms", "+442079460000", "en", "", "Hello", "key", datetime.now(UTC))


class Pigeon:
    def send(self, message: Message) -> Sent:
        return Sent("pigeon", message.idempotency_key)

    def find(self, message: Message) -> Sent | None:
        return None


def test_an_unconfigured_channel_refuses_messages() -> None:
    channels = Channels({"email": Pigeon})
    for call in (channels.send, channels.find):
        with pytest.raises(RefusedError, match="channel not configured"):
            call(SMS)


def test_a_client_is_created_on_first_use_and_reused() -> None:
    made: list[Pigeon] = []

    def pigeon() -> Pigeon:
        made.append(Pigeon())
        return made[-1]

    channels = Channels({"sms": pigeon})
    assert made == []
    assert channels.send(SMS) == Sent("pigeon", "key")
    assert channels.find(SMS) is None
    assert len(made) == 1


def test_repr_hides_the_address_and_the_text() -> None:
    assert "+44" not in repr(SMS)
    assert "Hello" not in repr(SMS)
