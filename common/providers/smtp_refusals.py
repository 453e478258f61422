"""Decide whom a mail server's refusal is about, for the workers and for `saferoute check`.

Postfix and Exim refuse a sender only after RCPT TO, with the codes of a missing mailbox. So the
code alone does not decide, and a mailbox counts as dead only if the reply says so.
"""

import re
from dataclasses import dataclass
from enum import Enum, auto

_ENHANCED_CODE = re.compile(r"(?:^|#)([45]\.[0-9]{1,3}\.[0-9]{1,3})(?![.0-9])")
_NAME = re.compile(r"\S+@\S+|\S*\w\.\w\S*")
"""Matches an address, a host or a link. Its words prove nothing, as in sender@relay.example."""
_SENDER_CODES = ("1.7", "1.8")
_MAILBOX_CODES = ("5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1")
_MESSAGE_CODES = ("5.2.", "5.3.4", "5.6.")
_TOO_MUCH_DATA = 552
_DELAY = re.compile(r"gr[ae]y.?list|\brate\b|too (many|quickly|fast)")
_SENDER = re.compile(
    r"sender|mail from|\bfrom.? (address|domain|header|field)|return.path|(send|sending) as\b"
    r"|not (been )?verified|unverified|\b(spf|dkim|dmarc)\b"
)
_ACCESS = re.compile(
    r"relay(?! recipient)|rcpthosts|\bauth\b|authenticat|authori[sz]|\blog.?(in|on)\b"
    r"|client host|\b(helo|ehlo|ip|rbl|dnsbl|ptr|starttls)\b|reverse dns|(black|block).?list|spam"
)
_MAILBOX = re.compile(
    r"no such|no mailbox|unroute?able|null ?mx|reserved domain"
    r"|(unknown|invalid|bad|disabled|inactive) (user|recipient|mailbox|address|account|local)"
    r"|(user|recipient|mailbox|address|account|domain|host)\b.{0,30}"
    r"(unknown|not found|not exist|n't exist|unavailable|disabled|inactive|not local)"
)


class Cause(Enum):
    """The party that a mail server has refused."""

    SENDER = auto()
    """Our sender's address or domain."""
    ACCESS = auto()
    """Our login, our machine, or our right to send to other domains."""
    POLICY = auto()
    """A rule that the reply does not name. It may concern us, or only the recipient's domain."""
    MAILBOX = auto()
    """The recipient's mailbox or domain does not exist."""
    MESSAGE = auto()
    """This e-mail's size or content, or a full mailbox."""
    UNCLEAR = auto()


@dataclass(frozen=True)
class Refusal:
    """A reply of 4xx or 5xx. It keeps no text, because that may contain the recipient's address."""

    code: int
    enhanced: str
    """The status code of RFC 3463, or an empty string."""
    cause: Cause

    @property
    def is_permanent(self) -> bool:
        """Whether the server would give the same reply later."""
        return 500 <= self.code < 600

    def __str__(self) -> str:
        """Return both codes."""
        return f"{self.code} {self.enhanced}".rstrip()


def read(reply: tuple[int, bytes], sender: str) -> Refusal:
    """Classify a reply to RCPT TO, or to a later command."""
    code, text = reply[0], reply[1].decode(errors="replace").lower()
    found = _ENHANCED_CODE.search(text)
    enhanced = found[1] if found else ""
    addresses = set(re.findall(r"[^\s<>()\"':]+@[\w.-]*\w", text.replace("...", " ")))
    words = " ".join(_NAME.sub(" ", text).split())
    return Refusal(code, enhanced, _cause(code, enhanced, words, addresses == {sender.lower()}))


def _cause(code: int, enhanced: str, words: str, names_only_us: bool) -> Cause:
    """Return the first cause that fits. Ours come first, because a retry loses no alert."""
    fits = {
        Cause.UNCLEAR: _DELAY.search(words),
        Cause.SENDER: enhanced[2:] in _SENDER_CODES or _SENDER.search(words) or names_only_us,
        Cause.ACCESS: _ACCESS.search(words),
        Cause.MAILBOX: enhanced in _MAILBOX_CODES or _MAILBOX.search(words),
        Cause.MESSAGE: enhanced.startswith(_MESSAGE_CODES) or code == _TOO_MUCH_DATA,
        Cause.POLICY: enhanced.startswith("5.7.") or "denied" in words,
    }
    return next((cause for cause, is_so in fits.items() if is_so), Cause.UNCLEAR)
