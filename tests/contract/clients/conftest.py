"""Fixtures: a small town behind nginx, with accounts and a live gateway."""

from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import aiohttp
import httpx
import psycopg
import pytest

from common.security import signing_keys
from tests.contract.clients.cast import Cast
from tests.contract.clients.network import Network
from tests.contract.clients.phone import APPS, NewPhone, Phone
from tests.support import named_town
from tests.support.nginx import running_gateway
from tests.support.node import built_client
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.served_town import Town
from tests.support.serving import Api, database_to_serve, serve
from tests.support.sessions import set_back


@pytest.fixture(scope="package")
def settings(
    redis_cluster: TestCluster, tmp_path_factory: pytest.TempPathFactory
) -> dict[str, str]:
    keys = tmp_path_factory.mktemp("keys")
    signing_keys.add(keys)
    return {
        **redis_cluster.settings,
        "SAFEROUTE_SESSION_SECRET": "the-session-secret-of-the-contract-tests",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(keys),
    }


@pytest.fixture(scope="package")
def town_database(
    primary: Primary, template: Any, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[psycopg.Connection]:
    with database_to_serve(primary, template, "clients") as database:
        database.execute(
            "delete from core.rate_limits; update core.message_limits set amount = 1e9"
        )
        named_town.build(database, primary.conninfo("clients"), tmp_path_factory.mktemp("town"))
        yield database


@pytest.fixture(scope="package")
def process(
    town_database: psycopg.Connection, primary: Primary, settings: dict[str, str]
) -> Iterator[Api]:
    """The API process behind nginx."""
    with serve([primary.port], "clients", primary.password, awaits_redis=True, **settings) as api:
        yield api


@pytest.fixture(scope="package")
def town(
    town_database: psycopg.Connection, process: Api, primary: Primary, settings: dict[str, str]
) -> Iterator[Town]:
    with serve(
        [primary.port], "clients", primary.password, "api.live", awaits_redis=True, **settings
    ) as live:
        ports = ([httpx.URL(each.url).port] for each in (process, live))
        with running_gateway(*ports, calls_per_s=10_000, burst=10_000) as front:
            town_database.execute("update core.site set public_url = %s", [front.url])
            yield Town(replace(process, url=front.url), town_database)


@pytest.fixture
def cast(town: Town) -> Cast:
    return Cast(town)


@pytest.fixture(scope="package")
def new_phone(
    town: Town,
    settings: dict[str, str],
    redis_cluster: TestCluster,
    tmp_path_factory: pytest.TempPathFactory,
) -> NewPhone:
    """Return a context manager for a phone whose app has signed up."""
    built_client()
    keys = Path(settings["SAFEROUTE_SIGNING_KEYS_DIRECTORY"])
    # Each refresh is made to look an hour old, so that its retry comes after a long gap.
    age = partial(set_back, redis_cluster, rotated_at=-3600)

    @asynccontextmanager
    async def run(language: str) -> AsyncIterator[Phone]:
        async with aiohttp.ClientSession(town.api.url) as upstream:
            network = Network(upstream, keys, age)
            phone = Phone(language, town, network, tmp_path_factory.mktemp("app") / "kept")
            async with network.running():
                await phone.start()
                try:
                    await phone.sign_up()
                    yield phone
                finally:
                    await phone.kill()

    return run


@pytest.fixture(params=APPS)
async def phone(new_phone: NewPhone, request: pytest.FixtureRequest) -> AsyncIterator[Phone]:
    async with new_phone(request.param) as running:
        yield running
