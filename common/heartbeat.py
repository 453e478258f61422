"""The heartbeat by which the database knows that a program is neither dead nor frozen."""

import asyncio
import logging
import os
import re
import socket
from collections.abc import Awaitable, Callable
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from common.settings import Settings, environment_file, file

RETRY_S = 2.0
"""The pause after a heartbeat that has failed. Otherwise the database chooses the pause."""
FAREWELL_S = 2.0
"""How long a program that is being stopped may take to say so."""
_ANY_HOSTS_ADDRESSES = ("127.0.0.1", "::1", "localhost", "0.0.0.0", "::")  # noqa: S104
_UNIT = re.compile(r"/saferoute-([\w@-]+)\.service$", re.MULTILINE)
_TARGET = "saferoute.target"

logger = logging.getLogger("saferoute")


class Program(NamedTuple):
    """The first arguments of `tasks.note_heartbeat`. See the columns of `core.programs`."""

    host: str
    name: str
    kind: str
    manager: str | None

    def heartbeat(self, is_stopped: bool) -> tuple[object, ...]:
        """Return all arguments of `tasks.note_heartbeat`."""
        return *self, is_stopped, enabled_units() if self.manager == "systemd" else None


def enabled_units(folder: Path = Path("/etc/systemd/system")) -> list[str] | None:
    """Return the programs that systemd starts at boot, or None if that cannot be read.

    A cluster's host enables only `saferoute.target`, which lists them. A masked one is left out.
    """
    try:
        units = [link.name for wants in folder.glob("*.wants") for link in wants.iterdir()]
        if _TARGET in units:
            units += (folder / _TARGET).read_text().replace("=", " ").split()
    except OSError:
        return None
    units = [unit for unit in units if not (folder / unit).is_char_device()]
    return sorted({found[1] for unit in units if (found := _UNIT.search(f"/{unit}"))})


def this_host(known: Settings) -> str:
    """Return this host's name, with any address of its own, since hosts may share a name."""
    name = socket.gethostname()
    return name if known.admin_host in _ANY_HOSTS_ADDRESSES else f"{name}/{known.admin_host}"


def this_program(known: Settings, kind: str, admin_port: int | None = None) -> Program:
    """Return this process under a name that it keeps when it restarts."""
    host = this_host(known)
    if name := os.environ.get("SUPERVISOR_PROCESS_NAME"):
        return Program(host, name, kind, supervisors_manager(known))
    with suppress(OSError):
        if unit := _UNIT.search(Path("/proc/self/cgroup").read_text()):
            return Program(host, unit[1], kind, "systemd")
    return Program(host, kind if admin_port is None else f"{kind}:{admin_port}", kind, None)


def supervisors_manager(known: Settings) -> str | None:
    """Return the command that manages this installation's supervisord: `stack`, `ha` or none."""
    with suppress(OSError):
        if any(part.name == "SAFEROUTE_SERVERS" for part in file.parts(environment_file())):
            return "stack"
    return "ha" if known.patroni_port and not known.own_servers else None


def log_failure(error: Exception) -> None:
    """Log a failed heartbeat, only for debugging: it is usual in a failover or an upgrade."""
    logger.debug("[heartbeat.failed] Could not send a heartbeat (%s).", type(error).__name__)


class Heartbeat:
    """Sends heartbeats from the event loop, so that they cease if the loop is stuck."""

    def __init__(self, send: Callable[[bool], Awaitable[float]]) -> None:
        """`send(is_stopped)` calls `tasks.note_heartbeat`, and returns its result."""
        self._send = send
        self._beating: asyncio.Task[None] | None = None

    def start(self) -> None:
        """Send heartbeats in the background."""
        self._beating = asyncio.create_task(self._beat())

    async def stop(self, *, on_purpose: bool = True) -> None:
        """Send no more heartbeats. If that is `on_purpose`, tell the database so."""
        if self._beating is None:
            return
        self._beating.cancel()
        await asyncio.wait([self._beating])
        if on_purpose:
            with suppress(TimeoutError):
                await asyncio.wait_for(self._try(is_stopped=True), FAREWELL_S)

    async def _beat(self) -> None:
        while True:
            await asyncio.sleep(await self._try(is_stopped=False))

    async def _try(self, *, is_stopped: bool) -> float:
        try:
            return await self._send(is_stopped)
        except Exception as error:  # No failure of a heartbeat may end the program.
            log_failure(error)
            return RETRY_S
