"""Positions, phone numbers, e-mail addresses, tokens, codes and passwords reach no log and no
metric, whichever part of a request they are sent in.
"""

import itertools
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import httpx
import psycopg
import pytest

from tests.support.answers import WALKER
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import SECRET, Api, bearer
from tests.support.waiting import eventually

POSITION = "7.4205191"
PHONE = "+447700900461"
EMAIL = "mary.poppins@example.org"
PASSWORD = "supercalifragilistic"
CODE = "493027"
KEY = "sr_key_Zm9vYmFyYmF6cXV4MTIzNDU2Nzg5MGFiY2RlZg"
PLANTED = [POSITION, PHONE, PHONE[1:], EMAIL, PASSWORD, CODE, KEY]
_FUNCTIONS = """
select p.proname, coalesce(p.proargnames, '{}') from pg_proc as p
where p.pronamespace = 'api'::regnamespace and p.proname not like 'wait%'
"""
_AUTH = ("codes", "sign-up", "sign-in", "refresh", "sign-out", "reset-password", "verify")


@pytest.fixture
def statement_logging(
    database: psycopg.Connection, primary: Primary, standby: Primary
) -> Iterator[None]:
    """Make the servers log every statement of every new session."""
    database.execute("alter database contract set log_min_duration_statement = 0")
    wait_for_replay(primary, standby)
    kill = "select pg_terminate_backend(pid) from pg_stat_activity where usename = 'authenticator'"
    for server in (primary, standby):
        with psycopg.connect(server.conninfo("postgres")) as connection:
            connection.execute(kill)
    yield
    database.execute("alter database contract reset log_min_duration_statement")


def calls(functions: list[tuple[str, list[str]]]) -> Iterator[tuple[str, str, dict[str, object]]]:
    """Yield the method, path and arguments of requests that carry the secrets."""
    together = " ".join(PLANTED)
    for name, arguments in functions:
        names = [*filter(None, arguments)]
        yield "GET", f"/rpc/{name}", {"params": dict.fromkeys(names, together)}
        yield "POST", f"/rpc/{name}", {"json": dict.fromkeys(names, together)}
        # Send a numeric secret too, because only that passes the type check of numeric arguments.
        yield "GET", f"/rpc/{name}", {"params": dict.fromkeys(names, CODE)}
        yield "POST", f"/rpc/{name}", {"json": dict.fromkeys(names, float(POSITION))}
    for planted in PLANTED:
        yield "GET", f"/rpc/{planted}", {"params": {planted: planted}}
        yield "GET", f"/{planted}", {"params": {planted: planted}}
        yield "POST", "/rpc/echo", {"content": f'{{"{planted}": {planted}'}
        yield "POST", "/rpc/echo", {"json": {planted: planted}}
        yield "DELETE", f"/auth/sessions/{planted}", {}
    for path in _AUTH:
        known = {"password": PASSWORD, "code": CODE, "refresh_token": KEY, "purpose": "sign_up"}
        yield "POST", f"/auth/{path}", {"json": {**known, "phone": PHONE}}
        yield "POST", f"/auth/{path}", {"json": {**known, "email": EMAIL}}


def test_no_secret_from_a_request_appears_in_a_log(
    api: Api,
    primary: Primary,
    standby: Primary,
    database: psycopg.Connection,
    statement_logging: None,
) -> None:
    token = bearer(sub=WALKER)
    ways = [
        {},
        token,
        {"Authorization": f"Bearer {KEY}", "Cookie": f"a={PASSWORD}"},
        {"X-API-Key": KEY, "X-Request-Id": PHONE[1:], "traceparent": EMAIL},
        {**token, "X-Consistency-Token": CODE, "Idempotency-Key": PHONE, "User-Agent": EMAIL},
    ]
    functions = database.execute(_FUNCTIONS).fetchall()
    logs = [primary.server.log, standby.server.log]
    before = [log.stat().st_size for log in logs]
    # Disable keep-alive, because httpx may close a connection that another thread has just taken.
    once = {"Connection": "close"}
    with (
        httpx.Client(base_url=api.url, headers=once) as client,
        ThreadPoolExecutor(8) as callers,
    ):

        def status(call: tuple[str, str, dict[str, object]], headers: dict[str, str]) -> int:
            method, path, body = call
            return client.request(method, path, headers=headers, **body).status_code

        statuses = set(callers.map(status, calls(functions), itertools.cycle(ways)))
    assert {200, 400, 401, 404} <= statuses
    texts = [log.read_bytes()[size:].decode() for log, size in zip(logs, before, strict=True)]
    texts += [api.log.read_text(), httpx.get(f"{api.admin}/metrics").text]
    assert "core.call" in texts[0]
    assert "core.call" in texts[1]
    assert '"request.refused"' in texts[2]
    secrets = [*PLANTED, SECRET, token["Authorization"].removeprefix("Bearer "), WALKER]
    for text in texts:
        for secret in secrets:
            lines = [line for line in text.splitlines() if secret in line]
            assert not lines, lines[0]


def test_the_servers_log_has_the_request_id(
    api: Api, primary: Primary, statement_logging: None, client: httpx.Client
) -> None:
    """The id appears through %a in log_line_prefix, which the local profile sets."""
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
        connection.execute("alter system set log_line_prefix = '%m [%p] %q%u@%d %a '")
        connection.execute("select pg_reload_conf()")

        def is_logged() -> bool:
            """Make a call, and return whether its request id is in the server's log yet."""
            client.post("/rpc/do_nothing", headers={"x-request-id": "find-me"})
            line = " authenticator@contract saferoute_api/find-me "
            return line in primary.server.log.read_text()

        try:
            eventually(is_logged)
        finally:
            connection.execute("alter system reset log_line_prefix")
            connection.execute("select pg_reload_conf()")
