"""Fixtures: one database, Redis and API, which all tests of this folder share."""

from collections.abc import Iterator
from urllib.parse import quote

import httpx
import psycopg
import pytest

from common.security import signing_keys
from tests.fixtures.twilio import TOKEN
from tests.life_cycle.phone import PUBLIC_URL
from tests.life_cycle.town import Town
from tests.support.plain_redis import PASSWORD, plain_redis
from tests.support.postgres import Primary
from tests.support.serving import database_to_serve, serve


@pytest.fixture(scope="package")
def shared_town(primary: Primary, renew_template) -> Iterator[Town]:
    with database_to_serve(primary, renew_template(), "life_cycle") as database:
        # All walkers here share one IP address and one range of phone numbers.
        database.execute("delete from core.rate_limits")
        database.execute(
            "update core.message_limits set amount = 1e9"
            " where scope in ('prefix', 'country', 'spend')"
        )
        with psycopg.connect(primary.conninfo("life_cycle"), autocommit=True) as restorer:
            yield Town(database, restorer)


@pytest.fixture
def town(shared_town: Town) -> Town:
    shared_town.clear()
    return shared_town


@pytest.fixture(scope="package")
def redis_port(tmp_path_factory: pytest.TempPathFactory) -> Iterator[int]:
    with plain_redis(tmp_path_factory.mktemp("redis")) as port:
        yield port


@pytest.fixture(scope="package")
def client(
    shared_town: Town, primary: Primary, redis_port: int, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[httpx.Client]:
    keys = tmp_path_factory.mktemp("keys")
    signing_keys.add(keys)
    settings = {
        "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{redis_port}",  # Makes `serve` wait for Redis.
        "SAFEROUTE_REDIS_URL": f"redis://:{quote(PASSWORD, safe='')}@127.0.0.1:{redis_port}/0",
        "SAFEROUTE_SESSION_SECRET": "the-session-secret-of-the-life-cycle-tests",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(keys),
        "SAFEROUTE_TWILIO_AUTH_TOKEN": TOKEN,
        "SAFEROUTE_PUBLIC_URL": PUBLIC_URL,
    }
    with (
        serve([primary.port], "life_cycle", primary.password, awaits_redis=True, **settings) as api,
        httpx.Client(base_url=api.url) as connected,
    ):
        yield connected
