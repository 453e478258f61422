"""Read the outbox folder, to which a development installation writes its messages."""

import asyncio
import re
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Self, TypedDict

from common.providers.senders import senders
from common.settings import Settings
from ops.shared.errors import OperatorError

_LINK = re.compile(r"https?://\S*[\w/-]")
_CODE = re.compile(r"(?<![\w.,+-])[0-9]{6}\b")
_FILE = re.compile(r"To: ([^\n]*)\n(?:Subject: ([^\n]*)\n)?\n(.*)", re.DOTALL)
_TIMEOUT_S = 30
_CLOCK_TICK_S = 0.01
"""How far the time of a file may lag behind the clock."""


class Message(TypedDict):
    """An SMS, a call or an e-mail that was written to the outbox instead of being sent."""

    id: str
    channel: str
    to: str
    written_at: str
    subject: str | None
    text: str
    code: str | None
    links: list[str]


class Mail:
    """The messages in an outbox folder."""

    def __init__(self, folder: Path) -> None:
        """Read from `folder`, which need not exist yet."""
        self._folder = folder

    @classmethod
    def of(cls, values: Settings) -> Self:
        """Return the installation's outbox. Refuse if the demo's SMS would really be sent."""
        if values.outbox_directory is None:
            raise OperatorError(
                "the demo reads sign-in codes from SAFEROUTE_OUTBOX_DIRECTORY, which is not set: "
                "run `saferoute stack up`"
            )
        if real := [each.provider for each in senders(values, "sms") if each.provider != "outbox"]:
            raise OperatorError(
                f"The demo would send SMS to made-up numbers through {real[0]}. Run it on an "
                "installation without an SMS provider."
            )
        return cls(values.outbox_directory)

    def messages(self, to: str | None = None, since: float = 0) -> Iterator[Message]:
        """Yield the messages that were written after the Unix time `since`, the newest first."""
        files = []
        for path in self._folder.glob("[!.]*-*.txt"):
            with suppress(FileNotFoundError):  # A developer may empty the folder at any time.
                files.append((path.stat().st_mtime, path))
        for written_at, path in sorted(files, reverse=True):
            if written_at < since - _CLOCK_TICK_S:
                return
            with suppress(FileNotFoundError):
                if (message := _read(path, written_at)) and to in (None, message["to"]):
                    yield message

    async def wait(self, address: str, since: float) -> Message:
        """Wait for a message to this address that was written after `since`, and return it.

        Notices about access are skipped, because that of a sign-in may arrive at any moment.
        """
        deadline = time.monotonic() + _TIMEOUT_S
        while time.monotonic() < deadline:
            for message in self.messages(address, since):
                if "/safety" not in message["text"]:
                    return message
            await asyncio.sleep(0.05)
        raise OperatorError(
            f"the demo's message did not arrive in {self._folder}: check with `saferoute status` "
            "that the workers are running"
        )


def _read(path: Path, written_at: float) -> Message | None:
    if not (found := _FILE.fullmatch(path.read_text(errors="replace"))):
        return None
    to, subject, text = found.groups()
    code = _CODE.search(_LINK.sub("", text))
    return Message(
        id=path.stem,
        channel=path.stem.split("-")[1],
        to=to,
        written_at=datetime.fromtimestamp(written_at, UTC).isoformat(),
        subject=subject,
        text=text.strip(),
        code=code[0] if code else None,
        links=_LINK.findall(text),
    )
