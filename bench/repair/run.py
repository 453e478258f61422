"""Measure the repair of a dropped day of positions against a plain copy, under SOS calls."""

import subprocess
import time
import uuid
from collections import defaultdict
from functools import partial
from pathlib import Path
from threading import Event

import psycopg

from bench.harness.figures import median_round, seconds_of
from bench.harness.postgres import BenchServer, bench_server, one, sign_in, standby_of
from bench.harness.processes import saferoute
from bench.harness.servers import settings_for
from bench.report import Result, write_result
from ops.database.partitions import client_programs
from ops.servers.nodes import OPTIONS
from tests.support.threads import in_background

ROWS = 1_000_000
ROUNDS = 3
PAUSE = 0.1
REPAIR, PLAIN = "saferoute repair", "COPY through a pipe"
_MAKE_DAY = (
    "select core.make_period('core.journey_points', now() - interval '1 day', '{ez3f}')::text"
)
_FILL_DAY = """
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom, accuracy_m)
select md5('walk' || walk)::uuid,
    date_trunc('day', now(), 'UTC') - interval '24 hours' + n * interval '80 ms', 'ez3fh',
    md5('walker' || walk)::uuid, st_point(-8.61 + random() / 99, 41.15 + random() / 99, 4326), 5
from generate_series(0, %s - 1) as n, lateral (select n / 25000 * 100 + n %% 100) as w (walk)
"""


class Callers:
    """Walkers who each start a walk and press SOS, one after the other."""

    def __init__(self) -> None:
        self.seconds: list[float] = []
        self.failed = 0

    def call(self, server: BenchServer, stop: Event) -> None:
        """Call until `stop` is set. A call that takes three seconds counts as failed."""
        with server.connect() as session:
            session.execute("set role authenticated; set statement_timeout = '3s'")
            while not stop.wait(PAUSE):
                sign_in(session, uuid.uuid4())
                began = time.perf_counter()
                try:
                    session.execute("select api.start_journey(gen_random_uuid(), -8.61, 41.15)")
                    session.execute("select api.raise_sos()")
                except psycopg.Error:
                    self.failed += 1
                self.seconds.append(time.perf_counter() - began)


def _repair(copy: BenchServer, live: BenchServer) -> None:
    source = f"127.0.0.1:{copy.port}"
    saferoute(settings_for(live), "repair", "journey_points", "--from", source, "--yes")


def _copy_plainly(copy: BenchServer, live: BenchServer) -> None:
    with live.connect("saferoute_owner") as owner:
        day = one(owner, _MAKE_DAY)
    psql = client_programs.newest().folder / "psql"
    read = [str(psql), "-X", copy.owner, "-c", f"copy (table {day}) to stdout"]
    write = [str(psql), "-Xq", live.owner, "-c", f"copy {day} from stdin"]
    with subprocess.Popen(read, stdout=subprocess.PIPE) as reader:
        subprocess.run(write, stdin=reader.stdout, check=True)


def main() -> None:
    """Measure, and write the result."""
    rounds: list[dict[str, float]] = [{} for _ in range(ROUNDS)]
    callers: dict[str, Callers] = defaultdict(Callers)
    ways = [(REPAIR, _repair), (PLAIN, _copy_plainly)]
    with bench_server() as live, live.connect() as db:
        day = one(db, _MAKE_DAY)
        db.execute(_FILL_DAY, [ROWS])
        db.execute(f"vacuum analyze {day}")
        with standby_of(live, "copy", OPTIONS) as copy:
            with copy.connect() as session:
                session.execute("select pg_promote()")
            db.execute("select ops.close_account(gen_random_uuid())")
            for seconds in rounds:
                ways.reverse()
                for name, way in ways:
                    db.execute(f"drop table {day}")
                    db.execute("checkpoint")
                    stop = Event()
                    with in_background([partial(callers[name].call, live, stop)], stop):
                        seconds[name] = seconds_of(way, copy, live)
                    assert one(db, f"select count(*) from {day}") == ROWS
    own, plain = median_round(rounds, REPAIR, PLAIN)
    calls = callers[REPAIR]
    results = [
        Result("repair of a million positions", own, "s", PLAIN, own / plain, "<= 3", ROUNDS),
        Result(
            f"failed SOS calls of {len(calls.seconds):,}",
            calls.failed,
            "",
            goal="<= 0",
            rounds=ROUNDS,
        ),
        *(
            Result(
                f"slowest start of a walk with SOS, {name}",
                max(each.seconds) * 1000,
                "ms",
                rounds=ROUNDS,
            )
            for name, each in callers.items()
        ),
    ]
    write_result(Path(__file__).parent, "Repairing a dropped day under SOS calls", results)


if __name__ == "__main__":
    main()
