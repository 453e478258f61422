"""The database load for the retention benchmark: writers, a reader and a replica lag probe."""

import json
import random
import time
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from threading import Event

import psycopg

from bench.harness.postgres import BenchServer, one, sign_in
from ops.loading.demo import city as demo_city
from tests.support.threads import in_background

WRITERS = 3
POINTS = 20
PAUSE = 0.005
BEAT = 0.02
LON, LAT = demo_city.LON, demo_city.LAT
USER = "00000000-0000-4000-8000-000000000001"
# The lag probe commits this statement as a heartbeat, because it takes no lock. The replica's lag
# is then the age of the last commit that it has replayed.
_BEAT = "select pg_logical_emit_message(true, 'beat', '')"
_LAG = "select extract(epoch from clock_timestamp() - pg_last_xact_replay_timestamp())"


@dataclass
class Window:
    """The measurements of one time window. Durations are in seconds."""

    inserts: list[float] = field(default_factory=list)
    lags: list[float] = field(default_factory=list)
    reads: int = 0
    cancelled: int = 0

    @property
    def worst_insert(self) -> float:
        """The duration of the slowest insert. Each insert is a batch of POINTS positions."""
        return max(self.inserts)

    @property
    def worst_lag(self) -> float:
        """The replica's largest lag."""
        return max(self.lags)


@contextmanager
def load(primary: BenchServer, replica: BenchServer) -> Iterator[Window]:
    """Write to the primary and read from the replica while the `with` block runs."""
    window, stop = Window(), Event()
    tasks: list[Callable[[], None]] = [
        *[lambda: _insert(primary, window, stop)] * WRITERS,
        lambda: _read(replica, window, stop),
        lambda: _watch_lag(primary, replica, window, stop),
    ]
    with in_background(tasks, stop):
        yield window


@contextmanager
def long_transaction(
    server: BenchServer, query: str, seconds: float
) -> Iterator[Callable[[], bool]]:
    """Run `query` in a background transaction that stays open for `seconds`.

    The `with` block starts once the query has returned. The yielded function may be called after
    the block, and returns whether the transaction was cancelled.
    """
    began = Event()

    def work() -> bool:
        try:
            with psycopg.connect(server.conninfo()) as session:
                session.execute("set transaction isolation level repeatable read")
                session.execute(query)
                began.set()
                session.execute("select pg_sleep(%s)", [seconds])
                session.execute(query)
            return False
        except psycopg.Error:
            return True
        finally:
            began.set()

    with ThreadPoolExecutor(1) as thread:
        was_cancelled = thread.submit(work)
        began.wait()
        yield was_cancelled.result


def _insert(server: BenchServer, window: Window, stop: Event) -> None:
    with _caller(server) as session:
        journey = uuid.uuid4()
        session.execute("select api.start_journey(%s, %s, %s)", [journey, LON, LAT])
        at = datetime.now(UTC) - timedelta(hours=1)
        # Pause between batches, so that the writers do not saturate the CPU. Otherwise the slowest
        # insert would show the wait for the OS scheduler, and not the effect of retention.
        while not stop.wait(PAUSE):
            points = json.dumps(
                [
                    {
                        "recorded_at": (at + timedelta(milliseconds=n)).isoformat(),
                        "lon": LON + random.uniform(0, 0.01),
                        "lat": LAT + random.uniform(0, 0.01),
                    }
                    for n in range(POINTS)
                ]
            )
            at += timedelta(milliseconds=POINTS)
            began = time.perf_counter()
            session.execute("select api.record_points(%s, %s)", [journey, points])
            window.inserts.append(time.perf_counter() - began)


def _read(server: BenchServer, window: Window, stop: Event) -> None:
    """Call API functions on the replica in short reads that touch only a few leaf partitions."""
    with _caller(server) as session:
        while not stop.is_set():
            try:
                session.execute("select api.my_journeys()")
                session.execute("select api.crimes_near(%s, %s)", [LON, LAT])
                window.reads += 2
            # The read was cancelled by a conflict with recovery.
            except psycopg.errors.SerializationFailure:
                window.cancelled += 1
            time.sleep(0.01)


def _watch_lag(primary: BenchServer, replica: BenchServer, window: Window, stop: Event) -> None:
    with primary.connect() as writer, replica.connect() as reader:
        while not stop.is_set():
            writer.execute(_BEAT)
            time.sleep(BEAT)
            if (lag := one(reader, _LAG)) is not None:
                window.lags.append(float(lag))


@contextmanager
def _caller(server: BenchServer) -> Iterator[psycopg.Connection]:
    with server.connect() as session:
        sign_in(session, USER)
        session.execute("set role authenticated")
        yield session
