"""Servers for the retention benchmark: a primary and two standbys, as in a local installation.

The module also adds days of positions that are old enough for retention to drop them.
"""

import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import psycopg
from psycopg.conninfo import make_conninfo

from bench.cluster import BenchServer, bench_server
from bench.harness.servers import standby_of
from ops.loading.demo import city as demo_city
from ops.loading.demo import command as demo
from ops.loading.streets import command as osm
from ops.servers.nodes import OPTIONS

ROWS = 200_000
_STANDBYS = {
    "replica": {"hot_standby_feedback": "on"},
    "analysts": {"hot_standby_feedback": "off", "max_standby_streaming_delay": "1h"},
}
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
    """The primary and its two standbys. `ports` maps each standby's name to its port."""

    primary: BenchServer
    ports: dict[str, int]

    def conninfo(self, name: str) -> str:
        """Return the superuser's connection string for `primary`, `replica` or `analysts`."""
        if name == "primary":
            return self.primary.conninfo()
        return make_conninfo(self.primary.conninfo(), port=self.ports[name])

    def add_day(self, age: int) -> None:
        """Create the partition for the day `age` days ago, and fill it with ROWS positions."""
        conninfo = self.primary.conninfo("saferoute_owner")
        with psycopg.connect(conninfo, autocommit=True) as owner:
            owner.execute(_MAKE_DAY, [age, ["ez3f"]])
            owner.execute(_FILL_DAY, [age, ROWS])
            owner.execute("analyze core.journey_points")


@contextmanager
def trio() -> Iterator[Trio]:
    """Start the three servers, and remove them afterwards."""
    with bench_server({"max_wal_senders": "8"}) as primary, ExitStack() as stack:
        with tempfile.TemporaryDirectory() as folder:
            streets, *_ = demo.write(Path(folder), seed=1)
            osm.load(primary.conninfo("saferoute_owner"), streets, demo_city.NAME)
        ports = {}
        for name, options in _STANDBYS.items():
            ports[name] = stack.enter_context(standby_of(primary, name, OPTIONS | options)).port
        yield Trio(primary, ports)
