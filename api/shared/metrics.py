"""Prometheus metrics. A test checks that docs/reference/metrics.md describes each of them.

Names begin with saferoute_, and units are seconds, bytes or counts. To limit cardinality, label
values are existing functions, configured servers or fixed words, never client input.
"""

import platform
from importlib.metadata import version

from prometheus_client import Counter, Gauge, Histogram, Info, disable_created_metrics

# Omit the `_created` series, which would double the size of a scrape.
disable_created_metrics()  # type: ignore[no-untyped-call]

DURATIONS = Histogram(
    "saferoute_request_duration_seconds",
    "Time from a request's headers to its response, by function and status class.",
    ["function", "status"],
    # The buckets roughly double from 1 ms, the time of a light request, to the request timeout of
    # 10 s. That range also covers route searches (20 to 200 ms) and the 2 s timeout for getting a
    # database connection.
    buckets=(0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10),
)
# Create this series now, at 0, so that Prometheus sees the first failed SOS as an increase.
DURATIONS.labels("raise_sos", "5xx")
IN_FLIGHT = Gauge("saferoute_requests_in_flight", "Requests that are being answered.")
ERRORS = Counter(
    "saferoute_errors",
    "Error responses, by function and code. PostgreSQL's codes are grouped by class.",
    ["function", "code"],
)
SOS_DATABASE_ERRORS = Counter(
    "saferoute_sos_database_errors",
    "Calls of raise_sos that PostgreSQL refused unexpectedly, whatever their HTTP status.",
)
READS = Counter(
    "saferoute_reads",
    "Read-only calls, by the kind of server that answered them.",
    ["server"],
)
REPLICA_WAITS = Counter(
    "saferoute_replica_waits",
    "Reads that waited for a standby to replay the caller's write. Either the standby caught up, "
    "or the read went to the primary.",
    ["outcome"],
)
WRITE_WAITS = Counter(
    "saferoute_write_waits",
    "Repeatable writes that waited for a primary, and were then sent or given up.",
    ["outcome"],
)
POOL_WAITS = Histogram(
    "saferoute_pool_wait_seconds",
    "Time that calls waited for a PostgreSQL connection if none was free.",
    buckets=(0.005, 0.02, 0.1, 0.25, 0.5, 1, 2),  # The wait times out after 2 s.
)
GROUP_SIZES = Histogram(
    "saferoute_ingest_group_calls",
    "Small calls of record_points that were stored together, in one statement.",
    buckets=(1, 2, 4, 8, 16, 32, 64, 128, 256, 512),  # A batch has at most 512 calls.
)
GROUP_SECONDS = Histogram(
    "saferoute_ingest_group_seconds",
    "Time to store small calls of record_points together.",
    buckets=(0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5),
)
REPLAYS = Counter(
    "saferoute_idempotent_replays",
    "Repeated writes with an Idempotency-Key that got the stored response.",
)
PUBLICATIONS = Counter(
    "saferoute_publications",
    "Messages for watchers that were sent to Redis, or dropped because it is down or slow. "
    "Watchers get dropped messages from the database.",
    ["outcome"],
)
CATALOGUE_READINGS = Counter(
    "saferoute_catalogue_readings", "Loads of the catalogue of functions.", ["outcome"]
)
LIMIT_DECISIONS = Counter(
    "saferoute_limit_decisions",
    "Calls that a rate limit admitted or refused. The store is redis, or process while Redis is "
    "down.",
    ["class", "subject", "decision", "store"],
)
Info("saferoute_build", "Versions of the API and of Python.").info(
    {"version": version("safe-route"), "python": platform.python_version()}
)
