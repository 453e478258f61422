"""The API serves the live stream as Server-Sent Events."""

import json
import uuid

import httpx
import pytest

from tests.contract.live.conftest import Town, recent
from tests.contract.live.streams import stream
from tests.support.answers import assert_error
from tests.support.serving import bearer
from tests.support.walks import LAT, LON


def test_alerts_carry_an_event_id_and_last_event_id_resumes_the_stream(
    town: Town, person: str
) -> None:
    topic = f"user:{person}"
    with stream(town.api, topic, bearer(sub=person)) as events:
        assert events.data() == {"type": "subscribed", "topic": topic, "seq": 0}
        town.notify(person, "raised")
        town.notify_silently(person, "escalated")
        found = [events.next() for _ in range(2)]
        assert [event["id"] for event in found] == ["1", "2"]
        assert [json.loads(event["data"])["event"] for event in found] == ["raised", "escalated"]
    with stream(town.api, topic, {**bearer(sub=person), "Last-Event-ID": "1"}) as events:
        assert events.data()["seq"] == 1
        assert events.next()["id"] == "2"


def test_a_share_link_streams_a_walk_until_it_is_revoked(town: Town) -> None:
    walk = town.walk()
    share = town.share(walk)
    headers = {"Authorization": f"Bearer {share['link'].partition('#')[2]}"}
    with stream(town.api, f"journey:{walk.journey_id}", headers) as events:
        assert [events.data()["type"] for _ in range(2)] == ["subscribed", "snapshot"]
        town.post(walk, recent(seconds=-2))
        position = events.data()
        assert (position["lon"], position["lat"]) == (LON, LAT)
        httpx.post(
            town.api.rpc("revoke_share"),
            json={"share_id": share["share_id"]},
            headers=walk.headers,
        ).raise_for_status()
        end = events.next()
        assert end["event"] == "close"
        assert json.loads(end["data"])["code"] == 4404


def test_the_once_parameter_returns_a_snapshot_instead_of_a_stream(town: Town) -> None:
    walk = town.walk()
    share = town.share(walk)
    headers = {"Authorization": f"Bearer {share['link'].partition('#')[2]}"}

    def ask(**query: object) -> httpx.Response:
        url = f"{town.api.url}/live/events"
        return httpx.get(url, params={"once": "true", **query}, headers=headers)

    town.post(walk, recent(seconds=-2), recent(seconds=-3))
    shown = ask().json()
    assert (shown["type"], shown["topic"]) == ("snapshot", f"journey:{walk.journey_id}")
    assert len(shown["path"]) == 2
    assert [at[2] for at in ask(last_seq=shown["path"][0][2]).json()["path"]] == [shown["seq"]]
    assert_error(ask(topic=f"journey:{uuid.uuid4()}"), 404, "SR002")
    body, url = {"share_id": share["share_id"]}, town.api.rpc("revoke_share")
    httpx.post(url, json=body, headers=walk.headers).raise_for_status()
    assert assert_error(ask(), 404, "SR096")["details"] == "closed"
    headers["Authorization"] = "Bearer forged"
    assert assert_error(ask(), 404, "SR096")["details"] is None


def test_the_once_parameter_is_refused_for_a_user_topic(town: Town, person: str) -> None:
    query = {"once": "true", "topic": f"user:{person}"}
    url = f"{town.api.url}/live/events"
    assert_error(httpx.get(url, params=query, headers=bearer(sub=person)), 400, "SR018")


@pytest.mark.parametrize(
    ("headers", "topic", "status", "code"),
    [
        ({}, "user:1", 401, "PGRST301"),
        ({"Authorization": "Bearer a.b.c"}, "user:1", 401, "PGRST301"),
        ({"Authorization": "Bearer forged"}, "user:1", 404, "SR096"),
        (bearer("web_anon"), "user:1", 403, "42501"),
        (bearer(sub="00000000-0000-4000-8000-000000000001"), "user:1", 400, "SR018"),
        (
            bearer(sub="00000000-0000-4000-8000-000000000001"),
            "user:00000000-0000-4000-8000-000000000002",
            404,
            "SR002",
        ),
    ],
)
def test_invalid_stream_requests_are_rejected(
    town: Town, headers: dict[str, str], topic: str, status: int, code: str
) -> None:
    url = f"{town.api.url}/live/events"
    answer = httpx.get(url, params={"topic": topic}, headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (status, code)
