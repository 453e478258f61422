"""Tests days without maintenance, on a server whose clock is set ahead."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import psycopg
import pytest

from ops.servers.postgres import Server, run
from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import TEMPLATE, installed_server
from tests.support.queries import authenticate

WALKER = "0192f0c1-0000-4000-8000-000000000001"
JOURNEY = "0192f0c1-0000-7000-8000-000000000002"
RECORD = """
select api.record_points(%s, json_build_array(
    json_build_object('recorded_at', now(), 'lon', -77.03, 'lat', 38.9)))"""


@dataclass
class TimeMachine:
    """A dedicated server that can be restarted with its clock set ahead."""

    server: Server
    library: Path
    password: str

    @property
    def conninfo(self) -> str:
        return (
            f"host=127.0.0.1 port={self.server.port} user=postgres password={self.password}"
            f" dbname={TEMPLATE}"
        )

    def travel(self, days: int) -> None:
        """Restart the server that many days in the future. Its clock keeps running."""
        self.server.stop("fast")
        self.start(days)

    def start(self, days: int) -> None:
        clock = {
            "LD_PRELOAD": str(self.library),
            "FAKETIME": f"+{days}d",
            "DONT_FAKE_MONOTONIC": "1",
            "NO_FAKE_STAT": "1",
        }
        run("pg_ctl", "-D", self.server.data, "-l", self.server.log, "-w", "start", env=clock)

    def as_walker(self, query: str, *arguments: Any) -> Any:
        """Call a function as the walker, and return its result."""
        with psycopg.connect(self.conninfo) as connection:
            authenticate(connection, WALKER)
            return connection.execute(query, arguments).fetchone()[0]

    def as_owner(self, query: str) -> list[tuple]:
        with psycopg.connect(self.conninfo) as connection:
            connection.execute("set role saferoute_owner")
            return connection.execute(query).fetchall()

    def environment(self, archive: Path) -> dict[str, str]:
        """The environment with which the `saferoute` command reaches this server."""
        with psycopg.connect(self.conninfo) as connection:
            return owners_environment(connection) | {"SAFEROUTE_ARCHIVE_DIRECTORY": str(archive)}

    def health(self) -> tuple[str, str]:
        """Return the health state and the problems that are reported for the partitioned table of
        journey points.
        """
        return self.as_owner(
            "select state, array_to_string(problems, ' ') from ops.partition_health"
            " where parent = 'core.journey_points'::regclass"
        )[0]


@pytest.fixture
def machine(cluster_directory: Path) -> Iterator[TimeMachine]:
    found = sorted(Path("/usr/lib").glob("*/faketime/libfaketime.so.1"))
    if not found:
        pytest.skip("the Debian package faketime is not installed: no clock can be set ahead")
    primary, _ = installed_server(cluster_directory / "time-machine")
    machine = TimeMachine(primary.server, found[0], primary.password)
    machine.start(0)
    yield machine
    machine.server.stop("immediate")


@pytest.mark.servers
def test_no_point_is_lost_without_maintenance(machine: TimeMachine, tmp_path: Path) -> None:
    # The server is a copy of one that may have been installed before midnight.
    maintain = partial(saferoute_here, "partitions", "maintain", **machine.environment(tmp_path))
    assert maintain().returncode == 0
    machine.as_walker("select api.start_journey(%s, -77.03, 38.9)", JOURNEY)
    assert machine.as_walker(RECORD, JOURNEY)["accepted"] == 1
    assert machine.health() == ("green", "")

    machine.travel(days=4)
    state, problems = machine.health()
    assert state == "red", "four days before the first point that finds no period"
    assert "Only 3 of 7 periods ahead are there" in problems
    assert "no successful maintenance" in problems
    assert machine.as_walker(RECORD, JOURNEY)["accepted"] == 1

    machine.travel(days=7)
    assert machine.as_walker(RECORD, JOURNEY)["accepted"] == 1, "the last day that was premade"

    machine.travel(days=9)
    answer = machine.as_walker(RECORD, JOURNEY)
    assert answer == {
        "accepted": 0,
        "duplicates": 0,
        "quarantined": [{"index": 0, "reason": "period"}],
    }
    state, problems = machine.health()
    assert state == "red"
    assert "Only 0 of 7 periods ahead are there" in problems
    assert "Quarantined points wait for their period (1)" in problems

    done = maintain("--json")
    assert done.returncode == 0, done.stderr
    points = json.loads(done.stdout)[1]
    assert (points["set"], points["premade"], points["replayed"]) == ("journey_points", 9, 1)
    assert machine.as_owner(
        "select count(*), count(distinct recorded_at) from core.journey_points"
    ) == [(4, 4)]
    assert machine.as_owner("select count(*) from core.point_quarantine") == [(0,)]
    assert machine.health() == ("green", "")
