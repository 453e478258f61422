"""The lane and the alarm workers keep their backends warm, whatever happens to the connections."""

import asyncio
import logging
import re
from collections import Counter
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

import psycopg
import pytest

from api.database.servers import Servers
from api.shared.alarm_lane import LaneSettings
from common.system.rehearsals import TO_WARM
from ops.servers.postgres import Server
from tests.support.pair import serve_pair
from tests.support.postgres import Primary
from tests.support.workers import end_sessions, wait_until

# Only the server's log can witness a rehearsal.
WITNESS = """
create function witness() returns trigger language plpgsql
as $$begin raise log 'rehearsal of % in %', session_user, pg_backend_pid(); return null; end$$;
create trigger witness after insert on core.alerts
when (core.is_dry_run()) execute function witness()
"""
OLDER_SCHEMA = "drop function core.rehearse_sos, tasks.rehearse_alarm"


class Witness:
    """Counts the rehearsals of a role's backends from now on."""

    def __init__(self, server: Server, role: str) -> None:
        self._log, self._role = server.data.with_suffix(".log"), role
        self._start = self._log.stat().st_size

    def backends(self, rehearsals: int = 1) -> set[int]:
        """Return the backends that have rehearsed at least so often."""
        text = self._log.read_bytes()[self._start :].decode(errors="replace")
        counts = Counter(re.findall(rf"rehearsal of {self._role} in (\d+)", text))
        return {int(pid) for pid, count in counts.items() if count >= rehearsals}


@pytest.fixture(autouse=True)
def quick_lane(monkeypatch):
    monkeypatch.setattr("api.database.lane_server.PAUSE_S", 0.01)
    monkeypatch.setattr("common.system.priority.URGENT", 0)


@asynccontextmanager
async def lane_on(database: str, password: str, *ports: int) -> AsyncIterator[Servers]:
    hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
    known = LaneSettings(
        _env_file=None, database=database, database_hosts=hosts, authenticator_password=password
    )
    servers = Servers(known, lambda: None)
    await servers.open()
    try:
        yield servers
    finally:
        await servers.close()


@pytest.fixture
def open_lane(db, primary):
    primary.let_in("authenticator")
    db.autocommit = True
    db.execute(WITNESS)
    return lambda: lane_on(db.info.dbname, primary.password, primary.port)


async def until(is_so: Callable[[], object]) -> None:
    await asyncio.to_thread(wait_until, is_so)


async def serving_backend(lane: Servers) -> int:
    [[pid]] = await lane.write("select pg_backend_pid()", [], 30, is_priority=True)
    return pid


async def test_the_lane_warms_new_killed_and_recycled_backends(db, primary, open_lane, monkeypatch):
    witness = Witness(primary.server, "authenticator")
    async with open_lane() as lane:
        await until(lambda: len(witness.backends(TO_WARM)) == 4)
        db.execute("select pg_terminate_backend(%s)", [await serving_backend(lane)])
        await until(lambda: len(witness.backends(TO_WARM)) == 5)
        monkeypatch.setattr("api.database.server._LIFETIME", 0)
        await until(lambda: len(witness.backends()) >= 6)
        assert await serving_backend(lane) in witness.backends(TO_WARM)
        assert lane.reports()[0].open <= 4
    assert not witness.backends(TO_WARM + 1)


async def test_a_warm_backend_rehearses_again_in_case_its_plans_were_discarded(
    primary, open_lane, monkeypatch
):
    monkeypatch.setattr("common.system.rehearsals._REPEAT_S", 0.1)
    witness = Witness(primary.server, "authenticator")
    async with open_lane():
        await until(lambda: witness.backends(TO_WARM + 1))


async def test_the_lane_serves_while_a_rehearsal_hangs(db, open_lane):
    db.execute(
        """create or replace function witness() returns trigger language plpgsql
        as $$begin perform pg_sleep(60); end$$"""
    )
    hanging = """select pid from pg_stat_activity
        where wait_event = 'PgSleep' and datname = current_database()"""
    async with open_lane() as lane:
        await until(lambda: db.execute(hanging).rowcount)
        [[stuck]] = db.execute(hanging)
        assert stuck not in await asyncio.gather(*(serving_backend(lane) for _ in range(8)))


async def test_the_lane_serves_a_database_that_cannot_rehearse(db, open_lane, caplog):
    caplog.set_level(logging.INFO)
    db.execute(OLDER_SCHEMA)
    async with open_lane() as lane:
        await until(lambda: lane.reports()[0].open == 4)
        assert await serving_backend(lane)
    assert caplog.text.count("Cannot rehearse an SOS because of SQLSTATE 42883") == 1


def test_a_worker_warms_new_and_killed_backends_and_sends_nothing(workers, recorder, primary):
    workers.db.execute(WITNESS)
    witness = Witness(primary.server, "worker")
    workers.start("alarm")
    wait_until(lambda: len(witness.backends()) == 4)
    end_sessions(workers.db)
    wait_until(lambda: len(witness.backends()) >= 8)
    assert not recorder.records()
    assert "rehearsal.skipped" not in workers.logs()


def test_a_worker_serves_a_database_that_cannot_rehearse(workers):
    workers.db.execute(OLDER_SCHEMA)
    workers.start("alarm", "tests.integration.worker.probe")
    wait_until(lambda: "because of SQLSTATE 42883" in workers.logs())
    workers.enqueue("alarm", "probe", "served")
    wait_until(lambda: workers.probes() == ["served"])
    assert workers.logs().count("rehearsal.skipped") == 1


@pytest.mark.servers
async def test_backends_are_warmed_after_a_restart_and_a_failover(workers, cluster_directory):
    async def warm_after(server: Server, event: Callable[[], object]) -> None:
        witnesses = [Witness(server, role) for role in ("authenticator", "worker")]
        await asyncio.to_thread(event)
        await until(lambda: all(len(each.backends()) >= 4 for each in witnesses))

    with serve_pair(cluster_directory) as pair:
        first, ports = Primary(pair.primary, pair.password), (pair.primary.port, pair.standby.port)
        first.let_in("worker")
        with psycopg.connect(first.conninfo("postgres")) as db:
            db.execute(WITNESS)
        workers.environment |= {
            "SAFEROUTE_DATABASE_HOSTS": ",".join(f"127.0.0.1:{port}" for port in ports),
            "SAFEROUTE_DATABASE": "postgres",
            "SAFEROUTE_WORKER_PASSWORD": pair.password,
        }
        workers.start("alarm")
        async with lane_on("postgres", pair.password, *ports) as lane:
            await warm_after(pair.primary, lambda: None)
            await asyncio.to_thread(pair.primary.stop)
            await warm_after(pair.primary, pair.primary.start)
            assert lane.reports()[1].open == 0  # A standby cannot rehearse.
            await asyncio.to_thread(pair.primary.stop, "immediate")
            await warm_after(pair.standby, lambda: pair.ask(pair.standby, "select pg_promote()"))
