"""Journals in which the test clients record what they did and saw.

A journal has one JSON line for the start of each request, one for its end, and one for each alert
that a watcher received. Times come from CLOCK_MONOTONIC, which all processes of a machine share.
Requests from different processes can therefore be ordered, even when a test shifts the platform's
clocks.
"""

import json
import os
import time
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from itertools import pairwise
from pathlib import Path
from typing import Any

ACKNOWLEDGED = "acknowledged"
"""The platform acknowledged the call."""
REFUSED = "refused"
"""The platform returned an error. A write that got 503 may still have happened."""
UNKNOWN = "unknown"
"""There was no response: the connection broke, the call timed out, or the client was stopped."""


@dataclass(frozen=True)
class Call:
    """One attempt to send a request. Retries of the same request have the same `kind` and `key`."""

    kind: str
    """One of: sos (raise an alert), points (upload positions), journey (an ordinary write), read (a
    read with a consistency token), browse (a read without one), direct (a write sent straight to
    one PostgreSQL server) and watch (watch for alerts in the app).
    """
    key: str
    """Identifies the request: the id of the written item for a write, a counter for a read, or the
    account id for a watcher.
    """
    began: float
    ended: float | None = None
    outcome: str = UNKNOWN
    status: int | None = None
    """The HTTP status."""
    code: str | None = None
    """The error code from the body, an SQLSTATE, or the exception's class."""
    server: str | None = None
    """The server that was called, if the client chose it."""
    timeline: int | None = None
    """The PostgreSQL WAL timeline that the primary reported when it accepted the write."""
    sent: str | None = None
    """The consistency token that a read sent."""
    missing: tuple[str, ...] = ()
    """The journeys that a read with a consistency token should have returned but did not."""

    @property
    def is_acknowledged(self) -> bool:
        return self.outcome == ACKNOWLEDGED

    def __str__(self) -> str:
        """Describe the attempt for a violation report."""
        told = [f"{self.kind} {self.key} {self.outcome}", f"began {self.began:.3f}"]
        told += [f"ended {self.ended:.3f}"] if self.ended is not None else []
        names = ("status", "code", "server", "timeline", "sent")
        told += [f"{name} {value}" for name in names if (value := getattr(self, name)) is not None]
        return ", ".join(told)


@dataclass(frozen=True)
class Shown:
    """An alert that was shown to a watcher in the app."""

    account: str
    seq: int
    alert_id: str
    event: str
    at: float


@dataclass
class History:
    """Everything that the clients recorded, with the calls sorted by their start."""

    calls: list[Call] = field(default_factory=list)
    shown: list[Shown] = field(default_factory=list)

    def of(self, *kinds: str) -> list[Call]:
        """Return the attempts of these kinds."""
        return [call for call in self.calls if call.kind in kinds]

    def acknowledged(self, *kinds: str) -> list[Call]:
        """Return the acknowledged attempts of these kinds."""
        return [call for call in self.of(*kinds) if call.is_acknowledged]

    def outage(self, kind: str, since: float, until: float) -> float:
        """Return the longest gap in seconds between two acknowledged calls of this kind.

        Only gaps that overlap the time from `since` to `until` count. A gap includes the pause that
        a client makes between two calls.
        """
        times = sorted(call.ended for call in self.acknowledged(kind) if call.ended is not None)
        before = max((at for at in times if at <= since), default=since)
        within = [at for at in times if since < at < until]
        after = min((at for at in times if at >= until), default=until)
        return max(later - earlier for earlier, later in pairwise([before, *within, after]))

    def unanswered(self, *kinds: str) -> list[Call]:
        """Return the last attempt of each call that was never acknowledged."""
        last = {(call.kind, call.key): call for call in self.of(*kinds)}
        for call in self.acknowledged(*kinds):
            last.pop((call.kind, call.key), None)
        return list(last.values())


class Journal:
    """The journal file of one client process."""

    def __init__(self, path: Path) -> None:
        # Line buffering keeps the journal complete even if the process is killed.
        self._stream = path.open("a", buffering=1)
        self._number = 0

    def began(self, kind: str, key: str, **more: Any) -> int:
        """Record the start of an attempt. Returns the number to pass to `ended`."""
        self._number += 1
        self._write(call=self._number, kind=kind, key=key, began=time.monotonic(), **more)
        return self._number

    def ended(self, number: int, outcome: str, **more: Any) -> None:
        """Record the outcome of an attempt."""
        self._write(call=number, ended=time.monotonic(), outcome=outcome, **more)

    def shown(self, account: str, seq: int, alert_id: str, event: str) -> None:
        """Record that a watcher was shown an alert."""
        at = time.monotonic()
        self._write(account=account, seq=seq, alert_id=alert_id, event=event, at=at)

    def close(self) -> None:
        """Close the journal."""
        self._stream.close()

    def _write(self, **line: Any) -> None:
        self._stream.write(json.dumps(line) + "\n")


class Reader:
    """Reads the journals of a folder incrementally."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._read_to: dict[Path, int] = {}
        self._calls: dict[tuple[Path, int], Call] = {}
        self._shown: list[Shown] = []

    def read(self) -> History:
        """Return the history so far. An attempt without an end has an unknown outcome."""
        for path in self._folder.glob("*.jsonl"):
            for line in self._new_lines(path):
                if "call" in line:
                    self._add((path, line.pop("call")), line)
                else:
                    self._shown.append(Shown(**line))
        calls = sorted(self._calls.values(), key=lambda call: call.began)
        return History(calls, list(self._shown))

    def _add(self, call: tuple[Path, int], line: dict[str, Any]) -> None:
        if "missing" in line:
            line["missing"] = tuple(line["missing"])
        begun = self._calls.get(call)
        self._calls[call] = Call(**line) if begun is None else replace(begun, **line)

    def _new_lines(self, path: Path) -> Iterator[dict[str, Any]]:
        with path.open("rb") as stream:
            stream.seek(self._read_to.get(path, 0))
            text = stream.read()
        # Leave an incomplete last line for the next read.
        whole, _, _ = text.rpartition(b"\n")
        if whole:
            self._read_to[path] = self._read_to.get(path, 0) + len(whole) + 1
            yield from map(json.loads, whole.split(b"\n"))


def read(folder: Path) -> History:
    """Read all journals of a folder."""
    return Reader(folder).read()


def journal(folder: Path, name: str) -> Journal:
    """Open this process's journal in the shared folder."""
    return Journal(folder / f"{name}-{os.getpid()}.jsonl")
