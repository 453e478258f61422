"""API processes share a server's connection budget, and none exceeds its share."""

import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack
from functools import partial

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import FUNCTIONS, Api, database_to_serve, serve
from tests.support.threads import in_background
from tests.support.waiting import MAX_WAIT_S, eventually

BUDGET = 13
OURS = (
    "select count(*) from pg_stat_activity where usename = 'authenticator' and datname = 'budget'"
)


@pytest.fixture
def hosts(primary: Primary, standby: Primary, template) -> Iterator[list[int]]:
    """Create a separate database, so that the API processes of other tests do not use up its
    connection budget.
    """
    with database_to_serve(primary, template, "budget") as connection:
        connection.execute(FUNCTIONS.read_bytes())
        wait_for_replay(primary, standby)
        yield [primary.port, standby.port]


def states(api: Api) -> list[str]:
    """Return the state of each database server, as this API process reports it at /ready."""
    return [server["state"] for server in httpx.get(f"{api.admin}/ready").json()["servers"]]


@pytest.mark.servers
def test_processes_never_have_more_than_the_budget(
    hosts: list[int], primary: Primary, standby: Primary
) -> None:
    settings = {
        "SAFEROUTE_DATABASE_CONNECTIONS": str(BUDGET),
        "SAFEROUTE_API_PROCESSES": "2",
    }

    def start(stack: ExitStack) -> Api:
        return stack.enter_context(serve(hosts, "budget", primary.password, **settings))

    with ExitStack() as stack, ExitStack() as ends_early:
        apis = [start(ends_early), start(stack)]
        late = start(stack)
        assert (httpx.get(f"{late.admin}/ready").status_code, states(late)) == (503, ["full"] * 2)
        assert_error(httpx.get(late.rpc("where_read")), 503, "PGRST002")

        open_on = {
            server.port: stack.enter_context(
                psycopg.connect(server.conninfo("postgres"), autocommit=True)
            )
            for server in (primary, standby)
        }
        # Make the database briefly unreachable. The end of the test checks that this does not
        # repeat the warning that the budget has no room for the `late` process.
        for is_there in (False, True):
            open_on[primary.port].execute(f"alter database budget allow_connections {is_there}")
            eventually(lambda: states(late) == ["full" if is_there else "gone"] * 2)  # noqa: B023

        stop = threading.Event()

        def load(api: Api, path: str) -> None:
            with httpx.Client() as client:
                while not stop.is_set():
                    client.post(api.rpc(path), json={"seconds": 0.01})

        paths = ("wait", "wait_writing", "look_at_help", "call_for_help") * 4
        callers = [partial(load, api, path) for api in (*apis, late) for path in paths]
        with in_background(callers, stop):
            counts: list[int] = []
            deadline = time.monotonic() + MAX_WAIT_S
            while len(counts) < 120 or (max(counts) < BUDGET - 1 and time.monotonic() < deadline):
                counts += (open.execute(OURS).fetchone()[0] for open in open_on.values())
        assert BUDGET - 1 <= max(counts) <= BUDGET

        ends_early.close()
        eventually(lambda: httpx.get(f"{late.admin}/ready").status_code == 200)
        eventually(lambda: httpx.get(late.rpc("where_read")).status_code == 200)
        told = late.log.read_text()
        for port in hosts:
            assert told.count(f"127.0.0.1:{port}: 2 other API processes") == 1


def test_too_small_a_connection_budget_is_refused_at_startup(
    primary: Primary, capfd: pytest.CaptureFixture[str]
) -> None:
    settings = {"SAFEROUTE_DATABASE_CONNECTIONS": "6", "SAFEROUTE_API_PROCESSES": "2"}
    with pytest.raises(AssertionError), serve([primary.port], "postgres", "none", **settings):
        pass
    [line] = capfd.readouterr().err.splitlines()
    assert line.startswith("saferoute: 6 connections for 2 processes")


def test_keepalives_free_a_dead_clients_connection(hosts: list[int], primary: Primary) -> None:
    """The server probes a client after 5 s of silence, and gives up 6 s later."""
    where = primary.conninfo("budget")
    with psycopg.connect(where, user="authenticator") as connection:
        shown = connection.execute(
            "select current_setting('tcp_keepalives_idle'), current_setting('tcp_user_timeout')"
        ).fetchone()
    assert shown == ("5", "10000")  # tcp_keepalives_idle is in s, and tcp_user_timeout in ms.
