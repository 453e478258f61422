"""The workers' `/metrics`, read from the database at every scrape.

The scheduler (Celery beat) serves them, because it runs on every host and is mostly idle. A worker
could not report its own backlog while it hangs.
"""

import logging
from collections.abc import Iterator
from typing import Any

import psycopg
from prometheus_client import CollectorRegistry, start_http_server
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.metrics_core import Metric
from prometheus_client.registry import Collector

from common.settings import Settings
from worker.monitoring import refusals
from worker.monitoring.verdict import Verdict
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")


class State(Collector):
    """Collects the metrics that docs/reference/metrics.md describes."""

    def collect(self) -> Iterator[Metric]:
        """Query the database. If it is down, yield only `saferoute_worker_database_up`."""
        try:
            state = database.call("queue_state")
            outside = database.call("outside_state")
            unreached = database.call("unreached_alerts")
            overdue = database.call("overdue_work")
            self_test = database.call("self_test")
            holders = database.call("vacuum_holders")
        except psycopg.Error:
            yield GaugeMetricFamily("saferoute_worker_database_up", _UP, 0)
            return
        yield GaugeMetricFamily("saferoute_worker_database_up", _UP, 1)
        tasks = GaugeMetricFamily(
            "saferoute_queue_tasks", "Tasks that wait in PostgreSQL.", labels=["queue"]
        )
        ages = GaugeMetricFamily(
            "saferoute_queue_oldest_seconds",
            "How long the oldest of them has waited.",
            labels=["queue"],
        )
        for queue, of_queue in state["queues"].items():
            tasks.add_metric([queue], of_queue["tasks"])
            ages.add_metric([queue], of_queue["oldest_s"])
        yield from (tasks, ages)
        for name, (kind, key, text) in _GAUGES.items():
            yield GaugeMetricFamily(f"saferoute_{name}", text, state[kind][key])
        dead = "Messages about alerts that were given up: an operator decides."
        yield GaugeMetricFamily("saferoute_dead_letters", dead, state["dead_letters"])
        yield GaugeMetricFamily(
            "saferoute_alerts_unreached",
            "Real alerts of the last hour that have reached no contact after 30 seconds.",
            unreached,
        )
        yield GaugeMetricFamily(
            "saferoute_self_test_age_seconds",
            "Seconds since the self-test of the alarm last passed, or since the installation.",
            self_test["age_s"],
        )
        yield GaugeMetricFamily(
            "saferoute_self_test_duration_seconds",
            "How long the last passed self-test took; NaN before the first.",
            float("nan") if self_test["duration_s"] is None else self_test["duration_s"],
        )
        behind = GaugeMetricFamily(
            "saferoute_overdue_seconds",
            "How long the oldest check of a watched walk, or step of an alert, has been due.",
            labels=["work"],
        )
        for work, seconds in overdue.items():
            behind.add_metric([work], seconds)
        yield behind
        held = GaugeMetricFamily(
            "saferoute_vacuum_held_transactions",
            "For how many transactions an old snapshot or slot has held back vacuum.",
            labels=["holder"],
        )
        for holder, transactions in holders.items():
            held.add_metric([holder], transactions)
        yield held
        yield from _outside(outside)


def _outside(state: dict[str, Any]) -> Iterator[Metric]:
    """Yield the metrics of model spending and of the circuit breakers."""
    labels = ["feature", "period"]
    budgets = GaugeMetricFamily(
        "saferoute_ai_budget_dollars", "What models may cost this day or month.", labels=labels
    )
    spent = GaugeMetricFamily(
        "saferoute_ai_spent_dollars",
        "What they have cost, with what is reserved for calls whose end is not known.",
        labels=labels,
    )
    for budget in state["budgets"]:
        budgets.add_metric([budget["feature"], budget["period"]], budget["budget"])
        spent.add_metric([budget["feature"], budget["period"]], budget["spent"])
    calls = GaugeMetricFamily(
        "saferoute_ai_calls", "Calls to models since midnight (UTC).", labels=["state"]
    )
    for name, count in state["calls"].items():
        calls.add_metric([name], count)
    closed = GaugeMetricFamily(
        "saferoute_outbound_closed",
        "1 while a service outside is not asked, since it does not answer.",
        labels=["service"],
    )
    for service, is_closed in state["closed"].items():
        closed.add_metric([service], is_closed)
    yield from (budgets, spent, calls, closed)
    unknown = "Calls to models this month (UTC) that may have been billed: nobody knows."
    yield GaugeMetricFamily("saferoute_ai_unknown_ends", unknown, state["unknown_ends"])


_UP = "1 while the primary answers."
_GAUGES = {
    "deliveries_due": (
        "deliveries",
        "due",
        "Messages about alerts that are due, with those being sent.",
    ),
    "deliveries_oldest_seconds": (
        "deliveries",
        "oldest_s",
        "How long the oldest of them has been due.",
    ),
    "deliveries_claimed": ("deliveries", "claimed", "Those that a worker sends at the moment."),
    "deliveries_retried": ("deliveries", "retried", "Those whose last attempt has failed."),
    "alerts_unconfirmed": (
        "deliveries",
        "unconfirmed",
        "Unanswered alerts whose SMS have had no receipt for two minutes.",
    ),
    "messages_due": ("messages", "due", "Codes and links that are due."),
    "messages_oldest_seconds": (
        "messages",
        "oldest_s",
        "How long the oldest of them has been due.",
    ),
}


def serve(values: Settings) -> None:
    """Serve the metrics in a background thread. If the port is in use, only log a warning."""
    registry = CollectorRegistry()
    registry.register(State())
    registry.register(Verdict())
    try:
        start_http_server(values.worker_metrics_port, values.admin_host, registry)
        refusals.count(values.admin_host, values.worker_metrics_port, registry)
    except OSError as error:
        _LOG.error(
            "[metrics.listen_failed] Cannot serve the workers' metrics on port %s (%s). Free the "
            "port, or change SAFEROUTE_WORKER_METRICS_PORT.",
            values.worker_metrics_port,
            error.strerror,
        )
