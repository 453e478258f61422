"""Checks that four processes use a provider's quota of 60 calls a minute without exceeding it.

They call as fast as `worker.outside.breakers` allows. The provider is a local server that records
when each call arrives. `python -m bench.ai.quota` runs it alone, and records nothing.
"""

import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler

from bench.harness.figures import most_within
from bench.harness.postgres import bench_server
from bench.harness.processes import PYTHON
from bench.harness.servers import settings_for
from bench.report import Result, show
from tests.support.http_server import respond, serve_http
from tests.support.threads import run_together
from worker.outside.breakers import Service, turn
from worker.outside.errors import HeldBackError
from worker.outside.http import Outgoing

QUOTA, WINDOW_S = 60, 60.0
PROCESSES, THREADS = 4, 4
MINUTES = 3
_SERVICE = Service.of_quota("quota", QUOTA, WINDOW_S)
_WITHIN_S, _MAX_WAIT_S = 5.0, 2.0


def results() -> list[Result]:
    """Return the most calls in any 60 s, and the share of the quota that was used."""
    with bench_server() as database, _provider() as (url, came):
        command = [*PYTHON, "bench.ai.quota", url, str(MINUTES * 60)]
        workers = [subprocess.Popen(command, env=settings_for(database)) for _ in range(PROCESSES)]
        codes = [worker.wait() for worker in workers]
    if any(codes):
        raise RuntimeError(f"processes ended with {codes}")
    what = f"quota of {QUOTA} a minute, {PROCESSES} processes"
    most, used = most_within(sorted(came), WINDOW_S), round(len(came) / (QUOTA * MINUTES), 3)
    return [
        Result(f"{what}: most in any minute", most, "calls", goal="<= 60"),
        Result(f"{what}: used", 100 * used, "%", goal=">= 95"),
    ]


@contextmanager
def _provider() -> Iterator[tuple[str, list[float]]]:
    """Start the provider. Yield its URL and the list of arrival times."""
    came: list[float] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            came.append(time.monotonic())
            respond(self, 204)

    with serve_http(Handler) as url:
        yield f"{url}/", came


def _call(url: str, seconds: float) -> None:
    """Call the provider from several threads, as often as the rate limiter allows."""
    outgoing, until = Outgoing(), time.monotonic() + seconds

    def call() -> None:
        while time.monotonic() < until:
            try:
                with turn(_SERVICE, within_s=_WITHIN_S, max_wait_s=_MAX_WAIT_S):
                    outgoing.request("GET", url, within_s=_WITHIN_S)
            except HeldBackError as error:
                left = until - time.monotonic()
                time.sleep(max(0, min(error.retry_after_s or 0, left)))

    run_together([call] * THREADS)


if __name__ == "__main__":
    if sys.argv[1:]:
        _call(sys.argv[1], float(sys.argv[2]))
    else:
        show("A provider's quota", results())
