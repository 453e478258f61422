"""Measure how long calls wait, and how many fail, while `saferoute upgrade` runs."""

import argparse
import json
import os
import time
from contextlib import suppress
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path
from statistics import median
from threading import Event
from uuid import uuid4

import psutil

from bench.harness.processes import temporary_folder
from bench.report import Result, write_result
from ops.database.schema.older_programs import PREVIOUS_VERSION
from tests.migration.releases import PREVIOUS
from tests.support.postgres import RUN_FOLDER
from tests.support.released_server import Server, serving
from tests.support.threads import in_background
from tests.support.upgrade_traffic import HERE, timed
from tests.support.upgrading import Call, failed, summary

ROUNDS = 3
PAUSE_S = 0.05
SAMPLE_S = 0.01
_WAITS = """
select (select extract(epoch from max(clock_timestamp() - l.waitstart))::float8
    from pg_locks as l inner join pg_stat_activity as a using (pid)
    where not l.granted and l.locktype = 'relation' and a.usename = 'authenticator'),
    (select min(pid) from pg_locks
    where relation = 'core.endpoints'::regclass and mode = 'AccessExclusiveLock' and granted),
    exists (select from pg_stat_activity where application_name = 'saferoute migrate')
"""


@dataclass
class Round:
    """The figures of one upgrade. Times are in seconds."""

    wait: float = 0
    cpu: float = 0
    sos_migrating: float = 0
    sos_otherwise: float = 0
    failed: int = 0
    calls: int = 0
    load: float = 0


def _watch(server: Server, name: str, found: Round, migrating: list[float], stop: Event) -> None:
    """Sample a database server's lock waits, and the CPU time of the gate's holder."""
    holder: psutil.Process | None = None
    began = 0.0
    with server.stack.connect("admin", name) as db:
        db.autocommit = True
        while not stop.wait(SAMPLE_S):
            [(wait, pid, is_migrating)] = db.execute(_WAITS)
            found.wait = max(found.wait, wait or 0)
            if is_migrating:
                migrating.append(time.time())
            with suppress(psutil.NoSuchProcess):
                if holder:
                    found.cpu = max(found.cpu, sum(holder.cpu_times()[:2]) - began)
                if pid and not holder:
                    began = sum(psutil.Process(pid).cpu_times()[:2])
                holder = psutil.Process(pid) if pid else None


def _press_sos(server: Server, token: str, made: list[Call], stop: Event) -> None:
    url, alert = f"http://127.0.0.1:{server.stack.ports[3]}/rpc/raise_sos", str(uuid4())
    while not stop.wait(PAUSE_S):
        made.append(Call(**json.loads(timed("raise_sos", url, token, {"alert_id": alert, **HERE}))))


def _upgrade(release: str, folder: Path) -> Round:
    found, stop, presses, migrating = Round(), Event(), list[Call](), list[float]()
    with serving(release, folder, has_standby=True) as server:
        press = partial(_press_sos, server, server.run("token", "--sub", uuid4()).strip())
        watch = [partial(_watch, server, name, found, migrating) for name in ("primary", "replica")]
        began = time.time()
        with in_background(
            [partial(press, presses, stop), *(partial(w, stop) for w in watch)], stop
        ):
            print(server.run("upgrade", "--no-backup"))
        found.load = os.getloadavg()[0]
        made = [*server.calls_after(began), *presses]
    print(summary(made))
    found.failed, found.calls = len(failed(made)), len(made)
    for call in presses:
        if any(call.began <= moment <= call.began + call.seconds for moment in migrating):
            found.sos_migrating = max(found.sos_migrating, call.seconds)
        else:
            found.sos_otherwise = max(found.sos_otherwise, call.seconds)
    print(release, asdict(found))
    return found


def _results(version: str, rounds: list[Round]) -> list[Result]:
    def time_of(measure: str, field: str, goal: str | None = None) -> Result:
        value = 1000 * median(getattr(each, field) for each in rounds)
        return Result(f"{measure}, from {version}", value, "ms", goal=goal, rounds=len(rounds))

    failures = f"failed calls from {version}, of {sum(each.calls for each in rounds):,}"
    return [
        time_of("longest wait of a call for a lock", "wait", "<= 250"),
        time_of("CPU time behind the gate", "cpu"),
        time_of("slowest SOS during the migration", "sos_migrating", "<= 250"),
        time_of("slowest SOS in the rest of the upgrade", "sos_otherwise", "<= 250"),
        Result(failures, sum(each.failed for each in rounds), "", goal="<= 0", rounds=len(rounds)),
    ]


def main() -> None:
    """Measure, and write the result unless this is only a part of it."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--once", action="store_true", help="try one upgrade")
    once = parser.parse_args().once
    with temporary_folder() as folder:
        os.environ[RUN_FOLDER] = str(folder)
        rounds = [_upgrade(PREVIOUS, folder / str(each)) for each in range(1 if once else ROUNDS)]
    results = _results(PREVIOUS_VERSION, rounds)
    write_result(Path(__file__).parent, "An upgrade under calls", results, is_try=once)


if __name__ == "__main__":
    main()
