"""Control the programs of a real host through systemd; see deploy/README.md."""

import subprocess
from dataclasses import dataclass
from pathlib import Path

from ops.servers import programs


@dataclass(frozen=True)
class Systemd:
    """This host's systemd. The program `api-1` is the unit `saferoute-api-1.service`."""

    def enabled(self) -> list[str]:
        """Return the programs whose units start at boot, such as `api` and `worker@alarm`."""
        units = Path("/etc/systemd/system").glob(f"*.wants/{_unit('*')}")
        return sorted(unit.stem.removeprefix("saferoute-") for unit in units)

    def has(self, name: str) -> bool:
        """Return whether the program has a unit."""
        return Path("/etc/systemd/system", _unit(name)).exists()

    def start_process(self, name: str) -> bool:
        """Start a program without waiting for it. Return False if it was already running."""
        was_down = self._query("is-active", name) != "active"
        self._systemctl("start", "--no-block", name)
        return was_down

    def stop_process(self, name: str) -> None:
        """Stop a program and wait until it has ended."""
        self._systemctl("stop", name)

    def is_working(self, name: str) -> bool:
        """Return whether the program's unit is active.

        A worker's unit becomes active only when the worker is ready.
        """
        return self._query("is-active", name) == "active"

    def has_failed(self, name: str) -> bool:
        """Return whether the unit has failed and will not be restarted."""
        return self._query("is-active", name) == "failed"

    def last_words(self, name: str) -> str:
        """Return a program's state and last log line, for an error message."""
        command = ["journalctl", "--unit", _unit(name), "--lines", "1", "--output", "cat"]
        said = subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()
        return f"{self._query('is-active', name)}: {said or 'its log is empty'}"

    def _query(self, verb: str, name: str) -> str:
        command = ["systemctl", verb, _unit(name)]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout.strip()

    def _systemctl(self, *words: str) -> None:
        *verb, name = words
        command = ["systemctl", *verb, _unit(name)]
        programs.run(command, " ".join(command))


def _unit(name: str) -> str:
    return f"saferoute-{name}.service"
