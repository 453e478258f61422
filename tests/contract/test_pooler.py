"""The API works through PgBouncer, which shares a few server connections among many clients."""

import os
import re
import shutil
import subprocess
import threading
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path

import httpx
import psutil
import psycopg
import pytest

from common.settings import Settings
from ops.servers import pgbouncer as pooler
from ops.shared.errors import OperatorError
from tests.support.answers import assert_error
from tests.support.pair import set_standbys, waiting_for
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.serving import FUNCTIONS, bearer, database_to_serve, serve
from tests.support.waiting import eventually

PROGRAM = os.environ.get("SAFEROUTE_TEST_PGBOUNCER") or shutil.which(
    "pgbouncer", path=f"/usr/sbin:{os.environ['PATH']}"
)
"""The PgBouncer executable. Set SAFEROUTE_TEST_PGBOUNCER to test another build than the installed
one.
"""


def version() -> tuple[int, int]:
    if PROGRAM is None:
        pytest.skip("no PgBouncer is installed, and SAFEROUTE_TEST_PGBOUNCER names none")
    told = subprocess.run([PROGRAM, "--version"], capture_output=True, text=True, check=True).stdout
    found = re.match(r"PgBouncer (\d+)\.(\d+)", told)
    assert found is not None
    return int(found[1]), int(found[2])


def test_an_old_pgbouncer_is_rejected() -> None:
    if version() >= (1, 21):
        pytest.skip(f"{PROGRAM} is 1.21 or newer")
    with pytest.raises(OperatorError, match=r"PgBouncer 1\.\d+ breaks prepared statements"):
        pooler.check(PROGRAM or "")


def test_a_missing_pgbouncer_is_rejected() -> None:
    with pytest.raises(OperatorError, match="Cannot run PgBouncer"):
        pooler.check("/nonexistent/pgbouncer")


def test_the_connect_query_is_valid_and_fits_into_pgbouncers_buffer(db):
    assert len(pooler.connect_query()) <= 506
    db.execute("set default_transaction_isolation = serializable")
    db.execute(pooler.connect_query())
    assert db.execute("show transaction_isolation").fetchone() == ("read committed",)


CONNECTIONS, PROCESSES = 14, 5
OURS = "from pg_stat_activity where usename = 'authenticator' and datname = 'pooled'"


@contextmanager
def running(port: int, primary: Primary, folder: Path) -> Iterator[Settings]:
    """Run PgBouncer in front of the server, and yield the settings for its clients."""
    known = Settings(
        database="pooled",
        database_hosts=f"127.0.0.1:{primary.port}",
        database_connections=CONNECTIONS,
        api_processes=PROCESSES,
        pooler_port=port,
        authenticator_password=primary.password,
    )
    pooler.check(PROGRAM or "")
    for name, text in pooler.render(known, ("127.0.0.1", primary.port), folder).items():
        (folder / name).write_text(text)
        (folder / name).chmod(0o644)
    for each in (folder, *folder.parents[:2]):
        each.chmod(0o755)
    command = [PROGRAM or "", "-q", str(folder / "pgbouncer.ini")]
    user = "nobody" if os.geteuid() == 0 else None
    with subprocess.Popen(command, user=user, stderr=subprocess.DEVNULL) as process:
        try:
            yield known
        finally:
            process.kill()


def wait_until_all_answer(clients: list[httpx.Client]) -> None:
    eventually(lambda: all(client.get("/rpc/nothing").status_code == 200 for client in clients))


@pytest.mark.servers
def test_many_processes_share_few_connections(primary: Primary, template, tmp_path: Path) -> None:
    if version() < (1, 21):
        pytest.skip(f"{PROGRAM} is older than 1.21: `make test-matrix` runs this test")
    port = free_port()
    settings = {
        "SAFEROUTE_DATABASE_CONNECTIONS": str(CONNECTIONS),
        "SAFEROUTE_API_PROCESSES": str(PROCESSES),
        "SAFEROUTE_POOLER_PORT": str(port),
    }
    with (
        database_to_serve(primary, template, "pooled") as database,
        running(port, primary, tmp_path) as _,
        ExitStack() as stack,
    ):
        database.execute(FUNCTIONS.read_bytes())
        apis = [
            stack.enter_context(serve([primary.port], "pooled", primary.password, **settings))
            for _ in range(PROCESSES)
        ]
        pool_of_one = stack.enter_context(ThreadPoolExecutor(1))
        clients = [stack.enter_context(httpx.Client(base_url=api.url)) for api in apis]
        wait_until_all_answer(clients)  # PgBouncer connects only on demand.
        counts = []
        stop = threading.Event()

        def count() -> None:
            where = primary.conninfo("postgres")
            with psycopg.connect(where, autocommit=True) as connection:
                while not stop.is_set():
                    row = connection.execute(f"select count(*) {OURS}").fetchone()
                    counts.append(row[0] if row else 0)

        def call(number: int) -> list[int]:
            client, person = clients[number % PROCESSES], bearer(sub=str(uuid.uuid4()))
            key = {"Idempotency-Key": str(uuid.uuid4())}
            helped = {"alert_id": str(uuid.uuid4())}
            return [
                client.get("/rpc/echo", params={"words": "x"}).status_code,
                client.post(
                    "/rpc/place_order", json={"item": "x"}, headers=person | key
                ).status_code,
                client.post("/rpc/raise_sos", json=helped, headers=person).status_code,
                client.post("/rpc/wait", json={"seconds": 0.05}).status_code,
                client.post("/rpc/echo_types", json={"list": [1], "flag": True}).status_code,
            ]

        watch = threading.Thread(target=count)
        watch.start()
        with ThreadPoolExecutor(20) as pool:
            statuses = [status for found in pool.map(call, range(100)) for status in found]
        stop.set()
        watch.join()
        assert set(statuses) == {200, 204}
        # Each API process has one direct connection for monitoring. PgBouncer may use the rest of
        # the connection budget, except for one connection.
        assert PROCESSES < max(counts) <= CONNECTIONS - 1
        orders = "select count(*) from api.orders"
        assert database.execute(orders).fetchone() == (100,)
        # After a request is cancelled, the next request on the same server connection must get its
        # own result and not a leftover.
        assert_error(clients[0].post("/rpc/wait", json={"seconds": 30}), 503, "57014")
        assert clients[0].get("/rpc/echo", params={"words": "y"}).json() == "y"
        # PostgreSQL's warning about an unreplicated commit reaches the API through PgBouncer.
        set_standbys(database, "absent")
        try:
            written = pool_of_one.submit(clients[0].post, "/rpc/write_note", json={"value": 3})
            eventually(lambda: len(waiting_for(database, "SyncRep")) == 1)
            for pid in waiting_for(database, "SyncRep"):
                database.execute("select pg_cancel_backend(%s)", [pid])
            assert_error(written.result(), 503, "PGRST000")
        finally:
            set_standbys(database, "")
        # After the server connections are killed, all kinds of calls succeed again. Each process
        # refuses reads until its own monitoring connection is back.
        killed = database.execute(f"select pid, pg_terminate_backend(pid) {OURS}").fetchall()
        eventually(lambda: not any(psutil.pid_exists(pid) for pid, _ in killed))
        wait_until_all_answer(clients)
        assert call(2) == [200, 200, 200, 204, 200]


def test_the_databases_defaults_do_not_reach_calls_through_the_pooler(primary, template, tmp_path):
    if version() < (1, 21):
        pytest.skip(f"{PROGRAM} is older than 1.21: `make test-matrix` runs this test")
    port = free_port()
    with database_to_serve(primary, template, "pooled") as database:
        database.execute("""
            create function api.formats() returns text language plpgsql as $$ begin
                return concat_ws(' | ', to_timestamp(86400), interval '26 hours 1 day',
                    1.234567::float8, 'é'::bytea, quote_ident('a'), length('\\n'),
                    current_setting('transaction_isolation'));
            end $$;
            grant execute on function api.formats() to web_anon""")
        database.execute((Path(__file__).parents[1] / "dba/defaults.sql").read_bytes())
        with (
            running(port, primary, tmp_path),
            serve(
                [primary.port], "pooled", primary.password, SAFEROUTE_POOLER_PORT=str(port)
            ) as api,
        ):
            eventually(lambda: httpx.post(api.rpc("formats"), json={}).status_code == 200)
            assert httpx.post(api.rpc("formats"), json={}).json().split(" | ") == [
                *("1970-01-02 00:00:00+00", "1 day 26:00:00", "1.234567"),
                *("\\xc3a9", "a", "2", "read committed"),
            ]


def test_the_lane_rehearses_through_the_pooler(primary, template, tmp_path):
    if version() < (1, 21):
        pytest.skip(f"{PROGRAM} is older than 1.21: `make test-matrix` runs this test")
    port = free_port()
    pooled = {"SAFEROUTE_POOLER_PORT": str(port)}
    with (
        database_to_serve(primary, template, "pooled") as database,
        running(port, primary, tmp_path),
        serve([primary.port], "pooled", primary.password, "api", "sos", **pooled) as lane,
    ):
        rehearsed = "select pg_stat_get_tuples_inserted('core.alerts'::regclass)"
        eventually(lambda: database.execute(rehearsed).fetchone()[0] > 0)
        body, walker = {"countdown_s": 30}, bearer(sub="00000000-0000-4000-8000-000000000001")
        httpx.post(lane.rpc("raise_sos"), json=body, headers=walker).raise_for_status()
        assert database.execute("select from core.alerts").rowcount == 1
        assert database.execute("select from pgmq.q_alarm").rowcount == 1
