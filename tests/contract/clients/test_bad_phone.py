"""Both clients survive a failing storage, a change of account, a rate limit and a slow link."""

import asyncio
import json
import sqlite3
from contextlib import closing

import pytest

from tests.contract.clients.cast import HERE, TRIP, Cast, backlog
from tests.contract.clients.phone import Phone
from tests.contract.story import new_id
from tests.support.waiting import eventually

POINTS = "select count(*) from core.journey_points where journey_id = %s"


@pytest.mark.parametrize("how", ["closed", "damaged", "hanging"])
async def test_an_sos_is_retried_and_ended_without_the_storage(phone: Phone, how: str) -> None:
    await phone.restart()
    await phone.do("break_storage", how=how)
    phone.network.set("lost request")
    await phone.do("sos")
    await phone.has_tried("raise_sos", "lost request")
    phone.network.set()
    await phone.do("flush")
    assert (await phone.do("show"))["alert"] == ["active", "received"]
    await phone.do("answer", how="resolve")
    await phone.do("received", what="alert")
    assert phone.alerts() == ["resolved"]


async def test_calls_are_stored_in_their_order_once_the_storage_works(phone: Phone) -> None:
    phone.network.set("lost request")
    await phone.do("break_storage", how="full")
    await phone.do("start", **TRIP)
    await phone.do("sos")
    await phone.do("break_storage", how=None)
    await phone.do("arrive")
    await phone.do("flush")
    await phone.restart()
    queued = ["start_journey", "watch_journey", "raise_sos", "end_journey"]
    assert await phone.do("waiting") == queued


@pytest.mark.parametrize("signs_out", [True, False])
async def test_calls_keep_their_person_with_a_token_function(
    phone: Phone, cast: Cast, signs_out: bool
) -> None:
    phone.provide_token(phone.elsewhere)
    await phone.restart()
    phone.network.set("lost request")
    await phone.do("start", **TRIP)
    if signs_out:
        await phone.do("sign_out")
    phone.provide_token(cast)
    await phone.do("sos")
    await phone.recover()
    assert (phone.alerts(), len(cast.call("my_alerts")), cast.call("my_watches")) == ([], 1, [])
    phone.provide_token(phone.elsewhere)
    await phone.recover()
    assert len(phone.elsewhere.call("my_watches")) == 1


async def test_no_sos_is_sent_after_the_token_function_has_lost_its_person(phone: Phone) -> None:
    phone.provide_token(phone.elsewhere)
    await phone.restart()
    await phone.do("start", **TRIP)
    phone.provide_token(None)
    assert await phone.attempt("sos") == {"error": "SR001"}
    assert "error" in await phone.attempt("call", name="raise_sos")
    await phone.do("record", **HERE)
    phone.provide_token(phone.elsewhere)
    await phone.recover()
    assert phone.alerts() == []


async def test_an_sos_after_a_restart_waits_for_her_token(phone: Phone) -> None:
    phone.provide_token(phone.elsewhere)
    await phone.restart()
    await phone.do("start", **TRIP)
    phone.provide_token(None)
    await phone.restart()
    await phone.do("sos")
    phone.provide_token(phone.elsewhere)
    await phone.recover()
    assert phone.alerts() == ["active"]


async def test_signing_out_at_once_does_not_stop_an_sos(phone: Phone) -> None:
    await phone.do("sos_and_sign_out")
    await asyncio.to_thread(eventually, phone.alerts)


async def test_signing_out_first_sends_what_is_waiting(phone: Phone) -> None:
    await phone.do("start", **TRIP)
    await phone.do("received", what="walk")
    phone.network.set("lost request")
    await phone.do("arrive")
    await phone.has_tried("end_journey", "lost request")
    phone.network.set()
    await phone.do("sign_out")
    assert phone.elsewhere.call("my_watches") == []


async def test_a_retry_is_not_sent_for_the_next_person(phone: Phone) -> None:
    phone.network.set(raise_sos="hang")
    await phone.do("begin_call", name="raise_sos")
    await phone.has_tried("raise_sos", "hang")
    await phone.sign_up()
    phone.network.set()
    phone.network.cut_connections()
    assert await phone.do("end_call") == 401
    assert phone.alerts() == []


async def test_the_sos_of_a_replaced_account_is_not_shown_as_received(phone: Phone) -> None:
    her = phone.elsewhere.user_id
    phone.town.database.execute("delete from core.users where user_id = %s", [her])
    await phone.do("sos")
    assert await phone.attempt("received", what="alert") == {"error": "SR041"}
    assert (await phone.do("show"))["alert"] == ["waiting", "waiting"]
    assert await phone.do("ended_sessions") == [her]
    assert phone.alerts() == ["active"], "the operator still sees it"


@pytest.mark.parametrize("name", ["report_incident", "extend_watch", "resolve_alert"])
async def test_a_limited_call_does_not_hold_up_the_arrival(phone: Phone, name: str) -> None:
    phone.network.set(**{name: "limited"})
    walk = await phone.do("start", **TRIP)
    await phone.do("add", name=name, given={"journey_id": walk} if "watch" in name else {})
    await phone.do("record", **HERE)
    await phone.do("arrive")
    await phone.do("flush")
    assert (await phone.do("show"))["walk"] == ["ended", "received"]
    assert phone.network.log.count((name, "limited")) == 1


async def test_a_failing_sos_holds_up_good_news_but_no_position(phone: Phone) -> None:
    phone.network.set(raise_sos="busy")
    await phone.do("sos")
    await phone.do("start", **TRIP)
    await phone.do("record", **HERE)
    await phone.do("answer", how="resolve")
    await phone.do("arrive")
    await phone.do("flush")
    assert await phone.do("waiting") == ["raise_sos", "resolve_alert", "end_journey"]


async def test_a_new_position_passes_a_batch_that_hangs(phone: Phone) -> None:
    walk = await phone.do("start", **TRIP)
    await phone.recover()
    faults = ["hang", "none"]
    phone.network.fault = lambda _: faults.pop() if faults else "none"
    await phone.do("add", name="record_points", given={"journey_id": walk, "points": backlog(300)})
    await phone.has_tried("record_points", "hang")
    await phone.do("record", **HERE)
    await asyncio.to_thread(eventually, lambda: phone.town.one(POINTS, walk) == 11)
    phone.network.cut_connections()
    await phone.recover()
    assert phone.town.one(POINTS, walk) == 301


async def test_an_idle_client_sends_what_another_has_left(phone: Phone) -> None:
    phone.network.set("lost request")
    await phone.do("in_background", name="raise_sos", given={"alert_id": new_id()})
    phone.network.set()
    await asyncio.to_thread(eventually, phone.alerts)


async def test_a_walk_from_another_device_goes_on_here(phone: Phone) -> None:
    await phone.do("continue_walk", **phone.elsewhere.walk)
    await phone.restart()
    assert (await phone.do("show"))["walk"] == ["active", "received"]
    await phone.do("arrive")
    await phone.recover()
    assert phone.elsewhere.call("my_watches") == []


async def test_the_queue_of_version_1_2_is_sent_whole(phone: Phone, cast: Cast) -> None:
    await phone.kill()
    walk = {"journey_id": cast.id}
    queued = [
        ("start_journey", walk | TRIP),
        *(("record_points", walk | {"points": [point]}) for point in backlog(30)),
        ("raise_sos", {"alert_id": new_id()}),
    ]
    calls = {
        n: {"id": n, "name": name, "given": given, "person": cast.user_id, "subject": None}
        for n, (name, given) in enumerate(queued, 1)
    }
    session = {"access": cast.token, "refresh": "none", "ends": 1e15, "person": cast.user_id}
    phone.file = phone.file.with_name("old")
    if phone.language == "typescript":
        contents = {"values": {"session": session}, "calls": calls, "lastId": len(calls)}
        phone.file.write_text(json.dumps(contents))
    else:
        with closing(sqlite3.connect(phone.file, isolation_level=None)) as old:
            old.execute("create table kept (key text primary key, value text not null)")
            old.execute("create table outbox (id integer primary key autoincrement, call text)")
            old.execute("insert into kept values ('session', ?)", [json.dumps(session)])
            rows = [(n, json.dumps(call | {"key": None})) for n, call in calls.items()]
            old.executemany("insert into outbox values (?, ?)", rows)
    await phone.start()
    await phone.recover()
    assert (phone.town.one(POINTS, cast.id), len(cast.call("my_alerts"))) == (30, 1)
    phone.network.set("lost request")
    await phone.restart()
    assert await phone.do("waiting") == []
