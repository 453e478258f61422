"""Tests the API for emergency contacts, and the page that an invitation link opens."""

import json
import re
import uuid
from base64 import b64encode
from collections.abc import Iterator
from hashlib import sha256
from typing import Any

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer, consistent_client, no_texts_to, serve
from tests.support.waiting import eventually

TOKEN = "A" * 43


class Invited:
    """A newly invited contact, with the link and code of the invitation."""

    def __init__(self, client: httpx.Client, database: psycopg.Connection, **given: Any) -> None:
        self.client = client
        self.walker = bearer(sub=str(uuid.uuid4()))
        self.contact_id = str(uuid.uuid4())
        self.address = f"+4420{uuid.uuid4().int % 10**8:08}"
        contact = {
            "contact_id": self.contact_id,
            "name": "Mum",
            "channel": "sms",
            "address": self.address,
            "from_name": "Zoë",
            **given,
        }
        self.added = client.post("/rpc/add_contact", json=contact, headers=self.walker)
        assert self.added.status_code == 200, self.added.text
        query = "select parameters from core.outbound_messages where address = %s"
        (sent,) = database.execute(query, [self.address]).fetchone()
        self.link, self.code = sent["link"], sent["code"]

    def call(self, name: str, **arguments: Any) -> httpx.Response:
        """Call a function about this contact as the walker."""
        body = {"contact_id": self.contact_id, **arguments}
        return self.client.post(f"/rpc/{name}", json=body, headers=self.walker)

    def answer(self, name: str) -> httpx.Response:
        """Call an API function with the invitation link's token, as the page does when a button is
        pressed.
        """
        return self.client.post(f"/rpc/{name}", json={"token": self.link.partition("#")[2]})

    def state(self) -> str:
        (contact,) = self.client.get("/rpc/my_contacts", headers=self.walker).json()
        return contact["state"]


@pytest.fixture(scope="module")
def client(
    database: psycopg.Connection, primary: Primary, standby: Primary, redis_cluster: TestCluster
) -> Iterator[httpx.Client]:
    """Yield a client of an API with Redis, which is needed for sending invitations."""
    wait_for_replay(primary, standby)
    ports = [primary.port, standby.port]
    with (
        serve(
            ports, "contract", primary.password, awaits_redis=True, **redis_cluster.settings
        ) as served,
        consistent_client(served) as connected,
    ):
        yield connected


@pytest.fixture
def invited(client: httpx.Client, database: psycopg.Connection) -> Invited:
    return Invited(client, database)


def test_a_contact_accepts_and_withdraws_without_an_account(invited: Invited) -> None:
    assert invited.added.json()["state"] == "invited"
    eventually(lambda: invited.answer("contact_invitation").status_code == 200)
    assert invited.answer("contact_invitation").json()["from_name"] == "Zoë"
    assert invited.answer("accept_contact").json()["state"] == "accepted"
    eventually(lambda: invited.state() == "accepted")
    assert invited.answer("withdraw_contact").json()["state"] == "withdrawn"
    eventually(lambda: invited.state() == "withdrawn")
    assert_error(invited.call("resend_contact_invitation"), 429, "SR046")
    assert invited.call("remove_contact").status_code == 204
    assert_error(invited.answer("accept_contact"), 404, "SR054")


def test_after_five_wrong_codes_even_the_right_code_is_refused(invited: Invited) -> None:
    wrong = f"{(int(invited.code) + 1) % 10**6:06}"
    for code in (*[wrong] * 5, invited.code):
        assert_error(invited.call("verify_contact", code=code), 400, "SR042")
    assert invited.call("resend_contact_invitation").json()["state"] == "invited"


def test_the_code_also_confirms_a_contact(invited: Invited) -> None:
    assert invited.call("verify_contact", code=invited.code).json()["state"] == "accepted"


def test_no_contact_is_created_if_the_invitation_cannot_be_sent(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    walker = bearer(sub=str(uuid.uuid4()))
    contact = {"name": "Rui", "channel": "sms", "address": "+351912345678", "from_name": "Zoë"}
    body = {"contact_id": str(uuid.uuid4()), **contact}
    with no_texts_to("351", database):
        refused = client.post("/rpc/add_contact", json=body, headers=walker)
    assert assert_error(refused, 429, "SR046")["details"] == "country"
    query = "select from core.contacts where contact_id = %s"
    assert database.execute(query, [body["contact_id"]]).fetchone() is None


def test_phone_numbers_are_normalised_and_need_a_country_code(client: httpx.Client) -> None:
    walker = bearer(sub=str(uuid.uuid4()))

    def add(address: str) -> httpx.Response:
        contact = {"name": "Mum", "channel": "sms", "address": address, "from_name": "S.Kumar"}
        body = {"contact_id": str(uuid.uuid4()), **contact}
        return client.post("/rpc/add_contact", json=body, headers=walker)

    line = f"{uuid.uuid4().int % 10**4:04}"
    added = add(f"\u202a+44 (0)20\u00a07946 {line}\u202c")
    assert added.json()["address"] == f"+44207946{line}"
    assert_error(add(f"+44 20 7946 {line}"), 409, "SR052")
    without_country = assert_error(add(f"020 7946 {line}"), 400, "SR045")
    assert without_country["details"].startswith("Write a phone number with + and its country")
    signing_up = {"phone": f"020 7946 {line}", "purpose": "sign_up"}
    refused = assert_error(client.post("/auth/codes", json=signing_up), 400, "SR045")
    assert refused["details"] == without_country["details"]


def test_strangers_and_other_walkers_are_refused(client: httpx.Client, invited: Invited) -> None:
    body = {"contact_id": invited.contact_id}
    assert_error(client.post("/rpc/remove_contact", json=body), 401, "42501")
    other = bearer(sub=str(uuid.uuid4()))
    assert_error(client.post("/rpc/remove_contact", json=body, headers=other), 404, "SR050")
    assert_error(client.post("/rpc/accept_contact", json={"token": TOKEN}), 404, "SR054")


@pytest.fixture(scope="module")
def page(client: httpx.Client) -> httpx.Response:
    return client.get("/contact")


@pytest.mark.parametrize("name", ["contact", "alert"])
def test_a_page_is_self_contained_and_has_a_strict_csp(client: httpx.Client, name: str) -> None:
    page = client.get(f"/{name}")
    assert page.status_code == 200
    assert page.headers["content-type"] == "text/html; charset=utf-8"
    # The only exceptions are map links, which load nothing until they are clicked, and our own map
    # module.
    allowed = r'https://(www\.openstreetmap\.org|maps\.apple\.com)/|type="module" src="/web/'
    links = re.sub(allowed, "", page.text)
    assert not re.search(r"https?:|//\w|src=|href=|innerHTML|eval", links)
    assert page.headers["referrer-policy"] == "no-referrer"
    policy = dict(
        part.strip().split(" ", 1) for part in page.headers["content-security-policy"].split(";")
    )
    assert policy["default-src"] == policy["base-uri"] == policy["frame-ancestors"] == "'none'"
    assert policy["connect-src"] == "'self'"
    for tag in ("script", "style"):
        (inline,) = re.findall(f"<{tag}>(.*?)</{tag}>", page.text, re.DOTALL)
        digest = b64encode(sha256(inline.encode()).digest()).decode()
        assert f"'sha256-{digest}'" in policy[f"{tag}-src"]
    assert not re.search(r"\son\w+=|style=", page.text), "which the policy would not run"


def test_the_page_is_translated_into_every_language_that_has_a_consent_text(
    page: httpx.Response, database: psycopg.Connection
) -> None:
    (content,) = re.findall(r'id="texts">(.*?)</script>', page.text, re.DOTALL)
    texts = json.loads(content)
    rows = database.execute("select distinct language from core.consent_wordings")
    assert set(texts) == {language for (language,) in rows}
    assert {frozenset(words) for words in texts.values()} == {frozenset(texts["en"])}
    assert all(word for words in texts.values() for word in words.values())


def test_the_page_calls_only_functions_that_exist(page: httpx.Response, invited: Invited) -> None:
    names = re.findall(r'"(\w+_(?:contact|invitation))"', page.text)
    assert set(names) == {
        *("contact_invitation", "accept_contact", "decline_contact", "withdraw_contact"),
    }
    for name in names:
        eventually(lambda: invited.answer(name).status_code == 200)  # noqa: B023


def test_a_link_previews_get_request_does_not_change_the_invitation(
    client: httpx.Client, invited: Invited
) -> None:
    path = invited.link.removeprefix("http://127.0.0.1:18000")
    assert path.startswith("/contact#")
    for method in ("GET", "HEAD"):
        assert client.request(method, path).status_code == 200
    assert invited.state() == "invited"
    assert_error(client.post("/contact"), 405, "PGRST117")
    for name in ("accept_contact", "withdraw_contact"):
        query = {"token": invited.link.partition("#")[2]}
        assert_error(client.get(f"/rpc/{name}", params=query), 405, "25006")


def test_links_begin_with_the_address_of_the_site(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    database.execute("update core.site set public_url = 'https://walks.example/app'")
    try:
        link = Invited(client, database).link
    finally:
        database.execute("update core.site set public_url = 'http://127.0.0.1:18000'")
    assert link.startswith("https://walks.example/app/contact#")
