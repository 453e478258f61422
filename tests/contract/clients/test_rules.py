"""Both clients follow the rules of docs/how-to/write-a-client.md."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest

from tests.contract.clients.cast import HERE, TRIP, Cast
from tests.contract.clients.phone import Phone
from tests.support.node import built_client, run


async def test_the_queue_outlives_the_app_and_sends_the_sos_first(phone: Phone) -> None:
    phone.network.set("portal")
    await phone.do("start", **TRIP)
    for lon in (HERE["lon"], 500):
        await phone.do("record", lon=lon, lat=HERE["lat"])
    await phone.do("sos")
    assert not await phone.do("flush")
    phone.network.set("forbidden")
    await phone.restart()
    assert not await phone.do("flush")
    assert await phone.do("show") == {"walk": ["waiting"] * 2, "alert": ["waiting"] * 2}
    await phone.recover()
    arrived = [name for name, fault in phone.network.log if fault == "none"][2:]
    assert arrived == ["raise_sos", "start_journey", "watch_journey", "record_points"]
    assert await phone.do("discarded") == [[500, "position"]]
    await phone.do("call", name="my_watches")
    assert "X-Consistency-Token" in phone.network.headers["my_watches"]
    await phone.restart()
    assert [*(await phone.do("show")).values()] == [["active", "received"]] * 2


async def test_an_sos_waits_for_no_renewal_and_needs_no_storage(phone: Phone) -> None:
    phone.network.tokens_last_s = 0
    await phone.do("sign_in", **phone.login)
    phone.network.expire_tokens()
    phone.network.set(refresh="hang")
    await phone.do("start", **TRIP)
    await phone.has_tried("refresh", "hang")
    await phone.do("break_storage", how="full")
    await phone.do("sos")
    await phone.do("received", what="alert")
    assert await phone.do("show") == {"walk": ["waiting"] * 2, "alert": ["active", "received"]}


async def test_an_sos_does_not_wait_for_the_apps_token_function(phone: Phone) -> None:
    await phone.do("use_token_once", token=phone.elsewhere.her["Authorization"].split()[1])
    await phone.do("call", name="my_contacts")
    await phone.do("sos")
    await phone.do("received", what="alert")
    assert phone.alerts() == ["active"]


async def test_she_can_call_for_help_after_somebody_has_ended_her_session(phone: Phone) -> None:
    url = phone.town.api.url
    token = httpx.post(f"{url}/auth/sign-in", json=phone.login).json()["access_token"]
    httpx.delete(f"{url}/auth/sessions", headers={"Authorization": f"Bearer {token}"})
    await phone.do("start", **TRIP)
    assert await phone.attempt("received", what="walk") == {"error": "SR041"}
    await phone.do("sos")
    await phone.do("received", what="alert")
    assert phone.alerts() == ["active"]
    await phone.do("record_for_alert", **HERE)
    await phone.do("received", what="alert")
    await phone.do("sign_in", **phone.login)
    await phone.do("received", what="walk")


async def test_an_sos_is_never_sent_in_the_name_of_somebody_else(phone: Phone) -> None:
    phone.network.set(raise_sos="lost request")
    await phone.do("sos")
    await phone.do("flush")
    await phone.do("sign_out")
    assert await phone.attempt("sos") == {"error": "SR001"}
    hers, her = phone.login, phone.elsewhere
    await phone.sign_up()
    assert await phone.attempt("answer", how="cancel") == {"error": "SR041"}
    await phone.recover()
    assert phone.alerts() == her.call("my_alerts") == []
    await phone.do("sign_in", **hers)
    await phone.recover()
    assert len(her.call("my_alerts")) == 1


async def test_neither_failing_positions_nor_a_refusal_hold_up_the_arrival(phone: Phone) -> None:
    phone.network.set(record_points="busy")
    await phone.do("start", **TRIP)
    await phone.do("record", **HERE)
    await phone.do("extend", at="2999-01-01T00:00Z")
    assert await phone.attempt("received", what="walk") == {"error": "SR018"}
    await phone.do("arrive")
    await phone.do("flush")
    assert (await phone.do("show"))["walk"] == ["ended", "waiting"]
    await phone.recover()
    assert (await phone.do("show"))["walk"] == ["ended", "received"]


async def test_an_all_clear_without_a_network_needs_her_code_and_covers_her_presses(
    phone: Phone,
) -> None:
    phone.elsewhere.call("set_alert_settings", cancel_code="1111")
    for code, shown in (("0000", ["active", "refused"]), ("1111", ["cancelled", "received"])):
        phone.network.set("lost response")
        await phone.do("sos")
        await phone.do("sos")
        await phone.do("answer", how="cancel", code=code)
        await phone.recover()
        assert (await phone.do("show"))["alert"] == shown


async def test_an_all_clear_does_not_cover_an_sos_that_the_phone_has_not_seen(phone: Phone) -> None:
    await phone.do("sos")
    await phone.do("received", what="alert")
    phone.network.set("lost request")
    phone.elsewhere.call("end_all_alerts")
    await phone.do("sos")
    await phone.do("answer", how="resolve")
    phone.elsewhere.press()
    await phone.recover()
    assert phone.alerts() == ["resolved", "active"]


async def test_an_all_clear_that_has_waited_does_not_cover_a_later_alarm(phone: Phone) -> None:
    walk = await phone.do("start", **TRIP)
    await phone.do("sos")
    await phone.recover()
    phone.network.set("lost request")
    await phone.do("answer", how="resolve")
    phone.town.one(
        """select core.apply_alert_event(a, 'alarm', 'watch', '{"cause": "overdue"}')
        from core.alerts as a join core.watches as w using (user_id) where w.journey_id = %s""",
        walk,
    )
    await phone.recover()
    assert phone.alerts() == ["active"]
    await phone.do("answer", how="resolve")
    await phone.recover()
    assert phone.alerts() == ["resolved"]


@pytest.mark.parametrize(("code", "warnings"), [("1111", 0), ("2222", 1)])
async def test_a_code_that_an_sos_has_overtaken_ends_nothing_but_still_warns(
    phone: Phone, code: str, warnings: int
) -> None:
    phone.elsewhere.call("set_alert_settings", cancel_code="1111", duress_code="2222")
    await phone.do("sos")
    await phone.recover()
    phone.network.set("lost request")
    await phone.do("answer", how="cancel", code=code)
    await phone.has_tried("cancel_sos", "lost request")
    await phone.do("sos")
    await phone.recover()
    assert [alert["state"] for alert in phone.elsewhere.call("my_alerts")] == ["active"]
    hidden = "select count(*) from core.alerts where user_id = %s and is_duress"
    assert phone.town.one(hidden, phone.elsewhere.user_id) == warnings


async def test_a_code_that_has_waited_does_not_take_back_a_later_duress_code(phone: Phone) -> None:
    phone.elsewhere.call("set_alert_settings", cancel_code="1111", duress_code="2222")
    await phone.do("sos")
    await phone.recover()
    phone.network.set("lost request")
    await phone.do("answer", how="resolve", code="1111")
    phone.elsewhere.call("end_all_alerts", code="2222")
    await phone.recover()
    assert (await phone.do("show"))["alert"] == ["resolved", "received"]
    assert phone.alerts() == ["active"]


async def test_a_code_that_she_has_corrected_is_not_shown_as_refused(phone: Phone) -> None:
    phone.elsewhere.call("set_alert_settings", cancel_code="1111")
    phone.network.set("lost request")
    await phone.do("sos")
    for code in ("0000", "1111"):
        await phone.do("answer", how="cancel", code=code)
    await phone.recover()
    assert (await phone.do("show"))["alert"] == ["cancelled", "received"]


async def test_a_waiting_sos_is_silent_at_once_and_has_the_waiting_position(phone: Phone) -> None:
    phone.network.set("lost request")
    await phone.do("start", **TRIP)
    await phone.do("record", **HERE)
    await phone.do("sos", silent=True)
    assert await phone.do("is_silent")
    await phone.recover()
    assert [alert["lon"] for alert in phone.elsewhere.call("my_alerts")] == [HERE["lon"]]


async def test_the_correction_of_the_clock_outlives_the_app(phone: Phone) -> None:
    phone.network.clock_ahead_s = 3600
    await phone.do("call", name="my_contacts")
    await phone.do("start", **TRIP)
    phone.network.set("lost request")
    await phone.restart()
    ahead = datetime.fromisoformat(await phone.do("time")) - datetime.now(UTC)
    assert round(ahead / timedelta(hours=1)) == -1


async def test_she_can_end_a_walk_that_the_server_has_refused(phone: Phone) -> None:
    await phone.do("start", **TRIP | {"from_lat": 999})
    await phone.do("arrive")
    await phone.recover()
    assert (await phone.do("show"))["walk"] == ["ended", "refused"]


async def test_a_retry_keeps_its_key_and_an_sos_stops_that_of_an_all_clear(phone: Phone) -> None:
    phone.elsewhere.press()
    faults = ["none", "lost response"]
    phone.network.fault = lambda _: faults.pop()
    assert await phone.do("call", name="end_all_alerts") == {"ended": 1}
    phone.network.set(end_all_alerts="hang")
    await phone.do("begin_call", name="end_all_alerts")
    await phone.has_tried("end_all_alerts", "hang")
    phone.network.set()
    await phone.do("sos")
    await phone.do("received", what="alert")
    phone.network.cut_connections()
    assert await phone.do("end_call") == 409
    assert phone.alerts() == ["resolved", "active"]


async def test_a_contact_gets_each_event_once_and_answers(phone: Phone, cast: Cast) -> None:
    cast.him = phone.elsewhere.her
    alert = cast.alert
    assert await phone.do("next_event") == "raised"
    await phone.do("open", **alert)
    await phone.do("answer", how="acknowledge")
    await phone.do("received", what="alert")
    assert cast.call("alert_status", **alert)["state"] == "acknowledged"
    phone.network.expire_tokens()
    phone.network.cut_connections()
    cast.call("resolve_alert", **alert)
    cast.town.one("select core.escalate(1000)")
    assert await phone.do("next_event") == "resolved"


def test_the_queue_passes_the_consoles_cases(cast: Cast) -> None:
    built_client()
    token = cast.her["Authorization"].removeprefix("Bearer ")
    run("node", "outbox.test.mjs", cast.town.api.url, token, folder=Path(__file__).parent)
