"""Measure an aged primary alone under the writes of New Year's Eve. See README.md."""

import argparse
import json
import os
import pickle
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from bench.against import checked_out
from bench.harness import year
from bench.harness.measured import Measured, save
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import PYTHON, interrupt_on_sigterm, saferoute, temporary_folder
from bench.harness.servers import SECRET, settings_for
from bench.primary.data import load_city
from bench.primary.step import Order
from bench.report import Result, origin, show, write_result
from common.system.paths import REPOSITORY
from ops.database.backups import archiving
from ops.database.backups.pgbackrest import Repository
from ops.servers import private, sizing
from tests.support.aged.history import DAYS

GOAL, MINUTES = 700_000, 10
_HISTORY = 350_000
_POSITIONS_A_WALK = 2
"""No call of this load reads the positions of earlier walks, which would take 55 GB."""
_FIRST_USERS = 150_000
_BUSY = 0.8
"""The share of the cores that the long step aims to use. Latency rises steeply above it."""
_ATTEMPTS = 4
_OTHER_MIX = {"watched_share": 0.25, "positions_a_minute": 20, "writes_a_walk": 3}
"""Half as many watched walks, which upload more often. The planner is not fitted to this."""
_INSTALL = "from ops.database.schema.sources import install; install(input())"


def _run_in(checkout: Path, command: list[str], given: bytes) -> bytes:
    """Return a command's output. If it is interrupted, end the workers that it has started too."""
    with subprocess.Popen(
        command,
        cwd=checkout,
        env=os.environ | {"PYTHONPATH": str(checkout)},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        process_group=0,
    ) as process:
        try:
            output, _ = process.communicate(given)
        finally:
            with suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command)
    return output


@contextmanager
def primary(checkout: Path) -> Iterator[BenchServer]:
    """Run a primary with this checkout's schema, sized for the machine, that archives its WAL."""

    def install(conninfo: str) -> None:
        _run_in(checkout, [sys.executable, "-c", _INSTALL], conninfo.encode())

    with temporary_folder() as folder:
        machine, config = sizing.this_machine(folder), archiving.configuration(folder)
        archiving.make_folders(folder)
        with bench_server(machine.postgres() | archiving.options(config), install) as server:
            paths = archiving.Paths(
                config.with_name("repository"), config.with_name("lock"), server.server.data
            )
            text = archiving.render(paths, server.port, SECRET, machine.retained_wal_mb)
            private.write(config, text, "postgres")
            Repository(config, {"PGHOST": "127.0.0.1", "PGPASSWORD": server.password}).prepare()
            yield server


def _fill(server: BenchServer, history: int) -> Measured:
    server.server.stop()
    try:
        with year.loading(server.server), server.connect() as db:
            db.execute("create extension if not exists pg_stat_statements")
            load_city(server.conninfo(), DAYS)
            return year.fill(server.conninfo(), history, _POSITIONS_A_WALK)
    finally:
        server.server.start()


@dataclass(frozen=True)
class Steps:
    """Runs steps on the one filled server, and saves each at once."""

    server: BenchServer
    short: Order
    folder: Path
    origin: Measured

    def run(self, name: str, checkout: Path = REPOSITORY, **changes: Any) -> Measured:
        """Run the short step with these changes."""
        order = replace(self.short, **changes)
        with self.server.connect() as db:
            db.execute(f"set application_name = 'saferoute bench'; {year.END_ALL}")
        given = pickle.dumps((self.server, order))
        step: Measured = json.loads(_run_in(checkout, [*PYTHON, "bench.primary.step"], given))
        save(self.folder, name, step, self.origin)
        verdict = "passed" if step["has_passed"] else f"FAILED {step['failures']}"
        show(f"{name}: {order.users:,} users {verdict}", _figures(step))
        return step


def _figures(step: Measured) -> list[Result]:
    return [Result(**each) for each in step["results"]]


def _upgrade(steps: Steps, old: Path) -> list[Result]:
    """Run the phase pre under the old code's calls, and the phase post under the new code's."""
    for folder in ("bench", "tests/support/aged"):
        peers = shutil.ignore_patterns("node_modules")
        shutil.copytree(REPOSITORY / folder, old / folder, ignore=peers, dirs_exist_ok=True)
    results = []
    for phase, checkout in (("pre", old), ("post", REPOSITORY)):
        step = steps.run(f"migrate_{phase}", checkout, phase=phase, seconds=steps.short.seconds / 2)
        done = step["migration"]
        print(*done["output"], sep="\n")
        if done["exit_code"]:  # The later steps still need the new schema.
            settings = settings_for(steps.server, admin_password=steps.server.password)
            saferoute(settings, "migrate", "--phase", phase)
        figures = [
            Result("time", done["seconds"], "s"),
            Result("failed", int(done["exit_code"] != 0), "commands", goal="<= 0"),
            *(each for each in _figures(step) if each.goal or each.measure == "SOS, slowest"),
        ]
        name = f"migrate --phase {phase} under {step['users']:,} users"
        results += [replace(each, measure=f"{name}: {each.measure}") for each in figures]
    return results


def _estimate(steps: Steps) -> int:
    """Return the users that would keep the cores `_BUSY`, judging by two short steps."""
    users, cores = steps.short.users, os.cpu_count() or 1
    for number in (1, 2):
        step = steps.run(f"probe_{number}", users=users)
        busy = (cores - step["idle_cores"]) / len(os.sched_getaffinity(0))
        users = _rounded(users * _BUSY / busy)
    return users


def _longest(steps: Steps, users: int, seconds: float, attempts: int) -> Measured:
    """Run long steps, each with 15 % fewer users, and return the first that passes or the last."""
    for number in range(1, attempts + 1):
        warm_up_s = max(seconds / 10, steps.short.warm_up_s)
        step = steps.run(f"long_{number}", users=users, seconds=seconds, warm_up_s=warm_up_s)
        if step["has_passed"]:
            break
        users = _rounded(0.85 * users)
    measured = steps.folder / "measured"
    (measured / f"long_{number}.json").rename(measured / "long.json")
    return step


def _rounded(users: float) -> int:
    return int(float(f"{users:.2g}"))


def _arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--users", type=int, help="the load; by default, short steps choose it")
    parser.add_argument("--minutes", type=float, default=MINUTES, help="a shorter run is a trial")
    parser.add_argument("--history", type=int, default=_HISTORY, help="users whose year is stored")
    parser.add_argument("--upgrade-from", metavar="COMMIT", help="first migrate under calls")
    return parser.parse_args()


def main() -> None:
    given, code = _arguments(), origin()
    interrupt_on_sigterm()
    is_trial, seconds = given.minutes < MINUTES, 60 * given.minutes
    folder = year.TRIAL_FOLDER / "bench/primary" if is_trial else Path(__file__).parent
    short = Order(given.history, min(_FIRST_USERS, 5 * given.history), max(seconds / 15, 10))
    with (
        checked_out(given.upgrade_from) if given.upgrade_from else nullcontext(REPOSITORY) as first,
        primary(first) as server,
    ):
        filled = _fill(server, given.history)
        shutil.rmtree(folder / "measured", ignore_errors=True)
        save(folder, "year", filled, code)
        steps = Steps(server, short, folder, code)
        upgrade = _upgrade(steps, first) if given.upgrade_from else []
        steps.run("light", users=short.users // 10)
        users = given.users or _estimate(steps)
        step = _longest(steps, users, seconds, 1 if given.users else _ATTEMPTS)
        results = [
            Result("users whose writes were sent", step["users"], "users", goal=f">= {GOAL}"),
            Result("users whose year is stored", given.history, "users"),
            *_figures(step),
            *upgrade,
        ]
        # The manual would quote the users of a failed step as the capacity.
        write_result(folder, "The primary on New Year's Eve", results, not step["has_passed"])
        fewer = _rounded(0.7 * step["users"])
        steps.run("other_mix", users=fewer, seconds=2 * short.seconds, given=_OTHER_MIX)
    if not step["has_passed"]:
        sys.exit(f"No long step passed, so result.json is unchanged. See {folder / 'measured'}.")


if __name__ == "__main__":
    main()
