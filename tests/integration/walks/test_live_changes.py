"""A gateway without Redis learns of every event, and of every end of access, at its next poll."""

import asyncio
import json
import os
import signal
import uuid
from contextlib import asynccontextmanager

import psycopg
import pytest

from api.backend import Backend
from api.streams.ledger import POLL_S
from api.streams.metrics import READINGS
from common.settings import Settings
from tests.support.postgres import TEMPLATE, conninfo, installed_server, standby_of, wait_for_replay
from tests.support.serving import SECRET, bearer, database_to_serve
from tests.support.waiting import MAX_WAIT_S, eventually
from tests.support.walks import Walk, start

REVOKE = "update core.journey_shares set revoked_at = now() where journey_id = {walk}"
WATCH = "select api.watch_journey({walk}, now() + interval '1 hour')"
NOTIFY = """select core.add_inbox_entries(array(
    select row({person}, null, null, null, 'raised', '{{"type": "alert"}}', now())
        ::core.inbox_entries
    from generate_series(1, 150)
))"""
END_WATCH = """update core.watches set state = 'ended', reason = 'arrived', next_look_at = null,
    ended_at = now() - interval '11 minutes' where journey_id = {walk}"""
END_WALK = "update core.journeys set ended_at = now() - interval '%s' where journey_id = {walk}"
EXPIRE = "update core.journey_shares set expires_at = now() + '%s' where journey_id = {walk}"
TRIGGER = "alter table core.journey_shares %s trigger _700_note_live_change"
LOST_WALKS = {
    "deleted account": "select ops.close_account({person})",
    "erased account": "select core.erase_user({person})",
    "erasure begun": "update core.journeys set erasing_since = now() where journey_id = {walk}",
    "deleted walk": "delete from core.journeys where journey_id = {walk}",
    "truncated walks": "truncate core.journeys cascade",
}
LOST_LINKS = LOST_WALKS | {
    "walker": """select api.revoke_share(share_id) from core.journey_shares
        where journey_id = {walk}""",
    "update": REVOKE,
    "delete": "delete from core.journey_shares where journey_id = {walk}",
    "truncate": "truncate core.journey_shares",
    "earlier expiry": EXPIRE % "0 s",
    "ended walk": END_WALK % "11 min",
    "ended watch": END_WATCH,
    "savepoint": f"begin; savepoint s; {REVOKE}; release s; commit",
    "replica role": f"set local session_replication_role = replica; {REVOKE}",
    "paused trigger": f"{TRIGGER % 'disable'}; {REVOKE}; {TRIGGER % 'enable always'}",
    "deleted changes": f"{REVOKE}; delete from core.live_changes; delete from core.live_changes",
    "truncated changes": f"{REVOKE}; truncate core.live_changes",
}


class Watcher:
    def __init__(self):
        self.types, self.has_access, self.buffered = [], True, 0

    def send(self, _seq, message):
        self.types.append(json.loads(message)["type"])

    def waiting(self):
        return self.buffered

    def revoked(self, _name):
        self.has_access = False

    denied = revoked


class Gateway:
    """A gateway's own code, which polls only when the test says so, and one walk."""

    def __init__(self, db, backend):
        self.db, self.live, self.walk = db, backend.live, Walk()
        start(db, [self.walk])

    def run(self, statement, db=None):
        db, walk = db or self.db, self.walk
        claims = json.dumps({"role": "authenticated", "sub": walk.person})
        db.execute("select set_config('request.jwt.claims', %s, false)", [claims])
        return db.execute(statement.format(walk=f"'{walk.journey_id}'", person=f"'{walk.person}'"))

    async def guest(self, person=None):
        if person:
            return await self.live.access.guest(bearer(sub=person)["Authorization"].encode())
        [[share]] = self.run("select api.share_journey({walk})")
        self.run("update core.journey_shares set opened_at = now() where journey_id = {walk}")
        return await self.live.access.guest(f"Bearer {share['link'].partition('#')[2]}".encode())

    async def join(self, person=None, topic=None):
        """Watch as this person, or else through a new link."""
        watcher, guest = Watcher(), await self.guest(person)
        self.live.register(watcher, guest)
        await self.live.subscribe(watcher, guest, topic or f"journey:{self.walk.journey_id}", 0)
        await self.poll()
        assert watcher.has_access
        return watcher

    async def poll(self):
        await self.live.ledger.poll()
        await self.live.ledger.catch_up()

    async def poll_until(self, is_done):
        async with asyncio.timeout(MAX_WAIT_S):
            while not is_done():
                await self.live.ledger.poll()
                await asyncio.sleep(0.05)


@asynccontextmanager
async def gateway_of(db, *servers):
    settings = Settings(
        _env_file=None,
        database_hosts=",".join(f"127.0.0.1:{server.port}" for server in servers),
        database=db.info.dbname,
        authenticator_password=servers[0].password,
        jwt_secret=SECRET,
    )
    backend = Backend(settings)
    await backend.servers.open()
    try:
        yield Gateway(db, backend)
    finally:
        await backend.servers.close()


@pytest.fixture(scope="module")
def served(primary, template):
    with database_to_serve(primary, template, "changes") as db:
        yield db


@pytest.fixture
async def gateway(served, primary):
    async with gateway_of(served, primary) as running:
        yield running


@pytest.mark.parametrize("way", LOST_LINKS)
async def test_a_link_closes_at_the_next_poll(gateway, way):
    gateway.run(WATCH)
    link, walker = await gateway.join(), await gateway.join(gateway.walk.person)
    gateway.run(LOST_LINKS[way])
    await gateway.poll()
    assert not link.has_access
    assert walker.has_access == (way not in LOST_WALKS)


@pytest.mark.parametrize("change", [EXPIRE % "1 s", END_WALK % "599 s"], ids=["link", "walk"])
async def test_a_link_closes_when_its_time_is_up(gateway, change):
    link = await gateway.join()
    gateway.run(change)
    await gateway.poll()
    gateway.run("select pg_sleep(1)")
    await gateway.poll()
    assert not link.has_access


async def test_a_link_closes_while_a_trigger_is_disabled(gateway):
    gateway.run(TRIGGER % "disable")
    link = await gateway.join()
    gateway.run(REVOKE)
    await gateway.poll()
    gateway.run(TRIGGER % "enable always")
    assert not link.has_access


async def test_a_link_closes_that_was_admitted_after_its_revocation(gateway):
    await gateway.join(gateway.walk.person)
    guest, late = await gateway.guest(), Watcher()
    gateway.run(REVOKE)
    await gateway.poll()
    gateway.live.register(late, guest)
    await gateway.poll()
    assert not late.has_access


async def test_a_contact_loses_the_walk_within_five_polls(gateway):
    people = [str(uuid.uuid4()) for _ in range(3)]
    for person in people:
        gateway.run(f"""insert into core.contacts (contact_id, user_id, name, from_name, channel,
            address, language, priority, state, contact_user_id) values ('{person}', {{person}},
            'Mum', 'Zoë', 'email', '{person}@mail.example', 'en', 1, 'accepted', '{person}')""")
    gateway.run("select api.raise_sos(gen_random_uuid(), journey_id => {walk})")
    watchers = [await gateway.join(person) for person in people]
    gateway.run(f"select api.remove_contact('{people[0]}')")
    gateway.run(f"delete from core.alert_recipients where contact_id = '{people[1]}'")
    await asyncio.sleep(4 * POLL_S)
    await gateway.poll()
    assert [watcher.has_access for watcher in watchers] == [False, False, True]


@pytest.mark.parametrize("has_expired", [False, True])
async def test_a_transaction_that_commits_late_is_not_missed(gateway, has_expired):
    person = gateway.walk.person
    link, walker = await gateway.join(), await gateway.join(person)
    inbox = await gateway.join(person, f"user:{person}")
    with psycopg.connect(conninfo(gateway.db)) as slow:
        gateway.run(f"savepoint s; {WATCH}; {NOTIFY}; {REVOKE}", slow)
        for _ in range(2):
            gateway.run("select pg_current_xact_id()")
            await gateway.poll()
        assert link.has_access
    if has_expired:
        gateway.run("update core.live_changes set changed_at = now() - interval '1 hour'")
        assert gateway.run("select ops.expire(10000, 'live_changes')").fetchone()[0]
    await gateway.poll()
    assert not link.has_access
    assert "state" in walker.types
    assert inbox.types.count("alert") == 150


async def test_a_slow_watcher_gets_the_rest_without_another_change(gateway):
    inbox = await gateway.join(gateway.walk.person, f"user:{gateway.walk.person}")
    inbox.buffered = 10**6
    gateway.run(NOTIFY)
    await gateway.poll()
    assert "alert" not in inbox.types
    inbox.buffered = 0
    await gateway.poll()
    assert inbox.types.count("alert") == 150


async def test_while_changes_cannot_be_listed_alerts_arrive_and_no_change_is_lost(gateway):
    link = await gateway.join()
    inbox = await gateway.join(gateway.walk.person, f"user:{gateway.walk.person}")
    gateway.run(f"{NOTIFY}; {REVOKE}; revoke all on function live.changes_since from authenticator")
    await gateway.poll()
    gateway.run("grant execute on function live.changes_since to authenticator")
    assert inbox.types.count("alert") == 150
    await gateway.poll()
    assert not link.has_access


async def test_a_poll_reads_nothing_about_walks_that_have_not_changed(gateway):
    person = gateway.walk.person
    for arguments in ((), (person,), (person, f"user:{person}")):
        await gateway.join(*arguments)
    gateway.walk = Walk()
    start(gateway.db, [gateway.walk])
    gateway.run(f"{WATCH}; {NOTIFY}")
    before = readings()
    await gateway.poll()
    assert readings() == before + 1


def readings():
    [metric] = READINGS.collect()
    return sum(sample.value for sample in metric.samples if sample.name.endswith("_total"))


@pytest.fixture
def own_server(cluster_directory):
    running, _ = installed_server(cluster_directory / uuid.uuid4().hex[:8] / "primary")
    running.server.start()
    running.let_in("authenticator")
    yield running
    running.server.stop("immediate")


@pytest.mark.servers
async def test_a_link_closes_after_a_failover_that_reuses_transaction_ids(own_server):
    with (
        standby_of(own_server) as standby,
        psycopg.connect(own_server.conninfo(TEMPLATE), autocommit=True) as db,
        psycopg.connect(standby.conninfo(TEMPLATE), autocommit=True) as promoted,
    ):
        async with gateway_of(db, own_server, standby) as gateway:
            link = await gateway.join()
            wait_for_replay(own_server, standby)
            promoted.execute("alter system set primary_conninfo = ''")
            promoted.execute("select pg_reload_conf()")
            eventually(lambda: not promoted.execute("select from pg_stat_wal_receiver").rowcount)
            for _ in range(20):
                gateway.run("select pg_current_xact_id()")
            await gateway.poll()
            promoted.execute("select pg_promote()")
            gateway.run(REVOKE, promoted)
            await gateway.poll_until(lambda: not link.has_access)


@pytest.mark.servers
async def test_everything_is_read_again_after_a_crash(own_server):
    """A crash can lose the last commits, and the postmaster's start time does not reveal it."""
    with psycopg.connect(own_server.conninfo(TEMPLATE), autocommit=True) as db:
        async with gateway_of(db, own_server) as gateway:
            link = await gateway.join()
            gateway.run(f"{REVOKE}; update core.live_changes set id_suffix = gen_random_uuid()")
            await gateway.poll()
            assert link.has_access
            os.kill(db.info.backend_pid, signal.SIGKILL)
            await gateway.poll_until(lambda: not link.has_access)
