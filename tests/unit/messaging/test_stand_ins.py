"""The Twilio stand-in sends callbacks and lists messages as Twilio's documentation describes."""

from collections.abc import Iterator
from typing import Any

import httpx
import pytest

from tests.fixtures.stand_ins import StandIns
from tests.fixtures.twilio import ACCOUNT, NUMBER, TOKEN
from tests.fixtures.webhooks import signature

MUM = "+442079460123"


@pytest.fixture(scope="module")
def running() -> Iterator[StandIns]:
    with StandIns() as found:
        yield found


@pytest.fixture
def stand_ins(running: StandIns) -> StandIns:
    running.forget()
    return running


def reply(stand_ins: StandIns, text: str, fragment: str = "", **others: str) -> dict[str, Any]:
    url = f"{stand_ins.url}/hooks/sms{fragment}"
    given = {"from": MUM, "text": text, "url": url, **others}
    return httpx.post(f"{stand_ins.url}/people/reply", json=given).json()


@pytest.mark.parametrize(
    ("fragment", "attempts"),
    [("", 1), ("#rc=5", 1), ("#rp=4xx&rc=3", 1), ("#rc=2&rp=5xx", 3), ("#rc=5&rp=all", 6)],
)
def test_a_failed_callback_is_retried_only_if_the_url_fragment_asks_for_retries(
    stand_ins: StandIns, fragment: str, attempts: int
) -> None:
    stand_ins.recorder.behave("broken", service="webhook")
    assert reply(stand_ins, "OK", fragment)["status"] == 500
    records = stand_ins.recorder.records("callback")
    assert [record["address"] for record in records] == [f"{stand_ins.url}/hooks/sms"] * attempts


def test_a_callback_that_cannot_connect_is_retried_once(stand_ins: StandIns) -> None:
    assert reply(stand_ins, "OK", url="http://127.0.0.1:1/sms")["status"] == 0
    assert len(stand_ins.recorder.records("callback")) == 2


def test_the_fallback_url_is_told_which_url_failed(stand_ins: StandIns) -> None:
    stand_ins.recorder.behave("broken", service="webhook", address="sms")
    reply(stand_ins, "OK", fallback=f"{stand_ins.url}/hooks/other")
    first, second = stand_ins.recorder.records("callback")
    assert second["form"]["ErrorUrl"] == first["address"]
    assert second["form"]["MessageSid"] == first["form"]["MessageSid"]


def test_inbound_messages_are_listed_in_pages_newest_first(stand_ins: StandIns) -> None:
    sids = [reply(stand_ins, f"OK {number}")["sid"] for number in range(5)]
    url: str | None = f"/2010-04-01/Accounts/{ACCOUNT}/Messages.json"
    query = {"To": NUMBER, "DateSent>": "2026-01-01T00:00:00Z", "PageSize": "2"}
    found = []
    with httpx.Client(base_url=stand_ins.url, auth=(ACCOUNT, TOKEN)) as client:
        assert client.get(url or "", params={"DateSent>": "2999-01-01"}).json()["messages"] == []
        while url:
            page = client.get(url, params=query or None).json()
            found += page["messages"]
            url, query = page["next_page_uri"], {}
    assert [entry["sid"] for entry in found] == sids[::-1]
    assert {(entry["direction"], entry["status"]) for entry in found} == {("inbound", "received")}


def test_an_opt_out_blocks_texts_until_start(stand_ins: StandIns) -> None:
    def send() -> int | None:
        url = f"{stand_ins.url}/2010-04-01/Accounts/{ACCOUNT}/Messages.json"
        form = {"From": NUMBER, "To": MUM, "Body": "Help"}
        return httpx.post(url, data=form, auth=(ACCOUNT, TOKEN)).json().get("code")

    assert send() is None
    reply(stand_ins, "Cancel ")
    assert send() == 21610
    reply(stand_ins, "START")
    assert send() is None


def test_the_fragment_is_not_signed(stand_ins: StandIns) -> None:
    """Twilio strips the fragment, which holds its retry options, before it signs the URL.

    See https://www.twilio.com/docs/usage/security.
    """
    reply(stand_ins, "OK", "#rc=1&rp=all")
    [record, *_] = stand_ins.recorder.records("callback")
    assert "#" not in record["address"]
    assert signature(TOKEN, record["address"], record["form"]) == record["signature"]
