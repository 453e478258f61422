"""A Redis that refuses a command of ours fails the check, and counts as unavailable."""

import asyncio
import re

import pytest
from limits.aio.storage.redis.bridge import RedisBridge

from common.redis import refusals
from common.redis.client import Redis, RedisUnavailableError
from common.settings import Settings
from common.system.paths import REPOSITORY
from ops.deployment.install import checks
from tests.support.plain_redis import PASSWORD, connect, plain_redis
from tests.support.ports import free_port
from tests.support.waiting import MAX_WAIT_S, eventually

PROBED = {
    command.split()[0]
    for command in (*refusals.FOR_SIGN_IN, *refusals.FOR_THE_REST, *refusals.FOR_CHANNELS)
}


def settings_for(port):
    return Settings(redis_hosts=f"127.0.0.1:{port}", redis_password=PASSWORD)


def problems(port):
    return [each.text for each in checks.redis(settings_for(port)) if each.level == "problem"]


def allow(direct, *rules):
    direct.execute_command("ACL SETUSER", "default", "+@all", *rules)


def test_the_probe_has_every_command_of_our_scripts():
    texts = [path.read_text() for path in REPOSITORY.glob("api/**/*.py")]
    texts.append(
        (RedisBridge.SCRIPT_ACQUIRE_MOVING_WINDOW + RedisBridge.SCRIPT_MOVING_WINDOW).decode()
    )
    called = set(re.findall(r"REDIS\.P?CALL\(.(\w+)", "".join(texts).upper()))
    assert {"TIME", "LPUSH", "HSET"} < called <= PROBED


def test_the_check_names_each_refused_command_and_stores_nothing(tmp_path):
    with plain_redis(tmp_path) as port, connect(port) as direct:
        assert (problems(port), direct.dbsize()) == ([], 0)
        for command in (*PROBED, "EVAL", "EVALSHA", "SSUBSCRIBE", "COMMAND"):
            allow(direct, f"-{command}")
            [text] = problems(port)
            assert (command in text.upper(), direct.dbsize()) == (True, 0), text
        allow(direct, "resetchannels")
        assert "SPUBLISH" in problems(port)[0]


def test_the_check_reaches_a_master_that_the_settings_do_not_name(tmp_path):
    def node(bus):
        files = ("--cluster-config-file", f"{bus}.conf")
        return plain_redis(tmp_path, "--cluster-enabled", "yes", "--cluster-port", str(bus), *files)

    bus = free_port()
    with node(free_port()) as port, node(bus) as other, connect(port) as a, connect(other) as b:
        a.execute_command("CLUSTER ADDSLOTSRANGE", 0, 8191)
        b.execute_command("CLUSTER ADDSLOTSRANGE", 8192, 16383)
        a.execute_command("CLUSTER MEET", "127.0.0.1", other, bus)
        eventually(lambda: problems(port) == [])
        allow(b, "-time")
        [text] = problems(port)
        assert text.startswith(f"127.0.0.1:{other} refuses")


async def test_a_refusal_is_an_outage_until_the_command_is_allowed(tmp_path, monkeypatch, caplog):
    for name in ("BUDGET_S", "_NODE_TIMEOUT_S"):
        monkeypatch.setattr(f"common.redis.client.{name}", 5)

    async def until(*, is_refusing):
        async with asyncio.timeout(MAX_WAIT_S):
            while bool(client.refusing.sentences) != is_refusing:
                client.request_check()
                await asyncio.sleep(0.02)

    with plain_redis(tmp_path, "--rename-command", "APPEND", "") as port, connect(port) as direct:
        client = Redis(settings_for(port))
        try:
            await client.warm()
            allow(direct, "-time")
            # Redis words these differently: an ACL, a removed command, and one not for scripts.
            for command in ("TIME", "APPEND", "SAVE"):
                with pytest.raises(RedisUnavailableError, match="refuses a command"):
                    await client.eval(f"return redis.call('{command}')", 1, "key")
            await until(is_refusing=True)
            assert caplog.text.count("refuses TIME in scripts") == 1
            assert await client.incr("key") == 1
            allow(direct)
            await until(is_refusing=False)
        finally:
            await client.aclose()
