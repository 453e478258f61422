"""Measure nginx's CPU relative to the API's, and the accuracy of its rate limit in a flood."""

import asyncio
import os
import time
from collections import defaultdict
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from functools import partial
from statistics import median
from typing import Any

import uvloop

from bench.harness.load import drive
from bench.harness.postgres import bench_server
from bench.harness.processes import Cores, Service, divided_cores, exact_cpu_seconds
from bench.harness.servers import bench_redis, pinned_api
from bench.report import Result
from bench.rpc.run import ONE_API, QUERIES, Requests, fill
from ops.servers.nginx import Gateway
from tests.support.nginx import Front, running_gateway

ROUNDS = 12
CALLS, CONNECTIONS = 5000, 16
FLOODS, FLOOD_S = 10, 5
RATE, BURST = 200, 400
"""The product's default rate limit per client address: calls per second, and burst size."""
FLOODING = 48
"""The number of connections of the flooding address."""
WELL_BEHAVED, CALLS_A_SECOND = 20, 5
"""The number of addresses that call normally during a flood, and the call rate of each."""


def gateway() -> list[Result]:
    """Run both measurements, with one API process on its own core."""
    with divided_cores() as cores, bench_server() as bench, bench_redis() as redis:
        fill(bench)
        with pinned_api(bench, redis, cores, trusted_proxies="127.0.0.1", **ONE_API) as served:
            return [*overhead(served, cores), *floods(served, cores)]


# --- CPU per call


def overhead(served: Service, cores: Cores) -> list[Result]:
    """Compare the CPU per call of nginx and of the API process, each at saturation.

    One API process cannot saturate nginx, so nginx is measured in front of a stub with a fixed
    response. Two more set-ups are measured for comparison: a minimal proxy, and nginx in front of
    one API process. In the latter, nginx is often idle, and waking it up raises its cost per call.
    """
    limits: dict[str, Any] = {"calls_per_s": 1_000_000, "burst": 1_000_000, "connections": 10_000}
    with ExitStack() as running:
        alone = running.enter_context(running_gateway(api=(served.port,), workers=1, **limits))
        answering = running.enter_context(running_gateway(api=(1,), text=answers))
        behind = (answering.gateway.port,)
        os.sched_setaffinity(0, cores.service)
        busy = running.enter_context(running_gateway(api=behind, workers=1, **limits))
        bare = running.enter_context(running_gateway(api=behind, text=bare_proxy))
        os.sched_setaffinity(0, cores.load)
        fronts = {
            "nginx": busy,
            "nginx that only passes on": bare,
            "nginx in front of one API process": alone,
        }
        cpu = uvloop.run(costs(served, fronts))
        os.sched_setaffinity(0, cores.database)
    lines = []
    for endpoint in QUERIES:
        behind_it = median(cpu[endpoint, "api"])
        for name in fronts:
            own = cpu[endpoint, name]
            lines.append(
                Result(
                    f"{name}: CPU per call, {endpoint} ({min(own):.0f} to {max(own):.0f})",
                    median(own),
                    "µs",
                    f"the API's, {behind_it:.0f} µs",
                    median(own) / behind_it,
                    "<= 0.15" if name == "nginx" else None,
                    ROUNDS,
                )
            )
    return lines


def answers(known: Gateway) -> str:
    """Return the configuration of the stub, an nginx that always responds with 2 kB."""
    return _plain(known, f"default_type application/json; return 200 '{'x' * 2000}';")


def bare_proxy(known: Gateway) -> str:
    """Return the configuration of a minimal proxy with keep-alive."""
    more = f"""
    upstream api {{ server {known.api[0]}; keepalive 64; keepalive_requests 1000000; }}
    proxy_http_version 1.1; proxy_set_header Connection "";"""
    return _plain(known, "proxy_pass http://api;", more)


def _plain(known: Gateway, does: str, more: str = "") -> str:
    """Return an nginx configuration with one location and writable temporary folders."""
    folders = ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    temporary = "".join(f"{name}_temp_path temporary/{name};" for name in folders)
    return f"""
daemon off; worker_processes 1; pid nginx.pid; error_log stderr alert;
events {{ worker_connections 1024; }}
http {{
    {temporary} access_log off; keepalive_requests 1000000;{more}
    server {{ listen {known.listen[0]}; location / {{ {does} }} }}
}}
"""


async def costs(served: Service, fronts: dict[str, Front]) -> dict[tuple[str, str], list[float]]:
    """Return µs of CPU per call, by endpoint and program. The programs take turns."""
    requests = Requests()
    found: dict[tuple[str, str], list[float]] = defaultdict(list)
    for number in range(ROUNDS + 1):
        for endpoint in QUERIES:
            # Build the requests in advance, because building them is slower than nginx.
            made = [requests.of("api", endpoint)(n) for n in range(CALLS)]
            for name, front in fronts.items():
                before = cpu_us([served.pid]), cpu_us(front.workers)
                await drive([front.gateway.port], made.__getitem__, CALLS, CONNECTIONS)
                after = cpu_us([served.pid]), cpu_us(front.workers)
                if not number:  # The first round is a warm-up.
                    continue
                found[endpoint, name].append((after[1] - before[1]) / CALLS)
                if front.gateway.api == (f"127.0.0.1:{served.port}",):
                    found[endpoint, "api"].append((after[0] - before[0]) / CALLS)
    return found


def cpu_us(processes: Sequence[int]) -> float:
    """Return the processes' CPU in µs. Ticks of 10 ms would be too coarse for nginx."""
    return 1e6 * sum(map(exact_cpu_seconds, processes))


# --- Rate limit


@dataclass
class Caller(asyncio.Protocol):
    """A keep-alive connection that sends one request at a time."""

    request: bytes
    answered: list[tuple[float, int]]
    """The send time and the response status of each request.

    Using the arrival time of the response would bias the rates, because rejections return sooner.
    """
    pause: float = 0
    """Seconds between a response and the next request."""
    ends: float = 0
    _sent_at: float = 0
    _transport: asyncio.Transport = field(init=False)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = transport  # type: ignore[assignment]
        self._call()

    def data_received(self, data: bytes) -> None:
        if not data.startswith(b"HTTP/1.1 "):
            return  # This data continues a response that has already been counted.
        self.answered.append((self._sent_at, int(data[9:12])))
        asyncio.get_running_loop().call_later(self.pause, self._call)

    def _call(self) -> None:
        if time.perf_counter() > self.ends or self._transport.is_closing():
            self._transport.close()
        else:
            self._sent_at = time.perf_counter()
            self._transport.write(self.request)


async def flood(port: int, number: int) -> tuple[list[tuple[float, int]], list[tuple[float, int]]]:
    """Run one flood. Return the responses to the flooding address, and those to the others."""
    # The API serves this path from memory, so it does not slow the flood down.
    cheap = b"GET /.well-known/jwks.json HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"
    usual = Requests().of("api", "my_journeys")(0)
    loop, ends = asyncio.get_running_loop(), time.perf_counter() + FLOOD_S
    greedy: list[tuple[float, int]] = []
    others: list[tuple[float, int]] = []
    often = 1 / CALLS_A_SECOND
    for address, request, answered, pause, connections in (
        (f"127.1.{number}.1", cheap, greedy, 0.0, FLOODING),
        *((f"127.2.{number}.{n}", usual, others, often, 1) for n in range(1, WELL_BEHAVED + 1)),
    ):
        for _ in range(connections):
            caller = partial(Caller, request, answered, pause, ends)
            await loop.create_connection(caller, "127.0.0.1", port, local_addr=(address, 0))
    await asyncio.sleep(ends - time.perf_counter() + 0.5)
    return greedy, others


def floods(served: Service, cores: Cores) -> list[Result]:
    """Run several floods, each from a new address so that it has its full burst allowance."""
    rates, bursts, offered, refused, calls = [], [], [], 0, 0
    with running_gateway(api=(served.port,), workers=1) as front:
        os.sched_setaffinity(0, cores.load)
        for number in range(1, FLOODS + 1):
            greedy, others = uvloop.run(flood(front.gateway.port, number))
            rate, burst = admitted(sorted(greedy))
            rates.append(rate)
            bursts.append(burst)
            offered.append(len(greedy) / FLOOD_S)
            refused += sum(status != 200 for _, status in others)
            calls += len(others)
        os.sched_setaffinity(0, cores.database)
    off = max(abs(rate / RATE - 1) for rate in rates) * 100
    return [
        Result(
            f"one address sends {median(offered):,.0f} calls a second: admitted after its burst"
            f" ({min(rates):.1f} to {max(rates):.1f})",
            median(rates),
            "1/s",
            f"configured: {RATE}",
            median(rates) / RATE,
            rounds=FLOODS,
        ),
        Result("the furthest from the configured rate", off, "%", goal="<= 5", rounds=FLOODS),
        Result(
            f"its burst ({min(bursts):.0f} to {max(bursts):.0f})",
            median(bursts),
            "calls",
            f"configured: {BURST}",
            median(bursts) / BURST,
            rounds=FLOODS,
        ),
        Result(
            f"{WELL_BEHAVED} other addresses meanwhile, {calls:,} calls: not answered with 200",
            refused,
            "calls",
            goal="<= 0",
            rounds=FLOODS,
        ),
    ]


def admitted(answers: Sequence[tuple[float, int]]) -> tuple[float, float]:
    """Return the rate of admitted calls once the burst allowance was used up, and the size of that
    allowance.
    """
    begun = answers[0][0]
    used_up = next(when for when, status in answers if status == 429)
    passed = [when for when, status in answers if status == 200]
    later = [when for when in passed if when > used_up]
    rate = (len(later) - 1) / (later[-1] - later[0])
    return rate, (len(passed) - len(later)) - rate * (used_up - begun)
