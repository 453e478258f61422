"""The Python client sends an SOS or raises, in every kind of program."""

import asyncio
import sqlite3
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from queue import SimpleQueue

import httpx
import pytest

from saferoute_client import FileStorage, SafeRoute, SafeRouteError, SyncSafeRoute
from tests.contract.clients.cast import HERE, TRIP, Cast
from tests.support.waiting import MAX_WAIT_S


class Outage(httpx.AsyncHTTPTransport):
    def __init__(self, failures: int) -> None:
        super().__init__()
        self.failures = failures

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        self.failures -= 1
        if self.failures >= 0:
            return httpx.Response(503)
        return await super().handle_async_request(request)


def in_a_block(cast: Cast, **options: object) -> None:
    async def view() -> None:
        async with SafeRoute(cast.town.api.url, token=cast.token, **options) as api:
            await api.sos()

    asyncio.run(view())


def in_one_line(cast: Cast, **options: object) -> None:
    asyncio.run(SafeRoute(cast.town.api.url, token=cast.token, **options).sos())


def without_await(cast: Cast, **options: object) -> None:
    with SyncSafeRoute(cast.town.api.url, token=cast.token, **options) as api:
        api.sos()


PROGRAMS = (in_a_block, in_one_line, without_await)


@pytest.mark.parametrize("program", PROGRAMS)
def test_an_sos_outlasts_an_outage_and_a_damaged_file(cast: Cast, program, tmp_path: Path) -> None:
    (file := tmp_path / "phone.db").write_text("damaged" * 100)
    with ThreadPoolExecutor() as threads:
        threads.submit(program, cast, transport=Outage(3), storage=FileStorage(file)).result()
    assert len(cast.call("my_alerts")) == 1


def test_an_sos_that_is_given_up_raises(cast: Cast, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("api._LAST_ATTEMPT_S", "api.SOS_S", "sync.SOS_S"):
        monkeypatch.setattr(f"saferoute_client.{name}", 0.1)
    with ThreadPoolExecutor() as threads:
        for program in PROGRAMS:
            with pytest.raises(SafeRouteError, match="not confirmed the SOS"):
                threads.submit(program, cast, transport=Outage(1000)).result()


def test_one_client_serves_several_loops(cast: Cast) -> None:
    api = SafeRoute(cast.town.api.url, token=cast.token)
    with ThreadPoolExecutor() as threads:
        for _ in range(3):
            assert threads.submit(asyncio.run, api.sos()).result().state == "active"


async def test_a_storage_that_is_bound_to_its_thread_is_still_used(cast: Cast) -> None:
    storage = FileStorage(":memory:")
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as storage._database:
        async with SafeRoute(cast.town.api.url, token=cast.token, storage=storage) as api:
            await api.start_walk(TRIP)
            assert len(storage.all()) == 2


async def test_the_synchronous_client_walks_inside_a_running_loop(cast: Cast) -> None:
    with SyncSafeRoute(cast.town.api.url, token=lambda: cast.token) as api:
        walk, states = api.start_walk(TRIP), SimpleQueue()
        walk.received(timeout_s=MAX_WAIT_S)
        walk.on_change = lambda: states.put(walk.state)
        walk.record(**HERE)
        assert states.get(timeout=MAX_WAIT_S) == "active"
        alert = api.sos()
        assert (alert.state, next(api.live()).event) == ("active", "raised")
        alert.resolve()
        walk.arrive()
    assert (alert.state, walk.state) == ("resolved", "ended")
    with pytest.raises(SafeRouteError, match="closed"):
        api.sos()


def test_a_script_hears_of_an_all_clear_that_is_given_up(
    cast: Cast, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    api = SyncSafeRoute(cast.town.api.url, token=cast.token, transport=(network := Outage(0)))
    alert = api.sos()
    network.failures = 1000
    for name in ("_LAST_ATTEMPT_S", "SOS_S"):
        monkeypatch.setattr(f"saferoute_client.api.{name}", 0.1)
    alert.resolve()
    with pytest.raises(SafeRouteError, match="resolve_alert"):
        api.close()
    assert "[client.calls_lost]" in caplog.text


def test_a_script_that_never_closes_its_client_still_sends_its_last_call(cast: Cast) -> None:
    script = """if True:
        import sys, saferoute_client
        saferoute_client.SyncSafeRoute(sys.argv[1], token=sys.argv[2]).sos().resolve()
    """
    url = cast.town.api.url.replace("127.0.0.1", "localhost")
    subprocess.run([sys.executable, "-c", script, url, cast.token], check=True, timeout=MAX_WAIT_S)
    assert [alert["state"] for alert in cast.call("my_alerts")] == ["resolved"]


def test_a_missing_folder_is_created(tmp_path: Path) -> None:
    FileStorage(tmp_path / "new/app/phone.db").write("device", "a")
    assert FileStorage(tmp_path / "new/app/phone.db").read("device") == "a"


def test_an_sos_goes_out_if_no_file_can_be_created(
    cast: Cast, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    (tmp_path / "file").touch()
    without_await(cast, storage=FileStorage(tmp_path / "file/phone.db"))
    assert len(cast.call("my_alerts")) == 1
    assert "[client.sos_not_stored]" in caplog.text


@pytest.mark.parametrize("kind", ["text", "function", "async function"])
async def test_both_clients_take_every_kind_of_token(cast: Cast, kind: str) -> None:
    line = f"{cast.token}\n"
    token = {"text": line, "function": lambda: line}.get(kind, lambda: asyncio.sleep(0, line))
    async with SafeRoute(cast.town.api.url, token=token) as api:
        assert await api.call("my_alerts", {}) == []
    with SyncSafeRoute(cast.town.api.url, token=token) as blocking:
        assert blocking.sos().state == "active"
