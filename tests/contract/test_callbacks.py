"""Twilio's callbacks: delivery statuses, SMS replies and key presses during voice calls."""

import uuid
from collections.abc import Iterator
from xml.etree import ElementTree

import httpx
import psycopg
import pytest

from tests.contract.sent_alert import PUBLIC, Alert, signed
from tests.fixtures.twilio import TOKEN
from tests.fixtures.webhooks import signature
from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import bearer, serve
from tests.support.waiting import eventually


@pytest.fixture(scope="module")
def client(
    database: psycopg.Connection, primary: Primary, standby: Primary
) -> Iterator[httpx.Client]:
    wait_for_replay(primary, standby)
    ports = [primary.port, standby.port]
    settings = {"SAFEROUTE_TWILIO_AUTH_TOKEN": TOKEN, "SAFEROUTE_PUBLIC_URL": PUBLIC}
    with (
        serve(ports, "contract", primary.password, **settings) as served,
        httpx.Client(base_url=served.url) as connected,
    ):
        yield connected


def twiml_text(response: httpx.Response, tag: str) -> str:
    assert response.status_code == 200, response.text
    assert response.headers["content-type"] == "text/xml; charset=utf-8"
    found = ElementTree.fromstring(response.text).find(f".//{tag}")
    return "" if found is None else found.text or ""


@pytest.fixture
def alert(client: httpx.Client, database: psycopg.Connection) -> Alert:
    return Alert(client, database)


@pytest.mark.parametrize(
    ("language", "text", "thanks"),
    [
        ("en", "OK", "Thank you for helping Zoe"),
        ("es", "sí!", "Gracias por ayudar a Zoe"),
        ("fr", " Oui.", "Merci d'aider Zoe"),
        ("de", "ja", "Danke, dass Sie Zoe helfen"),
        ("pt", "sim", "Obrigado por ajudar Zoë"),
        ("hi", "हाँ", "Zoë की मदद करने के लिए धन्यवाद"),
    ],
)
def test_a_reply_acknowledges_in_every_language(client, database, language, text, thanks) -> None:
    alert = Alert(client, database, language)
    assert thanks in twiml_text(alert.reply(text), "Message")
    assert alert.state() == "acknowledged"
    assert alert.delivery_state() == "acknowledged"


def test_a_duplicate_reply_acknowledges_the_alert_only_once(alert: Alert) -> None:
    first = alert.reply("1").text
    events = alert.events()
    assert alert.reply("1").text == first
    assert alert.events().count("acknowledged") == events.count("acknowledged") == 1


def test_a_warned_walkers_unclear_reply_gets_the_link(client, database) -> None:
    user, walk, number = str(uuid.uuid4()), str(uuid.uuid4()), "+442079460177"
    database.execute(
        "insert into core.users (user_id, phone, phone_verified_at, password_hash, language)"
        " values (%s, %s, now(), '$argon2id$', 'en')",
        [user, number],
    )
    for function, more in (
        ("start_journey", {"from_lon": -0.12, "from_lat": 51.5}),
        ("watch_journey", {"check_in_every": "10 seconds"}),
    ):
        body = {"journey_id": walk, **more}
        client.post(f"/rpc/{function}", json=body, headers=bearer(sub=user)).raise_for_status()
    database.execute("select tasks.sweep_journeys(now() + interval '20 s')")
    form = {"MessageSid": "SM2", "From": number, "To": "+15005550006", "Body": "ok but wait"}
    assert "/check-in#" in twiml_text(signed(client, "/callbacks/twilio/sms", form), "Message")
    query = "select state from core.watches where journey_id = %s"
    assert database.execute(query, [walk]).fetchone() == ("late",)


def test_an_unrecognised_reply_gets_instructions(alert: Alert) -> None:
    assert "Antworten Sie OK" in twiml_text(alert.reply("who is this"), "Message")
    assert alert.state() == "active"


def test_a_stranger_is_told_that_there_is_no_alarm(client: httpx.Client) -> None:
    form = {"MessageSid": "SM1", "From": "+12025550199", "Body": "OK"}
    told = twiml_text(signed(client, "/callbacks/twilio/sms", form), "Message")
    assert told.startswith("There is no alarm for you to answer.")


def test_the_confirmation_of_a_drill_is_marked_as_a_drill(client, database) -> None:
    alert = Alert(client, database)
    database.execute("update core.alerts set is_drill = true where alert_id = %s", [alert.alert_id])
    assert twiml_text(alert.reply("OK"), "Message").startswith("ÜBUNG, kein Ernstfall. Danke")


@pytest.mark.parametrize(("text", "kind"), [("Stop", {}), ("Schluss!", {"OptOutType": "STOP"})])
def test_replying_stop_withdraws_consent(alert: Alert, text: str, kind: dict) -> None:
    assert alert.reply(text, **kind).text == "<Response />"
    query = (
        "select c.state, n.event, n.means from core.contacts as c"
        " join core.contact_consents as n using (contact_id) where c.address = %s"
    )
    rows = alert.database.execute(query, [alert.number]).fetchall()
    assert rows == [("withdrawn", "withdrawn", "reply")]
    alert.reply(text, **kind)
    assert alert.database.execute(query, [alert.number]).fetchall() == rows, "noted once"


def test_pressing_1_acknowledges_the_alert(alert: Alert) -> None:
    answer = alert.press("1")
    assert twiml_text(answer, "Say").startswith("Danke, dass Sie Zoë helfen")
    assert 'language="de-DE"' in answer.text
    assert alert.state() == "acknowledged"
    assert twiml_text(alert.press("1"), "Say") == twiml_text(answer, "Say")


def test_pressing_another_key_repeats_the_prompt(alert: Alert) -> None:
    answer = alert.press("7")
    assert "<Gather" in answer.text
    assert "Drücken Sie die 1" in twiml_text(answer, "Say")
    assert alert.state() == "active"


def test_a_late_status_does_not_undo_a_delivery(alert: Alert) -> None:
    for status, state in [
        ("sent", "sent"),
        ("delivered", "delivered"),
        ("sent", "delivered"),
        ("delivered", "delivered"),
        ("failed", "delivered"),
        ("nonsense", "delivered"),
    ]:
        assert alert.status(status).status_code == 204
        assert alert.delivery_state() == state, status
    assert alert.events().count("delivered") == 1


def test_a_text_that_could_not_be_delivered_is_shown_as_failed(alert: Alert) -> None:
    assert alert.status("undelivered").status_code == 204
    assert alert.delivery_state() == "failed"


def test_a_text_from_an_unregistered_sender_is_sent_again(alert: Alert) -> None:
    assert alert.status("undelivered", ErrorCode="30034", To="+12025550143").status_code == 204
    assert alert.delivery_state() == "queued"
    query = "select error, attempts from core.alert_deliveries where delivery_id = %s"
    error, attempts = alert.database.execute(query, [alert.delivery("sms")]).fetchone()
    assert attempts == 0, "an account problem does not use up an attempt"
    assert error.endswith("not registered for US (+1): add it to an approved A2P 10DLC campaign")


@pytest.mark.parametrize("code", ["14107", "30001", "30003", "30022"])
def test_a_text_that_failed_temporarily_is_sent_again(alert: Alert, code: str) -> None:
    for _ in range(2):  # Twilio may send the same callback twice.
        assert alert.status("failed", ErrorCode=code).status_code == 204
    assert alert.delivery_state() == "queued"
    query = (
        "select next_attempt_at > now() + interval '25 s', error from core.alert_deliveries"
        " where delivery_id = %s"
    )
    row = alert.database.execute(query, [alert.delivery("sms")]).fetchone()
    assert row == (True, f"not delivered by the provider: twilio: error {code}")
    assert alert.events().count("failed") == 1
    alert.sid += "2"
    assert alert.send()["attempts"] == 2
    assert alert.delivery_state() == "sent"


@pytest.mark.parametrize("code", ["10004", "30003", "30023", "30027", "30036", "30450", "30453"])
def test_a_temporary_refusal_is_retried_while_the_alert_is_open(alert: Alert, code: str) -> None:
    for _ in range(10):
        alert.status("failed", ErrorCode=code)
        assert alert.delivery_state() == "queued"
        alert.sid = f"SM{uuid.uuid4().hex}"
        assert alert.send()["template"] == "alert_sos"


def test_a_failed_text_is_not_retried_after_the_alert_ends(alert: Alert) -> None:
    ended = {"alert_id": alert.alert_id}
    answer = alert.client.post("/rpc/resolve_alert", json=ended, headers=alert.walker)
    assert answer.status_code == 200
    alert.status("failed", ErrorCode="30001")
    assert alert.delivery_state() == "failed"


def test_a_status_records_that_a_contact_blocked_our_number(alert: Alert) -> None:
    alert.status("failed", ErrorCode="21610", From="+15005550006")
    assert alert.delivery_state() == "failed"
    query = "select blocked_by from core.contacts where address = %s"
    assert alert.database.execute(query, [alert.number]).fetchone() == ("+15005550006",)


def test_a_status_may_arrive_before_the_worker_records_the_send(alert: Alert) -> None:
    claim, alert.sid = alert.claim("voice"), "CA" + uuid.uuid4().hex
    assert alert.called(CallStatus="initiated").status_code == 204
    assert alert.delivery_state("voice") == "sent"
    noted = "select tasks.note_sent(%s, 'twilio', %s)"
    assert alert.database.execute(noted, [claim["claim_id"], alert.sid]).fetchone() == (True,)
    assert alert.events().count("sent") == 2, "the text, and the call once"


@pytest.mark.parametrize(
    ("answered_by", "state", "error"),
    [
        ("human", "delivered", None),
        ("machine_start", "sent", "a machine has answered"),
        ("fax", "sent", "a machine has answered"),
        ("unknown", "sent", None),
    ],
)
def test_a_voice_call_is_delivered_only_if_a_person_answers(
    alert: Alert, answered_by: str, state: str, error: str | None
) -> None:
    alert.sid = "CA" + uuid.uuid4().hex
    alert.send("voice")
    alert.called(CallStatus="in-progress")
    # The walker reads from a standby, which may not have replayed the callback yet.
    eventually(lambda: alert.shown("voice")["state"] == "sent")
    alert.called(AnsweredBy=answered_by, MachineDetectionDuration="2900")
    alert.called(CallStatus="completed")
    eventually(
        lambda: (alert.shown("voice")["state"], alert.shown("voice")["error"]) == (state, error)
    )
    assert alert.state() == "active", "others are told until somebody takes care"


def test_a_status_of_an_unknown_message_gets_204(client: httpx.Client) -> None:
    form = {"MessageSid": "SM" + "0" * 32, "MessageStatus": "delivered"}
    assert signed(client, "/callbacks/twilio/status", form).status_code == 204


@pytest.mark.parametrize("path", ["status", "sms", "voice"])
def test_a_missing_or_wrong_signature_is_refused(alert: Alert, path: str) -> None:
    client, path = alert.client, f"/callbacks/twilio/{path}?id={alert.delivery('voice')}"
    form = {"From": alert.number, "Body": "OK", "Digits": "1", "MessageSid": alert.sid}
    form["MessageStatus"] = "delivered"
    good = signature(TOKEN, PUBLIC + path, form)
    assert_error(signed(client, path, form, token="guessed"), 403, "SR099")
    assert_error(signed(client, path, form, url=f"{client.base_url}{path}"), 403, "SR099")
    assert_error(client.post(path, data=form), 403, "SR099")
    for changed in ({**form, "From": "+442079460001"}, {**form, "Extra": "1"}):
        refused = client.post(path, data=changed, headers={"X-Twilio-Signature": good})
        assert_error(refused, 403, "SR099")
    elsewhere = path.replace("?id=", f"?id={uuid.uuid4()}&was=")
    refused = client.post(elsewhere, data=form, headers={"X-Twilio-Signature": good})
    assert_error(refused, 403, "SR099")
    assert (alert.state(), alert.delivery_state()) == ("active", "sent")


def test_malformed_callbacks_are_refused(client: httpx.Client) -> None:
    path = "/callbacks/twilio/sms"
    assert_error(client.post(path, content=b"\xff\xfe"), 403, "SR099")
    assert_error(client.post(path, content=b"a=1&" * 101), 403, "SR099")
    assert_error(client.post(path, content=b"a" * 40_000), 413, "SR030")
    assert_error(client.get(path), 405, "PGRST117")
    form = {"Digits": "1"}
    assert_error(signed(client, "/callbacks/twilio/voice?id=1", form), 400, "SR018")


def test_without_a_twilio_token_every_callback_is_refused(api, database) -> None:
    for path in ("status", "sms", "voice"):
        with httpx.Client(base_url=api.url) as client:
            form = {"From": "+442079460000", "Body": "OK"}
            assert_error(signed(client, f"/callbacks/twilio/{path}", form, token=""), 403, "SR099")
