"""Tests the Redis client on a real cluster, while masters are killed and paused."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
from redis.crc import key_slot
from redis.exceptions import ResponseError

from api.streams.subscriber import Subscriber
from common.redis.client import BUDGET_S, Redis, RedisUnavailableError
from ops.servers.redis_cluster import OPTIONS
from tests.support.migration import Migration, growing
from tests.support.redis_cluster import TestCluster, client_of, start_cluster, wait_until_up
from tests.support.waiting import MAX_WAIT_S, eventually

LONGEST_S = 0.15
"""The time allowed for a call, not counting stalls of the whole event loop."""


@pytest.fixture
async def client(redis_cluster: TestCluster) -> AsyncIterator[Redis]:
    async with client_of(redis_cluster) as client:
        await wait_until_up(client)
        yield client


@pytest.fixture
def unhurried(monkeypatch: pytest.MonkeyPatch) -> None:
    """Raise the timeout for tests that are not about timing, since a busy machine may exceed it."""
    monkeypatch.setattr("common.redis.client.BUDGET_S", 5)
    monkeypatch.setattr("common.redis.client._NODE_TIMEOUT_S", 5)


@asynccontextmanager
async def lateness() -> AsyncIterator[list[float]]:
    """Collect the event loop's lag during the block, in seconds."""
    found = [0.0]

    async def sleep() -> None:
        clock = asyncio.get_running_loop().time
        while True:
            begun = clock()
            await asyncio.sleep(0.01)
            found.append(clock() - begun - 0.01)

    task = asyncio.create_task(sleep())
    yield found
    task.cancel()


async def wait_until_asked(client: Redis, key: str) -> None:
    """Return once the master of the key answers."""
    async with asyncio.timeout(30):
        while True:
            try:
                await client.get(key)
            except RedisUnavailableError:
                await asyncio.sleep(0.01)
            else:
                return


def keys_of_every_master(cluster: TestCluster) -> list[str]:
    found = {}
    for number in range(100):
        found.setdefault(cluster.master_of(f"key-{number}").port, f"key-{number}")
        if len(found) == 3:
            return list(found.values())
    raise AssertionError(found)


@pytest.mark.usefixtures("unhurried")
async def test_concurrent_first_calls_of_a_new_client_succeed(redis_cluster: TestCluster) -> None:
    async with client_of(redis_cluster) as client:
        await wait_until_up(client)
        counts = await asyncio.gather(*(client.incr("burst") for _ in range(16)))
    assert sorted(counts) == list(range(1, 17))


@pytest.mark.usefixtures("unhurried")
async def test_lua_scripts_work_and_client_pipelines_are_refused(client: Redis) -> None:
    script = client.register_script("redis.call('set', KEYS[1], ARGV[1]) return KEYS[2]")
    assert await script(["{walker}:1", "{walker}:2"], ["here"]) == b"{walker}:2"
    assert await client.get("{walker}:1") == b"here"
    assert await client.delete("{walker}:1", "elsewhere") == 1
    with pytest.raises(NotImplementedError):
        client.pipeline()


@pytest.mark.servers
async def test_calls_recover_after_a_master_is_killed(
    redis_cluster: TestCluster, client: Redis
) -> None:
    lost, *others = keys_of_every_master(redis_cluster)
    node = redis_cluster.master_of(lost)
    slowest = 0.0
    refused, answered_meanwhile = Counter[str](), Counter[str]()
    stop = asyncio.Event()

    async def ask(key: str) -> None:
        nonlocal slowest
        clock = asyncio.get_running_loop().time
        while not stop.is_set():
            begun = clock()
            try:
                await client.incr(key)
                answered_meanwhile[key] += lost in refused
            except RedisUnavailableError:
                refused[key] += 1
            slowest = max(slowest, clock() - begun)
            await asyncio.sleep(0.001)

    try:
        async with lateness() as late, asyncio.TaskGroup() as callers:
            for key in (lost, *others):
                for _ in range(8):
                    callers.create_task(ask(key))
            while await client.get(lost) is None:
                await asyncio.sleep(0)
            await asyncio.to_thread(redis_cluster.kill, node)
            await wait_until_asked(client, lost)
            stop.set()
    finally:
        redis_cluster.heal()
    assert slowest < LONGEST_S + 2 * max(late)
    assert refused[lost] > 0
    for key in others:
        assert answered_meanwhile[key] > 10 * refused[key]


@pytest.mark.servers
async def test_a_killed_node_comes_back_as_a_replica(redis_cluster: TestCluster) -> None:
    node = redis_cluster.master_of("key")
    with redis_cluster.killed(node):
        redis_cluster.wait_for_promotion("key", node)
    assert node.state(redis_cluster.password).role == "replica"


@pytest.mark.servers
async def test_a_hanging_master_delays_only_the_first_callers(
    redis_cluster: TestCluster, client: Redis
) -> None:
    await client.set("key", "before")
    clock = asyncio.get_running_loop().time
    with redis_cluster.stopped(redis_cluster.master_of("key")):
        async with lateness() as late:
            while not client.problems:
                begun = clock()
                with pytest.raises(RedisUnavailableError, match="in time"):
                    await client.get("key")
                assert clock() - begun < LONGEST_S + 2 * max(late)
        assert list(client.problems.values()) == ["the server did not respond in time"]
        begun = clock()
        for _ in range(100):
            with pytest.raises(RedisUnavailableError):
                await client.get("key")
        assert clock() - begun < 100 * BUDGET_S / 2
    await wait_until_up(client)
    assert await client.get("key") == b"before"


@pytest.mark.servers
async def test_calls_fail_fast_without_redis_and_recover_when_it_starts(
    redis_cluster: TestCluster,
) -> None:
    nodes = redis_cluster.nodes
    for node in nodes:
        redis_cluster.kill(node)
    async with client_of(redis_cluster) as client:
        assert not client.is_up
        with pytest.raises(RedisUnavailableError, match="refused"):
            await client.get("key")
        await asyncio.to_thread(redis_cluster.heal)
        await wait_until_up(client)
        assert await client.set("key", "after")


@pytest.mark.usefixtures("unhurried")
async def test_the_other_shards_serve_their_keys_if_a_whole_shard_is_lost(cluster_directory):
    cluster = start_cluster(cluster_directory / "lost-shard")
    try:
        # A new client asks the master of the first slots for its table of commands.
        lost, kept, _ = sorted(keys_of_every_master(cluster), key=lambda k: key_slot(k.encode()))
        doomed, survivor = cluster.master_of(lost), cluster.master_of(kept)
        replicas = [n for n in cluster.nodes if n.state(cluster.password).role == "replica"]
        for node in (*replicas, doomed):
            cluster.kill(node)
        with survivor.connect(cluster.password) as direct:
            eventually(lambda: int(direct.cluster("info")["cluster_slots_fail"]) > 0)
        async with client_of(cluster) as client:
            await wait_until_asked(client, kept)
            with pytest.raises(RedisUnavailableError):
                await client.get(lost)
    finally:
        for node in cluster.nodes:
            if node.port in cluster.processes:
                cluster.kill(node)


async def test_one_address_of_the_cluster_is_enough(redis_cluster: TestCluster) -> None:
    replica = next(
        n for n in redis_cluster.nodes if n.state(redis_cluster.password).role != "master"
    )
    addresses = f"127.0.0.1:1,127.0.0.1:{replica.port}"
    async with client_of(redis_cluster, redis_hosts=addresses) as client:
        await wait_until_up(client)


@pytest.mark.usefixtures("unhurried")
@pytest.mark.parametrize("password", ["wrong", None])
async def test_a_refused_password_is_reported_as_the_cause(
    redis_cluster: TestCluster, caplog: pytest.LogCaptureFixture, password: str | None
) -> None:
    async with client_of(redis_cluster, redis_password=password) as client:
        assert "SAFEROUTE_REDIS_PASSWORD" in client.problems["cluster"]
        assert "SAFEROUTE_REDIS_PASSWORD" in caplog.text
        assert redis_cluster.password not in caplog.text
        with pytest.raises(RedisUnavailableError, match="password"):
            await client.get("key")


@pytest.mark.usefixtures("unhurried")
async def test_a_full_redis_rejects_writes_and_evicts_nothing(
    redis_cluster: TestCluster, client: Redis
) -> None:
    node = redis_cluster.master_of("{full}")
    await client.set("{full}", "session")
    with node.connect(redis_cluster.password) as direct:
        direct.config_set("maxmemory", 1)
        try:
            with pytest.raises(RedisUnavailableError, match="full"):
                await client.set("{full}:more", "session")
            assert await client.get("{full}") == b"session"
            assert client.is_up
        finally:
            direct.config_set("maxmemory", OPTIONS["maxmemory"])


@pytest.mark.usefixtures("unhurried")
async def test_cancelled_calls_do_not_disturb_later_calls(client: Redis) -> None:
    for _ in range(50):
        task = asyncio.create_task(client.incr("given-up"))
        await asyncio.sleep(0)
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task
    counts = await asyncio.gather(*(client.set(f"{{given-up}}:{n}", n) for n in range(16)))
    assert counts == [True] * 16
    assert [await client.get(f"{{given-up}}:{n}") for n in range(16)] == [
        str(n).encode() for n in range(16)
    ]
    assert client.is_up


@pytest.fixture
async def migration(redis_cluster: TestCluster) -> AsyncIterator[Migration]:
    """The slot moves to a new master, as when a cluster grows."""
    with growing(redis_cluster, "{moved}") as migration:
        yield migration


@pytest.mark.usefixtures("unhurried")
async def test_keys_are_found_while_their_slot_is_moved(
    client: Redis, migration: Migration
) -> None:
    await client.set("{moved}:stays", "there")
    await client.set("{moved}:goes", 1)
    topology = client.topology
    migration.begin("{moved}:goes")

    assert await client.get("{moved}:stays") == b"there"
    assert await client.get("{moved}:goes") == b"1"
    assert await client.incr("{moved}:goes") == 2, "done once"
    assert await client.hset("{moved}:new", "session", "token") == 1
    script = client.register_script("return redis.call('HGET', KEYS[1], 'session')")
    assert await script(["{moved}:new"]) == b"token"
    with pytest.raises(ResponseError, match="WRONGTYPE"):
        await client.incr("{moved}:new")
    counts = await asyncio.gather(*(client.incr("{moved}:many") for _ in range(50)))
    assert sorted(counts) == [*range(1, 51)]
    assert client.is_up
    assert client.topology == topology, "the slot is still its old master's"

    migration.end()
    assert await client.get("{moved}:goes") == b"2"
    assert await client.get("{moved}:stays") == b"there"
    assert client.topology > topology


@pytest.mark.usefixtures("unhurried")
async def test_nothing_that_was_published_is_missed_while_a_slot_is_moved(
    client: Redis, migration: Migration
) -> None:
    told: asyncio.Queue[bytes] = asyncio.Queue()
    heard: asyncio.Queue[bytes] = asyncio.Queue()
    subscriber = Subscriber(client, lambda _, message: told.put_nowait(message), heard.put_nowait)
    subscriber.open()
    subscriber.listen(b"{moved}:channel")
    async with asyncio.timeout(MAX_WAIT_S):
        try:
            await heard.get()
            migration.begin()
            await client.execute_command("SPUBLISH", "{moved}:channel", "during")
            assert await told.get() == b"during"
            migration.end()
            await heard.get()
            await client.execute_command("SPUBLISH", "{moved}:channel", "after")
            assert await told.get() == b"after"
        finally:
            await subscriber.close()


async def test_reconnecting_after_a_stall_does_not_fail_a_command_that_begins_meanwhile(
    unhurried, client
):
    node = client.master("meanwhile")
    for rounds in range(1, 5):
        client._needs_reconnect.add(node.name)
        reconnecting = asyncio.create_task(client._probe(node))
        for _ in range(rounds - 1):
            await asyncio.sleep(0)
        assert await asyncio.create_task(client.incr("meanwhile")) == rounds
        await reconnecting
