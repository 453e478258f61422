"""The Redis client and subscriber on one server without cluster mode."""

import asyncio
import os
import signal
from contextlib import asynccontextmanager, contextmanager
from types import SimpleNamespace
from uuid import uuid4

import pytest
from redis.asyncio.cluster import ClusterNode

from api.endpoints.accounts.sessions import NotASessionError, Sessions
from api.monitoring.sign_in import SignIn
from api.streams.subscriber import Subscriber
from bench.sessions import fill
from common.redis.client import Redis, RedisUnavailableError
from common.redis.timeouts import extended_timeout
from common.settings import Settings
from tests.support.plain_redis import PASSWORD, connect, plain_redis
from tests.support.ports import free_port
from tests.support.redis_cluster import wait_until_up
from tests.support.waiting import MAX_WAIT_S
from worker.jobs import masters


@pytest.fixture(autouse=True)
def unhurried(monkeypatch):
    """Raise the timeouts, since a busy machine may exceed them."""
    for name in ("common.redis.client.BUDGET_S", "common.redis.client._NODE_TIMEOUT_S"):
        monkeypatch.setattr(name, 5)


@asynccontextmanager
async def client_with(**settings):
    client = Redis(Settings(**settings))
    try:
        await client.warm()
        yield client
    finally:
        await client.aclose()


@contextmanager
def paused(pid):
    os.kill(pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(pid, signal.SIGCONT)


def client_at(*ports):
    hosts = ",".join(f"127.0.0.1:{port}" for port in ports)
    return client_with(redis_hosts=hosts, redis_password=PASSWORD)


async def test_a_full_redis_is_named_in_the_log_and_as_an_obstacle_to_signing_in(tmp_path, caplog):
    caplog.set_level("INFO", "common")
    with plain_redis(tmp_path, "--maxmemory", "4mb") as port, connect(port) as direct:
        async with client_at(port) as client:
            servers = SimpleNamespace(states=lambda: {"primary": 1})
            settings = Settings(session_secret="s" * 40)
            sign_in = SignIn(settings, SimpleNamespace(is_ready=True), client, servers)

            async def obstacles_once(*, is_full):
                async with asyncio.timeout(MAX_WAIT_S):
                    while bool(sign_in.obstacles()) != is_full:
                        client.request_check()
                        await asyncio.sleep(0.02)
                return sign_in.obstacles()

            assert sign_in.obstacles() == []
            direct.setrange("ballast", 5 * 2**20, "x")
            (obstacle,) = await obstacles_once(is_full=True)
            assert obstacle.startswith(f"Redis at 127.0.0.1:{port} is full (4 MB)")
            assert caplog.text.count(obstacle) == 1
            assert await client.delete("ballast") == 1
            await obstacles_once(is_full=False)
            assert "has room again" in caplog.text


async def test_the_sessions_of_a_million_people_fit_the_redis_of_8_gb(tmp_path):
    used, limit = await fill(tmp_path, people=2000, devices=1)
    # Leave a quarter for further devices, rate limits and positions.
    assert used * 500 < 0.75 * limit


async def assert_everything_works(client):
    """Store a key, read it, and publish a message."""
    await wait_until_up(client)
    await client.eval("return redis.call('SET', KEYS[1], 'yes')", 1, "key")
    messages, subscribed = asyncio.Queue(), asyncio.Event()
    subscriber = Subscriber(
        client, lambda _, message: messages.put_nowait(message), lambda _: subscribed.set()
    )
    subscriber.open()
    try:
        async with asyncio.timeout(MAX_WAIT_S):
            assert await client.get("key") == b"yes"
            subscriber.listen(b"live:{a}")
            await subscribed.wait()
            await client.execute_command("SPUBLISH", "live:{a}", "moved")
            assert await messages.get() == b"moved"
    finally:
        await subscriber.close()


@pytest.mark.parametrize("options", [(), ("--rename-command", "CLUSTER", "")])
async def test_a_server_without_cluster_mode_does_all_that_a_cluster_does(tmp_path, options):
    with plain_redis(tmp_path, *options) as port:
        async with client_at(port) as client:
            await assert_everything_works(client)
            assert client.is_standalone


async def test_the_client_uses_the_user_and_the_database_given_in_the_url(tmp_path):
    user = ("--user", "walks", "on", ">se:cret", "~*", "&*", "+@all")
    with plain_redis(tmp_path, *user) as port:
        async with client_with(redis_url=f"redis://walks:se%3Acret@127.0.0.1:{port}/5") as client:
            await assert_everything_works(client)
        with connect(port, db=5) as other:
            assert other.info("keyspace").keys() == {"db5"}


async def test_the_client_connects_after_a_late_start_and_after_a_restart(tmp_path):
    port = free_port()
    async with client_at(port) as client:
        for _ in range(2):
            with pytest.raises(RedisUnavailableError):
                await client.get("key")
            async with asyncio.timeout(MAX_WAIT_S):
                while client.is_up:
                    await asyncio.sleep(0.01)
            with plain_redis(tmp_path, port=port):
                await assert_everything_works(client)


async def test_two_servers_without_cluster_mode_are_not_used(tmp_path):
    """Processes that picked different servers would not see each other's sessions."""
    with plain_redis(tmp_path) as first, plain_redis(tmp_path) as second:
        async with client_at(first, second) as client:
            assert not client.is_up
            assert "cluster support disabled" in client.problems["cluster"]


async def test_a_refresh_that_a_stalled_redis_runs_too_late_signs_nobody_out(tmp_path, monkeypatch):
    monkeypatch.setattr("api.endpoints.accounts.sessions.SAME_TOKEN_WITHIN", -1)
    with plain_redis(tmp_path) as port, connect(port) as direct:
        async with client_at(port) as client:
            sessions, pid = Sessions(client, b"secret"), direct.info()["process_id"]
            _, first = await sessions.begin(str(uuid4()), "phone")
            with monkeypatch.context() as hurried:
                hurried.setattr("common.redis.client.BUDGET_S", 0.05)
                with paused(pid), pytest.raises(RedisUnavailableError):
                    await sessions.refresh(first)
            await wait_until_up(client)
            _, second = await sessions.refresh(first)
            _, third = await sessions.refresh(second)
            # Now that the new token has been used, using the old one counts as theft.
            for token in (first, third):
                with pytest.raises(NotASessionError):
                    await sessions.refresh(token)


async def test_attempts_that_are_refused_during_a_long_stall_are_not_counted(tmp_path, monkeypatch):
    with plain_redis(tmp_path) as port, connect(port) as direct:
        async with client_at(port) as client:
            pid = direct.info()["process_id"]
            with monkeypatch.context() as hurried:
                hurried.setattr("common.redis.client.BUDGET_S", 0.05)
                hurried.setattr("common.redis.timeouts._EXTENSION_S", 0.05)
                with paused(pid):
                    for _ in range(3):
                        with pytest.raises(RedisUnavailableError), extended_timeout():
                            await client.incr("attempts")
            await wait_until_up(client)
            assert await client.incr("attempts") == 1


async def test_a_short_stall_does_not_cause_a_storm_of_new_connections(tmp_path, monkeypatch):
    """With TLS, the handshakes of all processes would keep a slow Redis slow."""
    with plain_redis(tmp_path) as port, connect(port) as direct:
        async with client_at(port) as client:
            before = direct.info()
            with monkeypatch.context() as hurried:
                hurried.setattr("common.redis.client.BUDGET_S", 0.05)
                with paused(before["process_id"]):
                    client.request_check()
                    async with asyncio.timeout(MAX_WAIT_S):
                        while client.is_up:
                            await asyncio.sleep(0.01)
                    for _ in range(30):
                        with pytest.raises(RedisUnavailableError):
                            await client.get("key")
                        await asyncio.sleep(0.01)
            await wait_until_up(client)
            # Only the connection whose ping timed out is replaced.
            opened = "total_connections_received"
            assert direct.info()[opened] - before[opened] == 1


async def test_a_burst_of_commands_opens_no_connection_and_each_gets_its_own_reply(tmp_path):
    with plain_redis(tmp_path) as port, connect(port) as direct:
        async with client_at(port) as client:
            before = direct.info()["total_connections_received"]
            await client.set("text", "a")
            keys = ["text" if n == 7 else "count" for n in range(500)]
            calls = [asyncio.create_task(client.incr(key)) for key in keys]
            await asyncio.sleep(0)
            calls[3].cancel()
            replies = await asyncio.gather(*calls, return_exceptions=True)
            assert "not an integer" in str(replies.pop(7))
            assert isinstance(replies.pop(3), asyncio.CancelledError)
            assert replies == list(range(1, 499))
            assert direct.info()["total_connections_received"] == before


async def test_the_rebalancing_job_does_not_report_a_slow_redis(tmp_path, monkeypatch, caplog):
    execute = ClusterNode.execute_command

    async def delayed(*args, **options):
        await asyncio.sleep(0.1)
        return await execute(*args, **options)

    monkeypatch.setattr(ClusterNode, "execute_command", delayed)
    monkeypatch.setattr("common.redis.client.BUDGET_S", 0.05)
    with plain_redis(tmp_path) as port:
        await masters.spread(Settings(redis_hosts=f"127.0.0.1:{port}", redis_password=PASSWORD))
    assert "unavailable" not in caplog.text


async def test_a_refresh_survives_a_cut_connection_to_redis(tmp_path):
    with plain_redis(tmp_path) as port, connect(port) as direct:
        async with client_at(port) as client:
            sessions = Sessions(client, b"secret")
            _, first = await sessions.begin(str(uuid4()), "phone")
            direct.client_kill_filter(_type="normal", skipme=True)
            _, second = await sessions.refresh(first)
            assert second != first
