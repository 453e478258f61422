"""Runs a fault scenario on a cluster under load, and checks the result."""

import contextlib
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import httpx
import psycopg

from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import files
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import (
    ETCD_PORT,
    POSTGRES_PORT,
    Host,
)
from ops.servers.identity import NOBODY
from tests.ha.checker import Figures, figures, report, violations
from tests.ha.concerns import new_concerns
from tests.ha.faults import Faults, ask
from tests.ha.history import Call, History
from tests.ha.ledger import ledger_of
from tests.ha.outcome import inboxes, wait_until_sent
from tests.ha.people import People, settle
from tests.ha.workload import Plan, Workload, prepare
from tests.support.waiting import wait_for

WHOLE_S = 300
"""The timeout for the cluster to recover, generous enough for a busy machine.

`make chaos` reports the actual time.
"""
ARRIVES_S = 60
"""The timeout for acknowledged alerts to be delivered after the cluster has recovered."""
# Each scenario leaves hundreds of open alerts for 20 walkers. Every later position would be copied
# to all of hers, until a scenario took ten minutes. The walkers are locked first, as the workers
# do it, and the self-test's alert is left alone. Otherwise this could deadlock with them.
_END_ALERTS = """
set session_replication_role = replica;
create temporary table earlier on commit drop as
    select alert_id, user_id from core.alerts where user_id <> core.self_test_user();
select core.lock_walker(user_id) from (select distinct user_id from earlier order by 1) as walkers;
update core.alerts set state = 'resolved', ended_at = now()
    where ended_at is null and alert_id in (select alert_id from earlier);
delete from core.owed_messages where alert_id in (select alert_id from earlier);
delete from core.alert_positions where alert_id in (select alert_id from earlier)
"""
KINDS = ("sos", "points", "read", "browse", "direct")


@dataclass(frozen=True)
class Measured:
    """The measurements of one scenario."""

    name: str
    outages: dict[str, float]
    """For each kind of call, the longest gap between successes, in seconds."""
    whole_s: float
    """Seconds from the end of the fault until the cluster has fully recovered."""
    figures: Figures
    concerns: set[str]

    def __str__(self) -> str:
        told = ", ".join(f"{kind} {seconds:.1f}" for kind, seconds in self.outages.items())
        return (
            f"{self.name}: no yes for {told} s; whole after {self.whole_s:.0f} s; {self.figures}; "
            f"concerns: {', '.join(sorted(self.concerns)) or 'none'}"
        )


@dataclass
class Scene:
    """The cluster and the people that all scenarios share."""

    cluster: Cluster
    folder: Path
    measured: list[Measured] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.faults = Faults(self.cluster)
        self.walkers: People
        self._loads = 0

    def conninfo(self, *hosts: Host) -> str:
        """Return the superuser's connection string for a host, by default for the primary."""
        hosts = hosts or self.cluster.inventory.hosts
        where = ",".join(str(host.address) for host in hosts)
        wanted = " target_session_attrs=read-write" if len(hosts) > 1 else ""
        return (
            f"host={where} port={POSTGRES_PORT} dbname={files.DATABASE} user=postgres "
            f"password={self.cluster.secrets.admin} connect_timeout=3{wanted}"
        )

    @contextmanager
    def primary(self) -> Iterator[psycopg.Connection]:
        """Connect to the current primary."""
        with psycopg.connect(self.conninfo(), autocommit=True) as db:
            yield db

    def settle(self) -> None:
        """Create the walkers and contacts. Call this once."""
        with self.primary() as db:
            prepare(db)
            channels, contacts = ["live", "sms", "email"], [("sms", 0), ("email", None)]
            self.walkers = settle(db, 20, 10, channels=channels, contacts=contacts)
            # After a checkpoint, crash recovery need not replay the whole installation.
            db.execute("checkpoint")

    @contextmanager
    def load(self, name: str, pause_s: float = Plan.pause_s) -> Iterator[Load]:
        """Run clients against the platform for the duration of the block.

        The block starts once each kind of call has succeeded. Afterwards this waits for the cluster
        to recover and for all acknowledged alerts to arrive, and then checks the history.
        """
        self._loads += 1
        folder = self.folder / f"{self._loads:02}-{name.replace(' ', '-')}"
        folder.mkdir(parents=True)
        plan = Plan(
            self.cluster.url,
            self.cluster.secrets.jwt,
            self.walkers.walkers,
            self.walkers.accounts,
            {host.name: self.conninfo(host) for host in self.cluster.inventory.hosts},
            str(self.cluster.identity.authority) if self.cluster.identity else None,
            pause_s=pause_s,
        )
        with self.primary() as db:
            db.execute(_END_ALERTS)
            earlier = {key for (key,) in db.execute("select alert_id::text from core.alerts")}
        with Workload(plan, folder) as workload, new_concerns(self.conninfo()) as concerns:
            workload.wait_for_calls(time.monotonic())
            load = Load(self, workload, time.monotonic())
            try:
                yield load
            except BaseException:
                # Let the cluster recover, so that the next scenario can run.
                with contextlib.suppress(AssertionError):
                    self.wait_until_whole()
                raise
            self._judge(name, load, earlier, concerns)

    def _judge(self, name: str, load: Load, earlier: set[str], concerns: set[str]) -> None:
        undone = time.monotonic()
        self.wait_until_whole()
        whole_s = time.monotonic() - undone
        load.goes_on()
        load.workload.stop()
        with self.primary() as db:
            wait_until_sent(db, ARRIVES_S)
            load.workload.wait_until_shown(inboxes(db), ARRIVES_S)
            ledger = ledger_of(db)
        ledger.forget(earlier)
        history = load.history()
        until = max(call.ended or 0 for call in history.calls)
        outages = {kind: history.outage(kind, load.struck, until) for kind in KINDS}
        self.measured.append(Measured(name, outages, whole_s, figures(history, ledger), concerns))
        found = [each for each in violations(history, ledger) if each.rule != load.waived]
        assert not found, f"{name}\n{report(found)}"

    def wait_until_whole(self) -> None:
        """Wait until every part of the cluster is running and connected to the others."""
        problems: list[str] = []

        def is_whole() -> bool:
            problems[:] = self.problems()
            return not problems

        wait_for(is_whole, lambda: ", ".join(problems), WHOLE_S, pause_s=0.5)

    def wait_until_replayed(self) -> None:
        """Wait until every standby streams from the primary, and has replayed its WAL up to now.

        This asks the primary, because Patroni also calls a standby `streaming` if its replay is
        stuck.
        """
        inventory = self.cluster.inventory
        behind = {host.name for host in self.faults.standbys()}
        behind |= {"analysts"} if inventory.analysts else set()
        query = """select application_name from pg_stat_replication
            where state = 'streaming' and replay_lsn >= %s"""
        with self.primary() as db:
            position = db.execute("select pg_current_wal_flush_lsn()").fetchone()

            def have_replayed() -> bool:
                behind.difference_update(name for (name,) in db.execute(query, position))
                return not behind

            wait_for(have_replayed, lambda: f"the primary's WAL on {', '.join(sorted(behind))}")

    def make_primary(self, host: Host) -> None:
        """Switch over to a host unless it is the primary, and wait for the others to follow."""
        if self.faults.primary() != host:
            self.cluster.patroni.switch_over(self.faults.primary().name, host.name)
            wait_for(lambda: self.faults.primary() == host, f"{host.name} as the primary")
            self.wait_until_whole()

    def problems(self) -> list[str]:
        """Return a list of the cluster's current problems. The list is empty once the cluster has
        recovered.
        """
        hosts, gateways = self.cluster.inventory.hosts, self.cluster.inventory.gateways
        public = self.cluster.inventory.public
        found = [
            f"{program.name} on {host.name}"
            for host in (*hosts, *gateways)
            for program in self.cluster.supervisor(host).processes()
            if not program.runs
        ]
        found += [
            f"etcd on {host.name}"
            for host in hosts
            if not is_well(lambda host=host: ask(self.cluster, f"{host.at(ETCD_PORT)}/health"))
        ]
        urls = [each.ready_url for each in self.cluster.inventory.processes_of(*hosts) if each.port]
        found += [
            url
            for url in urls
            if not is_well(lambda url=url: httpx.get(url, timeout=2, verify=NOBODY))
        ]
        if not clusters.is_whole(self.cluster):
            found.append("PostgreSQL: " + str(clusters.members(self.cluster)))
        for node in (node for host in hosts for node in self.cluster.redis(host)):
            state = node.state(self.cluster.secrets.redis)
            if state is None or not state.is_whole:
                found.append(f"{node.name} at {node.host}")
        if len(self.faults.gateways_with_address()) != 1:
            found.append("one gateway with the public address")
        elif not is_well(lambda: ask(self.cluster, f"{public}/.well-known/jwks.json")):
            found.append("an answer at the public address")
        return found


@dataclass
class Load:
    """The running clients of a scenario, and the time at which the fault began."""

    scene: Scene
    workload: Workload
    struck: float
    waived: str | None = None
    """A rule of the checker that cannot judge this scenario."""

    def history(self) -> History:
        """Return the clients' history so far."""
        return self.workload.history()

    def unanswered(self) -> list[Call]:
        """Return the clients' attempts that did not succeed."""
        return [
            call
            for call in self.history().calls
            if call.kind not in ("direct", "watch") and call.ended and not call.is_acknowledged
        ]

    def goes_on(self, seconds: float = 60) -> None:
        """Wait until a new call of each kind has succeeded."""
        self.workload.wait_for_calls(time.monotonic(), seconds=seconds)

    def until_written_elsewhere(self, old: Host, seconds: float = 60) -> None:
        """Wait until a server other than the old primary accepts writes."""

        def has_new_primary(found: History) -> bool:
            return any(
                call.server not in (None, old.name) and call.began > self.struck
                for call in found.acknowledged("direct")
            )

        self.workload.wait_for(has_new_primary, "another primary", seconds)

    def for_s(self, seconds: float) -> None:
        """Keep the load running for some seconds. Use this for faults that clients should not
        notice, because there is no event to wait for.
        """
        time.sleep(seconds)


def is_well(ask: Callable[[], httpx.Response]) -> bool:
    """Return whether a request succeeds."""
    try:
        return ask().is_success
    except httpx.HTTPError:
        return False
