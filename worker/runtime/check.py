"""Runs `saferoute check` for the metrics and the operator's e-mails, and its slow parts rarely."""

import json
import time

from worker.runtime.command import saferoute

Finding = dict[str, str]
_KEEP_S = 3600
_SLOW = {
    *("schema", "own changes", "server log", "backups", "retention"),
    *("crime data", "maps", "emergency", "pages"),
}
"""These subjects change rarely, and together take seconds of CPU, partly in PostgreSQL."""


class Check:
    """Reuses the findings on a slow subject for an hour, unless it has a problem."""

    def __init__(self) -> None:
        """Begin without findings, so that the first run is complete."""
        self._sound: set[str] = set()
        self._kept: list[Finding] = []
        self._kept_until = 0.0

    def run(self, timeout_s: float) -> list[Finding]:
        """Return the findings. Raises OSError, ValueError or subprocess.TimeoutExpired."""
        if time.monotonic() >= self._kept_until:
            self._sound, self._kept, self._kept_until = set(), [], time.monotonic() + _KEEP_S
        skipped = [f"--skip={subject}" for subject in self._sound]
        printed = saferoute("check", "--json", *skipped, timeout_s=timeout_s).stdout
        found: list[Finding] = json.loads(printed) + self._kept
        self._sound = _SLOW - {each["subject"] for each in found if each["level"] == "problem"}
        self._kept = [each for each in found if each["subject"] in self._sound]
        return found
