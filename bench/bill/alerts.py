"""Raise alerts through the lane, one at a time, and let an alarm worker deliver them."""

import random
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from subprocess import DEVNULL

import httpx
import psycopg

from bench.bill.meter import Meter
from bench.harness.platform import stand_ins
from bench.harness.postgres import BenchServer, one
from bench.harness.processes import PYTHON, Process, service
from bench.harness.servers import access_token, settings_for
from ops.servers.waiting import wait
from tests.support.ports import free_port

FIRST, WARM = "first SOS", "warm SOS"
RESPONSE = "response ms"
_WORKER_POLLS = """
select exists (select from pg_stat_activity where usename = 'worker' and query ~ 'wait_for_task')
"""
_IS_SENDING = """
select exists (select from core.alert_deliveries where state = 'queued')
    or exists (select from pgmq.q_alarm where vt < now() or read_ct > 0)
"""
_SENT = """
select count(*) from core.alert_deliveries
where alert_id = %s and state = 'sent' and channel <> 'live'
"""


@contextmanager
def lane_and_worker(server: BenchServer, db: psycopg.Connection) -> Iterator[httpx.Client]:
    """Start both processes, and yield a client of the lane. Without beat, nothing else is due."""
    port = free_port()
    settings = settings_for(server, database=db.info.dbname, api_port=port, twilio_per_second=1000)
    with (
        stand_ins() as providers,
        Process([*PYTHON, "worker", "alarm"], settings | providers.settings, stderr=DEVNULL),
        service([*PYTHON, "api", "sos"], settings | providers.settings, port, None),
        httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=30) as lane,
    ):
        wait(lambda: one(db, _WORKER_POLLS), 60, "the worker did not start")
        yield lane


@dataclass(frozen=True)
class Alerts:
    """The calls for help of `walkers`, each of whom calls once, near the position `middle`."""

    db: psycopg.Connection
    lane: httpx.Client
    walkers: list[str]
    middle: tuple[float, ...]

    def play(self, meter: Meter, name: str, count: int) -> Iterator[None]:
        """Measure `count` alerts from the call to the last message, and yield after each."""
        for _ in range(count):
            lon, lat = (degrees + random.uniform(-0.004, 0.004) for degrees in self.middle)
            body = {"alert_id": str(uuid.uuid4()), "lon": lon, "lat": lat}
            headers = {"Authorization": f"Bearer {access_token(self.walkers.pop())}"}
            with meter.step(name, count) as costs:
                response = self.lane.post("/rpc/raise_sos", json=body, headers=headers)
                response.raise_for_status()
                deadline = time.monotonic() + 90
                while one(self.db, _IS_SENDING):
                    assert time.monotonic() < deadline, "the worker did not send the messages"
                    time.sleep(0.03)
            costs[RESPONSE] += response.elapsed.total_seconds() * 1000 / count
            assert one(self.db, _SENT, body["alert_id"]) == 3
            yield
