"""Runs the API as a real process on a free port."""

import os
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

import httpx
import jwt
import psycopg

from common.redis import client as redis
from tests.support.forked import Forked, main_of
from tests.support.logs import records
from tests.support.ports import free_port
from tests.support.postgres import RUN_FOLDER, Primary
from tests.support.waiting import eventually

SECRET = "the-secret-of-the-contract-tests-0123456789"
NO_REDIS = "127.0.0.1:1"
"""The Redis address for an API that runs without Redis. Nothing listens there."""
FUNCTIONS = Path(__file__).parent / "functions.sql"


@dataclass(frozen=True)
class Api:
    """A running API."""

    url: str
    admin: str
    """Address of the admin port."""
    process: Forked
    log: Path
    """The file that holds the process's stderr."""

    def lines(self) -> list[dict[str, Any]]:
        """The log so far."""
        return records(self.log)

    def messages(self) -> list[str]:
        """Return the log's messages so far."""
        return [line["message"] for line in self.lines()]

    def rpc(self, name: str) -> str:
        return f"{self.url}/rpc/{name}"


@contextmanager
def serve(
    hosts: list[int],
    database: str,
    password: str,
    module: str = "api",
    *arguments: str,
    awaits_redis: bool = False,
    **settings: str,
) -> Iterator[Api]:
    """Run `python -m api`, or another `module`, until the `with` block ends.

    `hosts` lists the ports of the database servers. If Redis is configured, wait until the API is
    connected to every Redis node, because until then it neither publishes positions nor counts
    requests in Redis.

    `awaits_redis` raises the API's Redis timeout from 50 ms to 5 s. Use it in tests that check
    responses and not timing. A busy machine may exceed 50 ms, and the API then acts as if Redis
    were down: it counts rate limits in memory, and publishes no positions.
    """
    port, admin_port = int(settings.get("SAFEROUTE_API_PORT", free_port())), free_port()
    environment = {
        "PATH": os.environ["PATH"],
        # Pass this variable on to the child. If this test run is killed, the next run uses the
        # variable to find and stop the leftover process.
        RUN_FOLDER: os.environ[RUN_FOLDER],
        "SAFEROUTE_ENV_FILE": "/nonexistent",
        "SAFEROUTE_DATABASE_HOSTS": ",".join(f"127.0.0.1:{host}" for host in hosts),
        "SAFEROUTE_DATABASE": database,
        "SAFEROUTE_AUTHENTICATOR_PASSWORD": password,
        "SAFEROUTE_API_PORT": str(port),
        "SAFEROUTE_LIVE_PORT": str(port),
        "SAFEROUTE_ADMIN_PORT": str(admin_port),
        "SAFEROUTE_JWT_SECRET": SECRET,
        "SAFEROUTE_DRAIN_S": "0",
        "SAFEROUTE_REDIS_HOSTS": NO_REDIS,
        **settings,
    }
    with tempfile.NamedTemporaryFile("w+", prefix="saferoute-api-", suffix=".log") as log:
        run = partial(_awaiting_redis, module) if awaits_redis else main_of(module)
        process = Forked(run, module, *arguments, environment=environment, stderr=Path(log.name))
        try:
            line = process.first_line()
            scheme = "http" if module == "api" else "ws"
            if "SAFEROUTE_TLS_CERTIFICATE" in settings:
                scheme += "s"
            url = f"{scheme}://127.0.0.1:{port}"
            assert line == f"listening on {url}\n", Path(log.name).read_text()
            served = Api(url, f"http://127.0.0.1:{admin_port}", process, Path(log.name))
            if environment["SAFEROUTE_REDIS_HOSTS"] != NO_REDIS:
                ready = f"{served.admin}/ready"
                eventually(lambda: httpx.get(ready).json()["redis"]["up"])
            yield served
        finally:
            process.terminate()
            process.wait()
            sys.stderr.write(Path(log.name).read_text())  # Let pytest capture the log.


def _awaiting_redis(module: str) -> None:
    redis.BUDGET_S = redis._NODE_TIMEOUT_S = redis._TLS_TIMEOUT_S = 5
    main_of(module)()


@contextmanager
def consistent_client(api: Api) -> Iterator[httpx.Client]:
    """Yield a client that keeps the newest consistency token, so that it reads its own writes."""

    def keep_token(response: httpx.Response) -> None:
        if token := response.headers.get("X-Consistency-Token"):
            client.headers["X-Consistency-Token"] = token

    with httpx.Client(base_url=api.url, event_hooks={"response": [keep_token]}) as client:
        yield client


@contextmanager
def database_to_serve(primary: Primary, template, name: str) -> Iterator[psycopg.Connection]:
    """Create a database that the API can log in to, and connect to it as the superuser."""
    where = primary.conninfo(name)
    with primary.copy(template, name), psycopg.connect(where, autocommit=True) as connection:
        primary.let_in("authenticator")
        raise_limits(connection)
        yield connection


def raise_limits(connection: psycopg.Connection) -> None:
    """Raise the rate limits, because all of a test's requests come from one IP address.

    An API without Redis still refuses sign-in, sign-up and verification code requests, because
    their rate limits fail closed.
    """
    connection.execute(
        "update core.rate_limits set amount = case when is_hard then 1000 else 1000000 end"
    )


@contextmanager
def no_texts_to(country: str, connection: psycopg.Connection) -> Iterator[None]:
    """Block SMS to the country with this calling code until the block ends."""
    connection.execute(
        "insert into core.message_limits values ('sms', 'country', %s, '1 hour', 0)", [country]
    )
    try:
        yield
    finally:
        connection.execute("delete from core.message_limits where subject = %s", [country])


def bearer(role: str | None = "authenticated", **claims: Any) -> dict[str, str]:
    """Return the Authorization header of a token with these claims, valid for an hour."""
    payload = {"role": role, "exp": int(time.time()) + 3600, **claims}
    known = {name: value for name, value in payload.items() if value is not None}
    return {"Authorization": f"Bearer {jwt.encode(known, jwt.Key.load(SECRET, 'HS256'))}"}
