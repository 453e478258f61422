"""A page on another origin can read nginx's own errors, and the scheduler counts them."""

import re
import socket

import httpx
from prometheus_client import CollectorRegistry

from ops.servers.nginx import TEMPLATE
from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.waiting import eventually
from worker.monitoring import refusals

ORIGIN = {"Origin": "https://app.example"}
STRICT = {"calls_per_s": 1, "burst": 1}


def counted(registry: CollectorRegistry) -> dict[str, float]:
    [metric] = registry.collect()
    totals = [each for each in metric.samples if each.name == "saferoute_gateway_refusals_total"]
    return {each.labels["reason"]: each.value for each in totals if each.value}


def test_a_page_can_read_a_refusal_and_when_to_retry():
    with (
        running_gateway(api=[free_port()], **STRICT) as front,
        httpx.Client(base_url=front.url, headers=ORIGIN) as page,
    ):
        answers = [page.get("/rpc/risk_at") for _ in range(20)]
    assert {each.status_code for each in answers} == {429, 503}
    for each in answers:
        assert each.headers["access-control-allow-origin"] == "*"
        assert "Retry-After" in each.headers["access-control-expose-headers"]


def test_only_the_errors_of_nginx_are_counted_and_open_to_every_origin(started):
    port, registry = free_port(), CollectorRegistry()
    refusals.count("127.0.0.1", port, registry)
    schedulers = (f"127.0.0.1:{free_port()}", f"127.0.0.1:{port}")  # The first one is down.
    with (
        running_gateway(api=started.ports, schedulers=schedulers, **STRICT) as front,
        httpx.Client(base_url=front.url, headers=ORIGIN) as page,
    ):
        answers = [page.post("/rpc/my_contacts?lon=8.61") for _ in range(20)]
        page.get("/.gateway/all")
        limited = sum(each.status_code == 429 for each in answers)
        eventually(lambda: counted(registry) == {"rate_limited": limited, "invalid": 1})
        assert "lon=" not in front.errors()
    assert answers[0].is_error
    assert "access-control-allow-origin" not in answers[0].headers


def test_every_error_of_the_template_is_counted_and_nothing_else():
    port, registry = free_port(), CollectorRegistry()
    refusals.count("127.0.0.1", port, registry)
    codes = re.findall(rb'error\(\d+, "(\w+)"', TEMPLATE.read_bytes())
    with socket.socket(type=socket.SOCK_DGRAM) as sender:
        for message in (b"", b"\xff noise", *codes):
            sender.sendto(message, ("127.0.0.1", port))
    eventually(lambda: sum(counted(registry).values()) == len(codes) > 0)
