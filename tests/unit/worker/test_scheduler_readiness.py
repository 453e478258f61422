"""The scheduler's readiness does not depend on how fast its metrics can be collected."""

from prometheus_client import CollectorRegistry, start_http_server

from ops.servers import processes
from ops.servers.counts import Counts
from tests.support.ports import free_port


def test_the_readiness_probe_collects_no_metrics():
    class Counting:
        scrapes = 0

        def collect(self):
            self.scrapes += 1
            return []

    registry, collector, port = CollectorRegistry(), Counting(), free_port()
    registry.register(collector)
    beat = processes.on_ports(processes.Ports(1, 2, port - 4, 3), Counts(), Counts())[-1]
    assert not processes.answers(beat.ready_url)
    server, _ = start_http_server(port, "127.0.0.1", registry)
    try:
        assert processes.answers(beat.ready_url)
        assert collector.scrapes == 0
    finally:
        server.shutdown()
        server.server_close()
