"""Runs Debian's Kannel with its fake SMS centre, and plays the phones that are connected to it."""

import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import TextIO
from urllib.parse import quote_plus, unquote_to_bytes

from tests.support.ports import free_port
from tests.support.waiting import MAX_WAIT_S, wait_for

USER, PASSWORD, SENDER = "saferoute", "the-password-of-the-test", "+447700900000"
_CONFIGURATION = """
group = core
admin-port = {admin}
admin-interface = 127.0.0.1
admin-password = {password}
smsbox-port = {box}
smsbox-interface = 127.0.0.1
box-deny-ip = "*.*.*.*"
box-allow-ip = "127.0.0.1"
dlr-storage = internal

group = smsc
smsc = fake
smsc-id = fake
port = {centre}
connect-allow-ip = 127.0.0.1

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-port = {port}
sendsms-interface = 127.0.0.1
mo-recode = true

group = sendsms-user
username = {user}
password = {password}
max-messages = 10
concatenation = true

group = sms-service
keyword = default
catch-all = true
max-messages = 0
get-url = "{reply_url}&id=%I&from=%p&text=%a"
"""


@dataclass
class Phones:
    """A connection to the fake SMS centre, which exchanges one line for each SMS part."""

    _lines: TextIO

    def receive(self) -> tuple[str, str]:
        """Wait for the next SMS, and return its recipient and its text."""
        content = b""
        while True:
            _, recipient, kind, rest = self._lines.readline().rstrip("\n").split(" ", 3)
            if kind == "text":
                return recipient, rest
            if kind != "udh":
                return recipient, _decoded(unquote_to_bytes(rest.replace("+", " ")))
            header, _, part = rest.split(" ", 2)
            content += unquote_to_bytes(part.replace("+", " "))
            *_, parts, number = unquote_to_bytes(header.replace("+", " "))
            if number == parts:
                return recipient, _decoded(content)

    def send(self, number: str, text: str) -> None:
        """Send an SMS from `number` to the platform."""
        self._lines.write(f"{number} {SENDER} data {quote_plus(text)}\n")
        self._lines.flush()


def _decoded(content: bytes) -> str:
    return content.decode("utf-16-be" if b"\0" in content else "utf-8")


@contextmanager
def running_kannel(folder: Path, port: int, reply_url: str) -> Iterator[Phones]:
    """Run Kannel with its sendsms interface on `port`, until the `with` block ends."""
    ports = {"admin": free_port(), "box": free_port(), "centre": free_port(), "port": port}
    file = folder / "kannel.conf"
    file.write_text(
        _CONFIGURATION.format(**ports, user=USER, password=PASSWORD, reply_url=reply_url)
    )
    with ExitStack() as stack:
        for program, listens in (("bearerbox", "box"), ("smsbox", "port")):
            log = stack.enter_context((folder / f"{program}.txt").open("w"))
            process = subprocess.Popen([f"/usr/sbin/{program}", file], stdout=log, stderr=log)
            stack.callback(process.wait)
            stack.callback(process.kill)
            _connect(ports[listens]).close()
        centre = stack.enter_context(_connect(ports["centre"]))
        yield Phones(stack.enter_context(centre.makefile("rw", encoding="utf-8", newline="\n")))


def _connect(port: int) -> socket.socket:
    def attempt() -> socket.socket | None:
        with suppress(ConnectionRefusedError):
            return socket.create_connection(("127.0.0.1", port), MAX_WAIT_S)
        return None

    return wait_for(attempt, f"Kannel on port {port}")
