"""Measure for how long no call is acknowledged when the primary fails or is switched over."""

import random
import time
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass, field
from itertools import pairwise
from statistics import median
from typing import Any

from bench.ha import etcd, host_list, runs
from bench.ha.etcd import Seen
from bench.ha.runs import Figure, Run
from bench.harness.processes import temporary_folder
from bench.report import Result
from ops.deployment.ha.files import DCS
from ops.deployment.ha.inventory import Host
from tests.ha.history import History
from tests.ha.history import read as read_history
from tests.ha.scene import Load, Scene

RUNS, VARIANT_RUNS = 10, 5
WRITES = ("sos", "points", "journey")
READS = ("read", "browse")
_FENCED_S = 2.0


@contextmanager
def _postmaster_killed(scene: Scene, primary: Host) -> Iterator[None]:
    scene.faults.kill_postgres(primary)
    yield


@contextmanager
def _switched_over(scene: Scene, primary: Host) -> Iterator[None]:
    scene.cluster.patroni.switch_over(primary.name)
    yield


def _host_dead(scene: Scene, primary: Host) -> AbstractContextManager[None]:
    return scene.faults.dead(primary)


@contextmanager
def _host_dead_and_removed(scene: Scene, primary: Host) -> Iterator[None]:
    """Simulate fencing: kill the host, and remove its leader key shortly afterwards."""
    with scene.faults.dead(primary):
        time.sleep(_FENCED_S)
        etcd.remove_key(scene, primary)
        yield


def _with_etcd(scene: Scene, primary: Host) -> None:
    """Make the primary's host the leader of etcd too.

    The host's `guard` process normally prevents this, so it is stopped first.
    """
    scene.cluster.supervisor(primary).stop_process("guard")
    scene.faults.let_lead_etcd(primary)


@dataclass(frozen=True)
class Fault:
    """A fault that is injected into the primary."""

    strike: Callable[[Scene, Host], AbstractContextManager[None]]
    goal: str | None = None
    prepare: Callable[[Scene, Host], None] = lambda _scene, _primary: None
    """Runs before the fault."""
    settings: dict[str, Any] = field(default_factory=dict)
    """Patroni settings that apply during the run."""


FAULTS = {
    "postmaster killed": Fault(_postmaster_killed, "<= 4"),
    "switchover": Fault(_switched_over, "<= 3"),
    "host dead": Fault(_host_dead, "<= 25"),
}
VARIANTS = {
    "host dead, etcd led by it": Fault(_host_dead, prepare=_with_etcd),
    "host dead, loop_wait 10": Fault(_host_dead, settings={"loop_wait": 10}),
    "postmaster killed, loop_wait 10": Fault(_postmaster_killed, settings={"loop_wait": 10}),
    "host dead, its key removed after 2 s": Fault(_host_dead_and_removed),
}
"""Variants of the faults.

They show what determines the length of an outage, and the trade-offs of Patroni's settings.
"""


def run(scene: Scene, what: str) -> Run:
    """Run one failover under load."""
    fault = (FAULTS | VARIANTS)[what]
    _configure(scene, fault.settings)
    primary = scene.faults.primary()
    # New settings restart Patroni's loop. Wait a random time, so that the fault can hit any point
    # of the loop.
    time.sleep(random.uniform(0, fault.settings.get("loop_wait", 0)))
    fault.prepare(scene, primary)
    led = scene.faults.etcd_leader() == primary
    try:
        with temporary_folder() as folder:
            with (
                host_list.writing(scene, folder),
                etcd.watched(scene, primary) as key,
                scene.load(what) as load,
                fault.strike(scene, primary),
            ):
                load.until_written_elsewhere(primary)
                load.goes_on()
            seconds = _timed(load, read_history(folder), primary, key)
        seconds["whole"] = round(scene.measured[-1].whole_s, 1)
        figures = scene.measured[-1].figures
        counts = {"sos": figures.sos, "points": figures.points, "points lost": figures.points_lost}
        counts |= {"reads": figures.reads, "reads tried again": figures.reads_tried_again}
        counts["reads without an answer"] = figures.reads_unanswered
        counts["etcd led by it"] = int(led)
        return Run(what, 1, seconds, counts)
    finally:
        _configure(scene, {name: DCS[name] for name in fault.settings})


def _configure(scene: Scene, settings: dict[str, Any]) -> None:
    if settings:
        scene.cluster.patroni.configure(settings)
        # Wait until every member has the settings and the lease has been renewed with them.
        time.sleep(12)


def _timed(load: Load, listed: History, primary: Host, key: Seen) -> dict[str, float]:
    history = load.history()
    until = max(call.ended or 0 for call in history.calls)
    seconds = {kind: history.outage(kind, load.struck, until) for kind in (*WRITES, *READS)}
    seconds["any write"] = _silence(history, WRITES, load.struck)
    seconds["any read"] = _silence(history, READS, load.struck)
    seconds["host list"] = listed.outage(host_list.KIND, load.struck, until)
    direct = [
        call.ended
        for call in history.acknowledged("direct")
        if call.server != primary.name and call.ended is not None and call.ended > load.struck
    ]
    moments = {"key gone": key.gone, "key taken": key.taken, "promoted": min(direct, default=None)}
    for name, moment in moments.items():
        if moment is not None:
            seconds[name] = moment - load.struck
    return {name: round(value, 3) for name, value in seconds.items()}


def _silence(history: History, kinds: tuple[str, ...], since: float) -> float:
    """Return the longest gap between acknowledged calls of any of these kinds."""
    ended = sorted(call.ended or 0 for call in history.acknowledged(*kinds))
    before = max((at for at in ended if at <= since), default=since)
    return max(b - a for a, b in pairwise([before, *(at for at in ended if at > since)]))


def results() -> list[Figure]:
    """Return the median and range of each outage, over the recorded runs."""
    return [
        (line, runs.origin_of(made))
        for what, fault in (FAULTS | VARIANTS).items()
        for machine, made in runs.by_machine(what).items()
        for line in _lines(f"{what} on {machine}", made, fault.goal)
    ]


def _lines(what: str, made: list[Run], goal: str | None) -> Iterator[Result]:
    for name, of in (
        ("calls for help", "sos"),
        ("any write", "any write"),
        ("host list", "host list"),
        ("reads", "any read"),
    ):
        if found := [run.seconds[of] for run in made if of in run.seconds]:
            yield _line(f"{what}: outage of {name}", found, goal if of == "sos" else None)
    if made[0].what in FAULTS:
        errors = sum(run.counts.get("reads without an answer", 0) for run in made)
        measure = f"{what}: reads without an answer"
        yield Result(measure, errors, "reads", goal="<= 0", rounds=len(made))


def _line(measure: str, found: list[float], goal: str | None) -> Result:
    spread = f"{min(found):.1f} / {median(found):.1f} / {max(found):.1f}"
    return Result(f"{measure} ({spread})", median(found), "s", goal=goal, rounds=len(found))
