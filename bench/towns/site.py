"""The calls and the maintenance whose CPU is measured in one database."""

import json
import subprocess
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path
from tempfile import TemporaryDirectory
from uuid import uuid4

import psycopg

from bench.harness.postgres import BenchServer, one, sign_in
from bench.harness.processes import SAFEROUTE
from bench.harness.servers import settings_for
from bench.towns.data import corner
from tests.support.redis_cluster import TestCluster

_UPLOAD = "api.record_points(%(walk)s, %(points)s)"
EVENING = {
    "risk_at": "api.risk_at(%(x)s, %(y)s)",
    "crimes_near": "api.crimes_near(%(x)s, %(y)s)",
    "safe_routes": "api.safe_routes(%(x)s, %(y)s, %(x)s + 0.005, %(y)s + 0.004)",
    "start_journey": "api.start_journey(%(walk)s, %(x)s, %(y)s)",
    "watch_journey": "api.watch_journey(%(walk)s, now() + interval '1 hour')",
    "record_points": _UPLOAD,
    "record_points, repeated": _UPLOAD,
    "my_watch": "api.my_watch(%(walk)s)",
    "check_in": "api.check_in(%(walk)s)",
    "journey_track": "api.journey_track(%(walk)s)",
    "raise_sos": "api.raise_sos(%(alert)s, %(walk)s, %(x)s, %(y)s)",
    "resolve_alert": "api.resolve_alert(%(alert)s)",
    "end_journey": "api.end_journey(%(walk)s)",
    "remove_journey": "api.remove_journey(%(walk)s)",
    "start_journey, a second walk": "api.start_journey(%(other)s, %(x)s, %(y)s)",
    "record_points, a second walk": "api.record_points(%(other)s, %(points)s)",
    "delete_account": "auth.delete_account(%(person)s), auth.empty_account(%(person)s)",
}
"""One walker's calls in the first town, in their order."""
_REBUILD = "select core.rebuild_city_risk(min(city_id)) from core.cities"


class Site:
    """A database, and one long-lived connection that makes the walkers' calls."""

    def __init__(self, server: BenchServer, redis: TestCluster, name: str, towns: int) -> None:
        self._server, self._name = server, name
        self._environment = settings_for(server, redis, database=name)
        self._db = server.connect(dbname=name)
        self.leaves = int(one(self._db, "select sum(leaves) from ops.count_leaves()"))
        for town in range(towns):
            self._db.execute("select api.crimes_near(%s, %s)", corner(town))

    def evening(self, *, is_planned_again: bool) -> Iterator[float]:
        """Make the calls of EVENING as a new person, and yield the CPU seconds of each."""
        values = self._new_walker()
        for call in EVENING.values():
            if is_planned_again:
                self._db.execute("discard plans")
            yield _cpu_s(self._db, f"select {call}", values)

    def maintenance(self) -> dict[str, Callable[[], float]]:
        """Return the jobs for one city or person. Each returns PostgreSQL's CPU seconds."""
        return {
            "rebuilding one city's risk": self._rebuild,
            "users export": self._export,
            "users erase": lambda: self._command("users", "erase", self._walker(), "--yes"),
        }

    def _new_walker(self) -> dict[str, object]:
        x, y = (round(each + 0.001, 6) for each in corner(0))
        points = [{"lon": x, "lat": y, "recorded_at": datetime.now(UTC).isoformat()}]
        ids = {name: uuid4() for name in ("person", "walk", "other", "alert")}
        sign_in(self._db, ids["person"])
        return {"x": x, "y": y, "points": json.dumps(points), **ids}

    def _walker(self) -> object:
        values = self._new_walker()
        for call in (EVENING["start_journey"], _UPLOAD):
            self._db.execute(f"select {call}".encode(), values)
        return values["person"]

    def _rebuild(self) -> float:
        with self._server.connect("saferoute_owner", self._name) as db:
            return _cpu_s(db, _REBUILD, None)

    def _export(self) -> float:
        with TemporaryDirectory() as folder:
            return self._command("users", "export", self._walker(), Path(folder, "export.zip"))

    def _command(self, *words: object) -> float:
        before = self._server.cpu_of_ended_sessions()
        command = [*SAFEROUTE, *map(str, words)]
        subprocess.run(command, env=self._environment, stdout=subprocess.DEVNULL, check=True)
        return self._server.cpu_of_ended_sessions() - before


def _cpu_s(db: psycopg.Connection, statement: str, values: dict[str, object] | None) -> float:
    """Run a statement, and return the time for which its backend was on a core."""

    def used_ns() -> int:
        time.sleep(0.001)  # The kernel counts a process's last slice once it sleeps.
        return int(Path(f"/proc/{db.info.backend_pid}/schedstat").read_text().split()[0])

    before = used_ns()
    db.execute(statement.encode(), values)
    return (used_ns() - before) / 1e9
