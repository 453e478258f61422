"""Measure an SOS while wrk floods a local profile with searches."""

import http.client
import json
import os
import random
import subprocess
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager
from multiprocessing import get_context
from statistics import median

import psycopg

from bench.harness.profile import local_profile
from bench.report import Result
from common.settings import Settings
from common.system import priority
from tests.ha.people import LAT, LON, settle, token

ROUNDS, CALLS, CONNECTIONS = 3, 40, 400
_WARM_UP = 10
_SEARCH = "/rpc/safe_routes?from_lon=-1.991&from_lat=51.213&to_lon=-1.972&to_lat=51.226"


def flood() -> list[Result]:
    """Start a profile, and measure it."""
    with local_profile() as profile:
        return measure(Settings(_env_file=profile["SAFEROUTE_ENV_FILE"]))


def measure(known: Settings) -> list[Result]:
    """Call for help on the quiet and on the flooded server in turns, each time as a new walker."""
    with psycopg.connect(known.admin_conninfo, autocommit=True) as db:
        db.execute("delete from core.rate_limits where class = 'routes'")
        count, contacts = _WARM_UP + 2 * ROUNDS * CALLS, [("sms", None), ("sms", None)]
        walkers = settle(db, count, 1, channels=["sms"], contacts=contacts).walkers
    tokens = [token(each, known.jwt_secret.get_secret_value()) for each in walkers]
    rounds = []
    with ProcessPoolExecutor(1, get_context("fork"), initializer=_become_a_phone) as phone:

        def calls(count: int) -> list[float]:
            own = [tokens.pop() for _ in range(count)]
            return list(phone.map(_sos_ms, [known.gateway_port] * count, own))

        calls(_WARM_UP)
        for _ in range(ROUNDS):
            quiet = median(calls(CALLS))
            with _searches(known.gateway_port):
                busy = calls(CALLS)
            print(f"quiet {quiet:.1f} ms; flooded {median(busy):.1f} ms, at most {max(busy):.0f}")
            rounds.append((quiet, busy))
            time.sleep(3)
    return [
        Result(
            f"SOS during a flood of searches, {name}",
            median(figure(busy) for _, busy in rounds),
            "ms",
            "the median on a quiet server",
            median(figure(busy) / quiet for quiet, busy in rounds),
            goal,
            ROUNDS,
        )
        for name, figure, goal in (("median", median, "<= 3"), ("slowest", max, "<= 10"))
    ]


def _become_a_phone() -> None:
    """Keep the client from waiting for the server's CPU, which a phone does not share."""
    os.setsid()
    priority.set_niceness(os.getpid(), priority.URGENT)


def _sos_ms(port: int, bearer: str) -> float:
    time.sleep(random.uniform(0.2, 0.3))
    body = json.dumps({"alert_id": str(uuid.uuid4()), "lon": LON, "lat": LAT})
    headers = {"Authorization": f"Bearer {bearer}", "Content-Type": "application/json"}
    began = time.perf_counter()
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    connection.request("POST", "/rpc/raise_sos", body, headers)
    response = connection.getresponse()
    answer = response.read()
    elapsed = time.perf_counter() - began
    connection.close()
    assert response.status == 200, answer
    return 1000 * elapsed


@contextmanager
def _searches(port: int) -> Iterator[None]:
    command = ["wrk", "-t1", f"-c{CONNECTIONS}", "-d300s", f"http://127.0.0.1:{port}{_SEARCH}"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, start_new_session=True) as wrk:
        try:
            yield
            assert wrk.poll() is None, "The flood ended before the calls for help."
        finally:
            wrk.terminate()
