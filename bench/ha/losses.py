"""Check that failovers lose no acknowledged write, and that two servers never both write."""

import time
from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from itertools import cycle, islice

from bench.ha import runs
from bench.ha.outages import FAULTS, VARIANTS
from bench.ha.runs import Figure, Run
from bench.report import Result
from ops.deployment.ha.cluster import is_whole
from ops.deployment.ha.inventory import POSTGRES_PORT, Host
from tests.ha import checker
from tests.ha.ledger import ledger_of
from tests.ha.scene import Load, Scene
from tests.support.waiting import wait_for

IN_A_RUN = 5
"""Failovers in one run, under continuous load. Each begins with a healthy cluster."""
RUNS = 4
_LOSSES = {"lost", "positions lost", "two primaries"}
_STALLED_S = 2.0
_WHOLE_S = 120.0


def _stalled_by_signal(scene: Scene, load: Load, primary: Host) -> None:
    """Stop replication with SIGSTOP, then kill the primary's PostgreSQL and Patroni."""
    with scene.faults.stopped(scene.faults.replication()):
        load.for_s(_STALLED_S)
        scene.faults.kill_patroni(primary, with_postgres=True)
    load.until_written_elsewhere(primary)
    load.goes_on()


def _stalled_by_network(scene: Scene, load: Load, primary: Host) -> None:
    """Drop the PostgreSQL traffic between the hosts, then kill the primary's host."""
    with scene.faults.cut_off(primary, ports=[POSTGRES_PORT]):
        load.for_s(_STALLED_S)
        scene.faults.die(primary)
        load.until_written_elsewhere(primary)
        load.goes_on()
    scene.faults.come_back(primary)


def _partition(incoming: bool, outgoing: bool, scene: Scene, load: Load, primary: Host) -> None:
    """Cut the primary off from the other hosts, but not from gateways and clients."""
    with scene.faults.cut_off(primary, incoming=incoming, outgoing=outgoing):
        load.until_written_elsewhere(primary)
        load.goes_on()


Strike = Callable[[Scene, Load, Host], None]
STRIKES: dict[str, list[Strike]] = {
    "replication stalled": [_stalled_by_signal, _stalled_by_network],
    "partition": [
        partial(_partition, True, True),
        partial(_partition, True, False),
        partial(_partition, False, True),
    ],
}


def run(scene: Scene, what: str) -> Run:
    """Run several failovers under load."""
    strikes = STRIKES[what]
    # Continue the cycle of faults where the previous run stopped.
    begin = len(runs.of(what)) * IN_A_RUN
    made, failovers = Run(what), 0
    try:
        with scene.load(what) as load:
            for strike in islice(cycle(strikes), begin, begin + IN_A_RUN):
                wait_for(lambda: is_whole(scene.cluster), "PostgreSQL whole", _WHOLE_S)
                # Make sure that writes are being acknowledged right before the fault.
                load.goes_on()
                primary = scene.faults.primary()
                load.struck = time.monotonic()
                strike(scene, load, primary)
                failovers += 1
    except runs.FAILURES as error:
        if not failovers:
            raise
        made = runs.failed(what, error)
        scene.wait_until_whole()
    return _with_losses(replace(made, failovers=failovers), scene, load)


def _with_losses(made: Run, scene: Scene, load: Load) -> Run:
    """Add what was acknowledged and lost. A run that ended early must not hide its losses."""
    with scene.primary() as db:
        history, ledger = load.history(), ledger_of(db)
    found = checker.figures(history, ledger)
    counts = {"sos": found.sos, "points": found.points, "points lost": found.points_lost}
    rules = (each.rule for each in checker.violations(history, ledger))
    losses = Counter(rule for rule in rules if rule in _LOSSES)
    return replace(made, counts=counts, broken=made.broken | losses)


def results() -> list[Figure]:
    """Summarise all recorded failovers, including those of the outage measurements."""
    made = [run for run in runs.known() if run.what in FAULTS | VARIANTS | STRIKES]
    if not made:
        return []

    def figure(measure: str, value: float, goal: str | None = None) -> Figure:
        return Result(measure, value, "", goal=goal, rounds=len(made)), runs.origin_of(made)

    def violations(measure: str, rules: set[str]) -> Figure:
        """Count the violations of these rules. Any that occurred give the figure its origin."""
        count = sum(run.broken.get(rule, 0) for run in made for rule in rules)
        behind = [run for run in made if rules & run.broken.keys()] or made
        return Result(measure, count, "", goal="<= 0", rounds=len(made)), runs.origin_of(behind)

    of_stalled = sum(run.failovers for run in made if run.what == "replication stalled")
    of_partitions = sum(run.failovers for run in made if run.what == "partition")
    others = {rule for run in made for rule in run.broken} - _LOSSES
    return [
        figure("failovers", sum(run.failovers for run in made), ">= 50"),
        figure("failovers with replication stalled", of_stalled, ">= 20"),
        figure("partitions", of_partitions, ">= 20"),
        figure("calls for help acknowledged", sum(run.counts.get("sos", 0) for run in made)),
        violations("acknowledged calls for help or journeys lost", {"lost"}),
        violations("writes of an old primary", {"two primaries"}),
        violations("other rules of the checker broken", others),
        *_of_newest_commit([run for run in made if run.what in STRIKES]),
    ]


def _of_newest_commit(made: list[Run]) -> list[Figure]:
    """Summarise the runs of the commit that was measured last. Older runs say little about it."""
    newest = [run for run in made if run.origin["commit"] == made[-1].origin["commit"]]
    if not newest:
        return []
    counts = (
        ("failovers", sum(run.failovers for run in newest), None),
        ("calls for help acknowledged", sum(run.counts.get("sos", 0) for run in newest), None),
        ("calls for help or journeys lost", sum(r.broken.get("lost", 0) for r in newest), "<= 0"),
        ("positions acknowledged", sum(run.counts.get("points", 0) for run in newest), None),
        ("positions lost", sum(run.counts.get("points lost", 0) for run in newest), "<= 0"),
    )
    origin = runs.origin_of(newest)
    return [
        (Result(f"newest runs: {name}", count, "", goal=goal, rounds=len(newest)), origin)
        for name, count, goal in counts
    ]
