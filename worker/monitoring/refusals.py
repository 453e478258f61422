"""Counts the requests that nginx answers with an error of its own, which no API process sees.

nginx has no such counter, so it sends each error's code here as a syslog datagram.
"""

import socket
import threading

from prometheus_client import CollectorRegistry, Counter

_REASONS = {
    b"PGRST000": "unavailable",
    b"PGRST003": "overloaded",
    b"SR070": "rate_limited",
    **dict.fromkeys((b"PGRST101", b"PGRST125", b"SR030", b"SR034", b"SR036", b"SR037"), "invalid"),
}


def count(host: str, port: int, registry: CollectorRegistry) -> None:
    """Count the datagrams to this UDP port in a background thread. Raises OSError."""
    family, kind, _, _, address = socket.getaddrinfo(host, port, type=socket.SOCK_DGRAM)[0]
    receiver = socket.socket(family, kind)
    receiver.bind(address)
    refusals = Counter(
        "saferoute_gateway_refusals",
        "Requests that nginx answered with an error of its own.",
        ["reason"],
        registry=registry,
    )
    counters = {code: refusals.labels(reason) for code, reason in _REASONS.items()}

    def receive() -> None:
        while True:
            if counter := counters.get(receiver.recv(256).rpartition(b" ")[2]):
                counter.inc()

    threading.Thread(target=receive, name="refusals", daemon=True).start()
