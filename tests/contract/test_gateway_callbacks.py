"""Receipts and replies of an HTTP gateway, with the fields that Vonage documents."""

import uuid
from collections.abc import Iterator
from typing import Any

import httpx
import psycopg
import pytest

from tests.contract.sent_alert import Alert
from tests.fixtures import vonage
from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import serve

OURS = {"gateway": "vonage", "secret": vonage.CALLBACK_SECRET}


@pytest.fixture(scope="module")
def client(
    database: psycopg.Connection, primary: Primary, standby: Primary, tmp_path_factory
) -> Iterator[httpx.Client]:
    wait_for_replay(primary, standby)
    file = tmp_path_factory.mktemp("gateways") / "providers.toml"
    url, secret = "http://127.0.0.1:1", f'callback_secret = "{vonage.CALLBACK_SECRET}"'
    file.write_text(vonage.entry(url, more=secret) + vonage.entry(url, "mute"))
    ports, settings = [primary.port, standby.port], {"SAFEROUTE_PROVIDERS_FILE": str(file)}
    with (
        serve(ports, "contract", primary.password, **settings) as served,
        httpx.Client(base_url=served.url) as connected,
    ):
        yield connected


class SentByVonage(Alert):
    def send(self, channel: str = "sms") -> dict[str, Any]:
        claim: dict[str, Any] = self.claim(channel)
        self.key = claim["idempotency_key"]
        self._row("select tasks.note_sent(%s, 'vonage', %s)", claim["claim_id"], self.key)
        return claim

    def sms_state(self) -> str:
        return self._row("select state from core.alert_deliveries where delivery_id = %s", self.key)

    def ledger_length(self) -> int:
        return self._row(
            "select count(*) from core.alert_events where alert_id = %s", self.alert_id
        )

    def incoming(self, text: str) -> dict[str, str]:
        return {"msisdn": self.number[1:], "messageId": uuid.uuid4().hex, "text": text}


@pytest.fixture
def alert(client, database) -> SentByVonage:
    return SentByVonage(client, database)


def call_back(client: httpx.Client, name: str, fields: dict[str, str], how: str) -> httpx.Response:
    path = f"/callbacks/gateway/{name}"
    if how == "query":
        return client.get(path, params=OURS | fields)
    return client.post(path, params=OURS, **{how: fields})


@pytest.mark.parametrize(
    ("how", "status", "state"),
    [
        ("query", "delivered", "delivered"),
        ("data", "expired", "failed"),
        ("json", "buffered", "sent"),
    ],
)
def test_a_receipt_counts_once(client, alert, how, status, state) -> None:
    receipt = {"client-ref": alert.key, "status": status}
    assert call_back(client, "receipt", receipt, how).status_code == 200
    length = alert.ledger_length()
    assert call_back(client, "receipt", receipt, how).status_code == 200
    assert (alert.sms_state(), alert.ledger_length()) == (state, length)


@pytest.mark.parametrize("how", ["query", "data", "json"])
def test_ok_acknowledges_and_a_repeated_reply_does_nothing(client, alert, how) -> None:
    unclear = alert.incoming("<b>what?\0\n")
    call_back(client, "reply", unclear, how).raise_for_status()
    length = alert.ledger_length()
    call_back(client, "reply", unclear, how).raise_for_status()
    assert (alert.sms_state(), alert.ledger_length()) == ("sent", length)
    answer = call_back(client, "reply", alert.incoming("OK"), how)
    assert (answer.status_code, answer.text, alert.sms_state()) == (200, "", "acknowledged")


def test_stop_withdraws_consent(client, alert, database) -> None:
    call_back(client, "reply", alert.incoming("STOP"), "json").raise_for_status()
    query = "select state from core.contacts where address = %s"
    assert database.execute(query, [alert.number]).fetchall() == [("withdrawn",)]


def test_a_forged_callback_does_nothing(client, alert) -> None:
    fields = alert.incoming("OK") | {"client-ref": alert.key, "status": "delivered"}
    for forged in (
        {"gateway": "vonage"},
        OURS | {"secret": "ü" + vonage.CALLBACK_SECRET[1:]},
        OURS | {"gateway": "other"},
        OURS | {"gateway": "mute"},
        {"gateway": "mute", "secret": ""},
    ):
        for name in ("receipt", "reply"):
            answer = client.post(f"/callbacks/gateway/{name}", params=forged, json=fields)
            assert_error(answer, 403, "SR099")
    assert alert.sms_state() == "sent"


@pytest.mark.parametrize("body", [b"{", b'{"text": "OK"}', b'{"a":' * 5000, b"\xff=1"])
def test_an_unreadable_callback_is_refused(client, body) -> None:
    assert client.post("/callbacks/gateway/reply", params=OURS, content=body).status_code == 400
