"""/alert, the page that the link in a contact's SMS opens, and the calls that it makes."""

import json
import re

import httpx
import pytest

from common import languages
from tests.contract.sent_alert import Alert
from tests.support.waiting import eventually


@pytest.fixture(scope="module")
def page(client: httpx.Client) -> httpx.Response:
    return client.get("/alert")


def test_the_page_has_its_texts_in_every_language(page, database) -> None:
    (content,) = re.findall(r'id="texts">(.*?)</script>', page.text, re.DOTALL)
    texts = json.loads(content)
    rows = database.execute("select distinct language from core.consent_wordings")
    assert set(texts) == {language for (language,) in rows}
    assert {frozenset(words) for words in texts.values()} == {frozenset(texts["en"])}
    query = "select pg_get_constraintdef(oid) from pg_constraint where conname = %s"
    (check,) = database.execute(query, ["alerts_cause_check"]).fetchone()
    causes = re.findall(r"'(\w+)'", check)
    assert len(causes) == 8
    # The cause `sos` needs no text of its own, because the page's title already states it.
    assert {f"alert_{cause}" for cause in causes if cause != "sos"} <= set(texts["en"])
    for code, messages in languages.read("messages").items():
        assert texts[code]["drill"].startswith(messages["drill"]["subject"].rstrip(": "))


def test_the_link_shows_and_acknowledges_the_alert(client, database) -> None:
    alert = Alert(client, database)
    token = alert.link.partition("#")[2]
    assert re.fullmatch(r"[A-Za-z0-9]{43}", token)
    assert "/alert#" in alert.link

    def call(name: str) -> httpx.Response:
        return client.post(f"/rpc/{name}", json={"token": token})

    eventually(lambda: call("alert_by_link").status_code == 200)
    shown = call("alert_by_link").json()
    assert (shown["from_name"], shown["language"], shown["state"]) == ("Zoë", "de", "active")
    assert call("acknowledge_by_link").json()["acknowledged_by_you"]
    assert alert.state() == "acknowledged"
