"""The rolling restart behind `saferoute roll`, which is safe under full load.

Each process gets SIGTERM, reports not ready on `/ready`, finishes its requests, and is started
again. The next process is stopped only after the restarted process is ready.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from enum import StrEnum
from functools import partial
from typing import Protocol

from ops.servers.processes import answers
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError

READY_S = 120
"""The timeout in seconds for a new process to become ready.

Starting takes 2 seconds on an idle machine, but can take much longer under load.
"""
_STUCK_S = 30


class Kind(StrEnum):
    """The kinds of processes, in the order in which they are replaced."""

    ROUTING = "routing"
    API = "api"
    SOS = "sos"
    LIVE = "live"
    WORKER = "worker"


class Keeper(Protocol):
    """The process manager of a host: supervisord or systemd."""

    def start_process(self, name: str) -> bool:
        """Start a program without waiting for it. Return False if it was already running."""

    def stop_process(self, name: str) -> None:
        """Stop a program and wait until it has exited."""

    def is_working(self, name: str) -> bool:
        """Return whether a program is running and the process manager considers it ready."""

    def has_failed(self, name: str) -> bool:
        """Return whether a program was started and has exited."""

    def last_words(self, name: str) -> str:
        """Return a program's state and last log line, for an error message."""


@dataclass(frozen=True)
class Member:
    """A process that takes part in a rolling restart.

    Its peers, which are the other processes that do the same job, keep serving while it restarts.
    """

    program: str
    keeper: Keeper
    url: str | None
    """The URL that returns 200 while the process is ready.

    If None, the process manager alone decides whether the process is ready.
    """
    host: str | None = None
    may_pause: bool = False
    """Whether the process may be restarted even if it has no peer, which interrupts its service."""

    @property
    def name(self) -> str:
        """The program's name, with its host if it has one."""
        return f"{self.program} on {self.host}" if self.host else self.program

    @property
    def kind(self) -> Kind:
        """The kind of process, taken from the program's name."""
        return Kind(self.program.partition("-")[0])

    @property
    def package(self) -> str:
        """The Python package that holds its code."""
        return "api" if self.kind in (Kind.API, Kind.SOS, Kind.LIVE) else self.kind.value

    @property
    def sort(self) -> str:
        """The program's name without its number, such as `worker-alarm`. Peers share this name."""
        return self.program.rstrip("0123456789").rstrip("-")

    def is_ready(self) -> bool:
        """Return whether the process is running and ready."""
        return self.keeper.is_working(self.program) and (self.url is None or answers(self.url))

    def is_stuck(self) -> bool:
        """Return whether a running process stays unready for longer than a start usually takes."""
        try:
            wait(self.is_ready, _STUCK_S, f"{self.name} is not ready")
        except OperatorError:
            return True
        return False


def roll(
    members: Sequence[Member], on_progress: Callable[[str], None], others: Sequence[Member] = ()
) -> None:
    """Restart `members` one by one. `others` are peers that keep serving and are not restarted.

    Raise OperatorError and stop if a restarted process does not become ready. Do the same if the
    next process cannot safely be stopped, because a peer is not ready or because it needs a peer
    and has none.
    """
    for member in members:
        _check_others(member, [*members, *others])
        begun = time.monotonic()
        member.keeper.stop_process(member.program)
        stopped = time.monotonic()
        start(member)
        ready = time.monotonic()
        on_progress(
            f"{member.name}: stopped in {stopped - begun:.1f} s, ready in {ready - stopped:.1f} s"
        )


def start(member: Member) -> None:
    """Start a process and wait until it is ready, or raise OperatorError with its last log line."""
    keeper, program = member.keeper, member.program
    keeper.start_process(program)
    wait(
        member.is_ready,
        READY_S,
        lambda: f"{member.name} did not become ready: {keeper.last_words(program)}",
        partial(keeper.has_failed, program),
    )


def _check_others(member: Member, members: Sequence[Member]) -> None:
    if member.kind is Kind.SOS:
        return  # The API processes take over from the lane.
    others = [each for each in members if each.sort == member.sort and each != member]
    missing = [each.name for each in others if not each.is_ready()]
    if missing:
        raise OperatorError(
            f"Cannot restart {member.name} while {', '.join(missing)} is not ready to take over. "
            "Check `saferoute status`, and try again."
        )
    # A worker or a route engine may be restarted without a peer: meanwhile, tasks wait in their
    # queue and PostgreSQL finds the routes. Other processes answer HTTP requests, which cannot
    # wait, so they need a peer unless `may_pause` is set.
    if not others and not member.may_pause and member.kind not in (Kind.WORKER, Kind.ROUTING):
        raise OperatorError(
            f"Cannot restart {member.name} without an outage, because it is the only one of its "
            "kind. Start a second one first."
        )
