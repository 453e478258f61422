"""Measure how fast a standby replays the WAL of watched walks.

The benchmark pauses replay, writes WAL on the primary, and then resumes replay.
"""

import argparse
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from pathlib import Path

import psycopg

from bench.harness.postgres import BenchServer, bench_server, one, standby_of
from bench.replay.walks import TICK_S, TICKS, Walks
from bench.report import Result, write_result
from ops.deployment.ha.files import POSTGRES_OPTIONS
from ops.plan.usage import wal_record_bytes

_TICKS_A_MINUTE = 60 // TICK_S
_REAL_TICKS = 6
"""How many simulated 5 s ticks at the end use the product's functions instead of bulk SQL.

They make three uploads and two checks of every walk.
"""
_REAL = "the product's functions"


@dataclass(frozen=True)
class Span:
    """A range of the WAL, and the number of ticks, uploads or checks that wrote it."""

    first: int
    until: int
    count: int

    def record_bytes(self, standby: BenchServer) -> float:
        """Return the range's size without full-page images, as the capacity planner counts WAL."""
        first, until = (f"{lsn >> 32:X}/{lsn & 0xFFFFFFFF:X}" for lsn in (self.first, self.until))
        return wal_record_bytes(standby.server.data, first, until)


def _lsn(db: psycopg.Connection, function: str = "pg_current_wal_flush_lsn") -> int:
    return int(one(db, f"select {function}() - '0/0'"))


def _write_in_bulk(primary: BenchServer, walks: Walks, seconds: float) -> list[Span]:
    """Write the WAL of whole simulated minutes, until the walks end or `seconds` have passed.

    Return the WAL range of each minute.
    """
    minutes: list[Span] = []
    with primary.connect() as api, primary.connect() as worker, ThreadPoolExecutor() as pool:
        began, deadline = _lsn(api), time.monotonic() + seconds
        for minute in range((TICKS - _REAL_TICKS) // _TICKS_A_MINUTE):
            first = _lsn(api)
            for tick in range(minute * _TICKS_A_MINUTE, (minute + 1) * _TICKS_A_MINUTE):
                sweeping = pool.submit(walks.sweep_in_bulk, worker, tick)
                walks.upload_in_bulk(api, tick)
                sweeping.result()
            # Vacuum after each simulated minute. In production autovacuum would do that, but it
            # does not follow the simulated clock.
            worker.execute("vacuum analyze core.watches, core.live_positions")
            minutes.append(Span(first, _lsn(api), _TICKS_A_MINUTE))
            print(f"minute {minute + 1}: {(_lsn(api) - began) / 1e9:.2f} GB", flush=True)
            if time.monotonic() > deadline:
                break
        worker.execute("analyze core.journey_points")
    return minutes


def _write(
    db: psycopg.Connection, step: Callable[[psycopg.Connection, int], int], tick: int
) -> Span:
    first, count = _lsn(db), step(db, tick)
    # Force a WAL flush before reading the flushed position, because uploads commit without waiting
    # for one.
    db.execute("select pg_logical_emit_message(true, 'flush', '')")
    return Span(first, _lsn(db), count)


def _replay(standby: psycopg.Connection, marks: Sequence[int]) -> list[float]:
    """Resume replay, and return the seconds that it took to reach each WAL position in `marks` from
    the previous one.
    """
    times = [time.monotonic()]
    standby.execute("select pg_wal_replay_resume()")
    for mark in marks:
        while _lsn(standby, "pg_last_wal_replay_lsn") < mark:
            time.sleep(0.01)
        times.append(time.monotonic())
    return [after - before for before, after in pairwise(times)]


def measure(walks: Walks, writing_s: float) -> list[Result]:
    """Collect WAL on a paused standby, and time its replay."""
    # fsync is off only on the primary. That does not change the contents of the WAL, and the
    # standby being measured still uses fsync.
    with bench_server({**POSTGRES_OPTIONS, "fsync": "off"}) as primary, primary.connect() as db:
        walks.prepare(db)
        with (
            standby_of(primary, "standby", POSTGRES_OPTIONS, "immediate") as server,
            server.connect() as standby,
        ):
            while _lsn(standby, "pg_last_wal_replay_lsn") < _lsn(db):
                time.sleep(0.1)
            standby.execute("select pg_wal_replay_pause()")
            # Without this, the paused standby's feedback would keep vacuum from removing any row.
            standby.execute("alter system set hot_standby_feedback = off")
            # Replay will be minutes behind, and would otherwise cancel our queries.
            standby.execute("alter system set max_standby_streaming_delay = -1")
            standby.execute("select pg_reload_conf()")
            minutes = _write_in_bulk(primary, walks, writing_s)
            first_tick, uploads, sweeps = len(minutes) * _TICKS_A_MINUTE, [], []
            for tick in range(first_tick, first_tick + _REAL_TICKS):
                uploads.append(_write(db, walks.upload, tick))
                sweeps.append(_write(db, walks.sweep, tick))
            spans = [*minutes, Span(minutes[-1].until, sweeps[-1].until, _REAL_TICKS)]
            while _lsn(standby, "pg_last_wal_receive_lsn") < spans[-1].until:
                time.sleep(0.1)
            megabytes = [span.record_bytes(server) / 1e6 for span in spans]
            sizes = [
                sum(span.record_bytes(server) for span in each) / sum(span.count for span in each)
                for each in (uploads, sweeps)
            ]
            seconds = _replay(standby, [span.until for span in spans])
    rates = [size / took for size, took in zip(megabytes, seconds, strict=True)]
    rate, ticks = sum(megabytes) / sum(seconds), sum(span.count for span in spans)
    collected = spans[-1].until - spans[0].first
    bulk, real = (megabytes[nth] / spans[nth].count / TICK_S for nth in (-2, -1))
    return [
        Result("WAL replayed, without full-page images", rate, "MB/s"),
        Result("the same in the slowest simulated minute", min(rates[:-1]), "MB/s"),
        Result("the same in the fastest simulated minute", max(rates[:-1]), "MB/s"),
        Result(f"the same for the WAL of {_REAL}", rates[-1], "MB/s"),
        Result("with full-page images", collected / 1e6 / sum(seconds), "MB/s"),
        Result("positions replayed", walks.count * ticks / sum(seconds), "1/s"),
        Result("WAL collected, with full-page images", collected / 1e9, "GB"),
        Result("watched walks", walks.count, "walks"),
        Result("WAL per simulated second, written in bulk", bulk, "MB", _REAL, bulk / real),
        Result(f"WAL of an upload of two positions, by {_REAL}", sizes[0], "bytes"),
        Result(f"WAL of a check of a walk, by {_REAL}", sizes[1], "bytes"),
    ]


def main() -> None:
    """Measure, and write the result."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--walks", type=int, default=18_000, help="watched walks at a time")
    parser.add_argument("--seconds", type=float, default=100, help="time for the bulk writes")
    parser.add_argument("--dry-run", action="store_true", help="do not write result.json")
    given = parser.parse_args()
    start = datetime.now(UTC) - timedelta(seconds=TICKS * TICK_S + 60)
    results = measure(Walks(given.walks, start), given.seconds)
    write_result(Path(__file__).parent, "Replay on a standby", results, given.dry_run)


if __name__ == "__main__":
    main()
