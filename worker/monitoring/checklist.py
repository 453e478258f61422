"""The results of `saferoute check` as metrics, so that its thresholds exist in one place only."""

import logging
import subprocess
import threading
import time
from collections.abc import Iterator

from prometheus_client.core import GaugeMetricFamily
from prometheus_client.metrics_core import Metric
from prometheus_client.registry import Collector

from worker.runtime.check import Check

_LOG = logging.getLogger("saferoute.worker")
_INTERVAL_S = 120
_TIMEOUT_S = 90
_LEVELS = {"ok": 0, "warning": 1, "problem": 2}


class Checklist(Collector):
    """Serves the last results, and renews them in the background when a scrape finds them old.

    An installation that nobody scrapes thus spends nothing on them.
    """

    def __init__(self, interval_s: float = _INTERVAL_S) -> None:
        """Wait one interval before the first run, because other programs may still be starting."""
        self._interval_s = interval_s
        self._begun_at = self._succeeded_at = time.monotonic()
        self._states: dict[str, int] = {}
        self._check = Check()
        self._running = threading.Lock()

    def collect(self) -> Iterator[Metric]:
        """Yield each subject's worst level, and the age of these results."""
        now = time.monotonic()
        if now - self._begun_at >= self._interval_s and self._running.acquire(blocking=False):
            self._begun_at = now
            threading.Thread(target=self._renew, name="check", daemon=True).start()
        states = GaugeMetricFamily(
            "saferoute_check_state",
            "What `saferoute check` says of a subject: 0 is ok, 1 a warning and 2 a problem.",
            labels=["subject"],
        )
        for subject, state in self._states.items():
            states.add_metric([subject], state)
        yield states
        yield GaugeMetricFamily(
            "saferoute_check_age_seconds",
            "Seconds since `saferoute check` last gave results, or since this process started.",
            now - self._succeeded_at,
        )

    def _renew(self) -> None:
        try:
            states: dict[str, int] = {}
            for finding in self._check.run(_TIMEOUT_S):
                subject = finding["subject"]
                states[subject] = max(states.get(subject, 0), _LEVELS[finding["level"]])
            self._states, self._succeeded_at = states, time.monotonic()
        except (OSError, ValueError, subprocess.TimeoutExpired) as error:
            name = type(error).__name__
            _LOG.warning("[check.failed] `saferoute check` failed (%s). Run it to see why.", name)
        finally:
            self._running.release()
