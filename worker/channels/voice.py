"""The voice channel: a Twilio call reads the message out, and the contact replies by pressing a
key.
"""

from typing import Any
from xml.etree import ElementTree

from common.providers import twilio as twiml_of
from worker.channels import Message, Sent
from worker.channels.twilio import PROVIDER, Account

_RING_S = 40
_WAIT_S = 8
"""How long to wait for a key press after the text."""
_TIMES = 3
"""How many times the message is read out. Three times, because a voicemail greeting can last
through the first two readings. A person can press a key at any time.
"""


class Voice:
    """The client for Twilio's Calls API."""

    def __init__(self, account: Account) -> None:
        """Make voice calls through the Twilio account `account`."""
        self._account = account

    def send(self, message: Message) -> Sent:
        """Start the call. Raises TryAgainError or RefusedError."""
        form: dict[str, Any] = {
            "Twiml": twiml(message, self._account.callback("voice", message)),
            "Timeout": str(_RING_S),
        }
        if (callback := self._account.callback("status", message)) is not None:
            form["StatusCallback"] = callback
            form["StatusCallbackEvent"] = ["initiated", "completed"]
            # Detect answering machines in the background. Synchronous detection would play silence
            # for the first seconds, and people would hang up.
            form |= {"MachineDetection": "Enable", "AsyncAmd": "true"}
            form["AsyncAmdStatusCallback"] = callback
        return Sent(PROVIDER, self._account.make("Calls", message, form))

    def find(self, message: Message) -> Sent | None:
        """Return None, since nothing in Twilio's call list identifies our message.

        Mistaking another call to the same number for this one would lose an alert, whereas a
        duplicate call is harmless.
        """
        return None


def twiml(message: Message, action: str | None) -> str:
    """Build the TwiML that reads the message out. A key press is posted to `action`."""
    response = ElementTree.Element("Response")
    place = response
    if action is not None:
        place = ElementTree.SubElement(
            response,
            "Gather",
            {"action": action, "method": "POST", "numDigits": "1", "timeout": str(_WAIT_S)},
        )
    twiml_of.say(place, message.text, message.language, times=_TIMES)
    return twiml_of.twiml(response)
