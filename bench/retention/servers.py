"""Servers for the retention benchmark: a primary and two standbys, as in a local installation.

The module also adds days of positions that are old enough for retention to drop them.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from bench.harness.cities import load_demo_map
from bench.harness.postgres import BenchServer, bench_server, one, standby_of
from ops.servers.nodes import OPTIONS

ROWS = 200_000
_REPLICA = {"hot_standby_feedback": "on"}
_ANALYSTS = {"hot_standby_feedback": "off", "max_standby_streaming_delay": "1h"}
_MAKE_DAY = "select core.make_period('core.journey_points', now() - make_interval(days => %s), %s)"
_FILL_DAY = """
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select gen_random_uuid(),
    date_trunc('day', now(), 'UTC') - make_interval(days => %s) + n * interval '400 ms',
    case when n %% 10 = 0 then 'zzzzz' else 'ez3fh' end, gen_random_uuid(),
    st_point(-8.61 + random() / 10, 41.15 + random() / 10, 4326)
from generate_series(1, %s) as n
"""


@dataclass(frozen=True)
class Trio:
    """The primary, the API's replica and the analysts' standby."""

    primary: BenchServer
    replica: BenchServer
    analysts: BenchServer

    def add_day(self, age: int) -> None:
        """Fill the day `age` days ago with ROWS positions, and wait until the replica has them."""
        with self.primary.connect("saferoute_owner") as owner, self.replica.connect() as replica:
            owner.execute(_MAKE_DAY, [age, ["ez3f"]])
            owner.execute(_FILL_DAY, [age, ROWS])
            owner.execute("analyze core.journey_points")
            lsn = one(owner, "select pg_current_wal_flush_lsn()")
            while not one(replica, "select pg_last_wal_replay_lsn() >= %s::pg_lsn", lsn):
                time.sleep(0.05)


@contextmanager
def trio() -> Iterator[Trio]:
    """Start the three servers, and remove them afterwards."""
    with bench_server({"max_wal_senders": "8"}) as primary:
        load_demo_map(primary.owner)
        with (
            standby_of(primary, "replica", OPTIONS | _REPLICA) as replica,
            standby_of(primary, "analysts", OPTIONS | _ANALYSTS) as analysts,
        ):
            yield Trio(primary, replica, analysts)
