"""Measure how dropping a day's partition of positions affects inserts and the API's replica.

Two ways of dropping it are compared: `saferoute partitions maintain`, and pg_partman's retention
without a lock timeout. They run alternately, in time windows of equal length.
"""

import random
import tempfile
import time
from collections import defaultdict
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from statistics import median

import psycopg

from bench.harness.postgres import BenchServer
from bench.harness.processes import saferoute
from bench.harness.servers import settings_for
from bench.report import Result, write_result
from bench.retention.load import Window, load, long_transaction
from bench.retention.servers import Trio, trio

ROUNDS = 6
WINDOW = 12.0
READER = 4.0
# The replica's reader runs for longer than the primary's (READER), so that WAL replay has to wait
# for its locks.
REPLICA_READER = 8.0
ANALYST = 60.0
NOTHING, MAINTAIN, PARTMAN = "no maintenance", "saferoute partitions maintain", "pg_partman's drop"
# Give the day as a literal, because with now() the planner would open and lock every partition.
ANOTHER_DAY = (
    "select count(*) from core.journey_points"
    f" where recorded_at >= '{datetime.now(UTC):%Y-%m-%d} 00:00+00'"
)
WHOLE_SET = "select count(*) from core.journey_points"
# `maintain` waits for a reader on the replica before it asks for a lock, so only in this case does
# its lock meet the primary's reader. The day needs no archive here, as by default.
NO_TABLE = "select 1"
READERS = {ANOTHER_DAY: "another day", WHOLE_SET: "the whole set", NO_TABLE: "no table"}


class Bench:
    """Runs the measurements. `age` is the age in days of the expired partition added last."""

    def __init__(self, servers: Trio, archive: str) -> None:
        self.servers = servers
        hosts = f"127.0.0.1:{servers.primary.port},127.0.0.1:{servers.replica.port}"
        self.environment = settings_for(
            servers.primary, database_hosts=hosts, archive_directory=archive
        )
        self.age = 31

    def add_day(self, archive_days: int) -> None:
        """Add an expired day, and choose for how long its archive is to be kept."""
        with psycopg.connect(self.servers.primary.owner) as session:
            session.execute("select core.choose_retention(%s)", [archive_days])
        self.age += 1
        self.servers.add_day(self.age)

    def settle_in(self) -> None:
        """Write some positions and run maintenance once, before anything is measured.

        This first maintenance creates the leaf partition for the writers' region and moves their
        rows into it, which would distort a measurement.
        """
        with load(self.servers.primary, self.servers.replica):
            time.sleep(2)
        self.maintain()

    def window(self, action: Callable[[], None], on_replica: str) -> Window:
        """Apply load for WINDOW seconds, run `action` at the start, and return the measurements.

        Two long transactions are open meanwhile. One on the primary reads today's partition, which
        is not being dropped, and lasts READER seconds. One on the API's replica runs the query
        `on_replica`, and lasts REPLICA_READER seconds.
        """
        self.add_day(0 if on_replica == NO_TABLE else 365)
        primary, replica = self.servers.primary, self.servers.replica
        with load(primary, replica) as seen:
            end = time.monotonic() + WINDOW
            with (
                long_transaction(primary, ANOTHER_DAY, READER),
                long_transaction(replica, on_replica, REPLICA_READER),
            ):
                action()
            time.sleep(max(0.0, end - time.monotonic()))
        self.maintain()  # Drop the expired day if `action` did not. This is not measured.
        return seen

    def maintain(self) -> None:
        """Run `saferoute partitions maintain`."""
        saferoute(self.environment, "partitions", "maintain")

    def partman(self) -> None:
        """Have pg_partman drop the expired day, however long it must wait for its lock."""
        with self.servers.primary.connect("saferoute_owner") as session:
            # Without a timeout of its own, the session would get a short one from our guard.
            session.execute("set lock_timeout = '1h'")
            session.execute(
                "select partman.drop_partition_time('core.journey_points', p_keep_table := false)"
            )

    def beside_an_analyst(self, standby: BenchServer) -> tuple[Window, bool]:
        """Run maintenance while an analyst's transaction is open on a standby.

        Return the measurements, and whether the transaction was cancelled.
        """
        self.add_day(365)
        with (
            load(self.servers.primary, self.servers.replica) as seen,
            long_transaction(standby, WHOLE_SET, ANALYST) as is_cancelled,
        ):
            self.maintain()
        return seen, is_cancelled()


def main() -> None:
    """Measure, and write the result."""
    seen: dict[tuple[str, str], list[Window]] = defaultdict(list)
    with trio() as servers, tempfile.TemporaryDirectory() as archive:
        bench = Bench(servers, archive)
        actions = {NOTHING: lambda: None, MAINTAIN: bench.maintain, PARTMAN: bench.partman}
        bench.settle_in()
        for number in range(ROUNDS):
            on_replica = list(READERS)[number % len(READERS)]
            for name in random.sample(list(actions), len(actions)):
                seen[name, on_replica].append(bench.window(actions[name], on_replica))
        apart = bench.beside_an_analyst(servers.analysts)
        together = bench.beside_an_analyst(servers.replica)
    results = [*_inserts(seen), *_lags(seen), *_analyst(*apart), *_contrast(*together)]
    write_result(Path(__file__).parent, "Retiring a day under load", results)


def _inserts(seen: dict[tuple[str, str], list[Window]]) -> list[Result]:
    worst = {
        name: [
            window.worst_insert * 1000
            for on_replica in READERS
            for window in seen[name, on_replica]
        ]
        for name in (NOTHING, MAINTAIN, PARTMAN)
    }
    return [
        *(
            Result(
                f"worst insert of a window, {name}, {label}",
                figure(worst[name]),
                "ms",
                rounds=ROUNDS,
            )
            for name in worst
            for label, figure in (("median", median), ("worst", max))
        ),
        Result(
            f"worst insert, {MAINTAIN}, above {NOTHING}",
            max(worst[MAINTAIN]) - max(worst[NOTHING]),
            "ms",
            goal="<= 200",
            rounds=ROUNDS,
        ),
        # Any other failed call ends the benchmark.
        Result(
            f"cancelled API reads, {MAINTAIN}",
            sum(window.cancelled for query in READERS for window in seen[MAINTAIN, query]),
            "",
            goal="<= 0",
            rounds=ROUNDS,
        ),
    ]


def _lags(seen: dict[tuple[str, str], list[Window]]) -> list[Result]:
    return [
        Result(
            f"worst replay lag, {name}, {REPLICA_READER:.0f} s reader of {reader} on the replica",
            max(window.worst_lag for window in seen[name, query]) * 1000,
            "ms",
            rounds=len(seen[name, query]),
        )
        for query, reader in READERS.items()
        for name in (NOTHING, MAINTAIN, PARTMAN)
    ]


def _analyst(window: Window, cancelled: bool) -> list[Result]:
    where = f"an analyst's {ANALYST:.0f} s on the analysts' standby"
    return [
        Result(f"replay lag of the API's replica, {where}", window.worst_lag, "s", goal="<= 1"),
        Result(
            f"cancelled API reads of {window.reads:,}, {where}", window.cancelled, "", goal="<= 0"
        ),
        Result(f"analyst cancelled, {where}", float(cancelled), "", goal="<= 0"),
    ]


def _contrast(window: Window, cancelled: bool) -> list[Result]:
    where = f"an analyst's {ANALYST:.0f} s on the API's replica"
    return [
        Result(f"replay lag of the API's replica, {where}", window.worst_lag, "s"),
        Result(f"analyst cancelled, {where}", float(cancelled), ""),
    ]


if __name__ == "__main__":
    main()
