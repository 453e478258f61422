"""The database's verdict on health, as metrics."""

import time
from collections.abc import Iterator
from typing import Any

import psycopg
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.metrics_core import Metric
from prometheus_client.registry import Collector

from worker.runtime import database

_KEEP_S = 120
_STATES = ("green", "unknown", "yellow", "red")
_LEVELS = {"green": 0, "unknown": 1, "yellow": 1, "red": 2}


class Verdict(Collector):
    """Asks for the urgent concerns at every scrape, and for the costlier rest every two minutes."""

    def __init__(self) -> None:
        """Begin without a verdict, so that the first scrape asks for all of it."""
        self._others: list[dict[str, Any]] = []
        self._kept_until = 0.0

    def collect(self) -> Iterator[Metric]:
        """Yield each concern's worst state, or nothing if the database gives no verdict."""
        only_urgent = time.monotonic() < self._kept_until
        try:
            verdict = database.call("verdict", only_urgent)
        except psycopg.Error:
            return
        rows = verdict["concerns"]
        if not only_urgent:
            self._others = [row for row in rows if not row["is_urgent"]]
            self._kept_until = time.monotonic() + _KEEP_S
        rows = sorted(rows + self._others, key=lambda row: _STATES.index(row["state"]))
        concerns = GaugeMetricFamily(
            "saferoute_concern",
            "1 for each concern of ops.verdict, with its present state.",
            labels=["concern", "title", "state", "urgent", "manual"],
        )
        levels = GaugeMetricFamily(
            "saferoute_check_state",
            "What `saferoute check` says of a subject: 0 is ok, 1 a warning and 2 a problem.",
            labels=["subject"],
        )
        for row in {row["concern"]: row for row in rows}.values():
            urgent = str(row["is_urgent"]).lower()
            labels = [row["concern"], row["title"], row["state"], urgent, row["manual"]]
            concerns.add_metric(labels, 1)
            levels.add_metric([row["subject"]], _LEVELS[row["state"]])
        yield from (concerns, levels)
        yield GaugeMetricFamily(
            "saferoute_check_age_seconds",
            "Seconds since a scheduler last ran `saferoute check`, or since the primary started.",
            verdict["checked_s_ago"],
        )
