"""Runs the clients of `tests.ha.clients` as separate processes outside the platform.

They read their instructions from `FOLDER/plan.json`, and `tests.ha.history` reads their journals.
"""

import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from dataclasses import asdict, dataclass, field
from pathlib import Path

import psycopg

from common.system.paths import REPOSITORY
from tests.ha.history import History, Reader

KINDS = ("watch", "sos", "points", "journeys", "reads", "direct")
"""The kinds of client process, in start order. Watchers start first and stop last, so that they see
every alert.
"""
END_S = 30.0
"""Seconds that a stopping client has to finish its current call."""


@dataclass(frozen=True)
class Plan:
    """The instructions for the clients."""

    public: str
    """The base URL of all calls, such as http://10.77.0.20. Watchers use its /live."""
    secret: str
    """The secret that signs the clients' tokens."""
    walkers: list[str]
    accounts: list[str]
    """The accounts that watch in the app."""
    servers: dict[str, str] = field(default_factory=dict)
    """The superuser's connection string for each PostgreSQL server.

    The `direct` clients use these to write to each server without going through the API.
    """
    authority: str | None = None
    """The CA certificate file for the public address, if a private CA signed it."""
    sos: int = 3
    """The number of clients that raise one SOS after another."""
    points: int = 2
    journeys: int = 2
    reads: int = 2
    pause_s: float = 0.4 / (os.cpu_count() or 1)
    """Each client's pause between calls, which leaves CPU time for the simulated hosts."""

    def write(self, folder: Path) -> None:
        """Write the plan for the client processes. The file contains passwords."""
        path = folder / "plan.json"
        path.touch(mode=0o600)
        path.write_text(json.dumps(asdict(self)))

    @classmethod
    def of(cls, folder: Path) -> Plan:
        return cls(**json.loads((folder / "plan.json").read_text()))


class Workload:
    """A context manager that runs the clients."""

    def __init__(self, plan: Plan, folder: Path) -> None:
        """`folder` is a new folder for the journals."""
        self._plan = plan
        self._folder = folder
        self._reader = Reader(folder)
        self._processes: list[subprocess.Popen[bytes]] = []

    def __enter__(self) -> Workload:
        self._plan.write(self._folder)
        authority = self._plan.authority
        trusted = {"SSL_CERT_FILE": authority} if authority else {}
        for kind in KINDS:
            with (self._folder / f"{kind}.log").open("ab") as log:
                # `setpriv --pdeathsig` terminates the client if the test process is killed.
                command = ["setpriv", "--pdeathsig", "TERM", "--", sys.executable]
                command += ["-m", "tests.ha.clients", kind, str(self._folder)]
                process = subprocess.Popen(
                    command,
                    cwd=REPOSITORY,
                    env={**os.environ, **trusted},
                    stdout=log,
                    stderr=log,
                    start_new_session=True,
                )
                self._processes.append(process)
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self._stop(self._processes)

    def stop(self) -> None:
        """Stop making calls and wait for those in flight. Watchers keep running."""
        self._stop(self._processes[1:])

    def history(self) -> History:
        """Return the history so far."""
        return self._reader.read()

    def wait_for(
        self, condition: Callable[[History], bool], what: str, seconds: float = 60
    ) -> History:
        """Wait until the history meets a condition."""
        deadline = time.monotonic() + seconds
        while not condition(found := self.history()):
            assert time.monotonic() < deadline, f"after {seconds:g} s there is still not {what}"
            for process in self._processes:
                assert process.poll() in (None, 0), f"a client has failed: see {self._folder}"
            time.sleep(0.1)
        return found

    def wait_for_calls(self, since: float, number: int = 5, seconds: float = 60) -> History:
        """Wait until enough calls of each kind began after `since` and were acknowledged."""

        def condition(found: History) -> bool:
            new = [call for call in found.calls if call.began > since and call.is_acknowledged]
            kinds = [call.kind for call in new]
            return all(kinds.count(kind) >= number for kind in self._kinds())

        return self.wait_for(condition, "an answer to every kind of call", seconds)

    def wait_until_shown(self, inboxes: dict[str, list[int]], seconds: float = 60) -> History:
        """Wait until every watcher has been shown all entries of their inbox."""
        expected = {(who, seq) for who in self._plan.accounts for seq in inboxes.get(who, ())}

        def condition(found: History) -> bool:
            return expected <= {(each.account, each.seq) for each in found.shown}

        return self.wait_for(condition, "every alert shown", seconds)

    def _kinds(self) -> list[str]:
        kinds = ["sos", "points", "journey", "read", "browse"]
        return [*kinds, "direct"] if self._plan.servers else kinds

    def _stop(self, processes: list[subprocess.Popen[bytes]]) -> None:
        for process in processes:
            if process.poll() is None:
                process.send_signal(signal.SIGTERM)
        for process in processes:
            try:
                process.wait(END_S + 10)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()


def prepare(db: psycopg.Connection) -> None:
    """Create the table into which the `direct` clients write, bypassing the API.

    `db` is a superuser's connection to the primary.
    """
    db.execute("create schema if not exists faults")
    db.execute("create table if not exists faults.direct_writes (id uuid primary key)")
