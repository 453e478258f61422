"""Prometheus metrics of watchers. docs/reference/metrics.md explains each."""

from prometheus_client import Counter, Gauge

CONNECTIONS = Gauge(
    "saferoute_live_connections", "Connected watchers, by transport.", ["transport"]
)
TOPICS = Gauge("saferoute_live_topics", "Topics that have a subscriber on this gateway.")
UNHEARD = Gauge(
    "saferoute_live_unheard_topics",
    "Topics that have no Redis subscription at the moment. Their updates come from polling.",
)
MESSAGES = Counter("saferoute_live_messages", "Messages sent to watchers, by type.", ["type"])
CLOSED = Counter(
    "saferoute_live_closed", "Connections that were closed by the gateway, by close code.", ["code"]
)
READINGS = Counter(
    "saferoute_live_readings",
    "Database queries: regular polls for changes, reads of alerts and states, and checks of access "
    "to shares and walks. Failed queries are counted a second time.",
    ["reason"],
)
